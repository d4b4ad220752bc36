"""upgrades: one and twenty upgrades at once against the systems in memory, and repair meanwhile."""

import tempfile
import threading
import time
from pathlib import Path

from dev.stage import node, phase
from dev.stage.clients import api, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, manifest
from dev.stage.clients.watching import Watch
from dev.stage.services import sandbox

TOGETHER = 20
REPAIR_PAUSE_SECONDS = 0.1
STATE = sandbox.STATE


def _create(names):
    for name in names:
        api.create(manifest(sandbox.NAMESPACE, name, 3))
    clusters = [sandbox.SandboxCluster(sandbox.NAMESPACE, name) for name in names]
    for cluster in clusters:
        cluster.wait_running(300)
        cluster.wait_voters(3)
    return clusters


class Upgrade:
    """All of `clusters` from now on; finished() gives the operator's CPU seconds for each."""

    def __init__(self, clusters, process):
        self.clusters, self.process = clusters, process
        self.before, self.began = node.cpu_seconds(process.pid), time.monotonic()
        for cluster in clusters:
            cluster.change(version=NEWER_VERSION)

    def finished(self):
        """CPU seconds of the operator for each, and seconds until the last is through."""
        for cluster in self.clusters:
            upgrading.wait_at(cluster, NEWER_VERSION, 900)
        spent = node.cpu_seconds(self.process.pid) - self.before
        return spent / len(self.clusters), time.monotonic() - self.began


class Repairs:
    """Deletes a Service of a cluster that is not upgraded, again and again; milliseconds to be back.

    A watch tells when it is: asking every few milliseconds took from the two cores what the
    operator and the systems in memory need. `reads`: what one plain read of it takes meanwhile,
    which the operator has no part in.
    """

    def __init__(self, cluster):
        self.name, self.times, self.reads = f"{cluster.name}-active", [], []
        self._back, self._returned = 0.0, threading.Event()
        self._watch = Watch("Service", sandbox.NAMESPACE, self._seen)

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self._watch.__exit__(*error)

    def _seen(self, change, found, at):
        if change == "ADDED" and found["metadata"]["name"] == self.name:
            self._back = at
            self._returned.set()

    def once(self):
        began = time.monotonic()
        api.get("Service", sandbox.NAMESPACE, self.name)
        self.reads.append((time.monotonic() - began) * 1000)
        self._returned.clear()
        began = time.monotonic()
        api.delete("Service", sandbox.NAMESPACE, self.name)
        if not self._returned.wait(60):
            raise AssertionError(f"Service {self.name} did not come back; {self._watch.broken}")
        self.times.append((self._back - began) * 1000)
        time.sleep(REPAIR_PAUSE_SECONDS)


def measure(table):
    STATE.mkdir(parents=True, exist_ok=True)
    command = ["dev/build", "--preset", "bench", "baokeeper", "baokeeper-sandbox"]
    if not phase.run("build the operator and the sandbox", command, STATE / "build-sandbox.log"):
        raise AssertionError("the programs could not be built")
    programs = sandbox.ROOT / "build" / "bench"
    directory = Path(tempfile.mkdtemp(prefix="baokeeper-upgrades-"))
    with sandbox.api_server(directory, programs) as kubeconfig:
        with sandbox.operator(directory, kubeconfig, programs) as process:
            _measure(table, process)


def _measure(table, process):
    bystander, alone, *many = _create(["quiet", "alone"] + [f"c{i:02d}" for i in range(TOGETHER)])
    single, single_seconds = Upgrade([alone], process).finished()
    work = Upgrade(many, process)
    with Repairs(bystander) as repairs:
        while not upgrading.is_at(many[-1], NEWER_VERSION):
            repairs.once()
    each, seconds = work.finished()
    times = sorted(repairs.times)
    table.add(f"one upgrade {VERSION} -> {NEWER_VERSION} in memory: CPU", single * 1000, "ms")
    table.add(f"{TOGETHER} at once: CPU of each", each * 1000, "ms")
    table.add("... times one alone", each / single, "", 1.2)
    table.add("... until all are through, times one alone", seconds / single_seconds, "")
    table.add(
        "deleted Service of another cluster back meanwhile, p99",
        times[min(len(times) - 1, int(len(times) * 0.99))],
        "ms",
        100,
        f"{len(times)} times",
    )
    reads = sorted(repairs.reads)
    table.add(
        "... one read of it by the API server in memory alone, p99",
        reads[min(len(reads) - 1, int(len(reads) * 0.99))],
        "ms",
    )
