"""A right that Git does not give is named in status, and one that it has withdrawn is gone. Logins and tokens are the judges."""

import hashlib
import json
import tempfile
import uuid
from pathlib import Path

from dev.sandbox import world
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

    def bobs_token(self):
        return self.token_from("userpass/login/bob", password=self.bobs_password)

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

    def test_a_new_revision_resets_it_and_the_tokens_of_the_meantime_end(self):
        self.declare(self.bob())
        self.ask("POST", USER, {"token_policies": "admin"})
        wide = self.bobs_token()
        self.declare(self.bob(revision="2"))
        self.assertEqual((self.works(wide), self.bobs_policies(), self.reason()), (False, [], "InSync"))
        self.assert_rests()

    def test_the_tokens_of_a_change_that_a_person_undoes_end(self):
        self.declare(self.bob())
        self.ask("POST", USER, {"token_policies": "admin"})
        wide = self.bobs_token()
        self.compare()
        with self.status_lost():
            self.ask("POST", USER, {"token_policies": ""})
        self.settle()
        self.assertFalse(self.works(wide))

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

    def test_tokens_of_a_narrowed_user_end_in_any_spelling_and_those_of_others_do_not(self):
        wide = self.bob({"token_policies": ["reader"]})
        other = write("auth/userpass/users/bobby", {"token_policies": ["admin"]}, dataFrom=self.source)
        self.declare(wide, other)
        first, bobbys = self.bobs_token(), self.token_from("userpass/login/bobby", password=self.bobs_password)
        self.declare(self.bob({"token_policies": ["reader", "admin"], "token_ttl": "1h"}), other)
        self.assertTrue(self.works(first), "a wider role and a shorter TTL take nothing")
        tokens = [self.bobs_token(), self.token_from("userpass/login/BOB", password=self.bobs_password)]
        tokens.append(self.call("POST", "auth/token/create", {"policies": ["admin"]}, tokens[0])[1]["auth"]["client_token"])
        self.declare(wide, other)
        self.assertEqual([self.works(one) for one in [*tokens, bobbys]], [False, False, False, True])
        self.assert_rests()

    def test_another_letter_case_is_the_same_item(self):
        self.declare(self.bob({"token_policies": ["admin"]}), write(GROUP, {"policies": ["admin"]}))
        wide = self.bobs_token()
        user, group = USER.replace("bob", "Bob"), GROUP.replace("admins", "Admins")
        self.declare({**self.bob(), "path": user}, write(group))
        self.assertEqual((self.works(wide), self.bobs_policies()), (False, []))
        self.assertFalse(self.read(group)["policies"])

    def test_the_tokens_of_a_namespace_end(self):
        user, role = self.bob({"token_policies": ["admin"]}), write(ROLE, {"token_policies": ["admin"]})
        self.use("auth/approle")
        self.ask("POST", "sys/namespaces/team", {})
        self.addCleanup(self.call, "DELETE", "sys/namespaces/team")
        self.declare(user, role, namespace="team")
        ids = {"role_id": self.read(f"team/{ROLE}/role-id")["role_id"], "secret_id": self.ask("POST", f"team/{ROLE}/secret-id", {})["secret_id"]}
        logins = {"userpass/login/bob": {"password": self.bobs_password}, "approle/login": ids}
        tokens = [self.call("POST", f"team/auth/{path}", body, "")[1]["auth"]["client_token"] for path, body in logins.items()]
        self.assertEqual([self.works(one, "team/") for one in tokens], [True, True])
        self.declare(self.bob(), write(ROLE), namespace="team")
        self.assertEqual([self.works(one, "team/") for one in tokens], [False, False])

    def of_token_role(self, *policies):
        return self.call("POST", "auth/token/create/ci", {"policies": list(policies)})[1]["auth"]["client_token"]

    def test_a_token_role_ends_only_the_tokens_that_it_would_refuse(self):
        role = lambda **lists: write("auth/token/roles/ci", lists)
        self.declare(role())
        tokens = [self.of_token_role(name) for name in ("admin", "reader", "team-a")]
        self.declare(role(disallowed_policies=["admin"]))
        self.assertEqual([self.works(one) for one in tokens], [False, True, True])
        self.declare(role(allowed_policies_glob=["team-*"]))
        self.assertEqual([self.works(one) for one in tokens], [False, False, True])
        self.declare()
        self.assertEqual((self.works(tokens[2]), self.keys("auth/token/roles")), (False, []))

    def test_tokens_of_an_entity_that_has_lost_its_alias_end(self):
        user, path = self.bob(), "identity/entity/name/oncall"
        oncall = lambda name, *policies: write(path, {"policies": list(policies)}, aliases=[{"mount": "auth/userpass", "name": name}])
        self.declare(user, oncall("bob", "admin", "reader"))
        token = self.bobs_token()
        self.declare(user, oncall("bob", "admin"))
        self.assertTrue(self.works(token))
        self.declare(user, oncall("eve", "admin"))
        self.assertEqual((self.works(token), self.bobs_policies(), self.reason()), (False, [], "InSync"))

    def test_members_of_a_former_alias_lose_the_group(self):
        key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.use("auth/jwt", "auth/next=jwt")
        self.policies = [ADMIN]
        role = {"role_type": "jwt", "user_claim": "sub", "groups_claim": "groups", "bound_audiences": ["openbao"]}
        parent = write(f"{GROUP}-all", {"member_group_ids": [f"${{id:{GROUP}}}"]})
        others = [write("auth/jwt/config", {"jwt_validation_pubkeys": [key.public_pem()]}), write("auth/jwt/role/people", role), parent]
        group = lambda mount, name: write(GROUP, {"type": "external", "policies": ["admin"]}, aliases=[{"mount": mount, "name": name}])
        log_in = lambda *groups: self.token_from("jwt/login", role="people", jwt=key.token(sub="eve", aud="openbao", groups=list(groups)))
        is_admin = lambda token: self.call("GET", "sys/mounts", token=token)[0] == 200
        self.declare(*others, group("auth/jwt", "Admins"))
        first = log_in("Admins")
        self.assertTrue(is_admin(first))
        self.declare(*others, group("auth/jwt", "Root"))
        second = log_in("Root")
        self.assertEqual([is_admin(first), is_admin(second)], [False, True])
        self.declare(*others, group("auth/next", "Root"))
        self.assertEqual([self.works(second), is_admin(log_in("Root"))], [False, False])
        self.settle()
        self.assertEqual(self.read(parent["path"])["member_group_ids"], [self.read(GROUP)["id"]])
        self.assert_rests()
        self.declare(*others, group("auth/jwt", "Admins"))
        third = log_in("Admins")
        self.configuration.approve_deletion(GROUP)
        self.declare(*others[:2])
        self.assertFalse(self.works(third))

    def test_a_group_that_is_renamed_by_hand_gets_its_name_back(self):
        self.taken_over_group()
        own = self.read(GROUP)["id"]
        self.ask("POST", f"identity/group/id/{own}", {"name": "unwatched"})
        self.declare(write(GROUP, {"member_entity_ids": []}))
        self.assertEqual((self.keys("identity/group/name"), self.read(GROUP)["id"]), (["admins"], own))
        self.assertFalse(self.read(GROUP)["member_entity_ids"])

    def test_a_renamed_group_is_reported_if_another_has_its_name_and_deleted_when_it_leaves(self):
        self.declare(write(GROUP))
        with world.without_operator():
            self.ask("POST", f"identity/group/id/{self.read(GROUP)['id']}", {"name": "unwatched"})
            self.ask("POST", GROUP, {})
        self.compare()
        self.compare()
        self.assertIn("unwatched", self.assert_state(GROUP, "UndeclaredChange"))
        self.ask("DELETE", GROUP)
        with world.without_operator():
            self.apply()
        self.configuration.wait_ready()
        self.assertEqual((self.keys("identity/group/name"), self.reason()), ([], "InSync"))

    def test_leases_of_a_narrowed_or_deleted_role_end_before_their_connection(self):
        mount, password = f"db-{uuid.uuid4().hex[:6]}", uuid.uuid4().hex
        self.use(f"{mount}=database")
        self.enterContext(postgres.running(password))
        connection = {"plugin_name": "postgresql-database-plugin", "connection_url": postgres.CONNECTION_URL, "username": postgres.USER}
        config = write(f"{mount}/config/pg", {**connection, "allowed_roles": "*"}, dataFrom=self.password("pg", password)[1], **DELETE)
        create = 'CREATE ROLE "{{name}}"'
        role = lambda statements, **more: write(f"{mount}/roles/a", {"db_name": "pg", "creation_statements": statements, **more})
        leases = lambda: self.keys(f"sys/leases/lookup/{mount}/creds/a")
        self.declare(config, role(f"{create} CREATEDB;"))
        self.read(f"{mount}/creds/a")
        self.declare(config, role(f'{create} CREATEDB; ALTER ROLE "{{{{name}}}}" LOGIN;', default_ttl="10m"))
        self.assertEqual(len(leases()), 1, "one more statement and another TTL take nothing")
        self.declare(config, role(f"{create};"))
        self.assertEqual(leases(), [])
        self.read(f"{mount}/creds/a")
        self.declare(reason="SnapshotImpossible")
        self.assertEqual((leases(), self.keys(f"{mount}/roles")), ([], []))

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
        with self.status_lost(writes=[write(GROUP)]):
            pass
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
        return {name: self.read(f"{RECORDS}/{name}") for name in self.keys(RECORDS) if not name.endswith("/")}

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
        self.wait("the record to get the key", lambda: plain not in str(self.records()))
        self.compare()
        self.assert_rests()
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
