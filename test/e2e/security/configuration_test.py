"""OpenBaoConfigurations and OpenBaoAccesses against real servers, whose habits the stories in memory only imitate."""

import json
import time
import uuid

import yaml

from dev.stage import installation
from dev.stage.cases.store_story import StoreStory
from dev.stage.cases.story import main
from dev.stage.clients import accesses, api, backing_up, plugin, restoring
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, secret_value
from dev.stage.clients.one_secret import Person
from dev.stage.waiting import until

READER = {"name": "reader", "rules": 'path "secret/*" { capabilities = ["read"] }\n'}
MOUNTS = [
    {"path": "secret", "type": "kv-v2", "description": "Of applications", "config": {"max_lease_ttl": "24h"}},
    {"path": "teams/old", "type": "kv"},
    {"path": "pki", "type": "pki", "config": {"max_lease_ttl": 86400, "audit_non_hmac_request_keys": ["common_name"]}},
    {"path": "transit", "type": "transit"},
    {"path": "database", "type": "database"},
    *({"path": f"auth/{name}", "type": name} for name in ("userpass", "kubernetes", "jwt", "approle")),
]
# Nothing listens there, and the server never connects.
CONNECTION = {
    "plugin_name": "postgresql-database-plugin",
    "connection_url": "postgresql://{{username}}:{{password}}@127.0.0.1:1/shop",
    "verify_connection": False,
    "username": "root",
    "allowed_roles": "shop,blog",
}
JWT_ROLE = {"role_type": "jwt", "user_claim": "sub", "bound_subject": "x", "token_policies": "Reader", "token_bound_cidrs": ["10.0.0.1/32"]}
WRITES = [
    {"path": "transit/keys/k/config", "data": {"deletion_allowed": True}},
    {"path": "transit/keys/k", "data": {"type": "aes256-gcm96"}},
    {"path": "pki/roles/web", "data": {"allowed_domains": "a.example,b.example", "max_ttl": "1d", "allow_subdomains": True}},
    {"path": "pki/root/generate/internal", "data": {"common_name": "example", "key_type": "ec", "key_bits": 256}},
    {"path": "database/roles/shop", "data": {"db_name": "pg", "creation_statements": "GRANT a, b TO x;", "default_ttl": "1h"}},
    {"path": "auth/jwt/role/ci", "data": {**JWT_ROLE, "clock_skew_leeway": "30s", "token_ttl": "15m"}},
    {"path": "auth/kubernetes/role/app", "data": {"bound_service_account_names": "app", "bound_service_account_namespaces": ["b", "a"]}},
    {"path": "auth/approle/role/ci", "data": {"token_policies": ["reader"], "secret_id_ttl": "10m"}},
    {"path": "auth/approle/role/ci/secret-id", "toSecret": {"name": "ci", "keys": ["role_id", "secret_id"]}},
    {"path": "identity/group/name/readers", "data": {"policies": ["reader"], "metadata": {"team": "a"}}},
    {"path": "identity/group/name/Domain Admins", "data": {"type": "external"}, "aliases": [{"mount": "auth/jwt", "name": "Domain Admins"}]},
    {"path": "secret/config", "data": {"max_versions": 5}},
    {"path": "teams/old/shop", "data": {"user": "shop", "port": 5432}},
    {"path": "sys/namespaces/team"},
]


