"""blue-green: 2.6.2 -> 2.7.2 with a second set of servers, under a writer; and one taken back."""

import re
import statistics
import subprocess
import time

from dev import ROOT
from dev.stage import installation
from dev.stage.clients import audit, blue_green, self_init
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

NAMESPACE = "bench-blue-green"
RUNS, RUNS_WITH_LABELS = 5, 3


def _cluster(**upgrade):
    installation.ensure_namespace(NAMESPACE)
    self_init.make_account(NAMESPACE)
    cluster = Cluster(NAMESPACE, "vault")
    spec = {"deletionPolicy": "DeleteAll", "service": {"type": "ClusterIP"}}
    spec["selfInit"] = self_init.spec(NAMESPACE)
    cluster.create(3, version=VERSION, upgrade={**blue_green.SPEC, **upgrade}, **spec).wait_running()
    cluster.wait_voters(3)
    cluster.wait_following()
    return cluster


def _remove(cluster):
    cluster.delete()
    cluster.wait_gone()
    until("its pods to be gone", lambda: not cluster.pods() and not cluster.claims())


def floor(*options):
    """Seconds that the servers and the node need by themselves, with calls made by hand, and their longest gap."""
    command = [ROOT / "dev" / "cluster" / "floor", "blue-green", *options]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True)
    print("  " + done.stdout.strip().splitlines()[-1], flush=True)
    found = re.search(r"blue-green: total ([0-9.]+) s, longest gap ([0-9.]+) s", done.stdout)
    return float(found[1]), float(found[2])


class Run:
    """One upgrade, measured from the edit to Running with Blue gone."""

    def __init__(self):
        cluster = _cluster()
        try:
            with blue_green.Following(cluster) as seen, Writer(cluster, "-public") as writer:
                time.sleep(1)
                since, began = audit.mark(), time.monotonic()
                cluster.change(version=NEWER_VERSION)
                blue_green.wait_at(cluster, NEWER_VERSION)
                self.seconds = time.monotonic() - began
                self.requests = len(audit.requests(since))
                cluster.wait_following()
                self.gap, _failed = writer.gap_since(began)
            self.lost, self.split = len(writer.lost()), seen.split()
            self.elections = seen.elections
        finally:
            _remove(cluster)


def rollback_seconds():
    """From the request in Promoting to Idle."""
    cluster = _cluster()
    try:
        cluster.change(version=NEWER_VERSION)
        blue_green.wait_phase(cluster, "Promoting")
        began = time.monotonic()
        blue_green.ask(cluster, "rollback")
        blue_green.wait_back(cluster, VERSION)
        return time.monotonic() - began
    finally:
        _remove(cluster)


def measure(table):
    installation.wait_ready()
    floors, runs = [floor() for _ in range(RUNS)], [Run() for _ in range(RUNS)]
    bare, bare_gap = (statistics.median(column) for column in zip(*floors))
    median = lambda name: statistics.median(getattr(run, name) for run in runs)
    table.add("2.6.2 → 2.7.2 blue-green, bare servers (dev/cluster/floor)", bare, "s")
    table.add(f"2.6.2 → 2.7.2 blue-green, edit → Running with Blue gone, median of {RUNS}", median("seconds"), "s")
    table.add("... times the bare servers of the same run", median("seconds") / bare, "", 1.5)
    table.guard("... API requests of the operator, the most of any run", max(r.requests for r in runs))
    table.add("... longest gap of a 20 ms writer at -public, median", median("gap"), "s")
    table.add("... times that of the bare servers", median("gap") / bare_gap, "", 1.2, f"bare: {bare_gap:.2f} s")
    labelled = statistics.median(floor("--labels")[1] for _ in range(RUNS_WITH_LABELS))
    words = "... the same for bare servers that label their pods, under a NetworkPolicy"
    table.explain(words, labelled / bare_gap, "", f"{labelled:.2f} s")
    table.add("... acknowledged writes lost, all runs", sum(run.lost for run in runs), "", 0)
    table.add("... elections, the most of any run", max(run.elections for run in runs), "", 1)
    table.add("... rollback from Promoting to Idle", rollback_seconds(), "s", 30)
    phases = {name for run in runs for name in run.split}
    split = {name: statistics.median(run.split.get(name, 0) for run in runs) for name in phases}
    table.detail(split=split, seconds=[run.seconds for run in runs], gaps=[run.gap for run in runs], floors=floors)
