"""HashiCorp Vault as people run it: a Helm release `vault`, which a person initialises and unseals.

Clusters move away from here. The program has to be there: see vault_program.lacks().
"""

import tempfile
import time

from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.clients.openbao import Endpoint
from dev.stage.clients.servers import Servers
from dev.stage.services import certificates, vault_chart
from dev.stage.services.key_store import KEY, KeyStore
from dev.stage.services.vault_chart import RELEASE, Json
from dev.stage.services.vault_program import VERSION
from dev.stage.waiting import until

SHARES, THRESHOLD = 5, 3
TLS_SECRET, SEAL_SECRET = "vault-server-tls", "vault-seal"
UNGATED = {"template": {"spec": {"schedulingGates": None}}}  # as a person takes away the gate of a move
HALTED = {"template": {"spec": {"schedulingGates": [{"name": "example.com/halted"}]}}}
AUDIT_FILE = "/vault/audit/audit.log"
# With more time than the chart gives: the probe starts a program of 400 MB, on a machine that may be busy.
READINESS = {"enabled": True, "initialDelaySeconds": 2, "periodSeconds": 5, "timeoutSeconds": 20, "failureThreshold": 2}


def _folder(secret: str) -> str:
    return f"/vault/userconfig/{secret}"


def _block(head: str, settings: Json, inner: str = "") -> str:
    return f"{head} {{\n" + "".join(f'  {name} = "{value}"\n' for name, value in settings.items()) + inner + "}\n"


