"""A real client library reads what it has written, and no revocation is lost, with default settings.

hvac keeps one session behind each Service through a step-down, a restart and both kinds of upgrade.
The cluster has a read replica, which only its own Service may lead to.
"""

import collections
import itertools
import sys
import tempfile
import threading
from collections.abc import Callable
from typing import Any

from dev.stage.clients import blue_green, self_init, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

OLDER_VERSION = "2.6.1"
ROUNDS_AFTER_EACH_STEP = 30


class Session(threading.Thread):
    """Writes and reads at once, and revokes a new token and uses it at once, until it is stopped."""

    def __init__(self, cluster: Cluster, suffix: str, ca_file: str) -> None:
        import hvac
        import requests

        super().__init__(daemon=True)
        endpoint = cluster.service(suffix)
        adapter = requests.adapters.HTTPAdapter()
        adapter.init_poolmanager(1, 1, server_hostname=endpoint.server_name, assert_hostname=endpoint.server_name)
        pool = requests.Session()
        pool.trust_env = False
        pool.mount("https://", adapter)
        url = f"https://{endpoint.address}:{endpoint.port}"
        self._client = hvac.Client(url, cluster.token(), verify=ca_file, session=pool, timeout=3)
        self._outages = (hvac.exceptions.VaultError, requests.RequestException)
        self._missing, self._denied = hvac.exceptions.InvalidPath, hvac.exceptions.Forbidden
        self._path = f"session{suffix}"
        self.rounds, self.wrong = 0, collections.Counter[str]()
        self.over = threading.Event()

    def _reads(self, number: int) -> bool:
        store = self._client.secrets.kv.v1
        store.create_or_update_secret(self._path, {"value": number}, "POST", "kv")
        try:
            return bool(store.read_secret(self._path, "kv")["data"]["value"] == number)
        except self._missing:
            return False

    def _revokes(self) -> bool:
        token = self._client.write("auth/token/create-orphan", policies=["default"])["auth"]["client_token"]
        self._client.write("auth/token/revoke", token=token)
        self.over.wait(0.15)  # a standby that has dropped the revocation knows the token by now
        try:
            self._client.write("auth/token/lookup", token=token)
        except self._denied:
            return True
        return False

    def run(self) -> None:
        for number in itertools.takewhile(lambda _: not self.over.is_set(), itertools.count()):
            try:
                self.wrong["old values"] += not self._reads(number)
                self.wrong["lost revocations"] += not self._revokes()
                self.rounds += 1
            except self._outages:
                self.over.wait(0.1)


class Reads(LiveStory):
    def step(self, what: str, act: Callable[[], Any]) -> None:
        act()
        before = [session.rounds for session in self.sessions]
        done = lambda: all(one.rounds >= at + ROUNDS_AFTER_EACH_STEP for one, at in zip(self.sessions, before))
        until(f"the clients to go on after {what}", done, 120)
        self.assertEqual([+session.wrong for session in self.sessions], [{}, {}], what)

    def step_down(self) -> None:
        leader = self.vault.leader()
        self.vault.leader_endpoint().call("PUT", "sys/step-down", None, self.vault.token())
        until("another leader", lambda: self.vault.leader() not in (None, "", leader), 60)

    def restart(self) -> None:
        pods = [self.vault.pod(ordinal) for ordinal in range(3)]
        self.vault.change(runtime={"restartAt": "2027-01-15T08:00:00Z"})
        for pod in pods:
            self.vault.wait_restarted(pod, 300)
        self.vault.wait_running()

    def upgrade(self) -> None:
        self.vault.change(version=VERSION)
        upgrading.wait_at(self.vault, VERSION)

    def blue_green(self) -> None:
        self.vault.change(version=NEWER_VERSION, upgrade=blue_green.SPEC)
        is_over = lambda: blue_green.is_over(self.vault) and self.vault.status().get("currentVersion") == NEWER_VERSION
        until("Green to take over", is_over, 420, last=self.vault.describe)
        self.vault.wait_running()

    def test_one_session_through_a_step_down_a_restart_and_both_upgrades(self) -> None:
        self_init.make_account(self.vault.namespace)
        spec = {"selfInit": self_init.spec(self.vault.namespace), "service": {}, "readReplicas": {"replicas": 1}}
        self.vault.create(3, version=OLDER_VERSION, **spec).wait_running_pods(4)
        self.vault.enable_store()
        ca_file = self.enterContext(tempfile.NamedTemporaryFile("w"))
        print(self.vault.ca(), file=ca_file, flush=True)
        self.sessions = [Session(self.vault, suffix, ca_file.name) for suffix in ("-active", "-public")]
        for session in self.sessions:
            session.start()
            self.addCleanup(session.over.set)
        self.step("the start", lambda: None)
        self.step("a step-down", self.step_down)
        self.step("a restart", self.restart)
        self.step("a rolling upgrade", self.upgrade)
        self.step("a blue-green upgrade", self.blue_green)
        print(f"rounds without an old value or a lost revocation: {[one.rounds for one in self.sessions]}", file=sys.stderr)


if __name__ == "__main__":
    main(OLDER_VERSION, VERSION, NEWER_VERSION)
