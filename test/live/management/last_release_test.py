"""What the last release has left has no baseline and records without a key. It changes no item, and is watched from then on."""

import hashlib
import json

from dev.sandbox import world
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.services import postgres
from test.live.management import earlier_operator_test as earlier
from test.live.management.shared_cluster import ADMIN, READER, main, write

COMMIT = "221073d5"
RECORDS, GROUP, USER = "openbao-operator-records", "identity/group/name/admins", "auth/userpass/users/Bob"


class LastRelease(earlier.AfterARelease):
    commit = COMMIT

    def setUp(self):
        super().setUp()
        with world.without_operator():
            self.ask("DELETE", "sys/mounts/openbao-operator-key")

    def states(self):
        return {one["name"]: (one["state"], one.get("message")) for one in api.at(self.configuration.get(), "status", "items")}

    def records(self):
        return str([self.read(f"{RECORDS}/{name}") for name in self.keys(RECORDS) if not name.endswith("/")])

    def test_a_broad_manifest_causes_no_write_and_its_records_open(self):
        self.use("auth/approle", "auth/kubernetes", "auth/jwt", "auth/userpass", "pki", "ssh", "transit", "totp", "kv", "kv-v2", "database")
        self.policies = [READER, ADMIN]
        writes = [one for one in earlier.PLAIN + self.with_passwords() if one["path"] != earlier.ANSWER_WAS_LOST]
        with self.under_the_released_operator():
            self.declare(*writes)
            self.declare(*writes, self.pasted_alias())
            self.ask("POST", "auth/userpass/users/bob/password", {"password": "his own"})
            states, before, of_the_release = self.states(), self.writes_so_far(), self.records()
        self.assert_the_upgrade_writes_nothing(before)
        self.assertEqual(self.states(), states)

        self.ask("POST", "auth/approle/role/ci", {"token_num_uses": 5})
        self.compare()
        self.assertIn("token_num_uses", self.assert_state("auth/approle/role/ci", "UndeclaredChange"))
        self.ask("POST", "auth/approle/role/ci", {"token_num_uses": 0})

        password = json.dumps(self.secret("bob")["password"])
        plain = hashlib.sha256(f"{USER}\npassword\n{password}".encode()).hexdigest()[:32]
        self.assertIn(plain, of_the_release)
        self.assertNotIn(plain, self.records())
        self.settle()
        self.assert_rests()
        self.assertEqual({name: self.states()[name] for name in states}, states)
        self.assertEqual(self.log_in("userpass/login/bob", password="his own"), ["reader"])
        self.assertEqual(self.events("DriftCorrected"), [])

    def test_a_right_that_was_added_by_hand_before_the_upgrade_is_named(self):
        self.policies = [ADMIN]
        with self.under_the_released_operator():
            self.declare(write(GROUP))
            self.ask("POST", GROUP, {"policies": ["admin"]})
            before = self.writes_so_far()
        self.assert_the_upgrade_writes_nothing(before)
        self.assertIn("policies", self.assert_state(GROUP, "Unverified"))

    def test_a_member_whom_an_older_snapshot_brings_back_is_reported(self):
        member = self.ask("POST", "identity/entity/name/eve", {})["id"]
        self.ask("POST", GROUP, {"member_entity_ids": [member]})
        with self.under_the_released_operator():
            self.declare(write(GROUP, {"member_entity_ids": [member]}))
            snapshot = self.server.snapshot(self.token)
        self.declare(write(GROUP))
        self.restore(snapshot)
        self.assertIn("member_entity_ids", self.assert_state(GROUP, "UndeclaredChange"))

    def test_an_access_causes_no_write(self):
        self.use("secret=kv-v2")
        self.vault.change(management=accesses.management(namespaces=[self.namespace]))
        access = accesses.Access(self.vault, self.namespace, "shop")
        self.addCleanup(access.remove)
        with self.under_the_released_operator():
            self.declare()
            access.apply("shop", read=["db"])
            access.wait_ready()
            before = self.writes_so_far()
        self.assert_the_upgrade_writes_nothing(before)


class OnTheNewerVersion(LastRelease):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(lacks=lambda: postgres.lacks() or earlier.build_released(COMMIT))
