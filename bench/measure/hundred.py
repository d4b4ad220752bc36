"""hundred and repair: 100 clusters against the real API server, with the kubelet held."""

import re
import subprocess
import time

from dev import ROOT
from dev.stage import installation, node
from dev.stage.clients import api, audit
from dev.stage.waiting import until

from . import fleet, same_requests

CLUSTERS = 100


def floor_writes():
    """Seconds that a bare client needs for the objects of as many clusters."""
    done = subprocess.run(
        [ROOT / "dev" / "cluster" / "floor-writes", str(CLUSTERS)],
        capture_output=True,
        text=True,
        check=True,
    )
    print("  " + done.stdout.strip(), flush=True)
    return float(re.search(r"in ([0-9.]+) s", done.stdout)[1])


def bare_client(creation, edit, source):
    """Seconds that a bare client needs for the operator's own requests; nobody works on them."""
    namespace = "bench-same-requests"
    with installation.away(), node.kubelet_held():
        installation.ensure_namespace(namespace)
        created = same_requests.seconds(creation, source, namespace, CLUSTERS)
        edited = same_requests.seconds(edit, source, namespace, CLUSTERS)
        api.delete("Namespace", None, namespace)
    until("its namespace to be gone", lambda: not api.get("Namespace", None, namespace), 600, 1)
    return created, edited


def wait_at_rest() -> None:
    """Kubernetes makes pods for minutes, and each changes a status. Until then a repair would measure a busy API server."""

    def nothing_is_written() -> bool:
        since = audit.mark()
        time.sleep(fleet.QUIET_SECONDS)
        return not audit.writes(audit.requests(since))

    until("the operator to come to rest", nothing_is_written, 600)


def percentile(ordered, share):
    return ordered[min(len(ordered) - 1, int(len(ordered) * share))]


def report_repair(table, times):
    table.add(f"deleted Service back, {CLUSTERS} clusters, p50", percentile(times, 0.5), "ms")
    table.add(f"deleted Service back, {CLUSTERS} clusters, p99", percentile(times, 0.99), "ms", 100)


def measure_hundred(table):
    installation.wait_ready()
    with node.kubelet_held():
        bare = floor_writes()
        with fleet.Fleet() as many:
            cpu = fleet.operator_cpu()
            seconds, sent = many.grow(CLUSTERS)
            cpu = fleet.operator_cpu() - cpu
            source = fleet.NAMESPACE, many.names()[0]
            creation = same_requests.recorded(*source)
            edit_seconds, edit_sent = many.edit()
            edit = same_requests.edited(*source, fleet.EDIT, creation)
            wait_at_rest()
            times = many.repair_times()
    fleet.wait_removed()
    bare_created, bare_edited = bare_client(creation, edit, source)
    table.add(f"{CLUSTERS} clusters, bare client (dev/cluster/floor-writes)", bare, "s")
    table.add(f"{CLUSTERS} clusters created", seconds, "s")
    table.add("... times the bare client of the same run", seconds / bare, "")
    table.add(
        "... times a bare client that sends the operator's requests", seconds / bare_created, "", 1.12
    )
    table.guard("... requests each", len(sent) / CLUSTERS)
    table.add("... CPU each", cpu / CLUSTERS * 1000, "ms")
    table.add(f"all {CLUSTERS} edited", edit_seconds, "s")
    table.add(
        "... times a bare client that sends the same writes", edit_seconds / bare_edited, "", 1.2
    )
    table.guard("... requests each", len(edit_sent) / CLUSTERS)
    report_repair(table, times)
    table.detail(created=audit.table(sent), edited=audit.table(edit_sent), repair_ms=times)


def measure_repair(table):
    installation.wait_ready()
    with node.kubelet_held():
        with fleet.Fleet() as many:
            many.grow(CLUSTERS)
            wait_at_rest()
            times = many.repair_times()
    fleet.wait_removed()
    report_repair(table, times)
    table.detail(repair_ms=times)
