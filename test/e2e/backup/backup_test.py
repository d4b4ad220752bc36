"""Backups of real servers into a real object store: by hand, by the clock, and when the store will not."""

import datetime
import json
import time

from dev.stage.cases.backup_story import BackupStory
from dev.stage.cases.story import main
from dev.stage.clients import api, audit, backing_up, restoring
from dev.stage.waiting import stays, until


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
        self.vault.wait_without("BackingUp")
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

    def test_changed_target_is_tried_at_once(self):
        self.create()
        backing_up.ask(self.vault, "first")
        first = backing_up.wait_good(self.vault, 1)["lastBackupName"]
        self.vault.change(backup={"target": {"bucket": "missing", "pathPrefix": "moved"}})
        said = self.vault.wait_condition("Degraded", "BackupStoreUnusable", "True")
        self.assertIn("BucketMissing", said["message"])
        self.assertEqual(backing_up.status(self.vault)["latestSnapshot"]["target"]["bucket"], backing_up.BUCKET)
        self.vault.change(backup={"target": {"bucket": backing_up.BUCKET}})
        second = backing_up.wait_good(self.vault, 2)["lastBackupName"]
        self.assertTrue(second.startswith("moved/"), second)
        self.assertEqual(self.store.keys(), sorted([first, first + ".json", second, second + ".json"]))
        self.vault.wait_condition("Degraded", "AsSpecified", "False")

    def test_cluster_that_began_again_empty(self):
        self.create(retention={"maxCount": 1})
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "real"))
        backing_up.ask(self.vault, "real")
        real = backing_up.wait_good(self.vault, 1)["lastBackupName"]
        self.vault.delete()
        self.vault.wait_gone()
        for claim in api.items("PersistentVolumeClaim", self.namespace):
            api.delete("PersistentVolumeClaim", self.namespace, claim["metadata"]["name"])
        until("its pods and volumes to be gone", lambda: not self.vault.pods() and not self.vault.claims(), 120)
        self.vault.forget_login()

        self.vault.create(**backing_up.spec(self.namespace, self.store, retention={"maxCount": 1}))
        self.vault.wait_condition("Degraded", "DataLost", "True", 120)  # it has found the former seal key
        self.vault.annotate("openbao.org/acknowledge-data-loss", self.vault.status()["workload"]["dataLoss"]["nonce"])
        self.vault.wait_running()
        said = self.vault.wait_condition("Degraded", "OtherDataInStore", "True")
        self.assertIn(f"--key {real}", said["message"])
        for count in (1, 2):
            backing_up.ask(self.vault, f"empty-{count}")
            backing_up.wait_good(self.vault, count)
        self.assertIn(real, self.store.keys())
        self.assertEqual(len(self.store.keys()), 4)

        restoring.create(self.vault, "back", self.store, real)
        restoring.wait_over(self.vault, "back")
        self.vault.wait_condition("Degraded", "AsSpecified", "False", 120)
        found = backing_up.wait_good(self.vault, 3)
        self.assertEqual(found["latestSnapshot"]["clusterID"], self.store.manifest(real)["clusterID"])
        self.vault.forget_login()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "real")


if __name__ == "__main__":
    main()
