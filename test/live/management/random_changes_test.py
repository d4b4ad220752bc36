"""A person changes random writable fields of a rich configuration. Each time the server ends as declared, or status names the field.

The fields come from the server's own schema, and the judge is a read before and after. Between a change and the verdict
the manifest may be edited, or lose its status. BAOKEEPER_FAULT_SEED repeats a run, and BAOKEEPER_ROUNDS makes it longer.
"""

import collections
import json
import os
import random
import re
import tempfile
import time
from pathlib import Path

from dev.sandbox import world
from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.oidc_provider import SigningKey
from test.live.management.shared_cluster import ADMIN, READER, ROOT_CA, SSH_CA, SharedCluster, main, write

SEED = os.environ.get("BAOKEEPER_FAULT_SEED") or str(time.time_ns() % 10**9)
ROUNDS = int(os.environ.get("BAOKEEPER_ROUNDS", "25"))
ITEMS_IN_A_ROUND = 8
TRIES = 12  # most random values are refused, or change nothing
DATABASE = {"plugin_name": "postgresql-database-plugin", "connection_url": "postgresql://{{username}}:{{password}}@db.invalid/a"}
TEXTS = ["admin", "Another", "2h", "batch", "glob", "10.0.0.0/8", "https://other.example", "unauth"]


def rich_writes(key, source):
    group = "identity/group/name/staff"
    return [
        write("auth/jwt/config", {"jwt_validation_pubkeys": [key.public_pem()]}),
        write("auth/jwt/role/people", {"role_type": "jwt", "user_claim": "sub", "groups_claim": "groups", "bound_audiences": ["openbao"]}),
        write("auth/jwt/role/browser", {"user_claim": "sub", "allowed_redirect_uris": ["http://localhost:8250/oidc/callback"], "token_ttl": "8h"}),
        write("auth/approle/role/ci", {"token_policies": ["reader"], "token_bound_cidrs": ["10.0.0.0/8"]}),
        write("auth/userpass/users/bob", {"policies": "reader"}, dataFrom=source),
        write("auth/kubernetes/config", {"kubernetes_host": "https://kubernetes.invalid"}),
        write("auth/kubernetes/role/shop", {"bound_service_account_names": "shop", "bound_service_account_namespaces": "shop"}),
        write("auth/token/roles/ci", {"allowed_policies": ["reader"]}),
        write("identity/entity/name/bob", {"metadata": {"desk": "7"}}, aliases=[{"mount": "auth/userpass", "name": "bob"}]),
        write(group, {"type": "external", "policies": ["reader"]}, aliases=[{"mount": "auth/jwt", "name": "Staff"}]),
        write("identity/group/name/admins", {"policies": ["admin"]}),
        write("identity/oidc/key/apps", {"allowed_client_ids": ["*"], "algorithm": "ES256"}),
        write("identity/oidc/role/apps", {"key": "apps", "ttl": "1h"}),
        write("identity/oidc/assignment/staff", {"group_ids": [f"${{id:{group}}}"]}),
        write("identity/oidc/client/grafana", {"key": "apps", "assignments": ["staff"]}),
        write("identity/oidc/provider/company", {"scopes_supported": []}),
        write("pki/root/generate/internal", {**ROOT_CA, "ttl": "700h"}),
        write("pki/roles/web", {"allowed_domains": ["example.com"], "allow_subdomains": True, "key_type": "ec", "ttl": "1h"}),
        write("pki/config/urls", {"issuing_certificates": ["https://bao.example.com/v1/pki/ca"]}),
        write("pki/config/crl", {"expiry": "48h"}),
        write("ssh/config/ca", SSH_CA),
        write("ssh/roles/dev", {"key_type": "ca", "allow_user_certificates": True, "allowed_users": "git"}),
        write("transit/keys/orders", {"type": "aes256-gcm96"}),
        write("database/config/shop", {**DATABASE, "verify_connection": False, "allowed_roles": ["reader"]}),
        write("database/roles/reader", {"db_name": "shop", "creation_statements": ['CREATE ROLE "{{name}}";']}),
        write("secret/config", {"max_versions": 5}),
        write("sys/quotas/rate-limit/secret", {"path": "secret/", "rate": 10000}),
    ]


