"""A right that Git does not give, or has withdrawn, is gone or named in status. A login is the judge."""

import hashlib
import json
import tempfile
import uuid
from pathlib import Path

from dev.sandbox import world
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.services import postgres
from test.live.management.oidc_provider import SigningKey
from test.live.management.shared_cluster import ADMIN, READER, SharedCluster, main, write

DELETE = {"deletionPolicy": "Delete"}
USER, ROLE, GROUP = "auth/userpass/users/bob", "auth/approle/role/ci", "identity/group/name/admins"
RECORDS = "openbao-operator-records"


class Withdrawn(SharedCluster):
    def bob(self, data=None, **more):
        if not self.mounts:
            self.use("auth/userpass")
            self.policies = [READER, ADMIN]
            self.bobs_password, self.source = self.password("bob")
        return write(USER, data, dataFrom=self.source, **more)

    def bobs_policies(self):
        return self.log_in("userpass/login/bob", password=self.bobs_password)

    def end_all_tokens(self):
        self.ask("POST", "sys/leases/revoke-prefix/auth/userpass/login", {"sync": True})
        self.compare()

    def test_a_field_that_is_set_by_hand_is_reported_until_it_is_named(self):
        self.declare(self.bob({"token_ttl": "1h"}))
        self.ask("POST", USER, {"token_policies": "admin"})
        self.compare()
        self.assertIn("token_policies", self.assert_state(USER, "UndeclaredChange"))
        self.declare(self.bob({"token_ttl": "2h"}), reason="UndeclaredChange")
        with self.status_lost():
            pass
        self.assertIn("token_policies", self.assert_state(USER, "UndeclaredChange"), "an edit or a lost status accepts nothing")
        self.assertEqual(self.bobs_policies(), ["admin"])
        self.declare(self.bob({"token_ttl": "2h", "token_policies": ["admin"]}), reason="InSync")
        self.assert_rests()

    def test_a_new_revision_resets_it_and_the_tokens_of_the_meantime_are_reported(self):
        self.declare(self.bob())
        self.ask("POST", USER, {"token_policies": "admin"})
        self.assertEqual(self.bobs_policies(), ["admin"])
        self.declare(self.bob(revision="2"), reason="LeftBehind")
        self.assertIn("revoke -prefix auth/userpass/login/bob", self.assert_state(USER, "LeftBehind"))
        self.end_all_tokens()
        self.assertEqual((self.bobs_policies(), self.reason()), ([], "InSync"))
        self.assert_rests()

    def test_the_tokens_of_a_change_that_a_person_undoes_are_reported(self):
        self.declare(self.bob())
        self.ask("POST", USER, {"token_policies": "admin"})
        self.assertEqual(self.bobs_policies(), ["admin"])
        self.compare()
        self.ask("POST", USER, {"token_policies": ""})
        self.compare()
        self.assert_state(USER, "LeftBehind")

    def test_settings_of_a_policy_and_a_mount_are_watched_too(self):
        self.declare(self.bob())
        self.ask("POST", "sys/policies/acl/reader", {"policy": READER["rules"], "allow_wildcards_in_identity_templates": True})
        self.ask("POST", "sys/auth/userpass/tune", {"token_type": "batch"})
        with self.status_lost():
            pass
        self.assertIn("allow_wildcards_in_identity_templates", self.assert_state("reader", "UndeclaredChange"))
        self.assertIn("token_type", self.assert_state("auth/userpass", "UndeclaredChange"))

    def test_what_an_item_had_before_its_manifest_is_named(self):
        user = self.bob()
        self.declare()
        self.ask("POST", USER, {"password": self.bobs_password, "token_policies": "admin"})
        self.declare(user)
        self.assertIn("keeps token_policies", self.assert_state(USER, "Unverified"))
        self.assert_rests()

    def test_a_change_by_hand_holds_up_no_deletion(self):
        self.use("auth/approle")
        self.declare(write(ROLE), write(f"{ROLE}-old", **DELETE))
        self.ask("POST", ROLE, {"token_period": "1h"})
        self.apply(write(ROLE))
        self.wait("the role to be deleted", lambda: self.keys("auth/approle/role") == ["ci"])

    def test_tokens_of_a_narrowed_role_are_reported_and_those_of_others_are_not(self):
        wide = self.bob({"token_policies": ["reader"]})
        other = lambda *policies: write("auth/userpass/users/eve", {"token_policies": list(policies)}, dataFrom=self.source)
        self.declare(wide, other("admin"))
        self.assertEqual(self.bobs_policies(), ["reader"])
        self.declare(self.bob({"token_policies": ["reader", "admin"]}), other(), reason="InSync")
        self.assertEqual(self.bobs_policies(), ["admin", "reader"])
        self.declare(wide, other(), reason="LeftBehind")
        with self.status_lost():
            pass
        self.assert_state(USER, "LeftBehind")
        self.assert_rests()
        self.end_all_tokens()
        self.assertEqual(self.reason(), "InSync")

    def test_another_letter_case_is_the_same_item(self):
        self.declare(self.bob({"token_policies": ["admin"]}), write(GROUP, {"policies": ["admin"]}))
        self.assertEqual(self.bobs_policies(), ["admin"])
        self.declare(self.bob(), write(GROUP, {"policies": ["admin"]}), reason="LeftBehind")
        user, group = USER.replace("bob", "Bob"), GROUP.replace("admins", "Admins")
        self.declare({**self.bob(), "path": user}, write(group))
        self.assertIn("Tokens", self.assert_state(user, "LeftBehind"))
        self.assertFalse(self.read(group)["policies"])

    def test_tokens_of_a_deleted_user_are_reported(self):
        self.declare(self.bob({"token_policies": ["admin"]}, **DELETE))
        self.assertEqual(self.bobs_policies(), ["admin"])
        self.declare(reason="DeletionWaits")
        waiting = self.configuration.get()["status"]
        self.configuration.wait_reason("LeftBehind")
        with world.without_operator():  # as if it had ended between the deletion and its status
            status = api.path("OpenBaoConfiguration", self.namespace, self.configuration.name, "status")
            api.must("PATCH", status, {"status": {**waiting, "deleted": None}}, api.MERGE_PATCH)
        self.compare()
        self.assertIsNone(self.bobs_policies())
        self.assertIn("Tokens", self.assert_state(USER, "LeftBehind"))
        self.end_all_tokens()
        self.assertEqual(self.reason(), "InSync")

    def test_the_printed_command_ends_the_tokens_of_a_namespace(self):
        user = self.bob({"token_policies": ["admin"]})
        self.ask("POST", "sys/namespaces/team", {})
        self.addCleanup(self.call, "DELETE", "sys/namespaces/team")
        self.declare(user, namespace="team")
        self.assertEqual(self.call("POST", "team/auth/userpass/login/bob", {"password": self.bobs_password}, "")[0], 200)
        self.declare(self.bob(), namespace="team", reason="LeftBehind")
        self.assertIn("revoke -namespace=team -prefix auth/userpass/login/bob,", self.assert_state(USER, "LeftBehind"))
        self.ask("POST", "team/sys/leases/revoke-prefix/auth/userpass/login/bob", {"sync": True})
        self.compare()
        self.assertEqual(self.reason(), "InSync")

    def test_a_longer_deny_list_narrows(self):
        role = lambda *denied: write("auth/token/roles/ci", {"disallowed_policies": list(denied)})
        self.declare(role("reader"))
        self.ask("POST", "auth/token/create/ci", {"policies": ["admin"]})
        self.declare(role(), reason="InSync")
        self.declare(role("reader", "admin"), reason="LeftBehind")

    def test_the_first_entry_of_a_list_that_allowed_all_narrows(self):
        self.declare(write("auth/token/roles/open"))
        self.ask("POST", "auth/token/create/open", {"policies": ["admin"]})
        self.declare(write("auth/token/roles/open", {"allowed_policies": ["default"]}), reason="LeftBehind")

    def test_tokens_of_an_entity_that_has_lost_its_alias_are_reported(self):
        user, path = self.bob(), "identity/entity/name/oncall"
        oncall = lambda name, *policies: write(path, {"policies": list(policies)}, aliases=[{"mount": "auth/userpass", "name": name}])
        self.declare(user, oncall("bob", "admin", "reader"))
        self.assertIsNotNone(self.bobs_policies())
        self.declare(user, oncall("bob", "admin"), reason="InSync")
        self.declare(user, oncall("eve", "admin"), reason="LeftBehind")
        self.assert_state(path, "LeftBehind")
        self.declare(user, {**oncall("eve", "admin"), "path": f"{path}-renamed"}, reason="LeftBehind")
        self.assertIn("Tokens", self.assert_state(f"{path}-renamed", "LeftBehind"))
        self.end_all_tokens()
        self.assertEqual(self.reason(), "InSync")

    def test_members_of_a_former_alias_are_reported(self):
        key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.use("auth/jwt", "auth/next=jwt")
        self.policies = [ADMIN]
        role = {"role_type": "jwt", "user_claim": "sub", "groups_claim": "groups", "bound_audiences": ["openbao"]}
        login = [write("auth/jwt/config", {"jwt_validation_pubkeys": [key.public_pem()]}), write("auth/jwt/role/people", role)]
        group = lambda mount: write(GROUP, {"type": "external", "policies": ["admin"]}, aliases=[{"mount": mount, "name": "Admins"}])
        policies = lambda *groups: self.log_in("jwt/login", role="people", jwt=key.token(sub="eve", aud="openbao", groups=list(groups)))
        self.declare(*login, group("auth/jwt"))
        self.assertEqual(policies("Admins"), ["admin"])
        self.declare(*login, group("auth/next"), reason="LeftBehind")
        self.assertEqual(policies(), ["admin"])
        self.declare(*login, {**group("auth/next"), "path": f"{GROUP}-renamed"}, reason="LeftBehind")
        self.assertIn("members", self.assert_state(f"{GROUP}-renamed", "LeftBehind"))
        self.assert_rests()
        self.ask("DELETE", f"{GROUP}-renamed")
        self.compare()
        self.assertEqual((policies(), self.reason()), ([], "InSync"))

    def test_a_group_that_is_renamed_by_hand_gets_its_name_back(self):
        self.taken_over_group()
        own = self.read(GROUP)["id"]
        self.ask("POST", f"identity/group/id/{own}", {"name": "unwatched"})
        self.declare(write(GROUP, {"member_entity_ids": []}))
        self.assertEqual((self.keys("identity/group/name"), self.read(GROUP)["id"]), (["admins"], own))
        self.assertFalse(self.read(GROUP)["member_entity_ids"])

    def test_a_renamed_group_is_reported_if_another_has_its_name_or_it_leaves(self):
        self.declare(write(GROUP))
        with world.without_operator():
            self.ask("POST", f"identity/group/id/{self.read(GROUP)['id']}", {"name": "unwatched"})
            self.ask("POST", GROUP, {})
        self.compare()
        self.compare()
        self.assertIn("unwatched", self.assert_state(GROUP, "UndeclaredChange"))
        self.declare(reason="LeftBehind")
        self.ask("DELETE", GROUP)
        self.compare()
        self.assertIn("unwatched", self.assert_state(GROUP, "LeftBehind"))
        self.ask("DELETE", "identity/group/name/unwatched")
        self.compare()
        self.assertEqual(self.reason(), "InSync")

    def gone_events(self):
        told = lambda event: event["reason"] == "LeftBehind" and f"{self.configuration.name} is deleted" in event["note"]
        return [event["note"] for event in api.items("Event", self.namespace) if told(event)]

    def test_what_a_restore_brings_back_of_a_deleted_object_is_told(self):
        self.declare(write(GROUP, **DELETE))
        snapshot = self.server.snapshot(self.token)
        self.configuration.remove()
        deleted, self.configuration = self.configuration, accesses.Configuration(self.vault, "other")
        self.declare()
        self.restore(snapshot)
        self.configuration = deleted
        self.assertIn(GROUP, "".join(self.wait("the cluster's Event", self.gone_events)))
        self.declare(reason="LeftBehind")
        self.assert_state(GROUP, "LeftBehind")

    def test_leases_of_a_narrowed_role_are_reported_and_keep_their_connection(self):
        mount, password = f"db-{uuid.uuid4().hex[:6]}", uuid.uuid4().hex
        self.use(f"{mount}=database")
        self.enterContext(postgres.running(password))
        connection = {"plugin_name": "postgresql-database-plugin", "connection_url": postgres.CONNECTION_URL, "username": postgres.USER}
        config = write(f"{mount}/config/pg", {**connection, "allowed_roles": "*"}, dataFrom=self.password("pg", password)[1], **DELETE)
        role = lambda more: write(f"{mount}/roles/a", {"db_name": "pg", "creation_statements": f'CREATE ROLE "{{{{name}}}}" {more};'}, **DELETE)
        self.declare(config, role("CREATEDB"))
        self.read(f"{mount}/creds/a")
        self.declare(config, role(""), reason="LeftBehind")
        self.apply()
        self.wait_event("ItemDeleted", "roles/a")
        self.compare()
        self.assertIn("the leases of", self.assert_state(config["path"], "DeletionWaits"))
        self.ask("POST", f"sys/leases/revoke-prefix/{mount}/creds/a", {"sync": True})
        self.compare()
        self.assert_state(config["path"], "SnapshotImpossible")

    def test_an_administrator_who_leaves_the_manifest_is_listed_while_he_can_log_in(self):
        self.declare(self.bob({"token_policies": ["admin"]}))
        self.declare(reason="LeftBehind")
        self.wait_event("LeftBehind", USER)
        with self.status_lost():
            pass
        self.assert_state(USER, "LeftBehind")
        self.assert_rests()
        snapshot = self.server.snapshot(self.token)
        self.ask("DELETE", USER)
        self.compare()
        self.assertEqual(self.reason(), "InSync")
        self.restore(snapshot)
        self.assert_state(USER, "LeftBehind")
        self.assertEqual(self.bobs_policies(), ["admin"])

    def test_what_leaves_while_the_object_is_gone_is_listed_and_what_says_retain_is_not(self):
        self.declare(self.bob(), write(GROUP, deletionPolicy="Retain"))
        with self.status_lost(writes=[]):
            pass
        self.assert_state(USER, "LeftBehind")
        self.assertEqual(self.configuration.item(GROUP), {})
        self.configuration.remove()
        self.wait("the cluster's Event", self.gone_events)

    def taken_over_group(self):
        member = self.ask("POST", "identity/entity/name/eve", {})["id"]
        self.ask("POST", GROUP, {"member_entity_ids": [member]})
        self.declare(write(GROUP, {"member_entity_ids": [member]}))

    def test_a_member_whom_a_restore_brings_back_leaves_again(self):
        self.taken_over_group()
        snapshot = self.server.snapshot(self.token)
        self.declare(write(GROUP))
        self.restore(snapshot)
        self.assertFalse(self.read(GROUP)["member_entity_ids"])
        self.assert_rests()

    def test_a_member_leaves_when_the_object_is_pruned_and_applied_without_him(self):
        self.taken_over_group()
        self.configuration.remove()
        self.declare(write(GROUP))
        self.assertFalse(self.read(GROUP)["member_entity_ids"])

    def test_an_auth_method_without_its_config_is_told(self):
        self.use("auth/kubernetes", "auth/approle")
        role = write("auth/kubernetes/role/shop", {"bound_service_account_names": "shop", "bound_service_account_namespaces": "shop"})
        self.declare(role, write(ROLE))
        self.assertIn("auth/kubernetes/config", self.assert_state("auth/kubernetes", "Unverified"))
        self.assert_state("auth/approle", "InSync")
        self.wait_event("WriteWarning", "auth/kubernetes/config")
        self.declare(role, write(ROLE), write("auth/kubernetes/config", {"kubernetes_host": "https://kubernetes.invalid"}))
        self.assert_state("auth/kubernetes", "InSync")

    def test_a_password_in_a_url_is_unverified(self):
        self.use("database")
        data = {"plugin_name": "postgresql-database-plugin", "connection_url": "postgresql://a:b@db.invalid/c", "verify_connection": False}
        self.declare(write("database/config/inline", data))
        self.assertNotIn("xxxxx", self.assert_state("database/config/inline", "Unverified"))
        self.assert_rests()

    def records(self):
        return {name: self.read(f"{RECORDS}/{name}") for name in self.keys(RECORDS)}

    def test_no_record_lets_its_reader_guess_a_password_and_those_of_the_last_release_open(self):
        self.declare(self.bob())
        plain = hashlib.sha256(f"{USER}\npassword\n{json.dumps(self.bobs_password)}".encode()).hexdigest()[:32]
        self.assertNotIn(plain, str(self.records()))
        self.assertNotEqual(self.call("GET", "openbao-operator-key/export/hmac-key/records")[0], 200)

        name = hashlib.sha256(USER.encode()).hexdigest()
        own = self.records()[name]["record"]
        earlier = {"exists": True, "uuid": own["uuid"], "owner": own["owner"], "revision": "", "sent": {"password": plain}, "stuck": {}}
        with world.without_operator():
            self.ask("POST", f"{RECORDS}/{name}", earlier)
            self.ask("POST", f"{USER}/password", {"password": "his own"})
        self.compare()
        self.assert_rests()
        self.assertEqual(self.records()[name], earlier)
        # The next record that is written gives all the others the key.
        accesses.Configuration(self.vault, "other").apply(writes=[write(GROUP)])
        self.wait("the record to get the key", lambda: plain not in str(self.records()))
        self.compare()
        self.assertEqual(self.log_in("userpass/login/bob", password="his own"), [])
        self.bobs_password, _ = self.password("bob")
        self.compare()
        self.assertEqual(self.bobs_policies(), [])

    def test_a_lost_key_sends_no_password_again(self):
        self.declare(self.bob())
        self.ask("POST", f"{USER}/password", {"password": "his own"})
        with world.without_operator():
            self.ask("DELETE", "sys/mounts/openbao-operator-key")
        self.compare()
        self.assert_rests()
        self.assertEqual(self.log_in("userpass/login/bob", password="his own"), [])


class OnTheNewerVersion(Withdrawn):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(lacks=postgres.lacks)
