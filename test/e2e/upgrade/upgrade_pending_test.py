"""A changed version that must wait, or cannot work, reaches no pod, and says why."""

from dev.stage.cases.story import Story, main
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.waiting import stays, until

WATCHED_SECONDS = 10
OLDER_VERSION = "2.6.0"
UPGRADE_SECONDS = 300


class UpgradePending(Story):
    def test_paused(self):
        vault = self.cluster().create(1).wait_running()
        before = vault.identities()
        template = vault.stateful_set()["spec"]["template"]
        vault.change(paused=True, version=NEWER_VERSION)
        found = vault.wait_condition("Upgrading", "UpgradePending", "False")
        for words in (NEWER_VERSION, "spec.paused"):
            self.assertIn(words, found["message"])
        untouched = lambda: (
            vault.identities() == before and vault.stateful_set()["spec"]["template"] == template
        )
        stays("no pod is touched", untouched, WATCHED_SECONDS)
        self.assertEqual(vault.status()["currentVersion"], VERSION)
        vault.change(paused=False)
        done = lambda: (
            vault.status().get("currentVersion") == NEWER_VERSION and vault.is_running()
        )
        until("the upgrade that waited", done, UPGRADE_SECONDS, last=vault.describe)
        vault.wait_without("Upgrading")

    def test_downgrade(self):
        vault = self.cluster().create(1).wait_running()
        before = vault.identities()
        template = vault.stateful_set()["spec"]["template"]
        vault.change(version=OLDER_VERSION)
        found = vault.wait_condition("Upgrading", "DowngradeBlocked", "False")
        self.assertIn(OLDER_VERSION, found["message"])
        vault.wait_condition("Degraded", "DowngradeBlocked", "True")
        self.assertEqual(vault.status()["phase"], "Failed")
        self.assertNotIn("operationLock", vault.status())
        self.assertEqual(vault.identities(), before)
        self.assertEqual(vault.stateful_set()["spec"]["template"], template)
        vault.change(version=VERSION)
        vault.wait_without("Upgrading")
        vault.wait_running()
        self.assertEqual(vault.identities(), before)

    def test_the_newer_version_can_be_created(self):
        vault = self.cluster().create(3, version=NEWER_VERSION).wait_running()
        self.assertEqual(vault.status()["currentVersion"], NEWER_VERSION)


if __name__ == "__main__":
    main()
