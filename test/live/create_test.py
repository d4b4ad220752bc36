"""Three real servers from the smallest manifest keep a secret while their leader is killed."""

from dev.stage.clients import api
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main


class Create(LiveStory):
    def test_create_and_lose_the_leader(self):
        vault = self.vault.create(3).wait_running()
        vault.wait_voters(3)
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)
        leader = vault.leader()
        self.assertTrue(vault.write(vault.service("-active"), "a", "1"))
        vault.wait_following()
        vault.kill_pod(api.get("Pod", vault.namespace, leader))
        until("another leader", lambda: vault.leader() not in (None, leader), last=vault.describe)
        # A new leader says that it leads a moment before it answers reads.
        until("the secret", lambda: vault.read(vault.leader_endpoint(), "a") == "1", 30)


if __name__ == "__main__":
    main()
