"""One cluster lives through every operation that relies on Kubernetes' controllers, for another version of Kubernetes:

    CLUSTER_KUBERNETES=1.37 dev/e2e every_operation
"""

from dev.stage import KUBERNETES
from dev.stage.cases.story import main
from dev.stage.cases.whole_life import WholeLifeStory
from dev.stage.clients import api, recovering, upgrading
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class EveryOperation(WholeLifeStory):
    def restart(self, vault):
        """For a changed setting, which lowers the partition pod by pod."""
        before = vault.pods()
        with upgrading.Upgrading(vault) as seen, Writer(vault) as writer:
            vault.change(configuration={"logLevel": "debug"})
            for pod in before:
                vault.wait_restarted(pod, 300)
            self.wait_ready(vault)
        self.assertEqual(writer.lost(), [])
        self.assertIsNone(seen.broken())
        self.assertEqual(seen.fewest, len(before) - 1, "two servers were away at once")

    def recover(self, vault):
        """From the one voter that keeps its volume."""
        self.assertTrue(vault.write(vault.leader_endpoint(), "last", "yes"))
        vault.wait_following()
        voters = sorted(name for name, votes in vault.peers().items() if votes)
        recovering.lose_volumes(vault, *voters[1:])
        vault.wait_condition("Degraded", "QuorumLost", "True", 180)
        recovering.survey(vault)
        recovering.approve(vault)
        recovering.wait_over(vault)
        self.wait_ready(vault)
        self.assertEqual(vault.read(vault.leader_endpoint(), "last"), "yes")
        self.assertEqual(sum(vault.peers().values()), 3)
        self.assertFalse(set(voters) & set(vault.peers()))

    def test_from_creation_to_recovery(self):
        (node,) = api.items("Node")
        for version in (api.must("GET", "/version")["gitVersion"], node["status"]["nodeInfo"]["kubeletVersion"]):
            self.assertTrue(version.startswith(f"v{KUBERNETES}."), version)
        vault = self.begin()
        self.live(vault)
        vault.change(readReplicas={"replicas": 0})
        until("the read replica to be gone", lambda: len(vault.pods()) == 3, last=vault.describe)
        self.wait_ready(vault)
        self.restart(vault)
        self.recover(vault)


if __name__ == "__main__":
    main()
