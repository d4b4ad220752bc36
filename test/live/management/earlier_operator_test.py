"""What the released operator has made InSync causes no write under this one, unless it had drifted unseen.

The released operator is built once from its commit. BAOKEEPER_RELEASED_PROGRAMS names a directory that has it already.
"""

import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

from dev import ROOT
from dev.sandbox import API_ADDRESS, world
from dev.stage import STATE
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.services import postgres, sandbox
from test.live.management.oidc_provider import SigningKey
from test.live.management.shared_cluster import ADMIN, READER, ROOT_CA, SSH_CA, SharedCluster, main, write

RELEASED = "e81d3bb5"  # the first release with OpenBaoConfigurations
GIVEN = os.environ.get("BAOKEEPER_RELEASED_PROGRAMS")

PLAIN = [
    write("auth/approle/role/ci", {"policies": "reader", "secret_id_ttl": "10m", "period": "1h"}),
    write("auth/approle/role/Deploy", {"token_policies": ["Reader"], "token_bound_cidrs": ["10.0.0.1/32"]}),
    write("auth/approle/role/Deploy/role-id", {"role_id": "deploy"}),
    write("auth/approle/role/Deploy/secret-id"),
    write("auth/kubernetes/config", {"kubernetes_host": "https://kubernetes.default.svc"}),
    write("auth/kubernetes/role/shop", {"bound_service_account_names": "shop", "bound_service_account_namespaces": ["b", "a"],
                                        "policies": ["reader"], "ttl": "1h", "audience": "openbao"}),
    write("auth/jwt/role/ci", {"role_type": "jwt", "user_claim": "sub", "bound_claims": {"ref": ["main"], "protected": True}}),
    write("auth/token/roles/ci", {"allowed_policies": ["reader"], "orphan": True}),
    write("identity/group/name/readers", {"policies": ["reader"], "metadata": {"team": "a"}}),
    write("identity/group", {"name": "scripted", "type": "external", "policies": ["reader"]}, deletionPolicy="Delete"),
    write("identity/entity", {"name": "Bob", "policies": ["reader"]}),
    write("identity/mfa/method/totp", {"method_name": "phone", "issuer": "Example"}),
    write("identity/oidc/key/apps", {"rotation_period": "24h", "allowed_client_ids": ["*"]}),
    write("identity/oidc/client/grafana", {"key": "apps", "redirect_uris": ["https://grafana.example.com"]}),
    write("pki/root/generate/internal", {**ROOT_CA, "issuer_name": "root"}),
    write("pki/root/rotate/internal", ROOT_CA, revision="2027"),
    write("pki/config/urls", {"issuing_certificates": "https://bao.example.com/v1/pki/ca"}),
    write("pki/roles/web", {"allowed_domains": "a.example,b.example", "max_ttl": "1d", "allow_subdomains": True}),
    write("ssh/config/ca", SSH_CA),
    write("ssh/roles/dev", {"key_type": "ca", "allow_user_certificates": True, "default_extensions": {"permit-pty": ""}}),
    write("transit/keys/k", {"type": "aes256-gcm96"}),
    write("transit/keys/k/config", {"deletion_allowed": True}),
    write("transit/keys/k/rotate"),
    write("totp/keys/bob", {"generate": True, "issuer": "shop", "account_name": "bob", "exported": False}),
    write("kv/shop", {"user": "shop", "port": 5432, "template": "${id:nothing}"}),
    write("kv-v2/config", {"max_versions": 5}),
    write("kv-v2/data/first", {"a": "b"}, once=True),
    write("sys/policies/password/pin", {"policy": 'length = 8\nrule "charset" { charset = "0123456789" }'}),
    write("sys/quotas/rate-limit/kv", {"path": "kv/", "rate": 1000}),
    write("sys/namespaces/team"),
]
LDAP = [
    write("auth/ldap/config", {"url": "ldap://ldap.invalid", "userattr": "uid"}),
    write("auth/ldap/groups/Admins", {"policies": "admin"}, deletionPolicy="Delete"),
]
# The released operator sent this, and its answer is gone. This one may say so, but must not send it again.
ANSWER_WAS_LOST = "auth/approle/role/Deploy/secret-id"


def build_released(commit):
    """Why it cannot be had, or nothing."""
    clone = STATE / f"operator-{commit}"
    if GIVEN or sys.argv[-1] == "--inside":
        return ""
    if not clone.exists():
        subprocess.run(["git", "clone", "--quiet", "--no-checkout", ROOT, clone], check=True)
    if subprocess.run(["git", "-C", clone, "checkout", "--quiet", commit], check=False).returncode:
        return f"this clone lacks commit {commit}"
    subprocess.run([clone / "dev/build", "--preset", "dev", "baokeeper"], check=True)
    return ""


