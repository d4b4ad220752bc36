"""A rolling upgrade as a person follows it: its phases as status shows them, and how it ends."""

import threading
import time

from dev.stage.clients import api
from dev.stage.clients.cluster import CLUSTER_LABEL, is_ready
from dev.stage.clients.watching import Watch
from dev.stage.waiting import until

PATIENCE_SECONDS = 420


class Upgrading:
    """Follows status.upgrade and the pods of a cluster, as a context manager.

    `steps`: (monotonic time, phase, current pod, what it waits for), one for each change; the phase
    is "" without an upgrade. `fewest`: how few servers were Ready at once.
    """

    def __init__(self, cluster):
        self.cluster, self.steps, self.waited_for = cluster, [], []
        self._ready = {pod["metadata"]["name"]: is_ready(pod) for pod in cluster.pods()}
        self.fewest = sum(self._ready.values())
        self._lock = threading.Lock()
        selector = f"{CLUSTER_LABEL}={cluster.name}"
        self._watches = [
            Watch("OpenBaoCluster", cluster.namespace, self._cluster),
            Watch("Pod", cluster.namespace, self._pod, selector),
        ]

    def __enter__(self):
        return self

    def __exit__(self, *error):
        for watch in self._watches:
            watch.__exit__(*error)

    def _cluster(self, _change, found, at):
        if found["metadata"]["name"] != self.cluster.name:
            return
        upgrade = api.at(found, "status", "upgrade", default={})
        step = upgrade.get("phase", ""), upgrade.get("currentPod", ""), upgrade.get("waitingFor", "")
        with self._lock:
            if not self.steps or self.steps[-1][1:] != step:
                self.steps.append((at, *step))

    def _pod(self, change, pod, _at):
        name = pod["metadata"]["name"]
        with self._lock:
            if name in self._ready:  # no executor's pods
                self._ready[name] = change != "DELETED" and is_ready(pod)
                self.fewest = min(self.fewest, sum(self._ready.values()))

    def split(self):
        """Phase -> seconds spent in it; server by server in phase Pods."""
        with self._lock:
            steps = list(self.steps)
        spent = {}
        for (began, phase, pod, _waits), (ended, *_rest) in zip(steps, steps[1:]):
            if phase:
                name = f"{phase} {pod}" if phase == "Pods" and pod else phase
                spent[name] = spent.get(name, 0.0) + ended - began
        return spent

    def broken(self):
        """Why what was seen may lack something; None when it is whole."""
        return next((watch.broken for watch in self._watches if watch.broken), None)


def upgrade(cluster):
    return cluster.status().get("upgrade", {})


def failure(cluster):
    return upgrade(cluster).get("failure", {})


def is_at(cluster, version):
    """Upgraded, with nothing left over of the upgrade."""
    status = cluster.status()
    done = status.get("currentVersion") == version
    free = "upgrade" not in status and "operationLock" not in status
    return done and free and cluster.is_running()


def wait_at(cluster, version, seconds=PATIENCE_SECONDS):
    until(f"{cluster} to be at {version}", lambda: is_at(cluster, version), seconds, 0.02,
          last=lambda: f"{cluster.describe()}; upgrade {upgrade(cluster)}")


def wait_failed(cluster, reason, seconds=PATIENCE_SECONDS):
    """The failure once it has that reason and the lock is free again."""

    def so():
        found = failure(cluster)
        free = "operationLock" not in cluster.status()
        return found if found.get("reason") == reason and free else None

    return until(f"the upgrade of {cluster} to stop with {reason}", so, seconds, 0.1,
                 last=lambda: f"{cluster.describe()}; upgrade {upgrade(cluster)}")


def wait_let_through(cluster, servers, seconds=PATIENCE_SECONDS):
    """Until so many servers were updated; it goes on meanwhile unless it is paused."""

    def so():
        return len(upgrade(cluster).get("completedPods", [])) >= servers

    until(f"{servers} servers of {cluster} to be updated", so, seconds, 0.01,
          last=lambda: upgrade(cluster))


def retry(cluster):
    cluster.change(upgrade={"requests": {"retry": str(time.time_ns())}})


def versions(cluster):
    """Pod name -> version that its server says, None for no answer."""
    return {
        name: (server.health()[1] or {}).get("version")
        for name, server in cluster.servers().items()
    }


def images(cluster):
    return {pod["spec"]["containers"][0]["image"].rpartition(":")[2] for pod in cluster.pods()}


def revisions(cluster):
    """currentRevision, updateRevision, and those of the pods."""
    status = cluster.stateful_set()["status"]
    labels = [pod["metadata"]["labels"].get("controller-revision-hash") for pod in cluster.pods()]
    return {status.get("currentRevision"), status.get("updateRevision"), *labels}
