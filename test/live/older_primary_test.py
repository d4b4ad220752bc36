"""The primary comes back from a backup of its volume. Its Raft still lists the standby, which has later writes."""

import os
import signal
import subprocess
import sys
import tempfile

from dev.sandbox.volumes import CLAIMS
from dev.stage import node
from dev.stage.clients import plugin, two_sites
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main


class OlderPrimary(LiveStory):
    def replace_server(self, while_stopped):
        pod = self.vault.pod(0)
        os.kill(node.server_process(pod), signal.SIGSTOP)
        while_stopped(CLAIMS / self.vault.claims()["data-vault-0"]["metadata"]["uid"])
        self.vault.kill_pod(pod)
        until("a new pod", lambda: (self.vault.pod(0) or pod)["metadata"]["uid"] != pod["metadata"]["uid"])
        self.vault.wait_running()

    def test_a_standby_that_was_ahead_says_so_until_it_rejoins(self):
        self.vault.create(1).wait_running()
        self.vault.enable_store()
        west = two_sites.add_standby(self.vault, Cluster(f"{self.namespace}-west", "west"), replicas=1)
        backup = self.enterContext(tempfile.TemporaryDirectory())
        self.replace_server(lambda volume: subprocess.run(["cp", "-a", f"{volume}/.", backup], check=True))
        for number in range(50):
            self.assertTrue(self.vault.write(self.vault.leader_endpoint(), f"lost-{number}", "yes"))
        two_sites.wait_role(west, "Following")

        self.replace_server(lambda volume: subprocess.run(["cp", "-a", "--remove-destination", f"{backup}/.", volume], check=True))
        west.wait_condition("Ready", "SitesDiverged", "False")
        for number in range(100):  # the primary passes the standby's index
            self.assertTrue(self.vault.write(self.vault.leader_endpoint(), f"new-{number}", "yes"))
        stays("the standby still says so", lambda: two_sites.role(west).get("waitingReason") == "SitesDiverged", 25)

        for words in (["rejoin", "west", "--yes"], ["switch-over", "west"]):
            done = plugin.run(*words, "-n", west.namespace)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        for key, value in (("new-0", "yes"), ("new-99", "yes"), ("lost-0", None)):
            self.assertEqual(west.read(west.leader_endpoint(), key), value)


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main()
