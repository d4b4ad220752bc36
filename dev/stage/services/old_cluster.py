"""OpenBao as people run it without an operator: three servers from its own Helm chart, with Raft.

A person initialises and unseals them, which this file does over their API. They have a namespace of
their own. Clusters move away from here.
"""

import os
import tempfile
import time

from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION, is_ready, secret_value
from dev.stage.clients.openbao import Endpoint
from dev.stage.clients.servers import Servers
from dev.stage.services import certificates, openbao_chart
from dev.stage.services.key_store import KEY
from dev.stage.waiting import until

SERVERS, SHARES, THRESHOLD = 3, 5, 3
TLS_SECRET, SEAL_SECRET = "openbao-server-tls", "openbao-seal"
KEY_ID = "old-1"
# The chart's own, with more time: the probe starts a large program, on a machine that may be busy.
READINESS = {
    "enabled": True,
    "initialDelaySeconds": 1,
    "periodSeconds": 2,
    "timeoutSeconds": 20,
    "failureThreshold": 2,
    "successThreshold": 1,
}

LISTENER = """ui = true
listener "tcp" {{
  address = "[::]:8200"
  cluster_address = "[::]:8201"
{tls}}}
"""
JOIN = """  retry_join {{
    leader_api_addr = "{scheme}://openbao-{number}.openbao-internal:8200"
{ca}  }}
"""


def _folder(secret):
    return f"/openbao/userconfig/{secret}"


