"""in-place, upgrade: 2.6.2 -> 2.7.2 on the real node under a writer, in place and by replacement."""

import statistics
import time

from dev.stage import installation
from dev.stage.clients import api, audit, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

from . import bare

NAMESPACE = "bench-upgrade"
IN_PLACE_RUNS, REPLACE_RUNS, HAND_OVERS = 5, 2, 3
# Without any operator, OpenBao took no writes for up to 4.48 s when the winner of an election had unsealed late.
# The operator may add 0.3 s.
WORST_GAP_SECONDS = 4.48 + 0.3
# Raft lets nobody lead twice within ten seconds of a step-down.
AFTER_STEP_DOWN_SECONDS = 13


def _cluster(version=VERSION):
    installation.ensure_namespace(NAMESPACE)
    cluster = Cluster(NAMESPACE, "vault")
    spec = {"deletionPolicy": "DeleteAll", "service": {"type": "ClusterIP"}}
    cluster.create(3, version=version, **spec).wait_running()
    cluster.wait_voters(3)
    cluster.wait_following()
    return cluster


def _remove(cluster):
    cluster.delete()
    cluster.wait_gone()
    until("its pods to be gone", lambda: not cluster.pods() and not cluster.claims())


class Run:
    """One upgrade, measured from the edit."""

    def __init__(self, **spec):
        cluster = _cluster()
        try:
            at_public, at_active = Writer(cluster, "-public"), Writer(cluster, "-active")
            with upgrading.Upgrading(cluster) as seen, at_public, at_active:
                time.sleep(1)
                since, began = audit.mark(), time.monotonic()
                cluster.change(version=NEWER_VERSION, **spec)
                upgrading.wait_at(cluster, NEWER_VERSION)
                self.seconds = time.monotonic() - began
                self.sent = audit.requests(since)
                cluster.wait_following()
                self.gap, self.failed = at_public.gap_since(began)
                self.gap_at_active, _failed = at_active.gap_since(began)
            self.lost = at_public.lost() + at_active.lost()
            self.split = seen.split()
            # What passes while no server starts, no image is asked for its version and nobody elects.
            busy = ("Pods", "PullImage", "PlaceLeader")
            self.waiting = sum(
                spent for phase, spent in self.split.items() if not phase.startswith(busy)
            )
        finally:
            _remove(cluster)


def _hand_over(cluster, step_down_first):
    """The gap of a writer when the leader's pod is ended, and until the pod is back."""
    name = until("a leader", cluster.leader, 60)
    pod = api.get("Pod", NAMESPACE, name)
    with Writer(cluster, "-public") as writer:
        time.sleep(1)
        began = time.monotonic()
        if step_down_first:
            server = cluster.servers()[name]
            server.call("PUT", "sys/step-down", token=cluster.token(), timeout=15)
            other_leads = lambda: (cluster.leader() or name) != name
            until("another leader", other_leads, 60)
        api.delete("Pod", NAMESPACE, name)
        cluster.wait_restarted(pod)
        back = time.monotonic() - began
        until("writes to go on", lambda: writer.resumed_after(began), 60)
        gap, _failed = writer.gap_since(began)
    cluster.wait_running()
    cluster.wait_following()
    time.sleep(AFTER_STEP_DOWN_SECONDS)
    return gap, back


def _add_hand_overs(table):
    for version in (VERSION, NEWER_VERSION):
        cluster = _cluster(version)
        try:
            for way, first in (("SIGTERM alone", False), ("step-down, then SIGTERM", True)):
                gaps, backs = zip(*(_hand_over(cluster, first) for _ in range(HAND_OVERS)))
                words = ", ".join(f"{gap:.2f}" for gap in sorted(gaps))
                words += f"; pod back after {statistics.median(backs):.1f} s"
                name = f"leader of {version} handed over, {way}: gap"
                table.add(name, statistics.median(gaps), "s", None, words)
        finally:
            _remove(cluster)


def _add_split(table, mode, runs):
    print(f"  {mode}, by phase (median):", flush=True)
    for phase in runs[0].split:
        spent = statistics.median(run.split.get(phase, 0.0) for run in runs)
        print(f"    {spent:6.2f} s {phase}", flush=True)
        table.add(f"{mode}: {phase}", spent, "s")


def _add_runs(table, mode, runs):
    gaps = sorted(run.gap for run in runs)
    words = ", ".join(f"{gap:.2f}" for gap in gaps)
    table.add(f"{mode}: writer's longest gap at -public", statistics.median(gaps), "s", 0.8, words)
    table.add(f"{mode}: the worst gap", gaps[-1], "s", WORST_GAP_SECONDS)
    at_active = sorted(run.gap_at_active for run in runs)
    words = ", ".join(f"{gap:.2f}" for gap in at_active)
    table.add(f"{mode}: writer's longest gap at -active", statistics.median(at_active), "s", None, words)
    table.add(f"{mode}: acknowledged writes lost", sum(len(run.lost) for run in runs), "", 0)
    most = max(len(run.sent) for run in runs)
    table.guard(f"{mode}: API requests", most, "", "the most of any run")
    of_status = max(sum(r.subresource == "status" for r in run.sent) for run in runs)
    table.guard(f"{mode}: ... of status", of_status)
    waiting = statistics.median(run.waiting for run in runs)
    table.add(f"{mode}: the operator's own waiting", waiting, "s", 1)
    _add_split(table, mode, runs)


def measure_in_place(table):
    # By turns, and medians of both: the kubelet looks at its pods once a second, so that one run
    # differs from the next by a second and more.
    runs, lower, reported = [], [], []
    for _ in range(IN_PLACE_RUNS):
        runs.append(Run())
        lower.append(bare.upgraded(True))
        reported.append(bare.upgraded(True, reported=True))
    times = sorted(run.seconds for run in runs)
    seconds, words = statistics.median(times), ", ".join(f"{spent:.1f}" for spent in times)
    table.add("2.6.2 -> 2.7.2 in place, edit -> Running", seconds, "s", 12, words)
    for what, bare_times, limit in (
        ("... times the bare servers of the same run", lower, None),
        ("... times bare servers that wait for the kubelet's Ready", reported, 1.5),
    ):
        words = "bare: " + ", ".join(f"{spent:.1f}" for spent in sorted(bare_times))
        table.add(what, seconds / statistics.median(bare_times), "", limit, words)
    _add_runs(table, "in place", runs)
    api.delete("Namespace", None, NAMESPACE, missing_ok=True)
    until("the namespace to be gone", lambda: api.get("Namespace", None, NAMESPACE) is None)
    table.detail(in_place=times, requests=audit.table(runs[-1].sent))


def measure(table):
    replaced = [Run(upgrade={"podUpdate": "Replace"}) for _ in range(REPLACE_RUNS)]
    lower = bare.upgraded(False)
    seconds = statistics.median(run.seconds for run in replaced)
    table.add("2.6.2 -> 2.7.2 by replacement, edit -> Running", seconds, "s")
    table.add("... times the bare servers of the same run", seconds / lower, "", 1.2)
    _add_runs(table, "by replacement", replaced)
    _add_hand_overs(table)
    api.delete("Namespace", None, NAMESPACE, missing_ok=True)
    table.detail(replaced=[run.seconds for run in replaced])
