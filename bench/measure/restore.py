"""restore: a small snapshot back into a cluster on the real node, from the request to healthy voters."""

import statistics
import time

from dev.stage import installation
from dev.stage.clients import api, audit, backing_up, one_secret, plugin, restoring, self_init
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

NAMESPACE = "bench-restore"
RUNS = 3
SECRET = "secret/data/db"


def _write_secret(cluster: Cluster, password: str) -> bool:
    body = {"data": {"password": password}}
    return bool(cluster.leader_endpoint().call("POST", SECRET, body, cluster.token())[0] == 200)


def _one_secret(cluster: Cluster) -> float:
    """Seconds of the whole command."""
    until("the secret to be changed", lambda: _write_secret(cluster, "new"), 30)
    began = time.monotonic()
    done = one_secret.Person(cluster, cluster.token()).restore("--path", "secret/db", "--yes")
    seconds = time.monotonic() - began
    if "is back" not in done.stdout:
        raise RuntimeError(done.stdout + done.stderr)
    until("the copy to be gone", lambda: not one_secret.left(cluster), 120)
    return seconds


def backed_up(store):
    """A cluster, and the key of its snapshot. The login is older than that, so that it lives on."""
    installation.ensure_namespace(NAMESPACE)
    store.credentials(NAMESPACE)
    self_init.make_account(NAMESPACE)
    cluster = Cluster(NAMESPACE, "vault")
    cluster.create(3, deletionPolicy="DeleteAll", **backing_up.spec(NAMESPACE, store))
    cluster.wait_running()
    cluster.wait_voters(3)
    cluster.wait_following()
    cluster.leader_endpoint().call("POST", "sys/mounts/secret", {"type": "kv-v2"}, cluster.token())
    until("the secret to be written", lambda: _write_secret(cluster, "old"), 30)
    backing_up.ask(cluster, "now")
    return cluster, backing_up.wait_good(cluster, 1)["lastBackupName"]


class Run:
    """One restore under a writer. It is over when the cluster is free again: by then every server
    was read as following the leader and as a voter."""

    def __init__(self, cluster, store, key, name):
        with Writer(cluster) as writer:
            time.sleep(1)
            since, began = audit.mark(), time.monotonic()
            restoring.create(cluster, name, store, key)
            restoring.wait_over(cluster, name)
            self.seconds = time.monotonic() - began
            until("writes to go on", lambda: writer.resumed_after(began), 60)
            self.gap, _failed = writer.gap_since(began)
        cluster.wait_voters(3, 5)
        self.sent, self.by_job = restoring.requests(since, cluster)


def remove(cluster):
    cluster.delete()
    cluster.wait_gone()
    until("its pods to be gone", lambda: not cluster.pods() and not cluster.claims())
    api.delete("Namespace", None, NAMESPACE, missing_ok=True)
    until("the namespace to be gone", lambda: not api.get("Namespace", None, NAMESPACE))


def measure(table):
    with backing_up.ObjectStore() as store:
        if store.lacks:
            print(f"  not measured: {store.lacks}")
            return
        plugin.build()
        cluster, key = backed_up(store)
        size = store.path(key).stat().st_size
        try:
            secrets = [_one_secret(cluster) for _ in range(RUNS)]
            runs = [Run(cluster, store, key, f"undo-{number}") for number in range(RUNS)]
        finally:
            remove(cluster)
    seconds = statistics.median(run.seconds for run in runs)
    words = f"median of {RUNS}, {size / 1000:.0f} kB"
    table.add("small restore, request to healthy voters", seconds, "s", 60, words)
    gap = statistics.median(run.gap for run in runs)
    table.add("... longest gap of a 20 ms writer at -active", gap, "s")
    most = max(len(run.sent) for run in runs)
    table.add("... API requests", most, "", None, "the most of any run")
    table.add("... of the Job", max(len(run.by_job) for run in runs))
    table.add("one secret back, the whole command", statistics.median(secrets), "s", 30, words)
    table.detail(
        seconds=[run.seconds for run in runs],
        gaps=[run.gap for run in runs],
        requests=audit.table(runs[-1].sent),
    )
