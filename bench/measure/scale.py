"""scale: 1,000 clusters without pods, on the API server in memory."""

import collections
import contextlib
import os
import shutil
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from dev import ROOT
from dev.stage import node, phase
from dev.stage.clients import api
from dev.stage.services import sandbox

from . import fleet

CLUSTERS = 1000
SETTLE_SECONDS, WATCHED_MINUTES = 20, 5
REQUESTS = "/sandbox/requests"


class Counted:
    """The requests that the API server in memory has counted, but for the benchmark's own."""

    OWN = ("create openbaoclusters",)

    @staticmethod
    def mark():
        api.must("DELETE", REQUESTS)

    @classmethod
    def requests(cls, _since):
        found = collections.Counter()
        for user in api.must("GET", REQUESTS).values():
            found.update({what: count for what, count in user.items() if what not in cls.OWN})
        return found


def programs():
    """The operator that ships, and a quick API server."""
    log = sandbox.STATE / "build-scale.log"
    sandbox.STATE.mkdir(parents=True, exist_ok=True)
    for preset, target in (("release", "baokeeper"), ("deep", "baokeeper-sandbox")):
        if not phase.run(f"build {target}", ["dev/build", "--preset", preset, target], log):
            raise AssertionError("the programs could not be built")
    return ROOT / "build" / "release", ROOT / "build" / "deep"


@contextlib.contextmanager
def shipped_operator() -> Iterator[dict[str, str]]:
    """The environment of a sandbox that runs programs(), unless BAOKEEPER_PROGRAMS names others."""
    if sandbox.PREBUILT:
        yield {**os.environ, "BAOKEEPER_PROGRAMS": str(sandbox.PROGRAMS)}
        return
    with tempfile.TemporaryDirectory(prefix="baokeeper-programs-") as directory:
        for built, name in zip(programs(), ("baokeeper", "baokeeper-sandbox")):
            shutil.copy(built / name, directory)
        yield {**os.environ, "BAOKEEPER_PROGRAMS": directory}


def measure(table):
    operator_at, server_at = programs()
    directory = Path(tempfile.mkdtemp(prefix="baokeeper-scale-"))
    held = ("--pods", "held")
    with sandbox.api_server(directory, server_at, held) as kubeconfig:
        with sandbox.operator(directory, kubeconfig, operator_at) as process:
            _measure(table, process)


def _measure(table, process):
    with fleet.Fleet(Counted) as many:
        seconds, sent = many.grow(CLUSTERS)
        spent = node.cpu_seconds(process.pid)
        table.add(f"{CLUSTERS:,} clusters without pods: until all are worked off", seconds, "s")
        table.add("... requests each", sent.total() / CLUSTERS, "")
        table.add("... the operator's CPU for each", spent / CLUSTERS * 1000, "ms")
        time.sleep(SETTLE_SECONDS)
        Counted.mark()
        time.sleep(WATCHED_MINUTES * 60)
        rest = Counted.requests(None)
        per_minute = rest.total() / CLUSTERS / WATCHED_MINUTES
        table.add("... requests per cluster and minute afterwards", per_minute, "", 1)
        resident, anonymous = node.resident_kib(process.pid)
        words = f"{anonymous / 1024:.1f} MiB of it anonymous"
        table.add("... the operator's memory", resident / 1024, "MiB", 32, words)
        table.detail(created=sent, at_rest=rest)
