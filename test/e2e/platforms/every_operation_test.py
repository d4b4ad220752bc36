"""One cluster lives through every operation that relies on Kubernetes' controllers, for another version of Kubernetes:

    CLUSTER_KUBERNETES=1.37 dev/e2e every_operation
"""

import time

from dev.stage import KUBERNETES
from dev.stage.cases.story import main
from dev.stage.cases.whole_life import WholeLifeStory
from dev.stage.clients import api, backing_up, blue_green, recovering, restoring, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.clients.writer import Writer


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

    def upgrade(self, vault):
        with Writer(vault) as writer:
            vault.change(version=VERSION)
            upgrading.wait_at(vault, VERSION)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(set(upgrading.versions(vault).values()), {VERSION})
        self.assertEqual(len(upgrading.revisions(vault)), 1)

    def restore(self, vault):
        key = self.wait_backed_up(vault)
        self.spoil(vault)
        restoring.create(vault, "undo", self.store, key)
        restoring.wait_over(vault, "undo", seconds=300)
        self.check_restored(vault)

    def upgrade_blue_green(self, vault):
        blue = set(vault.identities())
        with Writer(vault) as writer:
            vault.change(version=NEWER_VERSION, upgrade=blue_green.SPEC)
            blue_green.wait_at(vault, NEWER_VERSION)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})
        self.assertFalse(blue & set(vault.identities()))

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
        vault = self.cluster().create(3, version=OLDER_VERSION, **backing_up.spec(self.namespace, self.store))
        self.wait_ready(vault)
        for operation in (self.restart, self.upgrade, self.restore, self.upgrade_blue_green, self.recover):
            began = time.monotonic()
            operation(vault)
            self.wait_ready(vault)
            self.record(**{f"{operation.__name__}_seconds": time.monotonic() - began})


if __name__ == "__main__":
    main()
