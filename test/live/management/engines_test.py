"""What single engines do with a write that their schema does not tell: new keys, other defaults, a rotated password."""

import uuid

from dev.sandbox import world
from dev.stage.clients import accesses
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.services import postgres
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

ROOT_CA = {"common_name": "example", "key_type": "ec", "key_bits": 256}
SSH_CA = {"generate_signing_key": True, "key_type": "ed25519"}
TOTP_KEY = {"generate": True, "period": 3600, "issuer": "shop", "account_name": "alice", "exported": False}
CREATE = """CREATE ROLE "{{name}}" LOGIN PASSWORD '{{password}}';"""
GRANT = 'GRANT pg_read_all_data TO "{{name}}";'


class Engines(LiveStory):
    version = VERSION

    def begin(self, *mounts):
        """Each mount has the name of its type."""
        self.vault.create(1, version=self.version, management={"enabled": True}).wait_running()
        self.configuration = accesses.Configuration(self.vault)
        self.mounts = [{"path": path, "type": path.split("/")[-1]} for path in mounts]
        self.declare({})

    def declare(self, data, reason="InSync", **more):
        """`data` by path; `more` are further fields of some items, also by path."""
        writes = [
            {"path": path, "data": fields, **{name: given[path] for name, given in more.items() if path in given}}
            for path, fields in data.items()
        ]
        self.configuration.apply(mounts=self.mounts, writes=writes)
        self.configuration.wait_reason(reason, 45)

    def ask(self, method, path, body=None):
        return accesses.must(self.vault, self.vault.token(), method, path, body).get("data")

    def wait_corrected(self, path, shows):
        self.vault.touch()
        read = lambda: self.vault.leader_endpoint().call("GET", path, token=self.vault.token())[1]["data"]
        until(f"{path} to be put right", lambda: shows(read()), 45, last=self.configuration.describe)

    def issuers(self):
        return [len(self.ask("LIST", f"{mount}/issuers")["keys"]) for mount in ("ssh", "pki")]

    def test_a_key_is_generated_again_only_for_a_new_revision(self):
        self.begin("ssh", "pki", "totp")
        script = {"ssh/config/ca": SSH_CA, "pki/root/generate/internal": ROOT_CA, "totp/keys/alice": TOTP_KEY}
        for path, body in script.items():
            self.ask("POST", path, body)
        code = self.ask("GET", "totp/code/alice")
        self.declare(script)
        self.assertEqual(self.issuers(), [1, 1], "the manifest of a script that has run made new CAs")
        self.assertTrue(self.ask("POST", "totp/code/alice", code)["valid"])

        script["ssh/config/ca"] = {**SSH_CA, "key_type": "ec"}
        self.declare({**script, "pki/root/rotate/internal": ROOT_CA})
        self.declare({**script, "pki/root/rotate/internal": {**ROOT_CA, "ttl": "24h"}})
        self.assertEqual(self.issuers(), [1, 2])
        self.declare(script, "LeftBehind", revision=dict.fromkeys(script, "2"))
        self.assertEqual(self.issuers(), [2, 3])

    def test_fields_whose_schema_has_the_wrong_default_can_leave(self):
        self.begin("pki", "auth/jwt", "auth/approle")
        plain = {
            "auth/jwt/role/ci": {"role_type": "jwt", "user_claim": "sub", "bound_subject": "ci"},
            "auth/approle/role/ci": {"token_ttl": "1h"},
            "auth/token/roles/ci": {"orphan": True},
        }
        self.declare({
            **{path: {**fields, "token_type": "service"} for path, fields in plain.items()},
            "pki/config/crl": {"ocsp_expiry": "2h"},
            "identity/group/name/ci": {"type": "internal"},
            "auth/approle/role/local": {"local_secret_ids": True},
        })
        self.declare({
            **plain,
            "pki/config/crl": {},
            "identity/group/name/ci": {},
            "auth/approle/role/local": {"local_secret_ids": True, "token_ttl": "1h"},
        })
        self.assertEqual([self.ask("GET", path)["token_type"] for path in plain], ["default", "default", "default-service"])
        self.assertEqual(self.ask("GET", "pki/config/crl")["ocsp_expiry"], "12h")
        self.assertEqual(self.ask("GET", "auth/approle/role/local")["token_ttl"], 3600)

    def test_a_mount_that_requires_check_and_set(self):
        self.begin("kv-v2")
        self.declare({"kv-v2/config": {"cas_required": True}, "kv-v2/data/a": {"b": "c"}})
        self.ask("DELETE", "kv-v2/data/a")
        self.wait_corrected("kv-v2/data/a", lambda shown: shown["data"] == {"b": "c"})

    def test_settings_that_only_a_tune_understands(self):
        self.begin()
        config = {"audit_non_hmac_request_keys": "a,b", "user_lockout_config": {"lockout_threshold": 3, "lockout_duration": "5m"}}
        self.mounts = [{"path": "auth/userpass", "type": "userpass", "config": config}]
        self.declare({})
        tune = "sys/mounts/auth/userpass/tune"
        lockout = lambda shown: (shown.get("user_lockout_threshold"), shown.get("user_lockout_duration"))
        self.assertEqual(lockout(self.ask("GET", tune)), (3, 300))
        self.assertEqual(self.ask("GET", tune)["audit_non_hmac_request_keys"], ["a", "b"])
        self.ask("POST", tune, {"user_lockout_config": {"lockout_disable": True}})
        self.wait_corrected(tune, lambda shown: not shown["user_lockout_disable"])
        config.clear()
        self.declare({})
        self.assertEqual(lockout(self.ask("GET", tune)), (0, 0))

    def test_a_kv_mount_under_its_former_type_with_a_rate_limit(self):
        self.begin("generic")
        self.ask("POST", "generic/a", {"added": "by hand"})
        self.declare({"generic/a": {"b": "c"}, "sys/quotas/rate-limit/a": {"path": "generic", "rate": 1000}})
        self.assertEqual(self.ask("GET", "generic/a"), {"added": "by hand", "b": "c"})

    def test_paths_that_cannot_be_read(self):
        self.begin("transit", "auth/approle")
        self.declare({
            "transit/keys/k": {},
            "transit/keys/k/config": {"deletion_allowed": False},
            "auth/approle/role/ci": {"token_ttl": "1h"},
            "auth/approle/role/ci/secret-id": {},
        }, toSecret={"auth/approle/role/ci/secret-id": {"name": "ci", "keys": ["secret_id"]}})
        self.ask("POST", "transit/keys/k/config", {"deletion_allowed": True})
        self.wait_corrected("transit/keys/k", lambda shown: not shown["deletion_allowed"])
        self.assertEqual(len(self.ask("LIST", "auth/approle/role/ci/secret-id")["keys"]), 1)

    def test_no_write_takes_data_along_without_a_snapshot(self):
        self.begin("kv", "kv-v2", "transit", "ssh")
        with_data = {"kv/shared": {"a": "b"}, "kv-v2/metadata/a": {"max_versions": 3}, "transit/keys/k": {}, "ssh/config/ca": SSH_CA}
        with_data |= {"kv/changed": {"a": "first"}, "kv/found": {"a": "first"}}
        self.ask("POST", "kv/found", {"a": "older than the manifest"})
        writes = {**with_data, "kv/own": {"a": "b", "n": 1}}
        self.declare(writes, deletionPolicy=dict.fromkeys(writes, "Delete"), once={"kv/changed": True, "kv/found": True})
        self.ask("POST", "kv/changed", {"a": "changed by hand"})
        self.ask("POST", "kv/shared", {"a": "b", "added": "by hand"})
        self.ask("POST", "kv-v2/data/a", {"data": {"b": "c"}})
        self.declare({}, "SnapshotImpossible")
        self.assertIn("deletion_allowed", self.configuration.wait_item("transit/keys/k", "RefusedByOpenBao")["message"])
        self.ask("POST", "transit/keys/k/config", {"deletion_allowed": True})
        for path in with_data:
            self.configuration.wait_item(path, "SnapshotImpossible")
            self.assertTrue(self.ask("GET", path))
        self.assertEqual(self.ask("LIST", "kv")["keys"], ["changed", "found", "shared"])
        for path in with_data:
            self.ask("DELETE", path)
        self.vault.touch()
        self.configuration.wait_ready(45)

    def assert_issues_a_login(self):
        self.ask("POST", "database/reset/pg")  # it has to log in again, with the password that it has stored
        login = self.ask("GET", "database/creds/reader")
        self.assertTrue(postgres.admits(login["username"], login["password"]))

    def test_a_real_database_keeps_its_rotated_password(self):
        self.begin("database")
        first, path = uuid.uuid4().hex, "database/config/pg"
        self.enterContext(postgres.running(first))
        secret = {path: accesses.keep_password(self.vault.namespace, "pg", first)}
        connection = {
            "plugin_name": "postgresql-database-plugin",
            "connection_url": postgres.CONNECTION_URL,
            "username": postgres.USER,
            "allowed_roles": ["reader"],
        }
        role = {"db_name": "pg", "creation_statements": [GRANT, CREATE]}
        writes = {"database/rotate-root/pg": {}, "database/roles/reader": role, path: {**connection, "max_open_connections": 9}}
        self.declare(writes, dataFrom=secret)
        self.assertFalse(postgres.admits(postgres.USER, first))

        # The statements were in the wrong order.
        role["creation_statements"] = [CREATE, GRANT]
        writes[path] = connection
        with world.without_operator():
            self.configuration.merge(metadata={"finalizers": None})
            self.configuration.remove()
        self.declare(writes, dataFrom=secret, revision={path: "2"})
        self.assert_issues_a_login()
        self.assertEqual(self.ask("GET", path)["connection_details"]["max_open_connections"], 0)

        # OpenBao would store a misspelt password, and show it to everybody who may read the connection.
        self.declare(writes, "UnknownField", dataFrom={path: {"pasword": secret[path]["password"]}})
        self.assertNotIn(first, str(self.ask("GET", path)) + self.configuration.describe())
        self.assert_issues_a_login()
        self.ask("DELETE", path)
        self.declare(writes, "PasswordRotated", dataFrom=secret, revision={path: "3"})


class OnTheNewerVersion(Engines):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION, lacks=postgres.lacks)
