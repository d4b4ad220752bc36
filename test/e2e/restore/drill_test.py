"""Snapshots of real servers are restored for a test: a good one is proven, a damaged one is found out."""

import time

from dev.stage.cases.drill_story import DrillStory
from dev.stage.cases.story import main
from dev.stage.clients import backing_up, drilling, restoring
from dev.stage.waiting import until


class Drill(DrillStory):
    def test_proven_elsewhere(self):
        self.store.credentials(self.elsewhere)
        self.create(self.elsewhere)
        before = self.vault.identities()
        backing_up.ask(self.vault, "now")
        began = time.monotonic()
        drilling.wait_active(self.vault)
        until("the copy of the key to be there",
              lambda: [one for one in drilling.left(self.elsewhere) if "unseal-key" in one], 30)
        self.secrets.look()
        found = drilling.wait_over(self.vault)
        self.record(restore_test_seconds=time.monotonic() - began)
        last, snapshot = found["last"], backing_up.status(self.vault)
        self.assertEqual(last["outcome"], "Passed", last)
        self.assertEqual(last["key"], snapshot["lastBackupName"])
        self.assertEqual(last["digest"], snapshot["latestSnapshot"]["digest"])
        self.assertEqual(found["lastSuccessTime"], last["finishedAt"])
        self.assertEqual(drilling.passed(self.vault)["status"], "True")
        until("nothing to be left", lambda: not drilling.left(self.elsewhere), 60,
              last=lambda: drilling.left(self.elsewhere))
        self.assertIn("RestoreTestPassed", self.reasons())
        self.assertEqual(self.vault.identities(), before, "the source was restarted")
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")
        self.assertNotIn("operationLock", self.vault.status())

    def test_damaged(self):
        """It cannot begin before the credentials are there; until then the object is damaged."""
        self.create(self.elsewhere)
        backing_up.ask(self.vault, "now")
        key = backing_up.wait_good(self.vault, 1)["lastBackupName"]
        drilling.wait_said(self.vault, "SecretMissing")
        with restoring.object_changed(self.store, key, restoring.with_flipped_byte):
            self.store.credentials(self.elsewhere)
            found = drilling.wait_over(self.vault)
        print(f"  damaged: {found['last']}", flush=True)
        self.assertEqual(found["last"]["outcome"], "Failed")
        self.assertEqual(drilling.passed(self.vault)["status"], "False")
        self.assertNotIn("lastSuccessTime", found)
        self.assertIn("RestoreTestFailed", self.reasons())
        until("nothing to be left", lambda: not drilling.left(self.elsewhere), 60,
              last=lambda: drilling.left(self.elsewhere))
        backing_up.ask(self.vault, "again")
        found = drilling.wait_over(self.vault, 2)
        self.assertEqual(found["last"]["outcome"], "Passed", found["last"])


if __name__ == "__main__":
    main()
