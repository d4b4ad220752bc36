"""Upgrades under which somebody deletes pods, or turns round."""

from dev.stage.cases.story import main
from dev.stage.cases.upgrade_story import UpgradeStory
from dev.stage.clients import api, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class UpgradeDisturbed(UpgradeStory):
    def paused_after(self, servers, **spec):
        """Stops the upgrade where so many servers are updated."""
        self.vault.change(version=NEWER_VERSION, **spec)
        upgrading.wait_let_through(self.vault, servers)
        self.vault.change(paused=True)
        until("the upgrade to stand still", lambda: upgrading.upgrade(self.vault).get("pausedAt"), 60)
        self.vault.wait_running_pods(3)

    def make_the_new_version_lead(self):
        """The pause may have come too late to keep it from leading: then there is nothing to do."""

        def led_by():
            return upgrading.versions(self.vault).get(self.vault.leader())

        if until("a leader while paused", led_by, 60) == VERSION:
            self.vault.kill_pod(self.vault.pod(int(self.vault.leader().rpartition("-")[2])))
        until("a server of the new version to lead", lambda: led_by() == NEWER_VERSION, 60)

    def delete_pods_amid(self, **spec):
        """One that was updated already, and one that was not."""
        with Writer(self.vault) as writer:
            self.vault.change(version=NEWER_VERSION, **spec)
            upgrading.wait_let_through(self.vault, 1)
            updated = self.vault.pod(2)
            api.delete("Pod", self.namespace, "vault-2")
            self.vault.wait_restarted(updated)
            if not upgrading.is_at(self.vault, NEWER_VERSION):
                api.delete("Pod", self.namespace, "vault-0", missing_ok=True)
            self.ends_well(writer)
        self.assertEqual(writer.lost(), [])

    def test_pods_deleted_in_place(self):
        self.delete_pods_amid()

    def test_pods_deleted_while_replaced(self):
        self.delete_pods_amid(upgrade={"podUpdate": "Replace"})

    def test_set_back_before_the_new_version_led(self):
        with Writer(self.vault) as writer:
            self.paused_after(1)
            self.assertEqual(upgrading.upgrade(self.vault)["wayBack"], "Open")
            self.vault.change(version=VERSION, paused=False)
            self.ends_well(writer, VERSION)
        self.assertEqual(writer.lost(), [])

    def test_set_back_after_the_new_version_led(self):
        with Writer(self.vault) as writer:
            self.paused_after(2)
            self.make_the_new_version_lead()
            self.vault.change(version=VERSION, paused=False)
            found = upgrading.wait_failed(self.vault, "RevertRefused")
            self.assertIn("snapshot", found["message"])
            self.assertEqual(upgrading.upgrade(self.vault)["wayBack"], "Closed")
            self.vault.change(version=NEWER_VERSION)
            self.ends_well(writer)
        self.assertEqual(writer.lost(), [])


if __name__ == "__main__":
    main()
