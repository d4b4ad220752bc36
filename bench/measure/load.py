"""load: what one operator costs from 100 to 10,000 clusters, and what neighbours do to each other."""

import contextlib
import itertools
import os
import shutil
import tempfile
import threading
import time
from pathlib import Path

from dev.stage import node
from dev.stage.clients import api
from dev.stage.services import sandbox
from dev.stage.waiting import until

from . import picture, scale
from .crowd import Crowd, Operator, place
from .table import DIRECTORY

SIZES = [int(size) for size in os.environ.get("LOAD_SIZES", "100 300 1000 3000 10000").split()]
REPAIRS = 200
# From here on the operator looks at every cluster again, within two minutes: its busiest time.
SAFETY_PASSES_BEGIN = 240
SLOW_SECONDS = 4
NOISY = place(0)


def measure(table):
    operator_at, server_at = scale.programs()
    directory = Path(tempfile.mkdtemp(prefix="baokeeper-load-"))
    with sandbox.api_server(directory, server_at, ("--pods", "held")) as kubeconfig, Crowd() as crowd:
        operator, costs = Operator(directory, kubeconfig, operator_at), []
        with operator:
            time.sleep(3)
            idle = operator.mib("RssAnon"), node.cpu_seconds(operator.process.pid)
        for size in SIZES:
            with operator:
                crowd.grow(size)
                time.sleep(3)
                created = operator.mib("VmHWM")
            with started_again(crowd, operator, idle) as cost:
                print(f"  {cost}", flush=True)
                costs.append(cost)
                if size == SIZES[-1]:
                    report(table, costs)
                    disturb(table, crowd, operator)
                    table.add("... the most memory, scrapes included", max(created, operator.mib("VmHWM")), "MiB", 240)
    table.detail(costs=costs)
    shutil.rmtree(directory)


@contextlib.contextmanager
def started_again(crowd, operator, idle):
    """It has caught up when it has repaired what broke in its absence, in the last cluster too."""
    missing = crowd.delete_services(range(crowd.size - 1, 0, -(crowd.size // 20)))
    scale.Counted.mark()
    with operator:
        _went, back = crowd.wait_back(missing)
        # Each first pass reads three Secrets. Asking the operator's metrics all the time would slow it down.
        until("the first passes", lambda: scale.Counted.requests(None)["get secrets"] >= 3 * crowd.size, 600, 0.05)
        passed = time.monotonic()
        spent, requests = node.cpu_seconds(operator.process.pid), scale.Counted.requests(None).total()
        looked_at = lambda: operator.scrape().count(b"\nbaokeeper_cluster_last_pass_timestamp_seconds{")
        until("a pass of every cluster", lambda: looked_at() == crowd.size, 60, 1)
        time.sleep(12)  # connections close, and spare memory goes back
        yield {
            "clusters": crowd.size,
            "seconds": back - operator.started,
            "passed": passed - operator.started,
            "cpu": (spent - idle[1]) / crowd.size * 1000,
            "memory": (operator.mib("RssAnon") - idle[0]) / crowd.size * 1024,
            "requests": requests / crowd.size,
        }


def report(table, costs):
    table.add(f"{SIZES[-1]:,} clusters without pods: from the start until caught up", costs[-1]["seconds"], "s", 30)
    table.add("... until each had its first full pass, with Secrets", costs[-1]["passed"], "s")
    panels = {"memory": "memory, KiB", "cpu": "CPU at the start, ms", "requests": "requests at the start"}
    for key, words in panels.items():
        most = max(cost[key] for cost in costs) / costs[0][key]
        table.add(f"... each cluster's {words}", costs[-1][key])
        table.add(f"... the most of any size, times that of {SIZES[0]} clusters", most, "", 1.25)
    lines = {words: [(cost["clusters"], cost[key]) for cost in costs] for key, words in panels.items()}
    DIRECTORY.mkdir(parents=True, exist_ok=True)
    (DIRECTORY / "load.svg").write_text(picture.svg("Cost of each cluster", "clusters", lines))


def disturb(table, crowd, operator):
    time.sleep(max(0.0, operator.started + SAFETY_PASSES_BEGIN - time.monotonic()))
    scale.Counted.requests(None)  # a read is sent again if the idle connection was closed meanwhile
    crowd.changed.clear()

    def p99():
        return crowd.repair_seconds(REPAIRS)[REPAIRS * 99 // 100 - 1]

    table.add("... a deleted Service is back, p99", p99(), "s", 1)
    for words, act, rate in (
        ("while its metrics are scraped", lambda _turn: operator.scrape(), 0.2),
        ("beside a tenant who edits", edit, 100),
        ("beside a flood of Events", flood, 500),
    ):
        with repeated(act, rate) as reached:
            seconds = p99()
        table.add(f"... {words}", seconds, "s", 1, f"{reached[0]:.3g} a second")
    api.must("PUT", "/sandbox/latency", SLOW_SECONDS * 1000)
    slowest = crowd.repair_seconds(6)[-1]
    api.must("PUT", "/sandbox/latency", 0)
    table.add(f"... with answers that take {SLOW_SECONDS} s: the slowest, in answers", slowest / SLOW_SECONDS, "", 5)
    table.add("... right after that, p99", p99(), "s", 1)
    table.add("... other clusters whose status changed meanwhile", len(crowd.changed - {NOISY[1]}), "", 0)
    if operator.process.poll() is not None:
        raise AssertionError("the operator has ended")


def edit(turn):
    """Each edit changes an object; every other one is refused, which the operator tells in an Event."""
    spec = {"service": {"annotations": {"example.org/turn": str(turn)}}, "version": "2.6.2" if turn % 2 else "0.0.1"}
    api.call("PATCH", api.path("OpenBaoCluster", *NOISY), {"spec": spec}, api.MERGE_PATCH)


def flood(turn):
    regarding = {"kind": "OpenBaoCluster", "namespace": NOISY[0], "name": NOISY[1]}
    event = {"type": "Warning", "reason": "Flood", "action": "Flood", "eventTime": "2027-01-01T00:00:00.000000Z"}
    event |= {"reportingController": "example.org/flood", "reportingInstance": "flood", "regarding": regarding}
    api.create({"kind": "Event", "metadata": {"name": f"flood-{turn}", "namespace": NOISY[0]}, **event})


@contextlib.contextmanager
def repeated(act, rate):
    """`rate` times a second. Gives a list that holds the rate that was reached, afterwards."""
    over, reached = threading.Event(), []

    def run():
        began = time.monotonic()
        for turn in itertools.count(1):
            act(turn)
            if over.wait(max(0.0, began + turn / rate - time.monotonic())):
                reached.append(turn / (time.monotonic() - began))
                return

    thread = threading.Thread(target=run)
    thread.start()
    try:
        yield reached
    finally:
        over.set()
        thread.join()
