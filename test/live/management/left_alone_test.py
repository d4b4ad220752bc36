"""Nothing that the manifest does not name is changed, and `drift: Report` changes nothing that exists."""

import uuid

from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.services import postgres
from test.live.management.shared_cluster import ADMIN, READER, ROOT_CA, SharedCluster, main, write

CONNECTION = {
    "plugin_name": "postgresql-database-plugin",
    "connection_url": postgres.CONNECTION_URL,
    "username": postgres.USER,
    "allowed_roles": ["*"],
}


class LeftAlone(SharedCluster):
    def start_database(self):
        """Gives its password. The mount's name is new, because records of passwords outlive a mount."""
        self.database, password = f"db-{uuid.uuid4().hex[:6]}", uuid.uuid4().hex
        self.use(f"{self.database}=database")
        self.enterContext(postgres.running(password))
        return password

    def take_over(self, *writes):
        """With Report, and twice: a first comparison must not make the second one bolder."""
        self.apply(*writes, drift="Report")
        self.compare()
        self.compare()

    def test_report_does_not_rotate_the_password_of_a_database(self):
        password = self.start_database()
        self.declare()
        config, rotation = f"{self.database}/config/pg", f"{self.database}/rotate-root/pg"
        self.ask("POST", config, {**CONNECTION, "password": password})
        self.take_over(write(config, CONNECTION, dataFrom=self.password("pg", password)[1]), write(rotation))
        self.assertTrue(postgres.admits(postgres.USER, password))
        self.assert_state(rotation, "Drifted")

    def test_report_does_not_replace_the_password_of_a_user(self):
        self.use("auth/userpass")
        self.declare()
        for user in ("bob", "eve"):
            self.ask("POST", f"auth/userpass/users/{user}", {"password": "their own"})
        source = self.password("first")[1]
        self.take_over(write("auth/userpass/users/bob/password", dataFrom=source), write("auth/userpass/users/eve", dataFrom=source))
        self.assertEqual([self.log_in(f"userpass/login/{user}", password="their own") for user in ("bob", "eve")], [[], []])
        self.assert_state("auth/userpass/users/bob/password", "Drifted")

    def test_report_does_not_change_an_entity_that_is_named_in_data(self):
        self.policies = [READER, ADMIN]
        self.ask("POST", "identity/entity/name/taken-over", {"policies": ["admin"]})
        self.take_over(write("identity/entity", {"name": "taken-over", "policies": ["reader"]}))
        self.assertEqual(self.read("identity/entity/name/taken-over")["policies"], ["admin"])
        self.assert_state("identity/entity/name/taken-over", "Drifted")

    def test_report_makes_no_second_key(self):
        self.use("pki", "issuing=pki", "transit")
        self.declare()
        script = {
            "pki/issuers/generate/root/internal": ROOT_CA,
            "issuing/intermediate/generate/internal": ROOT_CA,
            "transit/keys/k": {},
            "transit/keys/k/rotate": {},
        }
        for path, data in script.items():
            self.ask("POST", path, data)
        keys = lambda: (self.keys("pki/keys"), self.keys("issuing/keys"), self.read("transit/keys/k")["latest_version"])
        before = keys()
        self.take_over(*(write(path, data) for path, data in script.items()))
        self.assertEqual(keys(), before)

    def test_report_creates_what_is_missing(self):
        self.use("pki", "auth/userpass")
        password, source = self.password("bob")
        self.declare(write("pki/root/generate/internal", ROOT_CA), write("auth/userpass/users/bob", dataFrom=source), drift="Report")
        self.assertEqual(len(self.keys("pki/issuers")), 1)
        self.assertEqual(self.log_in("userpass/login/bob", password=password), [])

    def test_a_root_ca_that_is_there_gets_no_second_one_by_the_other_path(self):
        self.use("pki")
        self.declare()
        path = "pki/issuers/generate/root/internal"
        self.ask("POST", path, ROOT_CA)
        self.declare(write(path, ROOT_CA))
        self.assertEqual(len(self.keys("pki/issuers")), 1)
        self.assert_state(path, "Unverified")

    def test_the_only_copy_of_a_rotated_password_does_not_go_without_a_snapshot(self):
        password = self.start_database()
        postgres.execute(password, "CREATE ROLE shop LOGIN")
        holders = [
            write(f"{self.database}/config/pg", CONNECTION, dataFrom=self.password("pg", password)[1]),
            write(f"{self.database}/static-roles/shop", {"db_name": "pg", "username": "shop", "rotation_period": "24h"}),
        ]
        self.declare(*({**one, "deletionPolicy": "Delete"} for one in holders), write(f"{self.database}/rotate-root/pg"))
        self.assertFalse(postgres.admits(postgres.USER, password))
        self.declare(reason="SnapshotImpossible")
        for one in holders:
            self.assertTrue(self.read(one["path"]), f"{one['path']} is gone")
            self.assert_state(one["path"], "SnapshotImpossible")
        self.assertTrue(postgres.admits("shop", self.read(f"{self.database}/static-creds/shop")["password"]))

    def test_the_password_of_a_directory_does_not_go_without_a_snapshot(self):
        self.use_ldap("ldap")
        directory, source = {"url": "ldap://ldap.invalid", "binddn": "cn=openbao"}, self.password("ldap")[1]["password"]
        self.declare(write("ldap/config", directory, dataFrom={"bindpass": source}, deletionPolicy="Delete"))
        self.declare(reason="SnapshotImpossible")
        self.assertTrue(self.read("ldap/config"))

    def test_a_password_that_is_added_to_a_user_who_is_there_waits_for_a_change(self):
        self.use("auth/userpass")
        self.declare()
        path, data = "auth/userpass/users/bob", {"token_ttl": "1h"}
        self.ask("POST", path, {**data, "password": "his own"})
        self.declare(write(path, data))
        first, source = self.password("bob")
        self.declare(write(path, data, dataFrom=source))
        logins = lambda *passwords: [self.log_in("userpass/login/bob", password=one) for one in passwords]
        self.assertEqual(logins("his own", first), [[], None])
        second, _ = self.password("bob")
        self.compare()
        self.assertEqual(logins("his own", second), [None, []])

    def test_an_edit_of_a_pki_role_keeps_its_other_fields(self):
        self.use("pki")
        self.declare()
        path = "pki/roles/web"
        self.ask("POST", path, {"allowed_domains": ["a.example"], "max_ttl": "24h", "allow_ip_sans": False, "key_type": "ec"})
        before = self.read(path)
        self.declare(write(path, {"allowed_domains": ["a.example"]}))
        self.declare(write(path, {"allowed_domains": ["a.example", "b.example"]}))
        self.assertEqual(self.read(path), {**before, "allowed_domains": ["a.example", "b.example"]})

    def test_an_edit_of_an_ssh_role_keeps_its_other_fields(self):
        self.use("ssh")
        self.declare()
        path, role = "ssh/roles/dev", {"key_type": "ca", "allow_user_certificates": True}
        self.ask("POST", path, {**role, "allowed_users": "git", "max_ttl": "1h", "default_extensions": {"permit-pty": ""}})
        before = self.read(path)
        self.declare(write(path, {**role, "allowed_users": "git,deploy"}))
        self.assertEqual(self.read(path), {**before, "allowed_users": "git,deploy"})

    def test_a_write_to_an_issuer_keeps_its_name(self):
        self.use("pki")
        self.declare(
            write("pki/root/generate/internal", {**ROOT_CA, "issuer_name": "root"}),
            write("pki/issuer/default", {"leaf_not_after_behavior": "truncate"}),
            write("pki/roles/web", {"issuer_ref": "root", "allow_any_name": True, "key_type": "ec", "ttl": "1h"}),
        )
        self.assertEqual(self.read("pki/issuer/default")["leaf_not_after_behavior"], "truncate")
        self.assertIn("certificate", self.ask("POST", "pki/issue/web", {"common_name": "a.example"}))
        self.assert_rests()

    def test_an_edit_of_a_policy_keeps_its_settings(self):
        path = "sys/policies/acl/reader"
        settings = {"allow_slashes_in_identity_templates": True, "allow_wildcards_in_identity_templates": True}
        self.ask("POST", path, {"policy": READER["rules"], "ttl": "24h", **settings})
        kept = lambda: {name: self.read(path).get(name) for name in (*settings, "expiration")}
        before = kept()
        self.assertTrue(all(before.values()), before)
        self.declare(policies=[READER])
        self.declare(policies=[{**READER, "rules": ADMIN["rules"]}])
        self.assertEqual((self.read(path)["policy"], kept()), (ADMIN["rules"], before))

    def test_the_settings_of_a_policy_can_be_declared(self):
        path, name = "sys/policies/acl/reader", "allow_slashes_in_identity_templates"
        self.declare(policies=[{**READER, "config": {name: True, "expiration": "2099-01-01T01:00:00+01:00"}}])
        self.assertTrue(self.read(path)[name])
        self.assert_rests()
        self.ask("POST", path, {"policy": READER["rules"]})
        self.compare()
        self.assertEqual((self.read(path)[name], self.read(path)["expiration"][:4]), (True, "2099"))
        self.declare(policies=[READER])
        self.assertFalse(self.read(path).get(name))
        self.declare(policies=[{**READER, "config": {"allow_slashes": True}}], reason="UnknownField")


class OnTheNewerVersion(LeftAlone):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(lacks=postgres.lacks)
