"""dead-node: a worker of three dies or is cut off, and all disks stall; what clients and status show.

One cluster lives through everything. A worker returns as soon as there is nothing more to measure.
"""

import concurrent.futures
import contextlib
import dataclasses
import time
import uuid
from collections.abc import Callable

from bench.measure.headline import WORKERS_ROW
from bench.measure.table import Table
from dev.stage import installation, workers
from dev.stage.clients import api, audit, backing_up, hanging, outage, self_init, spread
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import PATIENCE_SECONDS, PERIOD_SECONDS, Writer
from dev.stage.more_nodes import Node
from dev.stage.waiting import until

SETTLE_SECONDS, REST_SECONDS, STALL_SECONDS = 10, 60, 60


@dataclasses.dataclass
class Run:
    name: str
    active: float
    public: float
    not_ready: float
    lost: int


def ended(name: str, cluster: Cluster, worker: Node, seen: outage.Outage) -> Run:
    workers.bring_back(worker)
    spread.wait_whole(cluster)
    run = Run(name, seen.last_failure("-active"), seen.last_failure("-public"), seen.wait_not_ready(), len(seen.lost()))
    print(f"  {run}", flush=True)
    time.sleep(SETTLE_SECONDS)  # for so long, Raft may still back off from the server that was away
    return run


def leader_fails(cluster: Cluster, name: str, fail: Callable[[Node], None], place_operator: Callable[[Node], None]) -> Run:
    worker = workers.of_leader(cluster)
    place_operator(worker)
    with outage.Outage(cluster, worker, fail) as seen:
        seen.wait_not_ready()
        seen.wait_served()
    return ended(name, cluster, worker, seen)


def follower_dies_with_a_backup(cluster: Cluster, store: backing_up.ObjectStore) -> tuple[Run, float]:
    """Also gives the seconds until a backup was good."""
    installation.wait_ready()
    worker = workers.other_than(workers.of_leader(cluster), workers.of_operator())
    before = backing_up.status(cluster).get("successfulBackups", 0)
    with contextlib.ExitStack() as stack:
        with store.held(), workers.only([worker]):
            backing_up.ask(cluster, "now")
            outage.running_job(cluster, "backup")
            seen = stack.enter_context(outage.Outage(cluster, worker, Node.kill))
        until("a good backup", lambda: backing_up.status(cluster).get("successfulBackups", 0) > before, 600, 0.5, cluster.describe)
        seconds = time.monotonic() - seen.began
        seen.wait_not_ready()
        seen.wait_served()
    return ended("a follower's", cluster, worker, seen), seconds


def disks_stall(cluster: Cluster) -> tuple[list[str], int]:
    """What became of each read, and the number of lost writes.

    A write that waits for the disk holds one of the 256 locks of OpenBao's cache, and a read may need the same one.
    So a read that fails is sent to the leader's own address too, which tells such a read from a fault of the Services.
    """
    until("a write", lambda: cluster.write(cluster.leader_endpoint(), "read", "yes"))
    cluster.wait_following()

    leader, token = cluster.leader_endpoint(), cluster.token()

    def read(suffix: str) -> list[str]:
        service, end = cluster.service(suffix), time.monotonic() + STALL_SECONDS
        ways, answers = {"served": service, "failed": leader}, []
        while (began := time.monotonic()) < end:
            answered = (outcome for outcome, way in ways.items() if way.call("GET", "kv/read", None, token, PATIENCE_SECONDS)[0] == 200)
            answers.append(next(answered, "locked"))
            time.sleep(max(0.0, began + PERIOD_SECONDS - time.monotonic()))
        return answers

    with Writer(cluster) as writer, contextlib.ExitStack() as stalls, concurrent.futures.ThreadPoolExecutor() as pool:
        until("the client to write", lambda: writer.resumed_after(0))
        for name in cluster.servers():
            stalls.enter_context(hanging.frozen_disk(cluster, name))
        reads = [answer for answers in pool.map(read, outage.SERVICES) for answer in answers]
    spread.wait_whole(cluster)
    return reads, len(writer.lost())


def requests_at_rest(cluster: Cluster, seconds: int = REST_SECONDS) -> tuple[int, int]:
    """Those of the servers' pods, and those of the operators."""
    time.sleep(SETTLE_SECONDS)
    since = audit.mark()
    time.sleep(seconds)
    account = f"system:serviceaccount:{cluster.namespace}:{cluster.pods()[0]['spec']['serviceAccountName']}"
    return len(audit.requests(since, account)), len(audit.requests(since))


def play(table: Table, cluster: Cluster, store: backing_up.ObjectStore) -> None:
    def worst(what: str, runs: list[Run], figure: Callable[[Run], float], at_most: float) -> None:
        table.add(what, max(map(figure, runs)), "s", at_most, "the worst of: " + ", ".join(f"{run.name} {figure(run):.1f}" for run in runs))

    of_servers, of_operators = requests_at_rest(cluster)
    failures = {"dead": Node.kill, "cut off": Node.cut_off}
    alone = [leader_fails(cluster, name, fail, workers.spare_operator) for name, fail in failures.items()]
    both = [leader_fails(cluster, f"{name} with the operator", fail, workers.move_operator) for name, fail in failures.items()]
    follower, backup_seconds = follower_dies_with_a_backup(cluster, store)
    every = [*alone, *both, follower]
    worst(WORKERS_ROW, alone + both, lambda run: run.active, 5)
    worst("any server's node fails -> the last failed write at -public", every, lambda run: run.public, 15)
    worst("a server's node fails -> the cluster is not Ready", [*alone, follower], lambda run: run.not_ready, 20)
    worst("... with the operator on that node", both, lambda run: run.not_ready, 40)
    table.add("the node of a backup's Job dies -> a good backup", backup_seconds, "s", 180)
    reads, lost = disks_stall(cluster)
    failed = reads.count("failed") + reads.count("locked")
    table.add(f"all disks stall for {STALL_SECONDS} s: failed reads at both Services", failed, "", 0, f"of {len(reads)}")
    table.add("... of these, answered at the leader's own address", reads.count("failed"), "", 0)
    table.add("acknowledged writes lost in all of these", lost + sum(run.lost for run in every), "", 0)
    table.add("API requests of the servers' pods at rest", of_servers, "", 0, f"in {REST_SECONDS} s; the operators: {of_operators}")


def measure(table: Table) -> None:
    namespace = f"bench-dead-node-{uuid.uuid4().hex[:5]}"
    cluster = Cluster(namespace, "vault")
    with backing_up.ObjectStore() as store, workers.running(), hanging.disks_on_node(cluster, 3) as disks:
        if store.lacks:
            raise AssertionError(store.lacks)
        installation.ensure_namespace(namespace)
        store.credentials(namespace)
        self_init.make_account(namespace)
        storage = {"size": "1Gi", "storageClassName": disks}
        cluster.create(3, deletionPolicy="DeleteAll", storage=storage, **spread.SPEC, **backing_up.spec(namespace, store))
        spread.wait_whole(cluster)
        play(table, cluster, store)
        cluster.delete()
        cluster.wait_gone()
        api.delete("Namespace", None, namespace)
