"""Many clusters whose servers are never started: what the operator and the API server do."""

import concurrent.futures
import threading
import time

from dev.stage import installation, node
from dev.stage.clients import api, audit
from dev.stage.clients.cluster import manifest
from dev.stage.clients.watching import Watch
from dev.stage.waiting import until

NAMESPACE = "bench-fleet"
QUIET_SECONDS = 5
AT_ONCE = 4
EDIT = {"spec": {"configuration": {"logLevel": "warn"}}}


class Fleet:
    """Clusters c0000, c0001, ... of a namespace; pods must be held back by the caller.

    `counted` counts the operator's requests: a node's audit log, or what stands for it.
    """

    def __init__(self, counted=audit):
        self.size, self._counted = 0, counted
        self._sets, self._seen = {}, {}
        self._lock = threading.Lock()

    def __enter__(self):
        installation.ensure_namespace(NAMESPACE)
        self._watches = [
            Watch("StatefulSet", NAMESPACE, self._stateful_set),
            Watch("OpenBaoCluster", NAMESPACE, self._cluster),
        ]
        return self

    def __exit__(self, *error):
        for watch in self._watches:
            watch.__exit__(*error)
        self.remove()

    def _stateful_set(self, change, found, at):
        with self._lock:
            self._sets[found["metadata"]["name"]] = found["metadata"]["generation"], at

    def _cluster(self, change, found, at):
        with self._lock:
            observed = api.at(found, "status", "observedGeneration")
            if observed == found["metadata"]["generation"]:
                name = found["metadata"]["name"]
                if self._seen.get(name, (None, 0))[0] != observed:
                    self._seen[name] = observed, at

    def names(self):
        return [f"c{number:04d}" for number in range(self.size)]

    def grow(self, size):
        """Creates clusters up to `size`; seconds until the last is there with its status, requests."""
        new = [f"c{number:04d}" for number in range(self.size, size)]
        bodies = [manifest(NAMESPACE, name, 3, deletionPolicy="DeleteAll") for name in new]
        return self._work(size, bodies, lambda body: api.create(body), 1)

    def edit(self):
        """Changes every cluster's configuration; seconds until the last is carried out, requests."""
        change = lambda name: api.merge("OpenBaoCluster", NAMESPACE, name, EDIT)
        return self._work(self.size, self.names(), change, 2)

    def _work(self, size, items, act, generation):
        since, began = self._counted.mark(), time.monotonic()
        with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            list(pool.map(act, items))
        self.size = size

        def finished():
            with self._lock:
                return all(
                    self._sets.get(name, (0,))[0] >= generation
                    and self._seen.get(name, (0,))[0] == generation
                    for name in self.names()
                )

        def how_far():
            with self._lock:
                sets = sum(entry[0] >= generation for entry in self._sets.values())
                seen = sum(entry[0] == generation for entry in self._seen.values())
                return f"{sets} StatefulSets, {seen} statuses of {size}"

        until("every cluster to be worked off", finished, 900, 0.05, last=how_far)
        with self._lock:
            last = max(at for entries in (self._sets, self._seen) for _g, at in entries.values())
        time.sleep(QUIET_SECONDS)
        return last - began, self._counted.requests(since)

    def repair_times(self):
        """Milliseconds from deleting a Service until it is back, for each cluster."""
        back, seen = {}, threading.Event()

        def arrived(change, found, at):
            if change == "ADDED":
                back[found["metadata"]["name"]] = at
                seen.set()

        times = []
        with Watch("Service", NAMESPACE, arrived):
            for name in self.names():
                service, began = f"{name}-active", time.monotonic()
                api.delete("Service", NAMESPACE, service)
                while service not in back:
                    if not seen.wait(30):
                        raise AssertionError(f"Service {service} did not come back")
                    seen.clear()
                times.append((back[service] - began) * 1000)
        return sorted(times)

    def remove(self):
        """Clusters first, so that their finalizers run; then everything with the namespace."""
        with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            delete = lambda name: api.delete("OpenBaoCluster", NAMESPACE, name, missing_ok=True)
            list(pool.map(delete, self.names()))
        api.delete("Namespace", None, NAMESPACE, missing_ok=True)
        self.size = 0


def wait_removed():
    until("the fleet to be gone", lambda: not api.get("Namespace", None, NAMESPACE), 1800, every=1)


def operator_memory():
    """KiB resident in the leading operator, and how much of it is not the program's own file."""
    return node.resident_kib(node.container_process(installation.leader_pod()))


def operator_cpu():
    return node.cpu_seconds(node.container_process(installation.leader_pod()))