class AfterARelease(SharedCluster):
    audit = [{"path": "stdout", "type": "file", "fileOptions": {"filePath": "stdout"}}]
    commit = RELEASED

    @contextlib.contextmanager
    def under_the_released_operator(self):
        programs = Path(GIVEN).resolve() if GIVEN else STATE / f"operator-{self.commit}/build/dev"
        with world.without_operator(), tempfile.TemporaryDirectory() as logs:
            with sandbox.operator(Path(logs), os.environ["KUBECONFIG"], programs, api_address=API_ADDRESS):
                yield

    def with_passwords(self):
        """Writes whose values OpenBao does not show."""
        first = uuid.uuid4().hex
        self.enterContext(postgres.running(first))
        key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        connection = {"plugin_name": "postgresql-database-plugin", "connection_url": postgres.CONNECTION_URL, "username": postgres.USER}
        source = self.password("bob")[1]
        return [
            write("auth/jwt/config", {"jwt_validation_pubkeys": [key.public_pem()]}),
            write("auth/userpass/users/Bob", {"policies": "reader", "ttl": "1h"}, dataFrom=source),
            write("auth/userpass/users/eve", dataFrom=source),
            write("auth/userpass/users/eve/password", dataFrom=source),
            write("auth/approle/role/Deploy/custom-secret-id", dataFrom={"secret_id": source["password"]}),
            write("kv-v2/data/shop", {"user": "shop"}, dataFrom=source),
            write("database/config/pg", {**connection, "allowed_roles": "a,b"}, dataFrom=self.password("pg", first)[1]),
            write("database/rotate-root/pg"),
            write("database/roles/a", {"db_name": "pg", "creation_statements": 'CREATE ROLE "{{name}}";', "default_ttl": "1h"}),
        ]

    def pasted_alias(self):
        group, accessor = self.read("identity/group/name/scripted")["id"], self.read("sys/auth")["jwt/"]["accessor"]
        return write("identity/group-alias", {"name": "Admins", "canonical_id": group, "mount_accessor": accessor})

    def writes_so_far(self):
        """The audited requests that change anything but the operator's own logins and records."""
        log = api.pod_log(self.namespace, "vault-0", "openbao")
        requests = [json.loads(line)["request"] for line in log.splitlines() if line.startswith("{") and '"type":"request"' in line]
        changes = [one["path"] for one in requests if one["operation"] in ("create", "update", "patch", "delete")]
        self.assertTrue(changes, "the audit log is not where it is read")
        return [path for path in changes if not re.search(r"jwt-operator|openbao-operator-(records|key)|lookup|capabilities-self", path)]

    def assert_the_upgrade_writes_nothing(self, before):
        self.compare()
        self.compare()
        self.assertEqual(self.writes_so_far(), before, self.configuration.describe())


