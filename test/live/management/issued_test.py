"""The tokens of roles that OpenBao cannot revoke by prefix, and what the operator itself has put into Secrets."""

import tempfile
from pathlib import Path

from dev.sandbox import world
from dev.stage.clients import accesses
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.oidc_provider import SigningKey
from test.live.management.shared_cluster import ADMIN, READER, SharedCluster, main, write

ROLE = "auth/approle/role/ci"
FROM_SECRET = {key: {"secretKeyRef": {"name": "ci", "key": key}} for key in ("role_id", "secret_id")}
LOGIN = write("auth/approle/login", dataFrom=FROM_SECRET, toSecret={"name": "ci-token", "keys": ["client_token"]})


def role(*policies, **more):
    return write(ROLE, {"token_policies": list(policies), **more})


def secret_id(name="ci", label="", **more):
    return write(f"{ROLE}/secret-id{label}", toSecret={"name": name, "keys": ["role_id", "secret_id"]}, **more)


class Issued(SharedCluster):
    def setUp(self):
        super().setUp()
        self.use("auth/approle")
        self.policies = [READER, ADMIN]

    def policies_of(self, token):
        return self.call("GET", "auth/token/lookup-self", token=token)[1]["data"]["policies"]

    def test_a_token_and_a_secret_id_in_secrets_follow_their_role_also_from_another_manifest(self):
        other = accesses.Configuration(self.vault, "a-service")
        self.declare(role("reader", "admin"), secret_id())
        other.apply(writes=[LOGIN])
        other.wait_ready()
        ids, token = self.secret("ci"), self.secret("ci-token")["client_token"]
        self.declare(role("reader", "admin", token_ttl="2h"), secret_id())
        self.assertEqual((self.secret("ci"), self.works(token)), (ids, True))
        self.declare(role("reader"), secret_id())
        self.assertEqual((self.works(token), self.log_in("approle/login", **ids)), (False, None))
        self.assertEqual(self.policies_of(self.secret("ci-token")["client_token"]), ["default", "reader"])
        self.assertEqual(self.log_in("approle/login", **self.secret("ci")), ["reader"])
        self.wait_event("CredentialReplaced", "secret-id")
        self.assert_rests()
        self.assertEqual(other.item(LOGIN["path"])["state"], "InSync")

    def test_a_replacement_outlives_a_revocation_of_all_and_a_restore(self):
        self.declare(LOGIN, role("reader"), secret_id())
        token, snapshot = self.secret("ci-token")["client_token"], self.server.snapshot(self.token)
        self.declare(LOGIN, role("reader", token_num_uses=1000), secret_id())
        self.assertEqual([self.works(one) for one in (token, self.secret("ci-token")["client_token"])], [False, True])
        self.restore(snapshot)
        self.settle()
        self.assertEqual([self.works(one) for one in (token, self.secret("ci-token")["client_token"])], [False, True])

    def test_a_batch_token_in_a_secret_is_replaced(self):
        self.declare(role("reader", "admin", token_type="batch"), secret_id(), LOGIN)
        self.declare(role("reader", token_type="batch"), secret_id(), LOGIN, reason="NotRevocable")
        self.assertEqual(self.policies_of(self.secret("ci-token")["client_token"]), ["default", "reader"])

    def test_a_secret_id_that_leaves_takes_only_its_own_tokens_along(self):
        self.declare(role("reader"), secret_id(), secret_id("second", "#second", data={"metadata": '{"team": "a"}'}))
        ids = [self.secret("ci"), self.secret("second")]
        tokens = [self.token_from("approle/login", **one) for one in ids]
        self.assertEqual(self.call("GET", "auth/token/lookup-self", token=tokens[1])[1]["data"]["meta"]["team"], "a")
        self.declare(role("reader"), secret_id())
        self.assertEqual([self.works(one) for one in tokens], [True, False])
        self.assertEqual([self.log_in("approle/login", **one) for one in ids], [["reader"], None])

    def test_a_secret_id_that_a_new_revision_has_ended_ends_again_after_a_restore(self):
        self.declare(role("reader"), secret_id(revision="1"))
        ids, snapshot = self.secret("ci"), self.server.snapshot(self.token)
        self.declare(role("reader"), secret_id(revision="2"))
        self.restore(snapshot)
        self.assertIsNone(self.log_in("approle/login", **ids))
        self.assert_state(f"{ROLE}/secret-id", "Vanished")

    def test_only_what_takes_a_right_from_a_role_ends_its_tokens(self):
        key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.use("auth/jwt")
        config = write("auth/jwt/config", {"jwt_validation_pubkeys": [key.public_pem()]})
        usual = {"role_type": "jwt", "user_claim": "sub", "bound_audiences": ["openbao"], "bound_claims": {"ref": ["main", "next"]},
                 "token_policies": ["reader"], "token_ttl": "2h"}
        both = lambda **fields: (config, write("auth/jwt/role/ci", {**usual, **fields}), write("auth/jwt/role/ci-2", usual))
        log_in = lambda name: self.token_from("jwt/login", role=name, jwt=key.token(sub="job", aud="openbao", ref="next"))
        self.declare(*both())
        others = log_in("ci-2")
        for fields, ends in [({"token_ttl": "1h"}, False), ({"token_max_ttl": "3h"}, False), ({"bound_audiences": ["openbao", "more"]}, False),
                             ({"bound_claims": {"ref": ["main", "next", "old"]}}, False), ({"token_policies": ["reader", "admin"]}, False),
                             ({"token_ttl": "1h", "token_max_ttl": "1h"}, True), ({"bound_claims": {"ref": ["main"]}}, True),
                             ({"token_explicit_max_ttl": "3h"}, True), ({"bound_subject": "another"}, True), ({"token_policies": []}, True)]:
            with self.subTest(fields):
                self.declare(*both())
                token = log_in("ci")
                self.declare(*both(**fields))
                self.assertEqual((self.works(token), self.works(others)), (not ends, True))

    def test_an_edit_that_openbao_refuses_revokes_nothing(self):
        self.declare(role("reader", "admin"), secret_id())
        token = self.token_from("approle/login", **self.secret("ci"))
        self.declare(role("reader", token_ttl="2h", token_max_ttl="1h"), secret_id(), reason="RefusedByOpenBao")
        self.declare(role("reader", "admin"), secret_id())
        self.assertTrue(self.works(token))

    def deny_the_operator(self, path):
        self.ask("POST", "sys/policies/acl/denied", {"policy": f'path "{path}" {{ capabilities = ["deny"] }}'})
        for entity, one in self.read("identity/entity/id?list=true")["key_info"].items():
            if any("configuration" in alias["mount_path"] for alias in one["aliases"]):
                self.ask("POST", f"identity/entity/id/{entity}", {"policies": ["denied"]})

    def test_a_duty_outlives_a_refused_lookup_the_operator_its_object_and_a_restore(self):
        retained = lambda *policies: {**role(*policies), "deletionPolicy": "Retain"}
        self.declare(retained("admin"))
        ids = {"role_id": self.read(f"{ROLE}/role-id")["role_id"], "secret_id": self.ask("POST", f"{ROLE}/secret-id", {})["secret_id"]}
        token = self.token_from("approle/login", **ids)
        self.deny_the_operator("auth/token/lookup-accessor")
        self.declare(retained("reader"), reason="RevocationFailed")
        snapshot = self.server.snapshot(self.token)
        with world.without_operator():
            self.configuration.merge(metadata={"finalizers": None})
            self.configuration.remove()
        degraded = lambda: self.vault.condition("Degraded")
        self.wait("the cluster to say so", lambda: degraded()["reason"] == "RevocationFailed")
        self.assertIn(ROLE, degraded()["message"])
        self.ask("DELETE", "sys/policies/acl/denied")
        self.wait("the token to end", lambda: not self.works(token))
        self.wait("the cluster to be well", lambda: degraded()["status"] == "False")
        self.declare(retained("reader"))
        self.restore(snapshot)
        self.configuration.wait_reason("RevocationFailed", 30)
        self.assertTrue(self.works(token))
        self.ask("DELETE", "sys/policies/acl/denied")
        self.configuration.wait_ready()
        self.assertFalse(self.works(token))


class OnTheNewerVersion(Issued):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
