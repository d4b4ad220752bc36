"""Servers take the configuration of each cloud's seal and ask the cloud, which nobody reaches here."""

import base64
import json
import subprocess
import tempfile
from pathlib import Path

from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main


def key_and_certificate():
    """PEM texts that any library takes; nobody trusts them."""
    with tempfile.TemporaryDirectory() as made:
        key, certificate = Path(made, "key.pem"), Path(made, "cert.pem")
        command = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=nobody"]
        subprocess.run(
            [*command, "-keyout", key, "-out", certificate], check=True, capture_output=True
        )
        return key.read_text(), certificate.read_text()


KEY, CERTIFICATE = key_and_certificate()
FILES = "/etc/bao/seal-creds"
GOOGLE = {
    "type": "service_account",
    "project_id": "p",
    "private_key_id": "1",
    "private_key": KEY,
    "client_email": "nobody@p.iam.gserviceaccount.com",
    "client_id": "1",
    "token_uri": "https://oauth2.googleapis.com/token",
}
ORACLE = f"""[DEFAULT]
user=ocid1.user.oc1..nobody
fingerprint=00:11:22:33:44:55:66:77:88:99:aa:bb:cc:dd:ee:ff
tenancy=ocid1.tenancy.oc1..nobody
region=eu-frankfurt-1
key_file={FILES}/key.pem
"""
# name: spec.unseal without its Secret, the Secret, and a word of whom the server asked
SEALS = {
    "azure": (
        {"type": "azurekeyvault", "azureKeyVault": {"vaultName": "v", "keyName": "k"}},
        {"AZURE_TENANT_ID": "t", "AZURE_CLIENT_ID": "c", "AZURE_CLIENT_SECRET": "s"},
        "v.vault.azure.net",
    ),
    "google": (
        {
            "type": "gcpckms",
            "gcpCloudKMS": {"project": "p", "region": "global", "keyRing": "r", "cryptoKey": "k"},
        },
        {"credentials.json": json.dumps(GOOGLE)},
        'seal "gcpckms": error checking key existence',  # after a minute of silence
    ),
    "oracle": (
        {
            "type": "ocikms",
            "ocikms": {
                "keyID": "ocid1.key.oc1..nobody",
                "cryptoEndpoint": "https://x-crypto.kms.eu-frankfurt-1.oraclecloud.com",
                "managementEndpoint": "https://x-management.kms.eu-frankfurt-1.oraclecloud.com",
                "authTypeAPIKey": True,
            },
        },
        {"config": ORACLE, "key.pem": KEY},
        "oci-go-sdk",  # its library panics where it reaches nobody
    ),
    "kmip": (
        {
            "type": "kmip",
            "kmip": {
                "endpoint": "127.0.0.1:5696",
                "kmsKeyID": "1",
                "clientCert": f"{FILES}/cert.pem",
                "clientKey": f"{FILES}/key.pem",
                "caCert": f"{FILES}/cert.pem",
            },
        },
        {"cert.pem": CERTIFICATE, "key.pem": KEY},
        "127.0.0.1:5696",
    ),
}


class CloudSeals(LiveStory):
    def test_each_asks_its_provider(self):
        for name, (unseal, secret, _asked) in SEALS.items():
            encoded = {key: base64.b64encode(text.encode()).decode() for key, text in secret.items()}
            metadata = {"name": name, "namespace": self.vault.namespace}
            api.create({"kind": "Secret", "metadata": metadata, "data": encoded})
            wanted = {**unseal, "credentialsSecretRef": {"name": name}}
            Cluster(self.vault.namespace, name).create(1, unseal=wanted)
        for name, (_unseal, _secret, asked) in SEALS.items():
            with self.subTest(name):
                cluster = Cluster(self.vault.namespace, name)
                message = lambda: (cluster.condition("Degraded") or {}).get("message", "")
                until(f"{name} to say {asked}", lambda: asked in message(), 240, last=message)


if __name__ == "__main__":
    main()
