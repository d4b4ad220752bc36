"""Two clients of one cluster, behind two Services, that write all the time and keep a history."""

import collections
import contextlib
import itertools
import threading
import time

from dev.stage.cases.chaos import OUTAGES, patiently
from dev.stage.clients import api, history
from dev.stage.clients.openbao import Endpoint

PERIOD_SECONDS = 0.25
PATIENCE_SECONDS = 2
COUNTER = "counted/data/counter"


class Witnesses:
    """They write from __enter__ to __exit__."""

    def __init__(self, cluster):
        self.cluster, self.writes, self.undone = cluster, [], []
        self._answers, self._died = [], False
        cluster.enable_store()
        mount = {"type": "kv", "options": {"version": "2"}}
        cluster.leader_endpoint().call("POST", "sys/mounts/counted", mount, cluster.token())
        self._over = threading.Event()
        # Read here: the first fault may take the CA or the API server away before a thread has begun.
        clients = [(one, cluster.service(one), cluster.token(), {cluster.ca()}) for one in ("-active", "-public")]
        self._threads = [threading.Thread(target=self._run, args=client, daemon=True) for client in clients]

    def __enter__(self):
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_error):
        self._died = not all(thread.is_alive() for thread in self._threads)
        self._over.set()
        for thread in self._threads:
            thread.join()

    def _run(self, suffix, endpoint, token, authorities):
        for turn in itertools.count():
            if self._over.wait(PERIOD_SECONDS):
                return
            status = self._add(endpoint, token, f"{suffix[1:]}-{turn}") if turn % 2 else self._count(endpoint, token)
            self._answers.append((time.monotonic(), status))
            # As a client does: it logs in again, and takes a new CA from the Secret.
            with contextlib.suppress(*OUTAGES):
                if status == 403:
                    self.cluster.forget_login()
                    token = self.cluster.token()
                elif status == 0:
                    authorities.add(self.cluster.ca())
                    endpoint = Endpoint(endpoint.address, "".join(authorities), endpoint.server_name)

    def _add(self, endpoint, token, key):
        began = time.monotonic()
        status, _answer = endpoint.call("PUT", f"kv/added/{key}", {"value": key}, token, PATIENCE_SECONDS)
        self.writes.append(history.Write(began, time.monotonic(), status == 204, key))
        return status

    def _count(self, endpoint, token):
        status, answer = endpoint.call("GET", COUNTER, None, token, PATIENCE_SECONDS)
        if status not in (200, 404):
            return status
        body = {"options": {"cas": api.at(answer, "data", "metadata", "version", default=0)}, "data": {"a": "b"}}
        began = time.monotonic()
        status, answer = endpoint.call("PUT", COUNTER, body, token, PATIENCE_SECONDS)
        version = api.at(answer, "data", "version", default=0)
        self.writes.append(history.Write(began, time.monotonic(), version > 0, version=version))
        return status

    def answers(self, began, seconds):
        """How often each HTTP status came in that time; 0 is no answer."""
        return dict(collections.Counter(status for at, status in self._answers if began < at < began + seconds))

    def mistakes(self):
        """Every server has to have everything. REQUIRES: they have stopped, and the cluster is well."""
        self.cluster.forget_login()
        patiently(self.cluster.wait_following)
        found, token = ["a client ended too early"] if self._died else [], self.cluster.token()
        for name, server in self.cluster.servers().items():
            keys = server.call("GET", "kv/added?list=true", token=token, timeout=30)[1]["data"]["keys"]
            counter = server.call("GET", COUNTER, token=token)[1]["data"]["metadata"]["version"]
            found += [f"{name}: {one}" for one in history.mistakes(self.writes, set(keys), counter, self.undone)]
        return found
