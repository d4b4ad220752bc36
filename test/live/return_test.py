"""A cluster is upgraded, deleted and applied again from the old manifest: its data is served."""

from live_story import LiveStory, main
from stage import upgrading
from stage.cluster import NEWER_VERSION, VERSION
from stage.waiting import until


class Return(LiveStory):
    def test_with_the_manifest_of_before_an_upgrade(self):
        vault = self.vault.create(3).wait_running()
        vault.wait_voters(3)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))
        vault.wait_following()
        vault.change(version=NEWER_VERSION)
        upgrading.wait_at(vault, NEWER_VERSION)
        vault.delete()
        vault.wait_gone()
        until("the pods to end", lambda: not vault.pods(), 120)

        vault.create(3, version=VERSION)
        vault.wait_condition("Degraded", "DowngradeBlocked", "True", 240)
        vault.wait_condition("Available", "AllReplicasReady", "True", 120)
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "yes")

        before = vault.identities()
        vault.change(version=NEWER_VERSION)
        vault.wait_condition("Ready", "AsSpecified", "True", 120)
        self.assertEqual(vault.identities(), before)


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
