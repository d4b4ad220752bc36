"""The recipes of docs/operations/configuration-recipes.md work as they are printed: manifests, SQL and commands.

The hosts that they name are stand-ins in the sandbox, and the commands run with the real `bao`.
"""

import json
import re
import subprocess
import tempfile
import urllib.request
import uuid
from pathlib import Path

import yaml

from dev.sandbox import DATA, world
from dev.stage import CLUSTER_CACHE, NODE_ADDRESS
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.services import certificates, postgres
from test.docs import pages
from test.live.management import oidc_provider
from test.live.management.shared_cluster import PATIENCE_SECONDS, SharedCluster, main

PAGE = "docs/operations/configuration-recipes.md"
RECIPES = pages.text(PAGE)
PROVIDER, DATABASE = "login.example.com", "postgres.shop.svc"


def setUpModule():
    names = DATA / "stand-ins.json"
    names.write_text(json.dumps([[NODE_ADDRESS, [PROVIDER, DATABASE]]]))
    world.share_names(DATA / "pod-names.json", names)


def printed_command(having):
    [command] = [line for line in re.findall(r"^    (bao .*)$", RECIPES, re.MULTILINE) if having in line]
    return command


class Recipes(SharedCluster):
    namespace = "vault"
    provider: oidc_provider.Provider

    @classmethod
    def setUpClass(cls):
        cls.provider = cls.enterClassContext(oidc_provider.running(PROVIDER))
        super().setUpClass()

    def setUp(self):
        super().setUp()
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / "ca.crt").write_text(self.vault.ca())

    def follow(self, name):
        """Applies the manifest of that name, which then has to rest. Gives it."""
        blocks = [yaml.safe_load(block) for block in pages.yaml_blocks(PAGE) if block in RECIPES]
        [manifest] = [one for one in blocks if one["metadata"]["name"] == name]
        self.configuration = accesses.Configuration(self.vault, name)
        api.create(manifest)
        self.configuration.wait_ready(PATIENCE_SECONDS)
        self.assert_rests()
        return manifest

    def renew(self, manifest, path):
        [item] = [one for one in manifest["spec"]["writes"] if one["path"] == path]
        item["revision"] = "2"
        api.apply(manifest)
        self.configuration.wait_ready(PATIENCE_SECONDS)

    def start(self, having, **variables):
        """Only `bao` is in PATH, so it finds no browser to open."""
        environment = {
            "PATH": str(CLUSTER_CACHE / f"openbao-{self.version}"),
            "HOME": str(self.home),
            "BAO_ADDR": f"https://{self.server.address}:8200",
            "BAO_CACERT": str(self.home / "ca.crt"),
            "BAO_TLS_SERVER_NAME": self.server.server_name,
            "BAO_FORMAT": "json",
            **variables,
        }
        words = ["/bin/sh", "-c", f"exec {printed_command(having)}"]
        process = self.enterContext(subprocess.Popen(words, env=environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE))
        self.addCleanup(process.kill)
        return process

    def answer_of(self, process):
        answer, errors = process.communicate(timeout=60)
        self.assertEqual(process.returncode, 0, errors)
        return json.loads(answer)

    def sign_in(self, user):
        login = self.start("-method=oidc")
        said = []
        while not said or self.provider.issuer not in said[-1]:
            said.append(login.stderr.readline())
            self.assertTrue(said[-1], said)
        back = self.provider.sign_in(said[-1].strip(), user)
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(back, timeout=30).close()
        return self.answer_of(login)["auth"]

    def capabilities(self, auth, path):
        return self.call("POST", "sys/capabilities-self", {"paths": [path]}, auth["client_token"])[1]["capabilities"]

    def test_oidc_login_with_groups(self):
        self.provider.client = ("openbao", uuid.uuid4().hex)
        self.provider.groups = {"alice": ["Everybody", "Platform Admins"], "bob": ["Everybody", "Platform"]}
        certificates.put("vault", "oidc", {"secret": self.provider.client[1].encode()})
        self.follow("oidc")
        alice, bob = self.sign_in("alice"), self.sign_in("bob")
        self.assertEqual((alice["policies"], bob["policies"]), (["default", "platform"], ["default"]))
        self.assertIn("update", self.capabilities(alice, "secret/data/shop"))
        self.assertEqual(self.capabilities(bob, "secret/data/shop"), ["deny"])
        self.assert_rests()  # a login adds a member to the group, which is no drift

        self.ask("DELETE", "sys/auth/oidc")
        self.compare()
        self.assertEqual(self.sign_in("alice")["policies"], ["default", "platform"])

    def assert_verifies(self, issued):
        """Through the intermediate to the root in the Secret, and not without the intermediate."""
        files = {"root": self.secret("root-ca")["certificate"], "between": issued["issuing_ca"], "leaf": issued["certificate"]}
        for name, text in files.items():
            (self.home / name).write_text(text)
        verify = ["openssl", "verify", "-purpose", "sslserver", "-verify_hostname", "shop.example.com", "-CAfile", "root"]
        run = lambda *words: subprocess.run([*verify, *words], cwd=self.home, capture_output=True, text=True, check=False)
        whole = run("-untrusted", "between", "leaf")
        self.assertEqual(whole.returncode, 0, whole.stderr)
        self.assertNotEqual(run("leaf").returncode, 0)

    def test_a_root_ca_and_an_intermediate_ca(self):
        manifest = self.follow("pki")
        issue = lambda: self.answer_of(self.start("/issue/", BAO_TOKEN=self.token))["data"]
        first = issue()
        self.assert_verifies(first)
        self.renew(manifest, "pki_int/intermediate/generate/internal")
        second = issue()
        self.assertNotEqual(second["issuing_ca"], first["issuing_ca"], "the former intermediate still issues")
        self.assert_verifies(second)
        self.assertEqual(self.keys("pki/certs/revoked"), [])

    def test_approle_into_a_secret(self):
        manifest = self.follow("approle")
        log_in = lambda values: self.answer_of(self.start("approle", **{key.upper(): one for key, one in values.items()}))["auth"]
        first = self.secret("ci-approle")
        self.assertEqual(self.capabilities(log_in(first), "secret/data/ci/deploy"), ["read"])
        self.renew(manifest, "auth/approle/role/ci/secret-id")
        self.assertEqual(log_in(self.secret("ci-approle"))["policies"], ["ci", "default"])
        self.assertIsNone(self.log_in("approle/login", **first))

    def test_a_token_for_a_service(self):
        self.follow("token")
        token = self.secret("reports-token")["client_token"]
        self.assertEqual(self.capabilities({"client_token": token}, "secret/data/reports/daily"), ["read"])
        shown = self.call("GET", "auth/token/lookup-self", token=token)[1]["data"]
        renewed = self.call("POST", "auth/token/renew-self", token=token)[1]["auth"]
        self.assertEqual((shown["orphan"], renewed["lease_duration"]), (True, 24 * 3600))

    def test_a_postgresql_database(self):
        owner, first = uuid.uuid4().hex, self.password("postgres")[0]
        self.enterContext(postgres.running(owner))
        postgres.execute(owner, "CREATE DATABASE shop")
        postgres.execute(owner, "CREATE TABLE orders AS SELECT 'a book' AS item", "shop")
        [statements] = re.findall(r"^```sql\n(.*?)^```", RECIPES, re.MULTILINE | re.DOTALL)
        postgres.execute(owner, statements.replace("FIRST_PASSWORD", first), "shop")
        self.assertTrue(postgres.admits("openbao", first))
        self.follow("database")
        self.assertFalse(postgres.admits("openbao", first))

        self.ask("POST", "database/reset/shop")  # it has to log in again, with the password that it has stored
        lease = self.answer_of(self.start("/creds/", BAO_TOKEN=self.token))
        user, password = lease["data"]["username"], lease["data"]["password"]
        self.assertEqual(postgres.execute(password, "SELECT item FROM orders", "shop", user), "a book")
        with self.assertRaisesRegex(AssertionError, "permission denied"):
            postgres.execute(password, "DELETE FROM orders", "shop", user)
        self.ask("POST", "sys/leases/revoke", {"lease_id": lease["lease_id"], "sync": True})
        self.assertFalse(postgres.admits(user, password))


class OnTheNewerVersion(Recipes):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(lacks=postgres.lacks)
