"""Backups of real servers into a real object store: by hand, by the clock, and when the store will not."""

import datetime
import json
import time

from dev.stage.cases.backup_story import BackupStory
from dev.stage.cases.story import main
from dev.stage.clients import audit, backing_up
from dev.stage.waiting import stays


class Backup(BackupStory):
    def test_asked_for(self):
        self.create()
        since, began = audit.mark(), time.monotonic()
        backing_up.ask(self.vault, "first")
        found = backing_up.wait_good(self.vault, 1)
        self.record(backup_seconds=time.monotonic() - began)
        stays("nothing more is backed up", lambda: len(self.store.keys()) == 2, 3)
        sent = backing_up.requests(since, self.namespace)
        self.record(backup_api_requests=len(sent))
        print("\n".join(audit.table(sent)), flush=True)
        self.check_snapshot(found)
        self.assertEqual(self.vault.condition("BackingUp")["reason"], "Idle")
        backing_up.ask(self.vault, "second")
        backing_up.wait_good(self.vault, 2)
        self.assertEqual(len(self.store.keys()), 4)

    def test_by_the_clock_and_the_oldest_go(self):
        soon = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=2)
        self.create(schedule=f"{soon.minute} {soon.hour} * * *", retention={"maxCount": 1})
        due = backing_up.status(self.vault)["nextScheduledBackup"]
        backing_up.ask(self.vault, "before")
        first = backing_up.wait_good(self.vault, 1)["lastBackupName"]
        found = backing_up.wait_good(self.vault, 2, 240)
        self.assertEqual(found["lastAttemptScheduledTime"], due)
        self.assertGreater(found["nextScheduledBackup"], due)
        self.check_snapshot(found)
        self.assertNotIn(first, self.store.keys())
        self.assertEqual(len(self.store.keys()), 2)

    def test_store_refuses_then_takes(self):
        self.create()
        self.store.credentials(self.namespace, "another-secret-entirely")
        backing_up.ask(self.vault, "refused")
        found = backing_up.wait_failed(self.vault, 1)
        self.assertIn(found["lastFailureReason"], ("CredentialsRefused", "AccessDenied"))
        self.assertNotIn("another-secret", json.dumps(found))
        self.vault.wait_condition("BackingUp", "BackupFailed", "False", 30)
        self.assertEqual(self.vault.status()["phase"], "Running")
        self.assertEqual(self.store.keys(), [])
        self.store.credentials(self.namespace)
        backing_up.ask(self.vault, "taken")
        found = backing_up.wait_good(self.vault, 1)
        self.assertEqual(found.get("consecutiveFailures", 0), 0)
        self.check_snapshot(found)


if __name__ == "__main__":
    main()
