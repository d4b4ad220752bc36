"""Volumes that are gone: a server without its data comes back as a new one, and never as a second cluster."""

from dev.stage.clients import api, recovering
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main


class Volume(LiveStory):
    def setUp(self):
        super().setUp()
        self.vault.create(3).wait_running()
        self.vault.wait_voters(3)
        self.vault.write(self.vault.leader_endpoint(), "kept", "yes")
        self.vault.wait_following()
        self.identity = set(self.vault.cluster_ids().values())

    def wipe(self, *ordinals):
        """The claims and their pods, at once."""
        before = [self.vault.pod(ordinal) for ordinal in ordinals]
        for pod in before:
            name = pod["metadata"]["name"]
            api.delete("PersistentVolumeClaim", self.vault.namespace, f"data-{name}")
            self.vault.kill_pod(pod)
        return before

    def check_whole(self):
        self.vault.wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()
        self.assertEqual(set(self.vault.cluster_ids().values()), self.identity)
        for server in self.vault.servers().values():
            self.assertEqual(self.vault.read(server, "kept"), "yes")

    def test_each_server_once(self):
        for ordinal in range(3):
            for pod in self.wipe(ordinal):
                self.vault.wait_restarted(pod)
            self.check_whole()

    def test_killed_in_the_first_moment_of_its_join(self):
        """Such a server can never come in with what it has on its volume."""
        leader = self.vault.leader()
        lost = 1 if leader == "vault-2" else 2
        name = f"vault-{lost}"
        self.wipe(lost)

        def left():
            peers = self.vault.peers(leader)
            return peers and name not in peers

        def listed():
            return name in self.vault.peers(leader) and self.vault.pod(lost)

        until(f"{name} to leave", left, 120, 0.01)
        self.vault.kill_pod(until(f"{name} to be listed again", listed, 120, 0.005))
        self.check_whole()

    def test_two_at_once(self):
        """Nobody leads any more. The survey reads from the files what the server itself says."""
        self.wipe(1, 2)
        self.vault.wait_condition("Stalled", "QuorumLost", "True", 180)
        self.assertEqual(self.vault.leaders(), [])

        volume = recovering.survey(self.vault)["volumes"][0]
        self.assertEqual(volume["index"], self.vault.server(0).call("GET", "sys/leader")[1]["raft_committed_index"])
        self.assertGreater(volume["term"], 0)
        self.assertGreaterEqual(volume["lastWrite"], self.vault.object()["metadata"]["creationTimestamp"])
        recovering.approve(self.vault)
        recovering.wait_over(self.vault)
        self.check_whole()


if __name__ == "__main__":
    main()
