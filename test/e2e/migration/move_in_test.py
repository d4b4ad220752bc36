"""A cluster of OpenBao's own Helm chart moves in while a client writes, where network policies are enforced.

With OPENBAO_CHART the chart itself makes the old servers (dev/stage/services/openbao_chart.py).
"""

import subprocess

from dev.stage import CLUSTER_DIR
from dev.stage.cases import move_story
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION


class MoveIn(Story, move_story.MoveStory):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster()
        self.addCleanup(api.delete, "Namespace", None, f"{self.namespace}-old", missing_ok=True)
        # The chart takes the same image from another registry.
        names = [f"{registry}/openbao/openbao:{VERSION}" for registry in ("docker.io", "quay.io")]
        images = ["ctr", "--address", CLUSTER_DIR / "containerd.sock", "-n", "k8s.io", "images"]
        subprocess.run([*images, "tag", "--force", *names], check=True, capture_output=True)

    def test_the_defaults_of_the_chart(self):
        self.move("shamir", tls=False)

    def test_there_and_back(self):
        self.go_back_from("AwaitingRelease", "static")


if __name__ == "__main__":
    main()
