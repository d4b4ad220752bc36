"""Three servers unseal with AWS KMS, which a stand-in plays: with a login that works, and one that does not."""

import base64
import hashlib
import time

from dev.sandbox import images
from dev.stage import NODE_ADDRESS
from dev.stage.clients import api, blue_green, self_init
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from test.live.kms_stand_in import KEY, REGION, Kms
from test.live.live_story import LiveStory, main
from test.live.soft_hsm import CACHE, lacks

LOGIN, SECRET = "AKIAIOSFODNN7EXAMPLE", "a secret access key of nobody"
PLUGIN = CACHE / "openbao-plugin-kms-aws"
PLUGIN_IMAGE = f"registry.example.com/{PLUGIN.name}"


class AwsKms(LiveStory):
    def setUp(self):
        super().setUp()
        self.kms = Kms(NODE_ADDRESS, LOGIN, SECRET)
        self.addCleanup(self.kms.close)

    def keep(self, secret):
        api.delete("Secret", self.vault.namespace, "aws", missing_ok=True)
        data = {"AWS_ACCESS_KEY_ID": LOGIN, "AWS_SECRET_ACCESS_KEY": secret}
        encoded = {key: base64.b64encode(text.encode()).decode() for key, text in data.items()}
        metadata = {"name": "aws", "namespace": self.vault.namespace}
        api.create({"kind": "Secret", "metadata": metadata, "data": encoded})

    def unseal(self):
        return {
            "type": "awskms",
            "awskms": {"region": REGION, "kmsKeyID": KEY, "endpoint": self.kms.url},
            "credentialsSecretRef": {"name": "aws"},
        }

    def test_blue_green_to_the_version_that_has_the_seal_as_a_plugin(self):
        images.made_from_scratch[PLUGIN_IMAGE] = ["--ro-bind", PLUGIN, f"/{PLUGIN.name}"]
        plugin = {
            "type": "kms",
            "name": "awskms",
            "image": PLUGIN_IMAGE,
            "version": "v0.1.1",
            "binaryName": PLUGIN.name,
            "sha256sum": hashlib.sha256(PLUGIN.read_bytes()).hexdigest(),
        }
        self.keep(SECRET)
        self_init.make_account(self.vault.namespace)
        self.vault.create(
            3,
            unseal=self.unseal(),
            selfInit=self_init.spec(self.vault.namespace),
            service={"type": "ClusterIP"},
            upgrade=blue_green.SPEC,
        )
        self.vault.wait_running().wait_voters(3)
        self.vault.wait_following()
        with Writer(self.vault, "-public") as writer:
            began = time.monotonic()
            self.vault.change(
                version=NEWER_VERSION,
                plugins=[plugin],
                configuration={"plugin": {"autoDownload": False}},
            )
            blue_green.wait_at(self.vault, NEWER_VERSION)
            gap, _failed = writer.gap_since(began)
        print(f"longest gap {gap:.2f} s")
        self.assertEqual(writer.lost(), [])

    def test_unseals_with_the_right_login_alone(self):
        self.keep("not this one")
        self.vault.create(3, unseal=self.unseal())
        said = self.vault.wait_condition("Degraded", "SealUnavailable", seconds=180)
        self.assertIn("wrong signature", said["message"])

        self.keep(SECRET)
        api.delete("Pod", self.vault.namespace, "vault-0", grace=0, missing_ok=True)
        self.vault.wait_running().wait_voters(3)
        self.assertNotIn(SECRET, self.vault.config())
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))
        self.vault.wait_following()

        # Without the right to decrypt a server that restarts stays sealed; the others go on.
        self.kms.decrypts = False
        leader = self.vault.leader()
        lost = next(pod for pod in self.vault.pods() if pod["metadata"]["name"] != leader)
        self.vault.kill_pod(lost)
        said = self.vault.wait_condition("Degraded", "ServerSealed", seconds=180)
        self.assertIn("refuses its key", said["message"])
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "still"))
        self.kms.decrypts = True
        self.vault.wait_running()


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION, lacks=lacks)
