"""Three servers unseal with an HSM, which SoftHSM plays: not with a wrong PIN, and then with the right one."""

import base64
import json

from dev.stage.clients import api, self_init
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.services.key_store import wait_sealed_with
from dev.stage.waiting import stays
from test.live.live_story import LiveStory, main
from test.live.soft_hsm import KEY, LIBRARY, PLUGIN_IMAGE, SETTINGS, TOKEN, lacks, make_token, servers

PIN = "a PIN of nobody"
UNSEAL = {
    "type": "pkcs11",
    "pkcs11": {
        "lib": LIBRARY,
        "tokenLabel": TOKEN,
        "keyLabel": KEY,
        "runtime": {"fileEnv": [{"name": "SOFTHSM2_CONF", "secretKey": "softhsm2.conf"}]},
    },
    "credentialsSecretRef": {"name": "hsm"},
}


class Pkcs11(LiveStory):
    @classmethod
    def setUpClass(cls):
        make_token(PIN)

    def keep(self, pin):
        api.delete("Secret", self.vault.namespace, "hsm", missing_ok=True)
        data = {"BAO_HSM_PIN": pin, "softhsm2.conf": SETTINGS}
        encoded = {key: base64.b64encode(text.encode()).decode() for key, text in data.items()}
        metadata = {"name": "hsm", "namespace": self.vault.namespace}
        api.create({"kind": "Secret", "metadata": metadata, "data": encoded})

    def restart_all(self):
        """One after the other; nobody is there to unseal them."""
        for pod in self.vault.pods():
            self.vault.kill_pod(pod)
            self.vault.wait_restarted(pod)
        self.vault.wait_running()

    def test_unseals_with_the_right_pin_alone(self):
        self.keep("not this one")
        self.vault.create(3, **servers(NEWER_VERSION), unseal=UNSEAL)
        said = self.vault.wait_condition("Degraded", "InitializationFailed")
        self.assertIn("CKR_PIN_INCORRECT", said["message"])
        self.assertIn("Secret hsm", said["message"])

        self.keep(PIN)
        self.vault.wait_running().wait_voters(3)
        self.assertIsNone(self.vault.secret("-unseal-key"))
        self.assertNotIn(PIN, json.dumps(api.items("ConfigMap", self.vault.namespace)))
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))
        self.vault.wait_following()
        self.restart_all()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")

    def test_the_node_pulls_the_plugin_for_servers_that_reach_no_registry(self):
        self.keep(PIN)
        pulled = servers(NEWER_VERSION, image=f"{PLUGIN_IMAGE}:v0.2.1")
        configuration = {"plugin": {"autoDownload": False}}
        self.vault.create(1, **pulled, unseal=UNSEAL, configuration=configuration).wait_running()
        self.restart_all()

    def test_a_cluster_that_initialises_itself_gets_over_a_wrong_pin(self):
        self.keep("not this one")
        self_init.make_account(self.vault.namespace)
        itself = self_init.spec(self.vault.namespace)
        self.vault.create(3, **servers(NEWER_VERSION), unseal=UNSEAL, selfInit=itself)
        said = self.vault.wait_condition("Degraded", "InitializationFailed", seconds=120)
        self.assertIn("CKR_PIN_INCORRECT", said["message"])
        claim = self.claim_of_first()
        stays("the PIN is not tried again", lambda: claim == self.claim_of_first(), 20)
        self.keep(PIN)
        self.vault.wait_running().wait_voters(3)

    def claim_of_first(self):
        return self.vault.claims()["data-vault-0"]["metadata"]["uid"]

    def test_data_moves_there_from_the_static_seal(self):
        self.keep(PIN)
        self.vault.create(3, **servers(NEWER_VERSION)).wait_running().wait_voters(3)
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))
        self.vault.change(unseal=UNSEAL)
        wait_sealed_with(self.vault, "pkcs11")
        self.restart_all()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")


if __name__ == "__main__":
    main(NEWER_VERSION, lacks=lacks)
