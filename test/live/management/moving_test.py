"""Moving is not deleting, and nothing is taken from somebody else: identities and data outlive a new name or manifest."""

import uuid

from dev.stage.clients import accesses, backing_up, self_init
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.services import postgres
from test.live.management.shared_cluster import ADMIN, READER, ROOT_CA, SharedCluster, main, write

DELETE = {"deletionPolicy": "Delete"}
ROLE, METHOD = "auth/approle/role/ci", "identity/mfa/method/totp/name/phone"
SECRET_ID = write(f"{ROLE}/secret-id", toSecret={"name": "ci", "keys": ["role_id", "secret_id"]}, **DELETE)
BOBS_ALIAS = [{"mount": "auth/userpass", "name": "bob"}]


def entity(name, data=None, **more):
    return write(f"identity/entity/name/{name}", data, **more)


class Moving(SharedCluster):
    @classmethod
    def more_spec(cls):
        store = cls.enterClassContext(backing_up.ObjectStore())
        store.credentials(cls.namespace)
        self_init.make_account(cls.namespace)
        return backing_up.spec(cls.namespace, store)

    def bob(self):
        self.use("auth/userpass")
        self.policies = [READER, {**ADMIN, "name": "wide"}]
        self.bobs_password, source = self.password("bob")
        return write("auth/userpass/users/bob", dataFrom=source)

    def bobs_login(self):
        return self.call("POST", "auth/userpass/login/bob", {"password": self.bobs_password}, "")

    def enrol(self, name):
        """Whether that entity had no TOTP key yet."""
        ids = {"method_id": self.keys("identity/mfa/method/totp")[0], "entity_id": self.read(f"identity/entity/name/{name}")["id"]}
        return bool(self.ask("POST", "identity/mfa/method/totp/admin-generate", ids))

    def test_a_role_that_moves_to_a_later_manifest_keeps_its_credentials(self):
        self.use("auth/approle")
        items = [write(ROLE, **DELETE), SECRET_ID]
        self.declare(*items)
        credentials = self.secret("ci")
        self.declare(reason="DeletionWaits")
        other = accesses.Configuration(self.vault, "other")
        other.apply(writes=items)
        other.wait_ready()
        self.configuration.wait_reason("InSync")
        self.assertEqual((self.log_in("approle/login", **credentials), self.secret("ci")), ([], credentials))
        self.assertEqual(self.events("ItemDeleted"), [])

    def test_a_secret_id_that_is_pruned_and_applied_again_is_made_again(self):
        self.use("auth/approle")
        self.declare(write(ROLE), SECRET_ID)
        former = self.secret("ci")
        self.configuration.remove()
        self.declare(write(ROLE), SECRET_ID)
        self.assertEqual([self.log_in("approle/login", **one) for one in (former, self.secret("ci"))], [None, []])
        self.assert_rests()

    def test_a_disabled_person_stays_disabled_when_an_entity_is_declared_for_his_alias(self):
        user = self.bob()
        self.declare(user)
        own = self.bobs_login()[1]["auth"]["entity_id"]
        self.ask("POST", f"identity/entity/id/{own}", {"disabled": True})
        self.declare(user, entity("bob", {"policies": ["reader"]}, aliases=BOBS_ALIAS))
        self.assertEqual((self.read("identity/entity/name/bob")["id"], self.bobs_login()[0]), (own, 403))
        self.assertIn("disabled", self.assert_state("identity/entity/name/bob", "Unverified"))
        self.wait_event("ItemAdopted", "identity/entity/name/bob")

    def test_the_alias_of_an_entity_that_a_person_has_named_is_refused_in_either_form(self):
        user = self.bob()
        self.declare(user, entity("there"))
        own = self.bobs_login()[1]["auth"]["entity_id"]
        self.ask("POST", f"identity/entity/id/{own}", {"name": "robert"})
        item = {"name": "bob", "mount_accessor": "${accessor:auth/userpass}", "canonical_id": "${id:identity/entity/name/there}"}
        for items in ([entity("new", aliases=BOBS_ALIAS)], [entity("there", aliases=BOBS_ALIAS)], [entity("there"), write("identity/entity-alias", item)]):
            self.declare(user, *items, reason="AliasTaken")
            self.compare()
            self.assertEqual((self.bobs_login()[1]["auth"]["entity_id"], self.reason()), (own, "AliasTaken"))
        self.assertIsNone(self.read("identity/entity/name/new"))

    def test_an_alias_moves_between_two_declared_entities_in_one_edit(self):
        user = self.bob()
        self.declare(user, entity("b"), entity("a", aliases=BOBS_ALIAS))
        self.declare(user, entity("b", aliases=BOBS_ALIAS), entity("a"))
        self.assertEqual(self.bobs_login()[1]["auth"]["entity_id"], self.read("identity/entity/name/b")["id"])

    def test_a_renamed_entity_keeps_its_totp_key_and_loses_what_the_edit_withdraws(self):
        needed = [self.bob(), write(METHOD, {"issuer": "Example"})]
        self.declare(*needed, entity("bob", {"policies": ["wide"]}, aliases=BOBS_ALIAS, **DELETE))
        self.assertTrue(self.enrol("bob"))
        self.declare(*needed, entity("robert", aliases=BOBS_ALIAS, **DELETE), reason="InSync")
        self.assertEqual((self.read("identity/entity/name/bob"), self.enrol("robert")), (None, False))
        self.assertFalse(self.bobs_login()[1]["auth"].get("identity_policies"))

    def test_an_entity_that_gets_another_manifest_and_name_at_once_keeps_its_totp_key(self):
        needed = [self.bob(), write(METHOD, {"issuer": "Example"})]
        self.declare(*needed, entity("bob", aliases=BOBS_ALIAS, **DELETE))
        self.assertTrue(self.enrol("bob"))
        self.apply(*needed)
        other = accesses.Configuration(self.vault, "other")
        other.apply(writes=[entity("robert", aliases=BOBS_ALIAS, **DELETE)])
        other.wait_ready()
        self.configuration.wait_reason("InSync")
        self.assertFalse(self.enrol("robert"))

    def test_an_entity_that_may_have_a_totp_key_is_deleted_after_a_snapshot(self):
        method = write(METHOD, {"issuer": "Example"})
        self.declare(method, entity("bob", **DELETE))
        self.apply(method, entity("robert"))
        self.configuration.wait_ready()
        self.wait_event("ItemDeleted", "Snapshot")

    def test_a_deleted_secret_comes_back_with_the_keys_of_a_person(self):
        self.use("secret=kv-v2")
        item, whole = write("secret/data/shop", {"user": "shop"}, **DELETE), {"user": "shop", "token": "of a person"}
        self.declare(item)
        self.ask("POST", item["path"], {"data": whole})
        self.ask("DELETE", item["path"])
        self.compare()
        self.assertEqual(self.read(item["path"])["data"], whole)
        self.apply()
        self.configuration.wait_ready()
        self.wait_event("ItemDeleted", "Snapshot")
        self.declare(item)
        self.assertEqual(self.read(item["path"])["data"], whole)
        self.assert_rests()

    def test_a_mount_with_a_new_path_stays_without_the_roles_that_have_left(self):
        self.declare(write(ROLE, **DELETE), mounts=[{"path": "auth/approle", "type": "approle", **DELETE}])
        self.declare(write("auth/machines/role/ci", **DELETE), mounts=[{"path": "auth/machines", "type": "approle", **DELETE}], reason="LeftBehind")
        self.assert_state("auth/approle", "LeftBehind")
        self.assertEqual(self.keys("auth/approle/role"), [])

    def test_a_database_mount_goes_before_its_connection(self):
        mount, password = f"db-{uuid.uuid4().hex[:6]}", uuid.uuid4().hex
        self.enterContext(postgres.running(password))
        connection = {"plugin_name": "postgresql-database-plugin", "connection_url": postgres.CONNECTION_URL, "username": postgres.USER}
        self.declare(
            write(f"{mount}/config/pg", {**connection, "allowed_roles": "*"}, dataFrom=self.password("pg", password)[1], **DELETE),
            write(f"{mount}/roles/a", {"db_name": "pg", "creation_statements": "CREATE ROLE \"{{name}}\" LOGIN PASSWORD '{{password}}';"}, **DELETE),
            mounts=[{"path": mount, "type": "database", **DELETE}],
        )
        leased = self.read(f"{mount}/creds/a")
        self.assertTrue(postgres.admits(leased["username"], leased["password"]))
        self.apply()
        self.configuration.wait_reason("InSync")
        self.assertNotIn(f"{mount}/", self.read("sys/mounts"))
        self.assertFalse(postgres.admits(leased["username"], leased["password"]))

    def test_another_certificate_for_the_same_key_takes_the_name_and_the_default(self):
        self.use("pki", "issuing=pki")
        data = {"common_name": "Issuing", "key_type": "ec", "issuer_name": "current"}
        items = [
            write("pki/root/generate/internal", {**ROOT_CA, "ttl": "700h"}),
            write("issuing/intermediate/generate/internal", data, toSecret={"name": "request", "keys": ["csr"]}),
            write("issuing/roles/web", {"allow_any_name": True, "key_type": "ec", "ttl": "50h", "issuer_ref": "current"}),
        ]
        self.declare(*items, reason="CannotIssue")
        for ttl, status in (("10h", 400), ("100h", 200), ("70h", 200)):
            signed = self.ask("POST", "pki/root/sign-intermediate", {"csr": self.secret("request")["csr"], "ttl": ttl})["certificate"]
            self.declare(*items, write("issuing/intermediate/set-signed", {"certificate": signed}))
            self.assertEqual([self.read(f"issuing/issuer/{name}")["certificate"].strip() for name in ("default", "current")], [signed.strip()] * 2)
            self.assertEqual(self.call("POST", "issuing/issue/web", {"common_name": "a.example"})[0], status)
        self.assert_rests()


class OnTheNewerVersion(Moving):
    version = NEWER_VERSION
    namespace = None  # the cluster before it has left its seal key, for its backups


if __name__ == "__main__":
    main(lacks=postgres.lacks, store=True)
