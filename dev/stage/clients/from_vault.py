"""What the stories and the demo of a move from Vault share."""

import contextlib
import http.client
import itertools
import shutil
import subprocess
import threading
import time
from collections.abc import Iterator

from dev import ROOT
from dev.stage import installation
from dev.stage.clients import api, plugin
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.move_command import Mover
from dev.stage.clients.openbao import Endpoint, send
from dev.stage.services import vault_program
from dev.stage.services.vault_release import THRESHOLD, VaultRelease
from dev.stage.waiting import until

# What a network plugin does for the copy's policy, as far as the copy's check sees it.
BLOCK = ["ipproto", "tcp", "dport", "8299", "prohibit"]
PERIOD_SECONDS = 0.02
LOGINS_A_SECOND, LOGIN_THREADS = 20, 4


def lacks(*versions: str) -> str:
    """Provides Vault, kubectl and the plugin. Gives why a story has to be skipped, or nothing."""
    if lacking := vault_program.lacks(*versions):
        return lacking
    if not shutil.which("kubectl") and subprocess.run([ROOT / "dev/cluster/build", "kube"], check=False).returncode:
        return "there is no kubectl, and it cannot be installed"
    plugin.build()
    return ""


def load_image() -> None:
    """Onto the node. The sandbox runs the program itself."""
    if not installation.operator_log:
        subprocess.run([ROOT / "dev/cluster/vault-image", vault_program.VERSION], check=True, capture_output=True)


@contextlib.contextmanager
def enforced_policies() -> Iterator[None]:
    """The node enforces network policies. In the sandbox's own network, a routing rule stands for them."""
    in_sandbox = bool(installation.operator_log)
    if in_sandbox:
        subprocess.run(["ip", "rule", "add", *BLOCK], check=True)
    try:
        yield
    finally:
        if in_sandbox:
            subprocess.run(["ip", "rule", "del", *BLOCK], check=True)


def person(release: VaultRelease, cluster: Cluster, *words: str, by_address: bool = False) -> Mover:
    """Who moves `release` into `cluster`, with the last three of its keys."""
    cluster.sign_in(release.token())
    source = "--address=" + ",".join(release.addresses()) if by_address else "vault"
    keys = [] if release.key_store else release.keys[-THRESHOLD:]
    into = (f"--name={cluster.name}", f"--into={cluster.namespace}")
    return Mover(source, release.namespace, release.token(), keys, *into, *words)


class StubbornWriter(threading.Thread):
    """Writes a new key every 20 ms over a connection that it keeps, which no change of a Service ends.

    When Vault fails it, it tries the new cluster, as a client does whose address has both.
    """

    def __init__(self, release: VaultRelease, cluster: Cluster) -> None:
        super().__init__(daemon=True)
        release.enable_store()
        self._old, self._cluster, self._token = release.service("-active"), cluster, release.token()
        self._stopping = threading.Event()
        self._connection: http.client.HTTPConnection | None = None
        self.at_old: dict[int, float] = {}  # when each write was acknowledged
        self.at_new: dict[int, float] = {}

    def _write_old(self, path: str) -> bool:
        try:
            self._connection = self._connection or self._old.connect(1)
            return bool(send(self._connection, "PUT", path, {"value": "x"}, self._token)[0] == 204)
        except (OSError, http.client.HTTPException):
            self._connection = None
            return False

    def _new_endpoint(self) -> Endpoint | None:
        served = api.get("Service", self._cluster.namespace, f"{self._cluster.name}-active")
        if not served or not self._cluster.status().get("initialized"):
            return None
        with_tls = api.at(self._cluster.object(), "spec", "tls", "enabled")
        return self._cluster.service("-active") if with_tls else Endpoint(served["spec"]["clusterIP"], None, "")

    def run(self) -> None:
        count, new = 0, None
        while not self._stopping.wait(PERIOD_SECONDS):
            count += 1
            path = f"kv/stubborn/{count}"
            if not new and self._write_old(path):
                self.at_old[count] = time.monotonic()
            elif (new := new or self._new_endpoint()) is None:
                self._stopping.wait(0.1)
            elif new.call("PUT", path, {"value": "x"}, self._token, 1)[0] == 204:
                self.at_new[count] = time.monotonic()

    def __enter__(self) -> "StubbornWriter":
        self.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._stopping.set()
        self.join(10)

    def gap(self) -> float:
        """From the last write that Vault took to the first one that the new cluster took."""
        return min(self.at_new.values()) - max(self.at_old.values())

    def lost(self, endpoint: Endpoint) -> list[int]:
        status, listed = endpoint.call("GET", "kv/stubborn?list=true", None, self._token, 30)
        if status != 200:
            raise AssertionError(f"kv/stubborn: {status} {listed}")
        return sorted({*self.at_old, *self.at_new} - {int(key) for key in listed["data"]["keys"]})


