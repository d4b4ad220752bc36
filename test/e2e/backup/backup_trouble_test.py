"""Backups into a store that is full, slow or down, and with a login that has ended."""

import base64
import json
import time

from dev.stage.cases.backup_story import BackupStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up
from dev.stage.clients.cluster import secret_value

SLOW_SECONDS = 15


class BackupTrouble(BackupStory):
    room = 1 << 20

    def fails(self, value, count=1):
        """Asks for a backup, which fails; nothing is left of it, and nobody is hurt."""
        kept, before = self.store.keys(), self.vault.identities()
        backing_up.ask(self.vault, value)
        found = backing_up.wait_failed(self.vault, count)
        print(f"  {value}: {found['lastFailureReason']}: {found['lastFailureMessage']}", flush=True)
        self.vault.wait_condition("BackingUp", "BackupFailed", "False", 30)
        self.assertEqual(self.store.keys(), kept, "something is left under a good name")
        self.assertEqual(self.store.store.leftovers(backing_up.BUCKET), [])
        self.assertEqual(self.vault.status()["phase"], "Running")
        self.assertEqual(self.vault.identities(), before)
        self.assertNotIn("operationLock", self.vault.status())
        return found

    def succeeds(self, value, count):
        backing_up.ask(self.vault, value)
        found = backing_up.wait_good(self.vault, count)
        self.assertEqual(found.get("consecutiveFailures", 0), 0)
        self.check_snapshot(found)

    def test_store_full_slow_and_down(self):
        self.create()
        with self.store.full():
            self.fails("full")
        self.succeeds("room again", 1)

        backing_up.ask(self.vault, "slow")
        with self.store.held():
            time.sleep(SLOW_SECONDS)
            self.assertEqual(backing_up.status(self.vault)["successfulBackups"], 1)
        found = backing_up.wait_good(self.vault, 2)
        self.assertEqual(found.get("consecutiveFailures", 0), 0)
        self.check_snapshot(found)

        self.store.stop()
        self.fails("down")
        self.store.start_again()
        self.store.credentials(self.namespace)  # it has another certificate
        self.succeeds("up again", 3)

    def token_secret(self, token):
        data = {"token": base64.b64encode(token.encode()).decode()}
        api.apply(
            {
                "kind": "Secret",
                "metadata": {"name": "backup-token", "namespace": self.namespace},
                "data": data,
            }
        )

    def test_token_that_has_ended(self):
        backup = {
            "schedule": backing_up.NIGHTLY,
            "target": self.store.target(),
            "tokenSecretRef": {"name": "backup-token"},
        }
        self.token_secret("not-made-yet")
        self.vault.create(backup=backup).wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()
        root = secret_value(self.vault.secret("-root-token"), "token").decode()
        leader = self.vault.leader_endpoint()
        status, made = leader.call(
            "POST", "auth/token/create", {"policies": ["root"], "ttl": "1h", "no_parent": True}, root
        )
        self.assertEqual(status, 200)
        token = made["auth"]["client_token"]
        self.token_secret(token)
        self.succeeds("in time", 1)
        status, _answer = leader.call("POST", "auth/token/revoke", {"token": token}, root)
        self.assertEqual(status, 204)
        found = self.fails("too late")
        self.assertNotIn(token, json.dumps(found))
        self.token_secret(root)
        self.succeeds("another token", 2)


if __name__ == "__main__":
    main()
