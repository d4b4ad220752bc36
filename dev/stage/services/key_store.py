"""Another OpenBao whose Transit engine unseals a cluster: what a KMS is on a cloud."""

import base64

from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until

NAME, KEY, SECRET = "keys", "autounseal", "transit-token"
POLICY = "".join(
    f'path "transit/{what}/{KEY}" {{ capabilities = ["update"] }}\n'
    for what in ("encrypt", "decrypt")
)


class KeyStore:
    """One server, in `namespace`. As a context manager it is gone afterwards."""

    def __init__(self, namespace, **spec):
        # Its servers take no clients but those that its network policy names.
        clients = {"from": [{"podSelector": {}}], "ports": [{"port": 8200, "protocol": "TCP"}]}
        self.cluster = Cluster(namespace, NAME).create(1, network={"ingressRules": [clients]}, **spec)
        self.cluster.wait_running()
        self.ask("POST", "sys/mounts/transit", {"type": "transit"})
        self.ask("POST", f"transit/keys/{KEY}", {})
        self.ask("PUT", "sys/policies/acl/autounseal", {"policy": POLICY})
        self.token = self.new_token()

    def __enter__(self):
        return self

    def __exit__(self, *_error):
        self.cluster.change(deletionPolicy="DeleteAll")
        self.cluster.delete()
        self.cluster.wait_gone()
        until("its volume to be gone", lambda: not self.cluster.claims())

    def ask(self, method, path, body):
        leader, token = self.cluster.leader_endpoint(), self.cluster.token()
        status, answer = leader.call(method, path, body, token)
        if status not in (200, 204):
            raise AssertionError(f"{path}: {status} {answer}")
        return answer

    def new_token(self):
        wish = {"policies": ["autounseal"], "period": "24h"}
        return self.ask("POST", "auth/token/create-orphan", wish)["auth"]["client_token"]

    def keep(self, token):
        """The Secret that the other servers unseal with."""
        api.delete("Secret", self.cluster.namespace, SECRET, missing_ok=True)
        data = {"token": token, "ca.crt": self.cluster.ca()}
        encoded = {key: base64.b64encode(text.encode()).decode() for key, text in data.items()}
        metadata = {"name": SECRET, "namespace": self.cluster.namespace}
        api.create({"kind": "Secret", "metadata": metadata, "data": encoded})

    def unseal(self):
        """spec.unseal of those servers."""
        return {
            "type": "transit",
            "transit": {
                "address": f"https://{NAME}-active.{self.cluster.namespace}.svc:8200",
                "keyName": KEY,
                "mountPath": "transit/",
            },
            "credentialsSecretRef": {"name": SECRET},
        }


STATIC = {"type": "static", "transit": None, "credentialsSecretRef": None}


def wait_sealed_with(cluster, seal):
    """`seal` as in status: "" is the static one."""

    def is_over():
        notes = api.at(cluster.status(), "workload", default={})
        return notes.get("seal", "") == seal and "sealChange" not in notes

    until(f"the data to be sealed with {seal or 'static'}", is_over, 300)
    cluster.wait_running().wait_voters(3)


def wait_key(cluster, name):
    """Until the static seal has the key of that name, and nothing is left of the rotation."""

    def is_over():
        notes = api.at(cluster.status(), "workload", default={})
        return notes.get("sealKeyID") == name and "keyRotation" not in notes

    until(f"the data to be sealed with key {name}", is_over, 400)
