"""Four clients of one cluster that write and read all the time. Behind each Service, one keeps its connection and one does not.

A fifth writes at the servers' own addresses, which is all that is promised while the Services cannot change.
"""

import contextlib
import functools
import itertools
import random
import ssl
import threading
import time

from dev.stage.cases.chaos import OUTAGES, patiently
from dev.stage.chaos.availability import Attempt
from dev.stage.chaos.traffic import NO_ANSWER, Failed, Session, Traffic
from dev.stage.clients import self_init
from dev.stage.clients.openbao import Endpoint
from dev.stage.waiting import until

PERIOD_SECONDS = 0.5
PATIENCE_SECONDS = 2
KEYS_AT_A_TIME = 50


class Client:
    """Behind one Service. As a real one does, it logs in again, and takes a new CA from the Secret."""

    def __init__(self, cluster, suffix, pooled=False):
        """A `pooled` client keeps its connection until that breaks, so it stays with a server that no longer leads."""
        self._cluster, self._suffix, self._pooled, self._kept = cluster, suffix, pooled, None
        # Read here: the first fault may take the CA or the API server away before a thread has begun.
        self._endpoint, self._token, self._authorities = cluster.service(suffix), cluster.token(), {cluster.ca()}
        self._logs_in = not cluster.secret("-root-token")

    def _at(self, address):
        return Endpoint(address, "".join(self._authorities), self._endpoint.server_name)

    def take_authority(self):
        with contextlib.suppress(*OUTAGES):
            self._authorities = self._authorities | {self._cluster.ca()}
            self._endpoint = self._at(self._endpoint.address)

    def attempt(self, act, address=None):
        """Calls act(session), with one server's `address` in place of the Service's. What went wrong, or "" if nothing did."""
        endpoint = self._at(address) if address else self._endpoint
        try:
            connection = self._kept or endpoint.connect(PATIENCE_SECONDS)
        except ssl.SSLCertVerificationError:
            self.take_authority()
            return "unknown CA"
        except OSError:
            return "no connection"  # nothing was sent, so the history has nothing to allow for
        self._kept = connection if self._pooled else None
        try:
            act(Session(connection, self._token, self._suffix))
        except Failed as failure:
            if str(failure) == NO_ANSWER:
                self._kept = None
            if str(failure) == "403" and self._logs_in:
                with contextlib.suppress(*OUTAGES):
                    self._token = self_init.login(self._cluster.namespace, endpoint) or self._token
            return str(failure)
        finally:
            if not self._kept:
                connection.close()
        return ""


class DirectClient(Client):
    """It stays with a server until that fails, and then takes the next."""

    def __init__(self, cluster):
        super().__init__(cluster, "-active")
        self._address, self._addresses = "", []
        self.take_addresses()

    def take_addresses(self):
        self._addresses = [server.address for server in self._cluster.servers().values()] or self._addresses

    def attempt(self, act, address=None):
        addresses = self._addresses
        place = addresses.index(self._address) if self._address in addresses else 0
        trouble = super().attempt(act, addresses[place])
        self._address = addresses[(place + bool(trouble)) % len(addresses)]
        return trouble


def _write_aside(session):
    """Outside the history: a server that is no longer in the cluster may be among the addresses."""
    session.must("PUT", "kv/direct", {"value": "any"})


class Witnesses:
    """They work from __enter__ to __exit__."""

    def __init__(self, cluster, seed):
        self.cluster, self.traffic, self.attempts = cluster, Traffic(), []
        cluster.enable_store()
        mount = {"type": "kv", "options": {"version": "2"}}
        cluster.leader_endpoint().call("POST", "sys/mounts/counted", mount, cluster.token())
        until("the new mount to serve", lambda: cluster.leader_endpoint().call("GET", "counted/config", None, cluster.token())[0] == 200)
        cluster.wait_following()
        self._over, self._errors = threading.Event(), []
        self._rereader, self._read_back = Client(cluster, "-active"), 0
        self.direct, self.direct_attempts = DirectClient(cluster), []
        self._clients, self._threads = [], []
        self._add("client at the servers", self.direct, _write_aside, self.direct_attempts)
        for suffix, pooled in itertools.product(("-active", "-public"), (False, True)):
            name = f"{'pooled ' * pooled}client at {suffix}"
            act = functools.partial(self.traffic.change_and_read, chance=random.Random(f"{seed} {cluster.name} {name}"))
            self._add(name, Client(cluster, suffix, pooled), act, self.attempts)

    def _add(self, name, client, act, attempts):
        self._clients.append(client)
        self._threads.append(threading.Thread(target=self._run, args=(name, client, act, attempts), daemon=True))

    def do_without_api(self):
        """Before it goes away. The servers may take up a new CA meanwhile, which real clients have in a mounted Secret."""
        for client in self._clients:
            client.take_authority()
        with contextlib.suppress(*OUTAGES):
            self.direct.take_addresses()

    def __enter__(self):
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_error):
        self._over.set()
        for thread in self._threads:
            thread.join()
        self.check_alive()

    def _run(self, name, client, act, attempts):
        try:
            while not self._over.is_set():
                began, trouble = time.monotonic(), client.attempt(act)
                self._over.wait(PERIOD_SECONDS)
                attempts.append(Attempt(began, time.monotonic(), trouble and f"{name}: {trouble}"))
        except Exception as error:
            self._errors.append(error)

    def check_alive(self):
        if self._errors:
            raise AssertionError(f"a client of {self.cluster} ended too early") from self._errors[0]

    def read_back(self, seconds):
        """Reads every key that has changed since the last time. False if that took longer than `seconds`."""
        end, changed = time.monotonic() + seconds, len(self.traffic.changed)
        while self._read_back < changed and time.monotonic() < end:
            keys = self.traffic.changed[self._read_back : self._read_back + KEYS_AT_A_TIME]
            if self._rereader.attempt(functools.partial(self.traffic.read, keys=sorted(set(keys)))):
                time.sleep(1)
            else:
                self._read_back += len(keys)
        return self._read_back >= changed

    def read_everywhere(self):
        """Reads every key at every server. REQUIRES: the clients have stopped, and the cluster is well."""
        self.cluster.forget_login()
        patiently(self.cluster.wait_following)
        for name, server in self.cluster.servers().items():
            with contextlib.closing(server.connect(30)) as connection:
                session = Session(connection, self.cluster.token(), name)
                self.traffic.read(session, sorted({*self.traffic.changed, *self.traffic.listed(session)}))