class BusyClients:
    """Applications that know only the old address and the old CA. They log in 20 times a second, and write.

    Each one uses its last token again when it has got the next, so a lost login shows as well as a lost write.
    """

    def __init__(self, release: VaultRelease, token_seconds: int = 60) -> None:
        release.enable_store()
        release.ask("PUT", "sys/policies/acl/busy", {"policy": 'path "kv/busy/*" { capabilities = ["create"] }'})
        release.ask("POST", "sys/auth/busy", {"type": "approle"})
        role = {"token_policies": "busy", "token_ttl": token_seconds, "bind_secret_id": False, "token_bound_cidrs": "0.0.0.0/0"}
        release.ask("POST", "auth/busy/role/app", role)
        self._login = {"role_id": release.ask("GET", "auth/busy/role/app/role-id")["data"]["role_id"]}
        self._address, self._token, self._token_seconds = release.service(), release.token(), token_seconds
        self._stopping, self._numbers = threading.Event(), itertools.count()
        self._threads = [threading.Thread(target=self._run, daemon=True) for _ in range(LOGIN_THREADS)]
        self.written: dict[int, float] = {}  # when each write was acknowledged
        self.logins: list[float] = []
        self.lost_logins = 0

    def _run(self) -> None:
        last, due = ("", 0.0), time.monotonic()
        while not self._stopping.wait(max(0.0, due - time.monotonic())):
            began = time.monotonic()
            due = max(due, began - 1) + LOGIN_THREADS / LOGINS_A_SECOND
            status, answer = self._address.call("POST", "auth/busy/login", self._login, None, 2)
            if status != 200:
                continue
            self.logins.append(time.monotonic())
            (token, asked_at), last = last, (answer["auth"]["client_token"], began)
            number = next(self._numbers)
            status = self._address.call("PUT", f"kv/busy/{number}", {"value": "x"}, token or last[0], 2)[0]
            if status == 204:
                self.written[number] = time.monotonic()
            self.lost_logins += status == 403 and time.monotonic() - asked_at < self._token_seconds - 1

    def __enter__(self) -> "BusyClients":
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._stopping.set()
        for thread in self._threads:
            thread.join(10)

    def await_expiry(self) -> None:
        """Until tokens end as fast as they are made."""
        until("the first tokens to end", lambda: self.logins and time.monotonic() > self.logins[0] + self._token_seconds, 120)

    def await_service(self, seconds: float = 60) -> None:
        now = time.monotonic()
        until("a write at the old address", lambda: max(list(self.written.values())) > now, seconds)

    def gap(self) -> float:
        """The longest time without an acknowledged write."""
        times = sorted(self.written.values())
        return max(later - earlier for earlier, later in itertools.pairwise(times))

    def lost(self, address: Endpoint | None = None) -> int:
        status, listed = (address or self._address).call("GET", "kv/busy?list=true", None, self._token, 30)
        if status != 200:
            raise AssertionError(f"kv/busy: {status} {listed}")
        return len(set(self.written) - {int(key) for key in listed["data"]["keys"]}) + self.lost_logins
