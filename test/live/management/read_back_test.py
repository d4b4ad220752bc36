"""InSync means read back: after a write, a reset and a deletion. What cannot be read, or has vanished, has another state."""

from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.shared_cluster import ADMIN, READER, ROOT_CA, SSH_CA, SharedCluster, main, write

ROLES = {
    "auth/userpass/users/bob": {},
    "auth/approle/role/ci": {},
    "auth/kubernetes/role/shop": {"bound_service_account_names": ["shop"], "bound_service_account_namespaces": ["shop"]},
    "auth/jwt/role/ci": {"role_type": "jwt", "user_claim": "sub", "bound_subject": "ci"},
}


class ReadBack(SharedCluster):
    def declare_roles(self, **fields):
        password = {"dataFrom": self.password("bob", "the password of bob")[1]}
        self.declare(*(write(path, {**data, **fields}, **(password if "users" in path else {})) for path, data in ROLES.items()))

    def make_administrators_by_hand(self):
        self.use("auth/userpass", "auth/approle", "auth/kubernetes", "auth/jwt")
        self.policies = [READER, ADMIN]
        self.declare_roles(policies="reader")
        for path, data in ROLES.items():
            self.ask("POST", path, {**data, "token_policies": "admin"})

    def assert_all_roles_have(self, policies):
        self.assertEqual({path: self.read(path)["token_policies"] or [] for path in ROLES}, dict.fromkeys(ROLES, policies))
        self.assertEqual(self.log_in("userpass/login/bob", password="the password of bob"), policies)

    def test_a_role_that_is_made_administrator_by_hand_is_put_back(self):
        self.make_administrators_by_hand()
        self.settle()
        self.assert_all_roles_have(["reader"])
        for path in ROLES:
            self.wait_event("DriftCorrected", path)
        self.assert_rests()

    def test_policies_that_leave_the_manifest_are_reset_also_under_their_newer_name(self):
        self.make_administrators_by_hand()
        self.declare_roles()
        self.assert_all_roles_have([])

    def test_an_audience_that_is_blanked_by_hand_is_put_back(self):
        self.use("auth/kubernetes")
        path = "auth/kubernetes/role/shop"
        self.declare(write(path, {**ROLES[path], "audience": "openbao"}))
        self.ask("POST", path, {"audience": ""})
        self.compare()
        self.assertEqual(self.read(path).get("audience"), "openbao")

    def test_a_group_with_a_capital_letter_is_really_deleted(self):
        self.use_ldap("auth/ldap")
        self.policies = [READER]
        config = write("auth/ldap/config", {"url": "ldap://ldap.invalid"})
        self.declare(config, write("auth/ldap/groups/Admins", {"policies": ["reader"]}))
        self.assertEqual(self.keys("auth/ldap/groups"), ["admins"])
        self.declare(config)
        self.assertEqual(self.keys("auth/ldap/groups"), [])
        self.wait_event("ItemDeleted", "auth/ldap/groups/")

    def test_a_deleted_root_ca_is_told_and_not_made_again(self):
        self.use("pki")
        path = "pki/root/generate/internal"
        self.declare(write(path, ROOT_CA))
        self.assert_state(path, "InSync")
        self.ask("DELETE", "pki/root")
        self.compare()
        self.assert_state(path, "Vanished")
        with self.status_lost():
            pass
        self.assert_state(path, "Vanished")
        self.assertEqual(self.keys("pki/issuers"), [])
        self.declare(write(path, ROOT_CA, revision="2"))
        self.assertEqual(len(self.keys("pki/issuers")), 1)

    def test_a_deleted_ssh_ca_is_told_and_not_made_again(self):
        self.use("ssh")
        self.declare(write("ssh/config/ca", SSH_CA))
        self.ask("DELETE", "ssh/config/ca")
        self.compare()
        self.assert_state("ssh/config/ca", "Vanished")
        self.assertEqual(self.keys("ssh/issuers"), [])

    def test_an_intermediate_ca_without_a_certificate_is_not_ready(self):
        self.use("pki")
        self.apply(write("pki/intermediate/generate/internal", ROOT_CA))
        self.compare()
        item = self.configuration.item("pki/intermediate/generate/internal")
        self.assertIn(item["state"], ("CannotIssue", "ItemInvalid"))
        self.assertIn("signedBy", item["message"])

    def test_a_custom_secret_id_that_went_with_its_role_logs_in_again_or_is_told(self):
        self.use("auth/approle")
        value, source = self.password("ci")
        path = "auth/approle/role/ci/custom-secret-id"
        self.declare(
            write("auth/approle/role/ci", {"token_ttl": "1h"}),
            write("auth/approle/role/ci/role-id", {"role_id": "ci"}),
            write(path, dataFrom={"secret_id": source["password"]}),
        )
        self.ask("DELETE", "auth/approle/role/ci")
        self.compare()
        if self.log_in("approle/login", role_id="ci", secret_id=value) is None:
            self.assert_state(path, "Vanished")

    def test_a_password_is_unverified_and_the_configuration_ready(self):
        self.use("auth/userpass", "auth/approle")
        self.declare(
            write("auth/userpass/users/bob", {"token_ttl": "1h"}, dataFrom=self.password("bob")[1]),
            write("auth/approle/role/ci", {"token_ttl": "1h"}),
        )
        message = self.assert_state("auth/userpass/users/bob", "Unverified")
        self.assertIn("password", message)
        self.assertNotIn("token_ttl", message)
        self.assert_state("auth/approle/role/ci", "InSync")
        self.assert_rests()

    def test_a_value_that_openbao_does_not_take_is_told_with_the_one_that_it_shows(self):
        self.use("transit")
        self.declare(write("transit/keys/k", {"type": "aes256-gcm96"}))
        self.declare(write("transit/keys/k", {"type": "ed25519"}), reason="ValueNotTaken")
        self.assertIn("aes256-gcm96", self.assert_state("transit/keys/k", "ValueNotTaken"))

    def test_a_reset_that_openbao_does_not_take_is_told(self):
        self.use("transit")
        key = write("transit/keys/k")
        self.declare(key, write("transit/keys/k/config", {"exportable": True, "deletion_allowed": True}))
        self.declare(key, write("transit/keys/k/config", {"deletion_allowed": True}), reason="UndeclaredChange")
        self.assertTrue(self.read("transit/keys/k")["exportable"])
        self.compare()
        self.assertIn("exportable", self.assert_state("transit/keys/k/config", "UndeclaredChange"))

    def test_a_kv_mount_whose_type_and_version_disagree_is_told(self):
        self.apply(mounts=[{"path": "secret", "type": "kv-v2", "options": {"version": "1"}}])
        self.compare()
        self.assertNotEqual(self.configuration.item("secret")["state"], "InSync")
        self.assertIn("version", self.configuration.item("secret")["message"])

    def test_a_write_whose_answer_would_be_lost_is_not_sent(self):
        self.use("auth/approle", "pki")
        lost = ("auth/approle/role/ci/secret-id", "pki/root/generate/exported")
        role = write("auth/approle/role/ci", {"token_ttl": "1h"})
        self.declare(role, write(lost[0]), write(lost[1], ROOT_CA), reason="ItemInvalid")
        for path in lost:
            self.assert_state(path, "ItemInvalid")
        self.assertEqual(self.keys("auth/approle/role/ci/secret-id") + self.keys("pki/issuers"), [])

    def test_a_namespace_that_nobody_could_unseal_is_not_made(self):
        seal = 'seal "shamir" {\n shares = 1\n threshold = 1\n}'
        self.declare(write("sys/namespaces/sealed", {"seal": seal}), reason="ItemInvalid")
        self.assertEqual(self.keys("sys/namespaces"), [])


class OnTheNewerVersion(ReadBack):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
