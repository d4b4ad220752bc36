"""Several answers of one path, and items that need another namespace, a later policy, an unknown field or an MFA enforcement."""

from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.shared_cluster import READER, ROOT_CA, SharedCluster, main, write

ROLE = write("auth/approle/role/ci", {"token_policies": ["reader"]})
METHOD, ENFORCEMENT = "identity/mfa/method/totp/name/phone", "identity/mfa/login-enforcement/people"


def secret_id(label, **more):
    return write(f"auth/approle/role/ci/secret-id#{label}", toSecret={"name": label, "keys": ["role_id", "secret_id"]}, **more)


def enforcement(**targets):
    return write(ENFORCEMENT, {"mfa_method_ids": [f"${{id:{METHOD}}}"], **targets})


class Several(SharedCluster):
    def test_each_label_has_a_secret_id_of_its_own(self):
        self.use("auth/approle")
        self.policies = [READER]
        self.declare(ROLE, secret_id("one"), secret_id("two", deletionPolicy="Delete"))
        one, two = self.secret("one"), self.secret("two")
        self.assertNotEqual(one["secret_id"], two["secret_id"])
        with self.status_lost():
            pass
        self.assert_rests()
        self.declare(ROLE, secret_id("one", revision="2"), secret_id("two", deletionPolicy="Delete"))
        logins = lambda: [self.log_in("approle/login", **each) for each in (one, two, self.secret("one"))]
        self.assertEqual(logins(), [None, ["reader"], ["reader"]])
        self.declare(ROLE, secret_id("one", revision="2"))
        self.assertEqual(logins(), [None, None, ["reader"]])

    def test_each_label_has_a_certificate_of_its_own(self):
        self.use("pki")
        issued = [write(f"pki/issue/web#{name}", {"common_name": f"{name}.example", "ttl": "1h"},
                        toSecret={"name": name, "keys": ["certificate", "private_key"]}) for name in ("shop", "blog")]
        self.declare(write("pki/root/generate/internal", ROOT_CA), write("pki/roles/web", {"allow_any_name": True, "key_type": "ec"}), *issued)
        self.assertNotEqual(self.secret("shop")["private_key"], self.secret("blog")["private_key"])
        self.assert_rests()

    def test_a_label_is_refused_where_two_items_would_be_one_thing(self):
        self.use("auth/approle", "pki", "kv")
        paths = ("auth/approle/role/ci#a", "pki/roles/web#a", "kv/app#a")
        self.declare(*(write(path, {"ttl": "1h"}) for path in paths), reason="ItemInvalid")
        for path in paths:
            self.assertIn("label", self.assert_state(path, "ItemInvalid"))
        self.assertEqual(self.keys("auth/approle/role") + self.keys("pki/roles") + self.keys("kv"), [])

    def test_a_namespace_uses_the_ca_and_an_accessor_of_the_root_namespace(self):
        self.use("pki", "auth/userpass")
        root = write("pki/root/generate/internal", {**ROOT_CA, "ttl": "700h"})
        back = {"name": "back", "rules": 'path "${accessor:/team/pki}" { capabilities = ["read"] }'}
        self.declare(write("sys/namespaces/team"), root)
        self.addCleanup(self.call, "DELETE", "sys/namespaces/team")
        team = accesses.Configuration(self.vault, "team")
        signed = write("pki/intermediate/generate/internal", {"common_name": "Team", "key_type": "ec"},
                       signedBy={"mount": "/pki", "data": {"ttl": "100h"}})
        own = {"name": "own", "rules": 'path "${accessor:/auth/userpass}" { capabilities = ["read"] }'}
        team.apply(namespace="team", policies=[own], mounts=[{"path": "pki", "type": "pki"}], writes=[signed])
        team.wait_ready()
        self.assertEqual(self.read("team/pki/issuer/default")["ca_chain"][-1], self.read("pki/issuer/default")["certificate"])
        self.assertIn(self.read("sys/auth")["userpass/"]["accessor"], self.read("team/sys/policies/acl/own")["policy"])
        self.declare(write("sys/namespaces/team"), root, policies=[back])
        self.assertIn(self.read("team/sys/mounts")["pki/"]["accessor"], self.read("sys/policies/acl/back")["policy"])
        self.assert_rests()
        self.declare(policies=[{**back, "rules": back["rules"].replace("team", "nobody")}], reason="ValueMissing")

    def test_a_role_may_name_a_policy_that_comes_later(self):
        self.use("auth/approle")
        self.declare(ROLE, reason="PolicyMissing")
        self.declare({**ROLE, "allowMissingPolicies": True})
        self.assertEqual(self.read(ROLE["path"])["token_policies"], ["reader"])

    def test_unknown_fields_are_left_out_and_named_when_the_manifest_asks(self):
        self.mounts = [{"path": "auth/approle", "type": "approle", "config": {"max_lease_ttl": "2h", "colour": "red"}}]
        role = write(ROLE["path"], {"token_ttl": "1h", "bound_cidr": "10.0.0.0/8"})
        self.declare(role, reason="UnknownField")
        self.assertNotIn("approle/", self.read("sys/auth"))
        self.declare(role, unknownFields="Ignore")
        self.assertIn("data.bound_cidr", self.assert_state(ROLE["path"], "Unverified"))
        self.assertIn("config.colour", self.assert_state("auth/approle", "Unverified"))
        self.wait_event("WriteWarning", "bound_cidr")
        self.assertEqual((self.read(ROLE["path"])["token_ttl"], self.read("sys/auth/approle/tune")["max_lease_ttl"]), (3600, 7200))
        self.assert_rests()
        self.declare(role, unknownFields="Refuse", reason="UnknownField")

    def test_a_second_enrolment_tells_why_it_has_no_answer(self):
        ids = {"method_id": f"${{id:{METHOD}}}", "entity_id": "${id:identity/entity/name/bob}"}
        enrol = write("identity/mfa/method/totp/admin-generate", ids, toSecret={"name": "bob-totp", "keys": ["url"]})
        needed = [write(METHOD, {"issuer": "Example"}), write("identity/entity/name/bob")]
        self.declare(*needed, enrol)
        self.declare(*needed, {**enrol, "revision": "2"}, reason="ValueLost")
        self.wait_event("WriteWarning", "already has a secret")

    def test_a_field_may_move_between_a_role_and_its_part_but_not_differ(self):
        self.use("auth/approle")
        cidrs, other = {"secret_id_bound_cidrs": ["10.0.0.0/8"]}, {"token_bound_cidrs": ["10.1.0.0/16"]}
        role, part = ROLE["path"], f"{ROLE['path']}/secret-id-bound-cidrs"
        for items in ([write(role, cidrs)], [write(part, cidrs, deletionPolicy="Delete"), write(role)], [write(role, {**cidrs, **other})]):
            self.declare(*items)
            self.assertEqual(self.read(role)["secret_id_bound_cidrs"], ["10.0.0.0/8"])
            self.assert_rests()
        self.declare(write(role, cidrs), write(part, {"secret_id_bound_cidrs": ["0.0.0.0/0"]}), reason="ItemDeclaredTwice")
        self.assertEqual(self.read(role)["secret_id_bound_cidrs"], ["10.0.0.0/8"])

    def test_the_seed_of_a_totp_key_reaches_a_secret_and_another_key(self):
        self.use("totp")
        made = write("totp/keys/made", {"generate": True, "issuer": "a", "account_name": "b"}, toSecret={"name": "seed", "keys": ["url", "key"]})
        copy = write("totp/keys/copy", {"account_name": "c"}, dataFrom={"key": {"secretKeyRef": {"name": "seed", "key": "key"}}})
        self.declare(made, copy)
        self.assertIn("seed", self.assert_state(made["path"], "Unverified"))
        self.assertTrue(self.ask("POST", "totp/code/made", {"code": self.read("totp/code/copy")["code"]})["valid"])

    def test_a_refused_reset_names_its_way_out(self):
        self.use("transit")
        versions = {"min_encryption_version": 2, "min_decryption_version": 2}
        self.declare(write("transit/keys/k"))
        self.ask("POST", "transit/keys/k/rotate", {})
        self.declare(write("transit/keys/k", versions))
        self.ask("POST", "transit/keys/k/trim", {"min_available_version": 2})
        self.declare(write("transit/keys/k"), reason="RefusedByOpenBao")
        self.assertIn("declare it again", self.assert_state("transit/keys/k", "RefusedByOpenBao"))
        self.declare(write("transit/keys/k", versions))

    def test_no_piece_of_an_escaped_value_reaches_status(self):
        self.use("auth/approle")
        _, source = self.password("odd", 'Zq9"SEK RET\\x/é%zz')
        self.declare(write(ROLE["path"], dataFrom={"token_ttl": source["password"]}), reason="RefusedByOpenBao")
        self.assertNotRegex(self.assert_state(ROLE["path"], "RefusedByOpenBao"), "Zq9|%zz")

    def test_nobody_logs_in_before_the_enforcement_is_there(self):
        self.use("auth/userpass")
        password, source = self.password("bob")
        bob, method = write("auth/userpass/users/bob", dataFrom=source), write(METHOD, {"issuer": "Example"})
        by_mount = lambda mount: enforcement(auth_method_accessors=[f"${{accessor:auth/{mount}}}"])
        self.declare(method, by_mount("misspelt"), bob, reason="ValueMissing")
        self.assertIn(ENFORCEMENT, self.assert_state(bob["path"], "EnforcementMissing"))

        group, by_group = "identity/group/name/staff", enforcement(identity_group_ids=["${id:identity/group/name/staff}"])
        self.declare(method, write(group), by_group)
        self.declare(method, write(group, {"member_entity_ids": ["${id:identity/entity/name/nobody}"]}), by_group, bob, reason="ValueMissing")
        self.assertIn(group, self.assert_state(bob["path"], "EnforcementMissing"))
        self.assertEqual(self.keys("auth/userpass/users"), [])

        self.declare(bob, by_mount("userpass"), method)
        answer = self.call("POST", "auth/userpass/login/bob", {"password": password}, token="")[1]
        self.assertFalse(api.at(answer, "auth", "client_token"))
        self.assertEqual(self.keys("auth/userpass/users"), ["bob"])
        login = write("auth/userpass/login/bob", dataFrom=source, toSecret={"name": "token", "keys": ["client_token"]})
        self.declare(bob, by_mount("userpass"), method, login, reason="RefusedByOpenBao")
        self.assertIn("MFA", self.assert_state(login["path"], "RefusedByOpenBao"))


class OnTheNewerVersion(Several):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