class OldCluster(Servers):
    """`seal`: "shamir", "static" or "transit"; the last needs a KeyStore as `keys`.

    `tls`: with certificates of a CA of its own, else over HTTP, which is the chart's default.
    """

    count = SERVERS

    def __init__(self, namespace, seal="shamir", tls=True, keys=None, version=VERSION):
        self.namespace, self.seal, self.tls, self.version = namespace, seal, tls, version
        self.keys, self._token, self._ca = keys, None, None
        self.shares = []  # what a person keeps

    def __str__(self):
        return f"{self.namespace}/{openbao_chart.RELEASE} (Helm chart)"

    # --- as a person makes it ---------------------------------------------------------------

    def create(self, helm=None):
        """Until all servers serve and vote. `helm`: the program, if it is to be a release."""
        if not api.get("Namespace", None, self.namespace):
            api.create({"kind": "Namespace", "metadata": {"name": self.namespace}})
        if self.tls:
            self._make_certificate()
        self._make_seal()
        if helm:
            openbao_chart.install(helm, self.namespace, self._values(reviews=True))
        else:
            for body in openbao_chart.objects(self.namespace, self._values()):
                api.apply(body, "helm")
            openbao_chart.record(self.namespace, self._values())
        self._initialise()
        for number in range(1, self.count):
            self._add(number)
        if self.count > 1:
            self.wait_voters(self.count)
        return self

    def _names(self):
        """Those in the certificate."""
        names = [f"*.openbao-internal{end}" for end in ("", f".{self.namespace}.svc")]
        names += [f"openbao{end}.{self.namespace}.svc" for end in ("", "-active", "-standby")]
        return names

    def _name_of(self, host):
        """The name under which a client checks the certificate of `host`."""
        return host

    def _make_certificate(self):
        names = self._names()
        with tempfile.TemporaryDirectory() as made:
            listed = ",".join(["IP:127.0.0.1", *[f"DNS:{name}" for name in names]])
            files = certificates.issue(made, listed)
            data = {path.name: path.read_bytes() for path in files}
        self._ca = data["ca.crt"].decode()
        certificates.put(self.namespace, TLS_SECRET, data)

    def _make_seal(self):
        if self.seal == "static":
            certificates.put(self.namespace, SEAL_SECRET, {"key": os.urandom(32)})
        elif self.seal == "transit":
            data = {"token": self.keys.new_token().encode(), "ca.crt": self.keys.cluster.ca().encode()}
            certificates.put(self.namespace, SEAL_SECRET, data)

    def _values(self, reviews=False):
        """Those of the chart. `reviews`: with its ClusterRoleBinding, of which a node has one."""
        secrets = [TLS_SECRET] * self.tls + [SEAL_SECRET] * (self.seal != "shamir")
        variables = {"BAO_CACERT": f"{_folder(TLS_SECRET)}/ca.crt"} if self.tls else {}
        token = {"envName": "BAO_TOKEN", "secretName": SEAL_SECRET, "secretKey": "token"}
        return {
            "global": {"tlsDisable": not self.tls},
            "injector": {"enabled": False},
            "server": {
                "image": {"tag": self.version},
                "authDelegator": {"enabled": reviews},
                "affinity": "",  # there may be one node only
                "readinessProbe": READINESS,
                "extraEnvironmentVars": variables,
                "extraSecretEnvironmentVars": [token] * (self.seal == "transit"),
                "volumes": [{"name": name, "secret": {"secretName": name}} for name in secrets],
                "volumeMounts": [
                    {"name": name, "mountPath": _folder(name), "readOnly": True} for name in secrets
                ],
                "dataStorage": {"size": "1Gi"},
                "ha": {
                    "enabled": True,
                    "replicas": self.count,
                    "raft": {"enabled": True, "config": self._config()},
                },
            },
        }

    def _listener(self):
        files = {"tls_cert_file": "tls.crt", "tls_key_file": "tls.key"}
        tls = "".join(f'  {name} = "{_folder(TLS_SECRET)}/{file}"\n' for name, file in files.items())
        return LISTENER.format(tls=tls if self.tls else "  tls_disable = 1\n")

    def _config(self):
        text = self._listener() + 'storage "raft" {\n  path = "/openbao/data"\n'
        if self.seal != "shamir":  # else a person joins each server, as the chart's notes say
            scheme = "https" if self.tls else "http"
            ca = f'    leader_ca_cert_file = "{_folder(TLS_SECRET)}/ca.crt"\n' if self.tls else ""
            text += "".join(JOIN.format(scheme=scheme, number=n, ca=ca) for n in range(self.count))
        return text + '}\nservice_registration "kubernetes" {}\n' + self._stanza()

    def _stanza(self):
        settings = {}
        if self.seal == "static":
            settings = {"current_key": f"file://{_folder(SEAL_SECRET)}/key", "current_key_id": KEY_ID}
        elif self.seal == "transit":
            settings = {
                "address": self.keys.unseal()["transit"]["address"],
                "key_name": KEY,
                "mount_path": "transit/",
                "tls_ca_cert": f"{_folder(SEAL_SECRET)}/ca.crt",
            }
        lines = "".join(f'  {name} = "{value}"\n' for name, value in settings.items())
        return f'seal "{self.seal}" {{\n{lines}}}\n' if settings else ""

    def _initialise(self):
        shares = {"secret_shares": SHARES, "secret_threshold": THRESHOLD}
        if self.seal != "shamir":
            shares = {"recovery_shares": SHARES, "recovery_threshold": THRESHOLD}
        first = self._wait_answer(0)
        status, made = first.call("PUT", "sys/init", shares, timeout=60)
        if status != 200:
            raise AssertionError(f"sys/init: {status} {made}")
        self._token = made["root_token"]
        self.shares = made.get("recovery_keys_base64") or made["keys_base64"]
        self.unseal(0)

    def _add(self, number):
        server = self._wait_answer(number)
        if self.seal == "shamir":
            body = {"leader_api_addr": self.address(0), "leader_ca_cert": self._ca or ""}
            until(f"{self} to take server {number}",
                  lambda: server.call("POST", "sys/storage/raft/join", body, timeout=30)[0] == 200, 60)
        self.unseal(number)

    def _wait_answer(self, number):
        """The server, once it answers at all."""

        def answers():
            found = self.servers().get(f"{openbao_chart.RELEASE}-{number}")
            return found if found and found.health()[0] else None

        return until(f"server {number} of {self} to answer", answers, last=self.describe)

    def unseal(self, number):
        """What a person has to do after each restart, where the seal is Shamir's."""
        server = self._wait_answer(number)
        again_at = 0.0

        def is_open():
            nonlocal again_at
            if server.health()[0] in (200, 429):
                return True
            # A joining server opens a second later. If it gets the keys again meanwhile, it is
            # unsealed twice, and may ignore every step-down until it restarts.
            if self.seal == "shamir" and time.monotonic() >= again_at:
                for share in self.shares[:THRESHOLD]:
                    server.call("PUT", "sys/unseal", {"key": share})
                again_at = time.monotonic() + 15
            return False

        until(f"server {number} of {self} to be unsealed", is_open, every=0.5, last=self.describe)

    # --- what clients and its administrator know --------------------------------------------

    def token(self):
        return self._token

    def ca(self):
        """None without TLS."""
        return self._ca

    def address(self, number):
        """The API address of one server, as other namespaces reach it."""
        scheme = "https" if self.tls else "http"
        return f"{scheme}://openbao-{number}.openbao-internal.{self.namespace}.svc:8200"

    def addresses(self):
        return [self.address(number) for number in range(self.count)]

    def pods(self):
        selector = f"app.kubernetes.io/instance={openbao_chart.RELEASE},component=server"
        found = api.items("Pod", self.namespace, selector)
        return sorted(found, key=lambda pod: pod["metadata"]["name"])

    def servers(self):
        """Pod name -> endpoint of each pod that has an address."""
        end = f"openbao-internal.{self.namespace}.svc"
        return {
            name: Endpoint(pod["status"]["podIP"], self._ca, self._name_of(f"{name}.{end}"))
            for pod in self.pods()
            if api.at(pod, "status", "podIP")
            for name in [pod["metadata"]["name"]]
        }

    def service(self, suffix):
        name = openbao_chart.RELEASE + suffix
        address = api.get("Service", self.namespace, name)["spec"]["clusterIP"]
        return Endpoint(address, self._ca, self._name_of(f"{name}.{self.namespace}.svc"))

    def describe(self):
        states = [(pod["metadata"]["name"], is_ready(pod)) for pod in self.pods()]
        health = {name: server.health()[0] for name, server in self.servers().items()}
        return f"{self}: ready {states}, health {health}"

    def seal_key(self):
        """Of the static seal."""
        return secret_value(api.get("Secret", self.namespace, SEAL_SECRET), "key")

    # --- its end ----------------------------------------------------------------------------

    def stop(self):
        """What `helm uninstall` does: the volumes stay."""
        api.delete("StatefulSet", self.namespace, openbao_chart.RELEASE, missing_ok=True)
        until(f"the pods of {self} to be gone", lambda: not self.pods())
