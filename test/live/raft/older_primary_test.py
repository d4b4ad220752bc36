"""The primary comes back from a backup of its volume. Its Raft still lists the standby, which has later writes."""

import os
import signal
import subprocess
import sys
import tempfile

from dev.sandbox.volumes import CLAIMS
from dev.stage import node
from dev.stage.clients import backing_up, plugin, recovering, restoring, two_sites
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main


class OlderPrimary(LiveStory):
    def replace_pod(self, while_stopped):
        pod = self.vault.pod(0)
        os.kill(node.server_process(pod), signal.SIGSTOP)
        while_stopped(CLAIMS / self.vault.claims()["data-vault-0"]["metadata"]["uid"])
        self.vault.kill_pod(pod)
        until("a new pod", lambda: (self.vault.pod(0) or pod)["metadata"]["uid"] != pod["metadata"]["uid"])

    def replace_server(self, while_stopped):
        self.replace_pod(while_stopped)
        self.vault.wait_running()

    def pause_server(self, while_stopped):
        server = node.server_process(self.vault.pod(0))
        os.kill(server, signal.SIGSTOP)
        while_stopped(CLAIMS / self.vault.claims()["data-vault-0"]["metadata"]["uid"])
        os.kill(server, signal.SIGCONT)

    def lose_writes(self, count, stop, standby_answers=True):
        """Gives the standby, which has that many writes more than the primary's volume.

        `stop` holds the server for the backup. If that is a restart, the lost writes have the term that the primary gets
        again, so Raft sees no conflict and the standby's files show nothing.
        """
        self.vault.create(1).wait_running()
        self.vault.enable_store()
        west = two_sites.add_standby(self.vault, Cluster(f"{self.namespace}-west", "west"), replicas=1)
        backup = self.enterContext(tempfile.TemporaryDirectory())
        stop(lambda volume: subprocess.run(["cp", "-a", f"{volume}/.", backup], check=True))
        for number in range(count):
            self.assertTrue(self.vault.write(self.vault.leader_endpoint(), f"lost-{number}", "yes"))
        two_sites.wait_role(west, "Following")

        def restore(volume):
            subprocess.run(["cp", "-a", "--remove-destination", f"{backup}/.", volume], check=True)
            if not standby_answers:
                (volume / "last-use").unlink()  # then it looks like a crash, as a snapshot of the disk does

        if standby_answers:
            self.replace_pod(restore)
        else:
            standby = node.server_process(west.pod(0))
            os.kill(standby, signal.SIGSTOP)
            self.replace_server(restore)
            os.kill(standby, signal.SIGCONT)
        return west

    def run_plugin(self, cluster, *words):
        done = plugin.run(words[0], cluster.name, *words[1:], "-n", cluster.namespace)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def waits_for_a_person(self):
        until("the primary asks", lambda: "the standby has later writes or does not answer" in self.vault.condition("Stalled").get("message", ""), 120)
        self.assertIsNone(self.vault.leader())

    def test_the_primary_waits_and_the_writes_of_the_standby_are_kept(self):
        west = self.lose_writes(5, self.replace_server)
        token = self.vault.token()
        self.waits_for_a_person()
        self.run_plugin(west, "recover", "--nonce", recovering.survey(west)["nonce"])
        self.run_plugin(self.vault, "rejoin", "--yes")
        two_sites.wait_role(self.vault, "Following")
        west.sign_in(token)
        self.assertEqual(west.read(west.leader_endpoint(), "lost-4"), "yes")

    def test_the_primary_waits_and_a_person_gives_those_writes_up(self):
        west = self.lose_writes(1, self.pause_server)
        self.waits_for_a_person()
        self.run_plugin(self.vault, "recover", "--nonce", recovering.survey(self.vault)["nonce"])
        until("a leader", self.vault.leader, 120)
        west.wait_condition("Ready", "SitesDiverged", "False", 120)
        self.assertIsNone(self.vault.read(self.vault.leader_endpoint(), "lost-0"))

    def test_the_primary_goes_on_waiting_in_a_new_pod_while_the_standby_is_silent(self):
        west = self.lose_writes(5, self.pause_server)
        self.waits_for_a_person()
        standby = node.server_process(west.pod(0))
        os.kill(standby, signal.SIGSTOP)
        self.addCleanup(os.kill, standby, signal.SIGCONT)
        self.vault.kill_pod(self.vault.pod(0))
        stays("nobody leads", lambda: self.vault.leader() is None, 35)

    def test_a_backup_from_before_a_switch_over_leaves_the_new_primary_alone(self):
        self.vault.create(1).wait_running()
        self.vault.enable_store()
        token = self.vault.token()
        west = two_sites.add_standby(self.vault, Cluster(f"{self.namespace}-west", "west"), replicas=1)
        backup = self.enterContext(tempfile.TemporaryDirectory())
        self.pause_server(lambda volume: subprocess.run(["cp", "-a", f"{volume}/.", backup], check=True))
        self.run_plugin(west, "switch-over")
        west.sign_in(token)
        self.assertTrue(west.write(west.leader_endpoint(), "later", "yes"))
        self.replace_pod(lambda volume: subprocess.run(["cp", "-a", "--remove-destination", f"{backup}/.", volume], check=True))
        stays("only the new primary leads", lambda: west.leader() and not self.vault.leader(), 45)
        self.run_plugin(self.vault, "rejoin", "--yes")
        two_sites.wait_role(self.vault, "Following")
        self.assertEqual(west.read(west.leader_endpoint(), "later"), "yes")

    def test_a_silent_standby_that_is_far_ahead(self):
        self.says_so_until_it_rejoins(self.lose_writes(50, self.replace_server, standby_answers=False))

    def test_a_silent_standby_whose_primary_has_another_election_at_once(self):
        west = self.lose_writes(5, self.pause_server, standby_answers=False)
        for number in range(20):
            self.assertTrue(self.vault.write(self.vault.leader_endpoint(), f"early-{number}", "yes"))
        self.replace_server(lambda volume: None)
        self.says_so_until_it_rejoins(west)

    def test_a_restore_of_a_snapshot_that_another_leader_took_is_no_divergence(self):
        store = self.enterContext(backing_up.ObjectStore())
        store.credentials(self.namespace)
        self.vault.create(3, backup={"schedule": backing_up.NIGHTLY, "target": store.target()}).wait_running()
        west = two_sites.add_standby(self.vault, Cluster(f"{self.namespace}-west", "west"), replicas=1)
        backing_up.ask(self.vault, "now")
        key = backing_up.wait_good(self.vault, 1)["lastBackupName"]
        leader = self.vault.leader()
        self.vault.leader_endpoint().call("PUT", "sys/step-down", token=self.vault.token())
        until("another leader", lambda: self.vault.leader() not in (None, leader))
        restoring.create(self.vault, "back", store, key)
        restoring.wait_over(self.vault, "back")
        stays("the standby is content", lambda: two_sites.role(west).get("waitingReason") != "SitesDiverged", 90)

    def says_so_until_it_rejoins(self, west):
        west.wait_condition("Ready", "SitesDiverged", "False", 120)
        for number in range(100):  # the primary passes the standby's index
            self.assertTrue(self.vault.write(self.vault.leader_endpoint(), f"new-{number}", "yes"))
        self.replace_server(lambda volume: None)  # after an election the standby forwards again
        stays("the standby still says so", lambda: two_sites.role(west).get("waitingReason") == "SitesDiverged", 25)

        for words in (["rejoin", "west", "--yes"], ["switch-over", "west"]):
            done = plugin.run(*words, "-n", west.namespace)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        for key, value in (("new-0", "yes"), ("new-99", "yes"), ("lost-0", None)):
            self.assertEqual(west.read(west.leader_endpoint(), key), value)


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main(store=True)
