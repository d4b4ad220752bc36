"""The volumes come back from a backup, in which that of vault-0 is later than the other two. It also comes back last."""

import os
import signal
import subprocess
import sys
import tempfile

from dev.sandbox.volumes import CLAIMS
from dev.stage import node
from dev.stage.clients import plugin
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main

KEYS = [f"late-{number}" for number in range(30)]


class OlderVolumes(LiveStory):
    def volume(self, ordinal):
        return CLAIMS / self.vault.claims()[f"data-vault-{ordinal}"]["metadata"]["uid"]

    def signal_server(self, ordinal, number):
        os.kill(node.server_process(self.vault.pod(ordinal)), number)

    def replace_pod(self, ordinal):
        pod = self.vault.pod(ordinal)
        self.vault.kill_pod(pod)
        until("a new pod", lambda: (self.vault.pod(ordinal) or pod)["metadata"]["uid"] != pod["metadata"]["uid"])

    def restore_older_volumes(self):
        """Leaves all servers stopped in their pods."""
        self.vault.create(3).wait_running()
        self.vault.enable_store()
        until("three voters", lambda: list(self.vault.peers().values()) == [True] * 3)
        stays("all apply that", self.vault.leader, 2)
        backup = self.enterContext(tempfile.TemporaryDirectory())
        for ordinal in (1, 2):
            self.signal_server(ordinal, signal.SIGSTOP)
            subprocess.run(["cp", "-a", self.volume(ordinal), f"{backup}/{ordinal}"], check=True)
            self.signal_server(ordinal, signal.SIGCONT)
        self.vault.wait_running()
        for key in KEYS:
            self.assertTrue(self.vault.write(self.vault.leader_endpoint(), key, "yes"))
        stays("vault-0 applies them", self.vault.leader, 3)
        for ordinal in range(3):
            self.signal_server(ordinal, signal.SIGSTOP)
        for ordinal in (1, 2):
            subprocess.run(["cp", "-a", "--remove-destination", f"{backup}/{ordinal}/.", self.volume(ordinal)], check=True)

    def every_leader_has(self, value):
        for _ in range(4):
            leader = until("a leader", self.vault.leader)
            self.assertEqual({self.vault.read(self.vault.leader_endpoint(), key) for key in KEYS}, {value}, leader)
            self.vault.leader_endpoint().call("PUT", "sys/step-down", token=self.vault.token())
            until("another leader", lambda: self.vault.leader() not in (None, leader))
            self.vault.wait_running()

    def test_the_older_ones_wait_for_the_newest(self):
        self.restore_older_volumes()
        for ordinal in (1, 2):
            self.replace_pod(ordinal)
        stays("nobody leads", lambda: self.vault.leader() is None, 20)
        self.replace_pod(0)
        until("a leader", self.vault.leader, 60)
        self.vault.wait_running()
        self.every_leader_has("yes")

    def test_a_server_that_comes_too_late_is_stopped_and_replaced(self):
        self.restore_older_volumes()
        for ordinal in (1, 2):
            (self.volume(ordinal) / "last-use").write_text("- - stopped")  # spares the test their two minutes of waiting
            self.replace_pod(ordinal)
        until("a leader", self.vault.leader, 60)
        self.replace_pod(0)
        self.vault.wait_condition("Ready", "ServerDataDiffers", "False", 90)
        stays("vault-0 stays stopped", lambda: self.vault.server(0).health()[1] is None, 20)
        self.assertEqual(self.vault.ways_out("ServerDataDiffers"), ["Replace vault-0"])
        done = plugin.run("replace", "vault", "vault-0", "-n", self.vault.namespace, "--delete-pvc", "--wait")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.vault.wait_running()
        self.every_leader_has(None)


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main()
