"""Names instead of IDs: aliases, and references that follow when the ID or the accessor changes."""

import base64
import hmac
import tempfile
import time
import urllib.parse
from pathlib import Path

from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.oidc_provider import SigningKey
from test.live.management.shared_cluster import ADMIN, READER, ROOT_CA, SharedCluster, main, write

ADMINS, BOB = "identity/group/name/admins", "identity/entity/name/Bob Müller"


def passcode(url):
    """Of a TOTP key, now."""
    key = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(url).query))
    digest = hmac.digest(base64.b32decode(key["secret"]), (int(time.time()) // int(key["period"])).to_bytes(8), "sha1")
    start = digest[-1] & 0xF
    return f"{(int.from_bytes(digest[start : start + 4]) & 0x7FFFFFFF) % 10**6:06}"


class References(SharedCluster):
    def jwt_login(self):
        """Gives its writes."""
        self.key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.use("auth/jwt")
        self.policies = [ADMIN]
        role = {"role_type": "jwt", "user_claim": "sub", "groups_claim": "groups", "bound_audiences": ["openbao"]}
        return write("auth/jwt/config", {"jwt_validation_pubkeys": [self.key.public_pem()]}), write("auth/jwt/role/people", role)

    def policies_of_a_member(self, group):
        return self.log_in("jwt/login", role="people", jwt=self.key.token(sub=f"of {group}", aud="openbao", groups=[group]))

    def admins(self, *names, **more):
        aliases = [{"mount": "auth/jwt", "name": name} for name in names]
        return write(ADMINS, {"type": "external", "policies": ["admin"]}, aliases=aliases, **more)

    def bob(self):
        """Gives the write of that user."""
        self.use("auth/userpass")
        self.bobs_password, source = self.password("bob")
        return write("auth/userpass/users/bob", dataFrom=source)

    def bobs_login(self):
        return self.call("POST", "auth/userpass/login/bob", {"password": self.bobs_password}, "")[1]["auth"]

    def test_the_alias_of_a_group_follows_a_new_mount_and_a_new_group(self):
        self.declare(self.admins("Domänen Admins"), *self.jwt_login())
        self.assert_state(ADMINS, "InSync")
        for deleted in ("sys/auth/jwt", ADMINS, None):
            self.assertEqual(self.policies_of_a_member("Domänen Admins"), ["admin"], self.configuration.describe())
            self.assert_rests()
            if deleted:
                self.ask("DELETE", deleted)
                self.compare()

    def test_an_alias_that_is_edited_or_leaves_takes_its_rights_along(self):
        login = self.jwt_login()
        self.declare(*login, self.admins("First"))
        self.declare(*login, self.admins("Second"))
        self.assertEqual([self.policies_of_a_member(group) for group in ("First", "Second")], [[], ["admin"]])
        self.declare(*login, self.admins())
        self.assertEqual(self.policies_of_a_member("Second"), [])

    def test_an_alias_that_is_changed_by_hand_is_reported_or_put_back(self):
        writes = (*self.jwt_login(), self.admins("Admins"))
        self.declare(*writes, drift="Report")
        alias = self.read(ADMINS)["alias"]
        changed = {"name": "Everybody", "mount_accessor": alias["mount_accessor"], "canonical_id": alias["canonical_id"]}
        self.ask("POST", f"identity/group-alias/id/{alias['id']}", changed)
        self.compare()
        self.assert_state(ADMINS, "Drifted")
        self.assertEqual(self.read(ADMINS)["alias"]["name"], "Everybody")
        self.declare(*writes)
        self.assertEqual([self.policies_of_a_member(group) for group in ("Everybody", "Admins")], [[], ["admin"]])
        self.wait_event("DriftCorrected", ADMINS)

    def test_a_manifest_that_never_had_the_field_reports_an_alias_and_one_that_drops_it_deletes_it(self):
        login, group = self.jwt_login(), write(ADMINS, {"type": "external", "policies": ["admin"]})
        self.declare(*login, group)
        accessor = self.read("sys/auth")["jwt/"]["accessor"]
        self.ask("POST", "identity/group-alias", {"name": "Admins", "mount_accessor": accessor, "canonical_id": self.read(ADMINS)["id"]})
        self.compare()
        self.assertIn("aliases", self.assert_state(ADMINS, "UndeclaredChange"))
        self.assertEqual(self.policies_of_a_member("Admins"), ["admin"])
        self.declare(*login, self.admins("Admins"))
        self.declare(*login, group)
        self.assertEqual(self.policies_of_a_member("Admins"), [])

    def test_two_groups_with_one_alias_do_not_take_it_from_each_other(self):
        login = self.jwt_login()
        self.declare(*login, self.admins("Admins"))
        self.apply(*login, self.admins("Admins"), {**self.admins("Admins"), "path": "identity/group/name/others"})
        self.compare()
        self.assertNotEqual(self.reason(), "InSync")
        before = self.raft_index()
        self.compare()
        self.assertEqual((self.raft_index(), self.read(ADMINS)["alias"].get("name")), (before, "Admins"))

    def test_an_alias_waits_for_its_mount(self):
        self.policies = [ADMIN]
        self.apply(self.admins("Admins"))
        self.compare()
        self.assertNotEqual(self.reason(), "InSync")
        self.assertIn("auth/jwt", self.configuration.item(ADMINS)["message"])
        self.declare(*self.jwt_login(), self.admins("Admins"))
        self.assertEqual(self.policies_of_a_member("Admins"), ["admin"])

    def test_an_entity_has_exactly_its_aliases(self):
        self.policies = [READER]
        self.use("auth/approle")
        alias = {"mount": "auth/userpass", "name": "bob", "customMetadata": {"team": "shop"}}
        self.declare(self.bob(), write(BOB, {"policies": ["reader"]}, aliases=[alias]))
        entity = self.read(BOB)["id"]
        self.assertEqual((self.bobs_login()["entity_id"], self.bobs_login()["identity_policies"]), (entity, ["reader"]))
        added = {"name": "other", "canonical_id": entity, "mount_accessor": self.read("sys/auth")["approle/"]["accessor"]}
        self.ask("POST", "identity/entity-alias", added)
        self.compare()
        self.assertEqual([(one["name"], one["custom_metadata"]) for one in self.read(BOB)["aliases"]], [("bob", {"team": "shop"})])
        self.ask("DELETE", "sys/auth/userpass")
        self.compare()
        self.assertEqual(self.bobs_login()["entity_id"], entity)
        self.assert_rests()

    def test_an_entity_for_a_user_who_has_logged_in_before_gets_the_login(self):
        self.policies = [READER]
        user = self.bob()
        self.declare(user)
        self.bobs_login()  # OpenBao makes an entity and an alias for him
        self.declare(user, write(BOB, {"policies": ["reader"]}, aliases=[{"mount": "auth/userpass", "name": "bob"}]))
        self.assertEqual(self.bobs_login().get("identity_policies"), ["reader"])

    def test_report_takes_no_alias_from_an_entity_that_is_there(self):
        user = self.bob()
        self.declare(user)
        entity = self.bobs_login()["entity_id"]
        self.apply(user, write(BOB, aliases=[{"mount": "auth/userpass", "name": "bob"}]), drift="Report")
        self.compare()
        self.assertEqual(self.bobs_login()["entity_id"], entity)
        self.assert_state(BOB, "Drifted")

    def test_two_entities_with_one_alias_do_not_take_it_from_each_other(self):
        aliases = [{"mount": "auth/userpass", "name": "bob"}]
        self.apply(self.bob(), write(BOB, aliases=aliases), write("identity/entity/name/other", aliases=aliases))
        self.compare()
        before = self.raft_index()
        self.compare()
        self.assertEqual(self.raft_index(), before)
        self.assertNotEqual(self.reason(), "InSync")

    def test_an_accessor_in_a_policy_follows_a_new_mount(self):
        self.use("kv")
        rules = 'path "kv/{{identity.entity.aliases.${accessor:auth/userpass}.name}}" { capabilities = ["read"] }'
        user = {**self.bob(), "data": {"token_policies": ["own"]}}
        self.declare(user, write("kv/bob", {"a": "b"}), write("kv/eve", {"a": "b"}), policies=[{"name": "own", "rules": rules}])
        reads = lambda: [self.call("GET", f"kv/{name}", token=self.bobs_login()["client_token"])[0] for name in ("bob", "eve")]
        self.assertEqual(reads(), [200, 403])
        self.ask("DELETE", "sys/auth/userpass")
        self.compare()
        self.assertEqual(reads(), [200, 403], self.configuration.describe())
        self.assert_rests()

    def test_an_id_follows_a_new_group_whatever_the_order_of_the_items(self):
        self.policies = [READER]
        team, assignment = "identity/group/name/Team Süd", "identity/oidc/assignment/grafana"
        self.declare(
            write(assignment, {"group_ids": [f"${{id:{team}}}"]}),
            write("identity/group/name/all", {"policies": ["reader"], "member_group_ids": [f"${{id:{team}}}"]}),
            write(team, {"member_entity_ids": [f"${{id:{BOB}}}"]}),
            write(BOB, aliases=[{"mount": "auth/userpass", "name": "bob"}]),
            self.bob(),
        )
        for deleted in (team, BOB, None):
            self.assertEqual(self.read(assignment)["group_ids"], [self.read(team)["id"]])
            self.assertEqual(self.bobs_login().get("identity_policies"), ["reader"])
            self.assert_rests()
            if deleted:
                self.ask("DELETE", deleted)
                self.compare()

    def test_ids_of_clients_roles_and_issuers(self):
        self.use("auth/approle", "pki")
        targets = {"identity/oidc/client/grafana": "client_id", "auth/approle/role/ci": "role_id", "pki/issuer/root": "issuer_id"}
        self.declare(
            write("identity/oidc/client/grafana", {"redirect_uris": ["https://grafana.example.com"]}),
            write("auth/approle/role/ci", {"token_ttl": "1h"}),
            write("pki/root/generate/internal", {**ROOT_CA, "issuer_name": "root"}),
            write(BOB, {"metadata": {field: f"is ${{id:{path}}}" for path, field in targets.items()}}),
        )
        shown = {field: "is " + self.read(path + "/role-id" * (field == "role_id"))[field] for path, field in targets.items()}
        self.assertEqual(self.read(BOB)["metadata"], shown)

    def test_a_reference_to_nothing_is_not_sent_until_that_is_there(self):
        path = "identity/oidc/assignment/grafana"
        self.declare(write(path, {"group_ids": ["${id:identity/group/name/later}"]}), reason="ValueMissing")
        self.assertIn("identity/group/name/later", self.assert_state(path, "ValueMissing"))
        self.assertIsNone(self.read(path))
        accesses.Configuration(self.vault, "other").apply(writes=[write("identity/group/name/later")])
        self.configuration.wait_ready(90)
        self.assertEqual(self.read(path)["group_ids"], [self.read("identity/group/name/later")["id"]])

    def test_what_only_looks_like_a_reference_is_sent_as_it_is(self):
        self.use("kv", "auth/userpass")
        text = "${id:identity/group/name/none}"
        self.declare(
            write("kv/template", {"text": text}),
            write(BOB, {"metadata": {"escaped": "$" + text, "shell": "${HOME}"}}),
            write("auth/userpass/users/bob", dataFrom=self.password("bob", text + " of bob")[1]),
        )
        self.assertEqual((self.read("kv/template"), self.read(BOB)["metadata"]), ({"text": text}, {"escaped": text, "shell": "${HOME}"}))
        self.assertEqual(self.log_in("userpass/login/bob", password=text + " of bob"), [])

    def test_references_are_resolved_in_the_namespace_of_the_configuration(self):
        self.declare(write("sys/namespaces/team"), write(ADMINS))
        self.addCleanup(self.call, "DELETE", "sys/namespaces/team")
        team = accesses.Configuration(self.vault, "team")
        self.addCleanup(team.remove)
        team.apply(
            namespace="team",
            mounts=[{"path": "auth/jwt", "type": "jwt"}],
            writes=[
                write(ADMINS, {"type": "external"}, aliases=[{"mount": "auth/jwt", "name": "Admins"}]),
                write("identity/oidc/assignment/a", {"group_ids": [f"${{id:{ADMINS}}}"]}),
            ],
        )
        team.wait_ready(30)
        group = self.read(f"team/{ADMINS}")
        self.assertEqual(group["alias"]["mount_accessor"], self.read("team/sys/auth")["jwt/"]["accessor"])
        self.assertEqual(self.read("team/identity/oidc/assignment/a")["group_ids"], [group["id"]])

    def test_mfa_by_name_guards_a_login(self):
        method = "identity/mfa/method/totp/name/phone"
        enforcement = {"mfa_method_ids": [f"${{id:{method}}}"], "auth_method_accessors": ["${accessor:auth/userpass}"]}
        self.declare(
            self.bob(),
            write(BOB, aliases=[{"mount": "auth/userpass", "name": "bob"}]),
            write(method, {"issuer": "Example"}, deletionPolicy="Delete"),
            write("identity/mfa/login-enforcement/people", enforcement, deletionPolicy="Delete"),
        )
        self.assert_rests()
        self.ask("DELETE", "sys/auth/userpass")
        self.compare()
        [identifier] = self.keys("identity/mfa/method/totp")
        key = self.ask("POST", "identity/mfa/method/totp/admin-generate", {"method_id": identifier, "entity_id": self.read(BOB)["id"]})
        held = self.bobs_login()
        self.assertEqual(held["client_token"], "")
        proof = {"mfa_request_id": held["mfa_requirement"]["mfa_request_id"], "mfa_payload": {identifier: [passcode(key["url"])]}}
        self.assertTrue(api.at(self.call("POST", "sys/mfa/validate", proof, "")[1], "auth", "client_token"))
        self.declare()
        self.assertEqual(self.keys("identity/mfa/method/totp") + self.keys("identity/mfa/login-enforcement"), [])


class OnTheNewerVersion(References):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