def meaning(value):
    """OpenBao shows an empty value in several ways, and some lists in any order."""
    return json.dumps((sorted(value, key=json.dumps) if isinstance(value, list) else value) or None, sort_keys=True)


class RichConfiguration(SharedCluster):
    def setUp(self):
        super().setUp()
        print(f"\nseed={SEED}", flush=True)
        self.random = random.Random(f"{SEED} {self.id()}")
        self.key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.use("auth/jwt", "auth/approle", "auth/userpass", "auth/kubernetes", "pki", "ssh", "transit", "database", "secret=kv-v2")
        self.policies = [READER, ADMIN]
        self.bobs_password, source = self.password("bob")
        self.writes = rich_writes(self.key, source)
        self.ids = {kind: self.ask("POST", f"identity/{kind}/name/stranger", {})["id"] for kind in ("entity", "group")}
        # By the name of an item in status, where a person reads and writes it.
        self.places = {one["path"]: one["path"] for one in self.writes if not one["path"].endswith(("/internal", "/config/ca"))}
        self.places |= {one["name"]: f"sys/policies/acl/{one['name']}" for one in self.policies}
        self.places |= {one["path"]: f"sys/mounts/{one['path']}/tune" for one in self.mounts}

    def lines(self):
        return {one["name"]: one for one in api.at(self.configuration.get(), "status", "items")}

    def live(self):
        """What changes items without a person."""
        self.assertEqual(self.log_in("jwt/login", role="people", jwt=self.key.token(sub=str(self.random.random()), aud="openbao", groups=["Staff"])), ["reader"])
        self.assertEqual(self.log_in("userpass/login/bob", password=self.bobs_password), ["reader"])
        for path, body in {"transit/keys/orders/rotate": {}, "identity/oidc/key/apps/rotate": {}, "pki/issue/web": {"common_name": "a.example.com"},
                           "secret/data/a": {"data": {"b": "c"}}, "auth/approle/role/ci/secret-id": {}, "pki/root/rotate/internal": ROOT_CA}.items():
            self.ask("POST", path, body)

    def assert_all_in_sync(self):
        others = {name: one["message"] for name, one in self.lines().items() if one["state"] != "InSync"}
        self.assertEqual(others, {"auth/userpass/users/bob": "OpenBao does not show password."})


class NewServerVersion(RichConfiguration):
    def test_its_new_fields_and_defaults_are_no_change(self):
        self.declare(*self.writes)
        self.live()
        self.vault.change(version=NEWER_VERSION)
        self.wait("the upgrade", lambda: self.vault.status().get("currentVersion") == NEWER_VERSION, 180)
        self.vault.wait_running()
        self.server = self.vault.leader_endpoint()
        self.live()
        self.compare()
        self.assert_all_in_sync()