class VaultRelease(Servers):
    """`storage`: "raft", or "file" with one server. `key_store`: a KeyStore for a transit seal; Shamir without.

    `audit`: with an audit volume, and a file device that writes to it. `reviews`: with the chart's
    ClusterRoleBinding for token reviews, of which a node has one.
    """

    def __init__(
        self,
        namespace: str,
        version: str = VERSION,
        replicas: int = 1,
        storage: str = "raft",
        key_store: KeyStore | None = None,
        tls: bool = False,
        audit: bool = False,
        reviews: bool = False,
        pre_stop: int = 5,
    ) -> None:
        self.namespace, self.version, self.replicas, self.storage = namespace, version, replicas, storage
        self.key_store, self.tls, self.audit, self.reviews, self.pre_stop = key_store, tls, audit, reviews, pre_stop
        self.keys = []  # all five: unseal keys, or recovery keys with a transit seal
        self._token, self._ca, self._revision = None, None, 0

    def __str__(self) -> str:
        return f"{self.namespace}/{RELEASE} (Vault {self.version})"

    # --- as a person makes it ---------------------------------------------------------------

    def create(self) -> "VaultRelease":
        """Until all servers serve and vote."""
        if not api.get("Namespace", None, self.namespace):
            api.create({"kind": "Namespace", "metadata": {"name": self.namespace}})
        if self.tls:
            self._make_certificate()
        if self.key_store:
            data = {"token": self.key_store.new_token().encode(), "ca.crt": self.key_store.cluster.ca().encode()}
            certificates.put(self.namespace, SEAL_SECRET, data)
        self._install()
        self._initialise()
        self.unseal()
        if self.storage == "raft":
            self.wait_voters(self.replicas)
        if self.audit:
            self.ask("PUT", "sys/audit/file", {"type": "file", "options": {"file_path": AUDIT_FILE}})
        return self

    def values(self) -> Json:
        """Those of the chart."""
        secrets = [TLS_SECRET] * self.tls + [SEAL_SECRET] * bool(self.key_store)
        token = {"envName": "VAULT_TOKEN", "secretName": SEAL_SECRET, "secretKey": "token"}
        raft = {"enabled": True, "replicas": self.replicas, "raft": {"enabled": True, "config": self._config()}}
        alone = {"ha": {"enabled": False}, "standalone": {"enabled": True, "config": self._config()}}
        server = {
            "image": {"repository": "hashicorp/vault", "tag": self.version},
            "authDelegator": {"enabled": self.reviews},
            "affinity": "",  # there may be one node only
            "readinessProbe": READINESS,
            "preStopSleepSeconds": self.pre_stop,
            "extraEnvironmentVars": {"VAULT_CACERT": f"{_folder(TLS_SECRET)}/ca.crt"} if self.tls else {},
            "extraSecretEnvironmentVars": [token] * bool(self.key_store),
            "volumes": [{"name": name, "secret": {"secretName": name}} for name in secrets],
            "volumeMounts": [{"name": name, "mountPath": _folder(name), "readOnly": True} for name in secrets],
            "dataStorage": {"size": "1Gi"},
            "auditStorage": {"enabled": self.audit, **({"size": "1Gi"} if self.audit else {})},
            **({"ha": raft} if self.storage == "raft" else alone),
        }
        return {"global": {"tlsDisable": not self.tls}, "injector": {"enabled": False}, "server": server}

    def _install(self) -> None:
        self._revision += 1
        vault_chart.install(self.namespace, self.values(), self._revision)

    def _make_certificate(self) -> None:
        names = [f"*.vault-internal{end}" for end in ("", f".{self.namespace}.svc")]
        names += [f"vault{end}.{self.namespace}.svc" for end in ("", "-active", "-standby")]
        with tempfile.TemporaryDirectory() as made:
            files = certificates.issue(made, ",".join(["IP:127.0.0.1", *[f"DNS:{name}" for name in names]]))
            data = {path.name: path.read_bytes() for path in files}
        self._ca = data["ca.crt"].decode()
        certificates.put(self.namespace, TLS_SECRET, data)

    def _config(self) -> str:
        tls = _folder(TLS_SECRET)
        listener = {"address": "[::]:8200", "cluster_address": "[::]:8201"}
        listener |= (
            {"tls_cert_file": f"{tls}/tls.crt", "tls_key_file": f"{tls}/tls.key"} if self.tls else {"tls_disable": 1}
        )
        text = "ui = true\n" + _block('listener "tcp"', listener)
        if self.storage == "file":
            text += _block('storage "file"', {"path": "/vault/data"})
        else:
            join = {"leader_api_addr": f"{self._scheme()}://vault-0.vault-internal:8200"}
            join |= {"leader_ca_cert_file": f"{tls}/ca.crt"} if self.tls else {}
            text += _block('storage "raft"', {"path": "/vault/data"}, _block("retry_join", join) * (self.replicas > 1))
            text += 'service_registration "kubernetes" {}\n'
        if self.key_store:
            seal = {"address": self.key_store.unseal()["transit"]["address"], "key_name": KEY, "mount_path": "transit/"}
            text += _block('seal "transit"', {**seal, "tls_ca_cert": f"{_folder(SEAL_SECRET)}/ca.crt"})
        return text

    def _initialise(self) -> None:
        kind = "recovery" if self.key_store else "secret"
        wish = {f"{kind}_shares": SHARES, f"{kind}_threshold": THRESHOLD}
        status, made = self._wait_answer(0).call("PUT", "sys/init", wish, timeout=60)
        if status != 200:
            raise AssertionError(f"sys/init: {status} {made}")
        self._token = made["root_token"]
        self.keys = made.get("recovery_keys_base64") or made["keys_base64"]

    def _wait_answer(self, number: int) -> Endpoint:
        def answers() -> Endpoint | None:
            found = self.servers().get(f"{RELEASE}-{number}")
            return found if found and found.health()[0] else None

        return until(f"server {number} of {self} to answer", answers, every=0.2, last=self.describe)

    def unseal(self, *numbers: int) -> None:
        """All servers, or those: what a person does after each start. With a transit seal it only waits."""
        for number in numbers or range(self.replicas):
            server = self._wait_answer(number)
            again_at = 0.0

            def is_open() -> bool:
                nonlocal again_at
                if server.health()[0] in (200, 429):
                    return True
                # A joining server takes keys once it has asked the leader, and opens some time after the last.
                if not self.key_store and time.monotonic() >= again_at:
                    taken = [
                        server.call("PUT", "sys/unseal", {"key": key}, timeout=30)[0] for key in self.keys[:THRESHOLD]
                    ]
                    again_at = time.monotonic() + 15 * (set(taken) == {200})
                return False

            until(f"server {number} of {self} to be unsealed", is_open, every=0.2, last=self.describe)
        if not numbers:
            self.leader_endpoint()

    # --- what clients and its administrator know --------------------------------------------

    def token(self) -> str:
        return self._token

    def ca(self) -> str | None:
        """None without TLS."""
        return self._ca

    def ask(self, method: str, path: str, body: Json | None = None) -> Json:
        """A request with the root token that has to succeed."""
        status, answer = self.leader_endpoint().call(method, path, body, self._token, 60)
        if status // 100 != 2:
            raise AssertionError(f"{path}: {status} {answer}")
        return answer

    def _scheme(self) -> str:
        return "https" if self.tls else "http"

    def addresses(self) -> list[str]:
        """Of each server's API, as other namespaces reach it."""
        return [f"{self._scheme()}://vault-{n}.vault-internal.{self.namespace}.svc:8200" for n in range(self.replicas)]

    def pods(self) -> list[Json]:
        found = api.items(
            "Pod", self.namespace, f"app.kubernetes.io/name=vault,app.kubernetes.io/instance={RELEASE},component=server"
        )
        return sorted(found, key=lambda pod: pod["metadata"]["name"])

    def servers(self) -> dict[str, Endpoint]:
        return {
            name: Endpoint(pod["status"]["podIP"], self._ca, f"{name}.vault-internal.{self.namespace}.svc")
            for pod in self.pods()
            if api.at(pod, "status", "podIP")
            for name in [pod["metadata"]["name"]]
        }

    def service(self, suffix: str = "") -> Endpoint:
        """With file storage there is no Service for the active server, so the plain one stands for it."""
        name = RELEASE + (suffix if self.storage == "raft" else "")
        address = api.get("Service", self.namespace, name)["spec"]["clusterIP"]
        return Endpoint(address, self._ca, f"{name}.{self.namespace}.svc")

    def describe(self) -> str:
        states = [(pod["metadata"]["name"], is_ready(pod)) for pod in self.pods()]
        health = {name: server.health()[0] for name, server in self.servers().items()}
        return f"{self}: ready {states}, health {health}"

    # --- its life ---------------------------------------------------------------------------

    def stop(self) -> None:
        """Scales it to nothing. The volumes stay."""
        api.merge("StatefulSet", self.namespace, RELEASE, {"spec": {"replicas": 0}})
        until(f"the pods of {self} to be gone", lambda: not self.pods(), every=0.2)

    def halt(self, *pods: str) -> None:
        """Ends these servers, which stay off until start()."""
        api.merge("StatefulSet", self.namespace, RELEASE, {"spec": HALTED})
        for pod in pods:
            api.delete("Pod", self.namespace, pod, grace=0)

    def start(self) -> None:
        """Scales it up again, and unseals it."""
        api.merge("StatefulSet", self.namespace, RELEASE, {"spec": {"replicas": self.replicas, **UNGATED}})
        for pod in self.pods():
            if pod["spec"].get("schedulingGates"):
                api.delete("Pod", self.namespace, pod["metadata"]["name"], missing_ok=True)
        self.unseal()

    def upgrade(self, version: str) -> None:
        """`helm upgrade`, and all servers anew."""
        self.stop()
        self.version = version
        self._install()
        self.start()