class EarlierOperator(AfterARelease):
    def test_a_broad_manifest_causes_no_write(self):
        self.use("auth/approle", "auth/kubernetes", "auth/jwt", "auth/userpass")
        self.use("pki", "ssh", "transit", "totp", "kv", "kv-v2", "database")
        self.mounts.append({"path": "tuned", "type": "kv", "description": "Old", "options": {"version": "2"}, "config": {"max_lease_ttl": "1d"}})
        self.policies = [READER, ADMIN]
        team = accesses.Configuration(self.vault, "team")
        with self.under_the_released_operator():
            writes = PLAIN + self.with_passwords()
            if self.version != NEWER_VERSION:  # from 2.7, LDAP is a plugin
                self.use("auth/ldap")
                writes += LDAP
            self.declare(*writes)
            self.declare(*writes, self.pasted_alias())
            team.apply(namespace="team", policies=[READER], mounts=[accesses.KV_MOUNT], writes=[write("secret/data/a", {"b": "c"})])
            team.wait_ready()
            self.ask("POST", "auth/userpass/users/bob/password", {"password": "his own"})
            self.assert_rests()
            before = self.writes_so_far()
        self.assert_the_upgrade_writes_nothing(before)
        items = self.configuration.get()["status"]["items"] + team.get()["status"]["items"]
        unready = [one for one in items if one["state"] not in ("InSync", "Unverified") and one["name"].lower() != ANSWER_WAS_LOST.lower()]
        self.assertEqual(unready, [])
        self.assertIn("Unverified", [one["state"] for one in items], "the new operator has not compared")
        self.assertEqual(self.events("DriftCorrected") + self.events("ItemDeleted"), [])

    def test_an_intermediate_ca_that_a_person_had_signed_stays_ready(self):
        self.use("pki", "issuing=pki")
        generate = [write("pki/root/generate/internal", {**ROOT_CA, "ttl": "700h"}), write("issuing/keys/generate/internal", {"key_name": "k"})]
        with self.under_the_released_operator():
            self.declare(*generate, write("issuing/intermediate/generate/internal", ROOT_CA))
            request = self.ask("POST", "issuing/intermediate/generate/existing", {"common_name": "Issuing", "key_ref": "k"})["csr"]
            signed = self.ask("POST", "pki/root/sign-intermediate", {"csr": request, "ttl": "100h"})["certificate"]
            self.declare(
                *generate,
                write("issuing/intermediate/generate/internal", ROOT_CA),
                write("issuing/intermediate/set-signed", {"certificate": signed}),
                write("issuing/issuer/default", {"issuer_name": "issuing"}),
            )
            before = self.writes_so_far()
        self.assert_the_upgrade_writes_nothing(before)
        self.assert_ready()

    def test_what_was_sent_under_report_stays_ready(self):
        self.use("auth/jwt", "auth/userpass", "auth/approle", "kv-v2", "database", "transit")
        self.policies = [READER]
        with self.under_the_released_operator():
            others = [write("auth/approle/role/Deploy"), write("transit/keys/k"), write("transit/keys/k/rotate")]
            self.declare(*others, *self.with_passwords(), drift="Report")
            before = self.writes_so_far()
        self.assert_the_upgrade_writes_nothing(before)
        self.assert_ready()

    def test_what_means_something_else_now_is_not_written_again(self):
        """Applications read such values as they were stored."""
        self.use("kv-v2", "auth/approle")
        with self.under_the_released_operator():
            self.declare(
                write("kv-v2/data/wrapped", {"data": {"user": "shop"}, "options": {"cas": 0}}),
                write("auth/approle/role/ci", {"token_ttl": "1h"}),
                write("auth/approle/role/CI", {"secret_id_ttl": "1h"}),
                write("identity/mfa/method/totp", {"issuer": "Without a name"}),
                write("identity/entity", {"metadata": {"without": "a name"}}),
            )
            before = self.writes_so_far()
        self.assert_the_upgrade_writes_nothing(before)

    def test_a_secret_id_whose_answer_is_gone_reaches_a_secret_with_a_new_revision(self):
        self.use("auth/approle")
        role, answer = write("auth/approle/role/Deploy"), {"name": "deploy", "keys": ["role_id", "secret_id"]}
        with self.under_the_released_operator():
            self.declare(role, write(ANSWER_WAS_LOST))
        self.declare(role, write(ANSWER_WAS_LOST, toSecret=answer), reason="ValueLost")
        self.assertEqual(len(self.keys(ANSWER_WAS_LOST)), 1)
        self.declare(role, write(ANSWER_WAS_LOST, toSecret=answer, revision="2"))
        self.assertEqual(self.log_in("approle/login", **self.secret("deploy")), [])

    def test_what_had_drifted_unseen_is_corrected_with_an_event(self):
        self.use("auth/userpass", "ssh")
        self.policies = [READER, ADMIN]
        password, source = self.password("bob")
        user, role = "auth/userpass/users/bob", {"key_type": "ca", "allow_user_certificates": True}
        with self.under_the_released_operator():
            self.declare(
                write(user, {"policies": "reader"}, dataFrom=source),
                write("ssh/roles/dev", {**role, "default_extensions": {"permit-pty": ""}}),
            )
            self.ask("POST", user, {"token_policies": "admin"})
            self.ask("POST", "ssh/roles/dev", {**role, "default_extensions": {"permit-pty": "", "permit-port-forwarding": ""}})
            self.assert_rests()
            self.assertEqual(self.log_in("userpass/login/bob", password=password), ["admin"])
        self.compare()
        self.assertEqual(self.log_in("userpass/login/bob", password=password), ["reader"])
        self.assertEqual(self.read("ssh/roles/dev")["default_extensions"], {"permit-pty": ""})
        for path in (user, "ssh/roles/dev"):
            self.wait_event("DriftCorrected", path)
        self.assert_rests()

    def test_a_ca_that_had_vanished_unseen_is_told_and_not_made_again(self):
        self.use("pki", "ssh")
        with self.under_the_released_operator():
            self.declare(write("pki/root/generate/internal", ROOT_CA), write("ssh/config/ca", SSH_CA))
            self.ask("DELETE", "pki/root")
            self.ask("DELETE", "ssh/config/ca")
            self.assert_rests()
        self.compare()
        for path in ("pki/root/generate/internal", "ssh/config/ca"):
            self.assert_state(path, "Vanished")
        self.assertEqual(self.keys("pki/issuers") + self.keys("ssh/issuers"), [])


class OnTheNewerVersion(EarlierOperator):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(lacks=lambda: postgres.lacks() or build_released(RELEASED))
