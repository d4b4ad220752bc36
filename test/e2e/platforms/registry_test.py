"""The operator and a cluster's whole life from a private registry, with images that have to be signed."""

import base64
import json
import shutil
import subprocess
import tempfile
from pathlib import Path

from dev.stage import CLUSTER_CACHE, CLUSTER_DIR, NODE_ADDRESS, STATE, installation
from dev.stage.cases.story import main
from dev.stage.cases.whole_life import WholeLifeStory
from dev.stage.clients import api, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.services import certificates
from dev.stage.services.image_registry import Registry
from dev.stage.waiting import until

LOGIN = "puller:not-a-real-password-0123"
PULL_SECRETS = [{"name": "registry-login"}]
SERVER, OPERATOR = "openbao/openbao", "baokeeper/baokeeper"


class PrivateRegistry(WholeLifeStory):
    def setUp(self):
        super().setUp()
        if ":" in NODE_ADDRESS:
            self.skipTest("the registry of this story has an IPv4 address for its name")
        self.files = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.start_registry()
        self.key = self.files / "signing.key"
        curve = ["-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"]
        subprocess.run(["openssl", "genpkey", *curve, "-out", self.key], check=True)
        public = subprocess.check_output(["openssl", "pkey", "-in", self.key, "-pubout"], text=True)
        self.policy = {"enabled": True, "failurePolicy": "Block", "ignoreTlog": True, "publicKey": public,
                       "caSecretRef": {"name": "registry-ca"}}

        tag = installation.image().rpartition(":")[2]
        self.operator = self.registry.push_archive(OPERATOR, tag, STATE / "baokeeper.tar")
        self.registry.sign(OPERATOR, self.operator, self.key)
        self.addCleanup(installation.install)
        installation.install(global__imageRegistry=self.registry.host, global__imagePullSecrets="{registry-login}")

    def start_registry(self):
        ca, certificate, key = certificates.issue(self.files, f"IP:{NODE_ADDRESS}")
        both = self.files / "both.pem"
        both.write_bytes(certificate.read_bytes() + key.read_bytes())
        self.registry = Registry(NODE_ADDRESS, certificate=both, login=LOGIN)
        self.addCleanup(self.registry.close)
        trusted = CLUSTER_DIR / "registries" / self.registry.host  # by the node
        trusted.mkdir(parents=True, exist_ok=True)
        shutil.copy(ca, trusted / "ca.crt")
        certificates.put(self.namespace, "registry-ca", {"ca.crt": ca.read_bytes()})
        logins = {"auths": {self.registry.host: {"auth": base64.b64encode(LOGIN.encode()).decode()}}}
        for namespace in (self.namespace, installation.NAMESPACE):
            api.apply({
                "kind": "Secret",
                "metadata": {"name": "registry-login", "namespace": namespace},
                "type": "kubernetes.io/dockerconfigjson",
                "stringData": {".dockerconfigjson": json.dumps(logins)},
            })

    def push(self, version, tag=None):
        return self.registry.push_archive(SERVER, tag or version, CLUSTER_CACHE / f"openbao-{version}" / "image.tar")

    def test_whole_life(self):
        signed = {self.push(version) for version in (OLDER_VERSION, VERSION, NEWER_VERSION)}
        for digest in signed:
            self.registry.sign(SERVER, digest, self.key)
        vault = self.begin({"imagePullSecrets": PULL_SECRETS}, imagePullSecrets=PULL_SECRETS,
                           imageVerification=self.policy, operatorImageVerification=self.policy)
        self.live(vault)
        self.assertEqual(vault.condition("ImagesVerified")["status"], "True")
        for pod in self.pods_seen.values():
            name, spec = pod["metadata"]["name"], pod["spec"]
            # A node that has the image does not ask for a login, so only the pod can tell.
            self.assertEqual(spec.get("imagePullSecrets"), PULL_SECRETS, name)
            for container in spec.get("initContainers", []) + spec["containers"]:
                self.assertTrue(container["image"].startswith(self.registry.host), name)
                if "-drill-" not in name:
                    self.assertIn(container["image"].partition("@")[2], {*signed, self.operator}, name)

    def test_what_was_verified_runs(self):
        digest = self.push(VERSION)
        vault = self.cluster().create(1, imagePullSecrets=PULL_SECRETS, imageVerification=self.policy)
        said = vault.wait_condition("Degraded", "ImageVerificationFailed", "True")["message"]
        self.assertIn("has no cosign signature", said)
        self.assertEqual(self.pods_seen, {})

        self.registry.sign(SERVER, digest, self.key)
        vault.touch()
        vault.wait_running(420)
        self.push(NEWER_VERSION, tag=VERSION)  # somebody moves the tag to an image that nobody signed
        before = vault.pod(0)
        api.delete("Pod", self.namespace, "vault-0")
        vault.wait_restarted(before)
        self.assertTrue(vault.pod(0)["status"]["containerStatuses"][0]["imageID"].endswith(digest))
        self.assertEqual(vault.server(0).health()[1]["version"], VERSION)

    def test_servers_go_to_another_name_of_their_image(self):
        """The pods' status shows one name for both, and yet they restart one by one."""
        self.registry.sign(SERVER, self.push(VERSION), self.key)
        vault = self.cluster().create(3, image=f"docker.io/{SERVER}:{VERSION}", imagePullSecrets=PULL_SECRETS)
        self.wait_ready(vault)
        for restarts, change in enumerate([{"image": None}, {"imageVerification": self.policy}], 1):
            with upgrading.Upgrading(vault) as seen:
                vault.change(**change)
                counts = lambda: [count for _uid, count in vault.identities().values()]
                until("each to restart", lambda n=restarts: counts() == [n] * 3, 300, last=vault.describe)
                upgrading.wait_at(vault, VERSION)
            self.assertEqual(seen.fewest, 2)

    def test_warn_lets_it_run(self):
        self.push(VERSION)
        policy = self.policy | {"failurePolicy": "Warn"}
        vault = self.cluster().create(1, imagePullSecrets=PULL_SECRETS, imageVerification=policy).wait_running()
        until("the warning", lambda: vault.condition("ImagesVerified").get("status") == "False", last=vault.describe)


if __name__ == "__main__":
    main()
