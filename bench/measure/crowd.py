"""Thousands of clusters in namespaces of ten, on the API server in memory, and the operator over them."""

import contextlib
import itertools
import pathlib
import queue
import time
import urllib.request

from dev.stage.clients import api
from dev.stage.clients.cluster import manifest
from dev.stage.clients.watching import Watch
from dev.stage.services import sandbox, versitygw
from dev.stage.waiting import until

IN_A_NAMESPACE = 10
BATCH = 100


def place(number):
    """Namespace and name."""
    return f"team-{number // IN_A_NAMESPACE:04d}", f"c{number}"


class Operator:
    """The operator's process as the chart starts it: with a lease and metrics."""

    def __init__(self, directory, kubeconfig, programs):
        self._arguments = directory, kubeconfig, programs
        self._running = contextlib.ExitStack()

    def __enter__(self):
        self._address = f"127.0.0.1:{versitygw.free_port('127.0.0.1')}"
        self.process = self._running.enter_context(sandbox.operator(*self._arguments, metrics=self._address))
        self.started = time.monotonic()
        return self

    def __exit__(self, *_error):
        self._running.close()

    def scrape(self):
        with urllib.request.urlopen(f"http://{self._address}/metrics", timeout=60) as answer:
            return answer.read()

    def mib(self, what="VmRSS"):
        """VmHWM is the most that was ever resident."""
        lines = pathlib.Path(f"/proc/{self.process.pid}/status").read_text().splitlines()
        return next(int(line.split()[1]) for line in lines if line.startswith(what)) / 1024


class Crowd:
    """Their pods must be held back."""

    def __init__(self):
        self.size = 0
        self.changed = set()  # clusters whose object has changed
        self._seen, self._services = set(), queue.Queue()
        self._turns = itertools.count()
        self._watches = contextlib.ExitStack()

    def __enter__(self):
        self._watches.enter_context(Watch("OpenBaoCluster", None, self._cluster))
        self._watches.enter_context(Watch("Service", None, self._service))
        return self

    def __exit__(self, *_error):
        self._watches.close()

    def _cluster(self, _change, found, _at):
        self.changed.add(found["metadata"]["name"])

    def _service(self, change, found, at):
        if found["metadata"]["name"].endswith("-active"):  # the last object of a new cluster
            self._seen.add(found["metadata"]["name"])
        self._services.put((change, found["metadata"]["name"], at))

    def grow(self, size):
        while self.size < size:
            namespace, name = place(self.size)
            if self.size % IN_A_NAMESPACE == 0:
                api.create({"kind": "Namespace", "metadata": {"name": namespace}})
            api.create(manifest(namespace, name))
            self.size += 1
            behind = 0 if self.size == size else BATCH
            until("the operator to keep up", lambda: len(self._seen) >= self.size - behind)

    def delete_services(self, numbers):
        """Gives their names."""
        while not self._services.empty():
            self._services.get()
        for number in numbers:
            namespace, name = place(number)
            api.delete("Service", namespace, f"{name}-active")
        return {f"{place(number)[1]}-active" for number in numbers}

    def wait_back(self, names):
        """When the first of these Services went, and when the last was back."""
        missing, went = set(names), None
        while missing:
            change, name, at = self._services.get(timeout=600)
            if change == "DELETED":
                went = went or at
            elif change == "ADDED":
                missing.discard(name)
        return went, at

    def repair_seconds(self, count, pause=0.05):
        """Sorted. Each time another cluster loses a Service; those of the first namespace never do."""
        times = []
        for turn in itertools.islice(self._turns, count):
            number = IN_A_NAMESPACE + turn * 7919 % (self.size - IN_A_NAMESPACE)
            went, back = self.wait_back(self.delete_services([number]))
            times.append(back - went)
            time.sleep(pause)
        return sorted(times)
