"""Releases of OpenBao's chart switch by one command: one with file storage, and one whose certificate has only a public name.

With OPENBAO_CHART they are releases of the chart itself (dev/stage/services/openbao_chart.py).
"""

import subprocess

from dev.stage import CLUSTER_DIR
from dev.stage.cases.story import SKIPPED, Story, main
from dev.stage.cases.switch_story import SwitchStory
from dev.stage.clients import api, plugin
from dev.stage.clients.cluster import VERSION
from dev.stage.services import gitops
from dev.stage.services.old_cluster import OldCluster
from dev.stage.services.old_releases import PublicName, Standalone



class SwitchChart(Story, SwitchStory):
    def install(self, old: OldCluster) -> None:
        self.vault = self.cluster()
        names = [f"{registry}/openbao/openbao:{VERSION}" for registry in ("docker.io", "quay.io")]
        subprocess.run(["ctr", "--address", CLUSTER_DIR / "containerd.sock", "-n", "k8s.io", "images", "tag", "--force", *names], check=True, capture_output=True)
        self.addCleanup(api.delete, "Namespace", None, old.namespace, missing_ok=True)
        self.addCleanup(api.delete, "ClusterRoleBinding", None, "openbao-server-binding", missing_ok=True)
        old.create(helm="helm4")
        # The release has no network policy, and so the new cluster gets none.
        gitops.kubectl("delete", "networkpolicy", "--all", "-n", self.namespace)

    def test_file_storage(self) -> None:
        old = Standalone(f"{self.namespace}-old")
        self.install(old)
        # The namespace denies all, but for the server's own labels and the mover pod.
        both = {"policyTypes": ["Ingress", "Egress"]}
        for name, spec in {
            "deny": {"podSelector": {}, **both},
            "server": {"podSelector": {"matchLabels": {"component": "server"}}, "ingress": [{}], "egress": [{}], **both},
            "mover": {"podSelector": {"matchLabels": {"app.kubernetes.io/name": "baokeeper-mover"}}, "egress": [{}], **both},
        }.items():
            api.create({"kind": "NetworkPolicy", "metadata": {"name": name, "namespace": old.namespace}, "spec": spec})
        self.begin(old)
        gap = self.switch()
        self.record(seconds_without_service=gap)

    def test_a_public_name_behind_a_network_policy(self) -> None:
        old = PublicName(f"{self.namespace}-old")
        self.install(old)
        # It admits its own namespace, and the node, from which this story's client comes.
        spec = {"podSelector": {"matchLabels": {"component": "server"}}, "ingress": [{"from": [{"podSelector": {}}]}]}
        api.create({"kind": "NetworkPolicy", "metadata": {"name": "neighbours", "namespace": old.namespace}, "spec": spec})
        self.begin(old)
        self.record(longest_gap_with_raft=self.switch("-active"))


if __name__ == "__main__":
    if lacking := gitops.build("helm4"):
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    plugin.build()
    main()
