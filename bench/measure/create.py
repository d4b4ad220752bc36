"""create: from `kubectl apply` to Running 3/3, beside the same servers with no operator."""

import statistics
import time

from dev.stage import CLUSTER_DIR, installation
from dev.stage.clients import api, audit
from dev.stage.clients.changes import Changes
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until

from . import bare

NAMESPACE = "bench-create"
RUNS, FLOOR_RUNS = 3, 3
QUIET_SECONDS = 3


def once():
    """Seconds to Running, requests, writes that changed nothing."""
    installation.ensure_namespace(NAMESPACE)
    cluster = Cluster(NAMESPACE, "vault")
    since = audit.mark()
    with Changes(NAMESPACE) as changes:
        began = time.monotonic()
        cluster.create(3, deletionPolicy="DeleteAll")
        until(f"{cluster} to be Running", cluster.is_running, 180, 0.02, last=cluster.describe)
        seconds = time.monotonic() - began
        cluster.wait_voters(3)
        time.sleep(QUIET_SECONDS)
        sent = audit.requests(since)
        no_ops = sum(changes.no_ops().values())
    cluster.delete()
    cluster.wait_gone()
    until("its pods to be gone", lambda: not cluster.pods() and not cluster.claims())
    api.delete("Namespace", None, NAMESPACE)
    until("the namespace to be gone", lambda: not api.get("Namespace", None, NAMESPACE))
    return seconds, sent, no_ops


def measure(table):
    floors = [bare.created() for _ in range(FLOOR_RUNS)]
    runs = [once() for _ in range(RUNS)]
    seconds = statistics.median(run[0] for run in runs)
    lower = statistics.median(floors)
    table.add("bare servers Ready 3/3 (dev/cluster/floor)", lower, "s")
    table.add("create -> Running 3/3", seconds, "s", None, f"median of {RUNS}")
    table.add("... times the bare servers of the same run", seconds / lower, "", 1.12)
    table.guard("... API requests", max(len(run[1]) for run in runs), "", "the most of any run")
    table.add("... writes that changed nothing", max(run[2] for run in runs), "", 0)
    table.detail(
        seconds=[run[0] for run in runs],
        floors=floors,
        requests=audit.table(runs[-1][1]),
        cluster_dir=str(CLUSTER_DIR),
    )