class Configurations(StoreStory):
    def create(self, version, replicas=1, **spec):
        self.vault = self.cluster()
        self.configuration = accesses.Configuration(self.vault)
        management = accesses.management(namespaces=[self.namespace])
        self.vault.create(replicas, version=version, management=management, **spec).wait_running()

    def ask(self, method, path, body=None):
        return accesses.must(self.vault, self.vault.token(), method, path, body).get("data")

    def password(self, name):
        value = uuid.uuid4().hex
        return value, accesses.keep_password(self.namespace, name, value)

    def index(self):
        return self.vault.leader_endpoint().call("GET", "sys/leader")[1]["raft_committed_index"]

    def items_written(self):
        """By the audit log: the operator's writes, apart from lookups and from those to its own records."""
        lines = api.pod_log(self.namespace, f"{self.vault.name}-0", "openbao").splitlines()
        entries = [json.loads(line) for line in lines if line.startswith('{"time"') and '"type":"request"' in line]
        own = lambda entry: "jwt-operator-configuration" in entry.get("auth", {}).get("display_name", "")
        requests = [entry["request"] for entry in entries if own(entry) and entry["request"]["operation"] in ("create", "update", "delete")]
        paths = [one["path"] for one in requests if not one["path"].endswith("/secret-id-accessor/lookup")]
        return [path for path in paths if not path.startswith(("openbao-operator-records/", "openbao-operator-key/hmac/", "auth/token/lookup"))]

    def compare(self):
        """Gives how many entries a whole comparison adds to the Raft log. The misspelt item comes last, and shows its end."""
        before, last = self.index(), accesses.Configuration(self.vault, "zz-last")
        self.vault.annotate("example.org/compare", str(time.time_ns()))
        last.apply(writes=[{"path": "nowhere/at-all"}])
        last.wait_reason("MountMissing")
        last.remove()
        return self.index() - before

    def every_kind_of_write(self, version):
        self.create(version, audit=[{"path": "stdout", "type": "file", "fileOptions": {"filePath": "stdout"}}])
        alice, of_alice = self.password("alice")
        user = {"path": "auth/userpass/users/alice", "data": {"token_policies": ["reader"], "token_ttl": "1h"}, "dataFrom": of_alice}
        reviewer = {"token_reviewer_jwt": self.password("reviewer")[1]["password"]}
        hidden = [
            user,
            {"path": "database/config/pg", "data": CONNECTION, "dataFrom": self.password("pg")[1]},
            {"path": "auth/kubernetes/config", "data": {"kubernetes_host": "https://127.0.0.1:1"}, "dataFrom": reviewer},
            {"path": "secret/data/shop/db", "dataFrom": of_alice},
        ]
        team = accesses.Configuration(self.vault, "team")
        team.apply(namespace="team", policies=[READER], mounts=MOUNTS[:1], writes=[{"path": "secret/data/a", "data": {"b": "c"}}])
        self.configuration.apply(policies=[READER], mounts=MOUNTS, writes=WRITES + hidden)
        self.configuration.wait_ready()
        team.wait_ready()
        accesses.log_in_person(self.vault, "alice", alice)
        ci = api.get("Secret", self.namespace, "ci")
        accesses.must(self.vault, "", "POST", "auth/approle/login", {key: secret_value(ci, key).decode() for key in ci["data"]})
        self.assertEqual(self.ask("GET", "team/secret/data/a")["data"], {"b": "c"})
        self.assertEqual(self.compare(), 0, self.configuration.describe())

        # Drift, and fields that leave the manifest.
        self.ask("POST", "auth/userpass/users/alice", {"token_policies": "admin", "password": "her own password"})
        self.ask("POST", "sys/mounts/secret/tune", {"max_lease_ttl": "1h"})
        self.ask("POST", "secret/data/shop/db", {"data": {"password": "other", "added": "by hand"}})
        self.assertGreater(self.compare(), 0)
        self.assertEqual(self.ask("GET", user["path"])["token_policies"], ["reader"])
        accesses.log_in_person(self.vault, "alice", "her own password")
        self.assertEqual(self.ask("GET", "sys/mounts/secret/tune")["max_lease_ttl"], 86400)
        self.assertEqual(self.ask("GET", "secret/data/shop/db")["data"], {"password": alice, "added": "by hand"})
        fewer = [{**one, "data": JWT_ROLE} if one["path"] == "auth/jwt/role/ci" else one for one in WRITES]
        self.configuration.apply(policies=[READER], mounts=[{"path": one["path"], "type": one["type"]} for one in MOUNTS], writes=fewer + hidden)
        self.configuration.wait_ready()
        role, mounts = self.ask("GET", "auth/jwt/role/ci"), self.ask("GET", "sys/mounts")
        self.assertEqual((role["token_ttl"], role["clock_skew_leeway"]), (0, 0))
        self.assertEqual((mounts["secret/"]["description"], mounts["pki/"]["config"]["max_lease_ttl"]), ("", 0))
        self.assertEqual(len(self.ask("LIST", "pki/issuers")["keys"]), 1)

        # What OpenBao would accept in silence.
        self.configuration.apply(
            mounts=[{"path": "pki", "type": "kv"}, {"path": "x", "type": "kv", "config": {"max_lease_tll": "1h"}}],
            writes=[
                {"path": "transit/keys/k", "data": {"type": "ed25519"}},
                {**user, "data": {"token_polices": ["reader"]}},
                {"path": "secret/shop/db", "data": {"a": "b"}},
                {"path": "auth/kubernetes/config", "data": {"kubernetes_host": "https://127.0.0.1:2"}},
            ],
        )
        self.configuration.wait_item("pki", "MountDiffers")
        self.configuration.wait_item("transit/keys/k", "ValueNotTaken")
        for name, meant in (("x", "max_lease_ttl"), (user["path"], "token_policies"), ("secret/shop/db", "/data/")):
            self.assertIn(meant, self.configuration.wait_item(name, "UnknownField")["message"])
        self.assertEqual(self.compare(), 0, self.configuration.describe())
        self.secrets.hear("status", self.configuration.describe())
        self.configuration.delete()
        self.configuration.merge(metadata={"finalizers": None})  # so that its items stay

        exported = Person(self.vault, self.vault.token()).export()
        self.assertEqual(exported.returncode, 0, exported.stderr)
        self.secrets.hear("the export", exported.stdout)
        manifest, before = yaml.safe_load(exported.stdout), self.items_written()
        self.assertIn("pki/roles/web", before)
        self.assertLessEqual({"auth/jwt/role/ci", "database/config/pg", "pki/roles/web"}, {one["path"] for one in manifest["spec"]["writes"]})
        api.create(manifest)
        accesses.Configuration(self.vault, manifest["metadata"]["name"]).wait_ready(20)
        self.assertEqual(self.items_written(), before, "applying the export has written something")

    def test_every_kind_of_write(self):
        self.every_kind_of_write(VERSION)

    def test_every_kind_of_write_on_the_newer_version(self):
        self.every_kind_of_write(NEWER_VERSION)

    def login(self, mount, role, audience):
        jwt = api.service_account_token(installation.NAMESPACE, "openbao-operator-controller", audience)
        answer = self.vault.leader_endpoint().call("POST", f"auth/{mount}/login", {"role": role, "jwt": jwt})[1]
        return api.at(answer, "auth", "client_token")

    def test_the_two_logins_stay_apart(self):
        self.create(NEWER_VERSION, selfInit=backing_up.spec(self.namespace, self.store)["selfInit"])
        mount, audience = "jwt-operator-configuration", f"urn:baokeeper:configuration:{self.namespace}:vault"
        self.assertIsNone(self.login(mount, "openbao-configuration", "openbao-internal"))
        own = [f"auth/{mount}/role/openbao-configuration", "sys/policies/acl/openbao-operator-configuration"]
        refused = {
            self.login(mount, "openbao-configuration", audience): [
                *own, "auth/jwt-operator/config", "auth/jwt-operator/role/x", "sys/policies/acl/openbao-operator",
                "sys/policy/openbao-operator", "sys/auth/jwt-operator/tune", "sys/mounts/auth/jwt-operator/tune", "sys/remount", "sys/seal",
            ],
            self.login("jwt-operator", "openbao-operator", f"urn:baokeeper:operator:{self.namespace}:vault"): [
                *own, f"auth/{mount}/config", "auth/jwt-operator-discovery/role/openbao-configuration", "auth/jwt-apps/config",
            ],
        }
        leader = self.vault.leader_endpoint()
        for token, paths in refused.items():
            self.assertEqual(leader.call("GET", "sys/mounts", token=token)[0], 200)
            for path in paths:
                self.assertEqual(leader.call("POST", path, {}, token)[0], 403, path)
        self.vault.change(management={"enabled": False})
        until("the login to be gone", lambda: not self.login(mount, "openbao-configuration", audience), 60)

    def test_through_a_deletion_a_restore_and_an_election(self):
        self.create(VERSION, 3, **backing_up.spec(self.namespace, self.store))
        self.vault.wait_voters(3)
        first, of_alice = self.password("alice")
        wanted = {
            "mounts": [accesses.KV_MOUNT, {"path": "auth/userpass", "type": "userpass"}],
            "writes": [{"path": "auth/userpass/users/alice", "dataFrom": of_alice}],
        }
        going = [{"path": name, "type": "kv-v2", "deletionPolicy": "Delete"} for name in ("full", "empty")]
        self.configuration.apply(**{**wanted, "mounts": wanted["mounts"] + going})
        self.configuration.wait_ready()
        for path in ("full/data/a", f"secret/data/{self.namespace}/db", f"secret/data/{self.namespace}-2/db"):
            self.ask("POST", path, {"data": {"password": "kept"}})
        self.configuration.apply(**wanted)
        self.configuration.wait_ready()
        self.assertFalse({"full/", "empty/"} & set(self.ask("GET", "sys/mounts")))
        key = backing_up.wait_good(self.vault, 1)["lastBackupName"]

        second, _ = self.password("alice")
        accesses.make_tenant(self.namespace, "shop")
        access = accesses.Access(self.vault, self.namespace, "shop")
        access.apply("shop", read=["*"], write=["uploads/*"])
        access.wait_ready()
        self.compare()
        accesses.log_in_person(self.vault, "alice", second)
        restoring.create(self.vault, "undo", self.store, key)
        restoring.wait_over(self.vault, "undo")
        self.vault.forget_login()
        logs_in = lambda password: self.vault.leader_endpoint().call("POST", "auth/userpass/login/alice", {"password": password})[0] == 200
        self.configuration.wait_reason("ItemReturned", 20)
        self.configuration.apply(**{**wanted, "mounts": [*wanted["mounts"], {"path": "full", "type": "kv-v2"}]})
        self.configuration.wait_ready(20)
        self.assertEqual((logs_in(first), logs_in(second)), (False, True))
        self.assertEqual(self.ask("GET", "full/data/a")["data"], {"password": "kept"})

        self.vault.wait_running().wait_voters(3)
        leader = self.vault.leader()
        self.vault.kill_pod(api.get("Pod", self.namespace, leader))
        access.merge(spec={"write": ["uploads/*", "db"]})
        access.wait_ready()
        application = access.application()
        until("the application to log in", lambda: application.log_in_as(self.namespace, "shop") == 200, 60)
        self.assertEqual(application.read("db"), (200, "kept"))
        self.assertEqual(application.read("db", f"secret/{self.namespace}-2/"), (403, None))
        folder = f"secret/{{}}/{self.namespace}/uploads/a"
        calls = (("POST", "data"), ("GET", "data"), ("POST", "destroy"), ("DELETE", "metadata"))
        statuses = [application.server.call(method, folder.format(kind), {"data": {"a": "b"}}, application.token)[0] for method, kind in calls]
        self.assertEqual(statuses, [200, 200, 403, 403])
        access.remove()
        until("its token to be worthless", lambda: application.read("db")[0] == 403, 30)


if __name__ == "__main__":
    plugin.build()
    main()