class RandomChanges(RichConfiguration):
    def written_at(self, path):
        return f"{path}/config" if path.startswith("transit/keys/") else path

    def schema(self, path):
        document = self.call("GET", f"{self.written_at(path)}?help=1")[1]["openapi"]
        bodies = [one["post"]["requestBody"] for one in document["paths"].values() if "requestBody" in one.get("post", {})]
        name = bodies[0]["content"]["application/json"]["schema"]["$ref"].split("/")[-1]
        return {field: one for field, one in document["components"]["schemas"][name]["properties"].items() if not one.get("deprecated")}

    def shown(self, path):
        """The writable fields. Those of an external group's members are OpenBao's own."""
        read = self.read(path) or {}  # a policy may have expired
        fields = set(self.schemas[path]) - {"member_entity_ids" if read.get("type") == "external" else ""}
        return {field: read[field] for field in sorted(fields) if field in read}

    def differing(self, one, other):
        return {field for field in {*one, *other} if meaning(one.get(field)) != meaning(other.get(field))}

    def random_value(self, field, schema, now):
        if field.endswith(("entity_ids", "group_ids")):
            return [self.ids["entity" if "entity" in field else "group"]]
        if field == "ttl":
            return self.random.choice(["5h", "9h"])  # a policy must not expire before it is judged
        choices = {
            "boolean": [not now],
            "integer": [0, 1, 7, 7200, 31536000],
            "number": [5000, 20000],
            "array": [[], *([text] for text in TEXTS)],
            "object": [{}, {"team": "other"}],
            "string": ["", *TEXTS],
        }
        return self.random.choice(schema.get("enum") or choices[schema["type"]])

    def change_by_hand(self, path):
        """As `bao write PATH FIELD=VALUE`, with the present fields where OpenBao asks for more. Gives the field."""
        before = self.shown(path)
        for _ in range(TRIES):
            field = self.random.choice(sorted(set(self.schemas[path]) - {"id", "name", "options", "cas", "cas_required", "rate", "path"}))
            body = {field: self.random_value(field, self.schemas[path][field], before.get(field)), "verify_connection": False}
            if field in ("exportable", "allow_plaintext_backup") or "password" in field:
                continue  # they cannot be undone or read, and have tests of their own
            if self.call("POST", self.written_at(path), body)[0] >= 400:
                self.call("POST", self.written_at(path), {**{name: value for name, value in before.items() if value}, **body})
            if self.differing(before, self.shown(path)):
                return field
        return ""

    def play(self, drift):
        self.declare(*self.writes)
        self.schemas = {path: self.schema(path) for path in self.places.values()}
        self.live()
        self.compare()
        self.assert_all_in_sync()
        self.declare(*self.writes, drift=drift)
        declared, counts = {path: self.shown(path) for path in self.places.values()}, collections.Counter()
        for number in range(ROUNDS):
            names = self.random.sample(sorted(self.places), ITEMS_IN_A_ROUND)
            # A comparison between the tries would make the result a matter of luck.
            with self.status_lost() if self.random.random() < 0.3 else world.without_operator():
                changed = {name: self.change_by_hand(self.places[name]) for name in names}
            self.declare_with_edits(number, drift)
            lines = self.lines()
            for name, path in self.places.items():
                wrong, line = self.differing(declared[path], self.shown(path)), lines[name]
                told = set(re.findall(r"\w+", line.get("message", "").replace("rules", "policy")))
                unnamed = {field for field in wrong if not told & {field, f"token_{field}", field.removeprefix("token_")}}
                where = f"seed={SEED}, round {number}, {changed.get(name)} of {name}: {line}"
                self.assertEqual(unnamed, set(), where)
                self.assertFalse(wrong and line["state"] in ("InSync", "Unverified", "LeftBehind"), where)
                counts["named" if wrong else "as declared"] += bool(changed.get(name))
            self.undo_some(declared)
        print(f"{drift}: {dict(counts)}", flush=True)
        self.assertGreater(counts["named"], ROUNDS)

    def declare_with_edits(self, number, drift):
        """An edit makes the operator write the item, which must not make a change by hand its own."""
        for one in self.random.sample(self.writes, 3):
            for field in {"token_ttl", "ttl"} & set(one.get("data", {})):
                one["data"][field] = f"{int(re.match(r'[0-9]+', one['data'][field])[0])}h{'0s' * (number % 2)}"
        self.apply(*self.writes, drift=drift)
        self.compare()

    def undo_some(self, declared):
        """So that not all items are wrong for ever. What OpenBao refuses stays, and is judged again."""
        for path in self.random.sample(sorted(declared), len(declared) // 2):
            now = self.shown(path)
            blank = lambda field: type(now[field])() if field in now else None
            former = {field: declared[path].get(field) or blank(field) for field in self.differing(declared[path], now)}
            if former:
                self.call("POST", self.written_at(path), {**{name: value for name, value in now.items() if value}, **former, "verify_connection": False})

    def test_under_correct(self):
        self.play("Correct")

    def test_under_report(self):
        self.play("Report")


class OnTheNewerVersion(RandomChanges):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
