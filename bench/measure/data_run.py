"""One cluster with much data, in the sandbox: it is backed up, restored, emptied and given new volumes.

Each operation is also done by hand on the same servers, while the operator is paused. Prints JSON.

Only the servers' volumes are on the disk, and the snapshots are in memory. While the kernel flushes a snapshot to the
same disk, a read of the leader can wait for longer than its lease lasts, and it steps down.

usage: data_run.py MEBIBYTES LEASES
"""

import concurrent.futures
import http.client
import json
import os
import pathlib
import signal
import sys
import time
from collections.abc import Callable
from typing import Any

from dev.sandbox import world
from dev.stage import node
from dev.stage.clients import api, backing_up, openbao, replacing, restoring
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

NAMESPACE = "demo"
PATIENCE_SECONDS = 900
LOGIN_THREADS = 100  # Raft commits their writes together
PIECE = 1 << 20
STORE_BYTES = 4 << 30  # two snapshots, and the parts of the larger one
BY_HAND = pathlib.Path("/run/by-hand.snap")  # the sandbox has a tmpfs of its own there
MARK = "sys/policies/acl/mark"


def timed(what: str, work: Callable[[], Any]) -> float:
    began = time.monotonic()
    work()
    seconds = time.monotonic() - began
    print(f"  {what}: {seconds:.1f} s", file=sys.stderr, flush=True)
    return seconds


def make_leases(cluster: Cluster, count: int) -> None:
    leader, token = cluster.leader_endpoint(), cluster.token()

    def create(many: int) -> None:
        connection = leader.connect(60)
        for _ in range(many):
            body = {"ttl": "24h", "policies": ["default"]}
            status, answer = openbao.send(connection, "POST", "auth/token/create-orphan", body, token)
            if status != 200:
                raise RuntimeError(f"a token was refused with {status}: {answer}")
        connection.close()

    with concurrent.futures.ThreadPoolExecutor(LOGIN_THREADS) as pool:
        list(pool.map(create, [count // LOGIN_THREADS] * LOGIN_THREADS))


def wait_ready(cluster: Cluster) -> None:
    def is_ready() -> bool:
        ready = cluster.condition("Ready")
        return bool(ready.get("status") == "True" and cluster.is_running() and restoring.is_let_go(cluster))

    until(f"{cluster} to be Ready", is_ready, PATIENCE_SECONDS, 0.1, last=cluster.describe)


def download(cluster: Cluster, file: pathlib.Path) -> None:
    connection = cluster.leader_endpoint().connect(PATIENCE_SECONDS)
    connection.request("GET", "/v1/sys/storage/raft/snapshot", headers={"X-Vault-Token": cluster.token()})
    answer = connection.getresponse()
    with file.open("wb") as out:
        while piece := answer.read(PIECE):
            out.write(piece)
    connection.close()


def has_mark(cluster: Cluster, server: openbao.Endpoint, value: str) -> bool:
    """A policy, because a standby keeps those in a cache that a restore does not empty."""
    answer = server.call("GET", MARK, None, cluster.token())[1]
    return bool(api.at(answer, "data", "policy") == f"# {value}")


def mark(cluster: Cluster, value: str) -> None:
    def is_written() -> bool:
        return bool(cluster.leader_endpoint().call("PUT", MARK, {"policy": f"# {value}"}, cluster.token())[0] == 204)

    until("the mark to be written", is_written, PATIENCE_SECONDS)
    wait_marked(cluster, value)


def wait_marked(cluster: Cluster, value: str) -> None:
    def all_have_it() -> bool:
        servers = cluster.servers().values()
        return len(servers) == 3 and all(has_mark(cluster, server, value) for server in servers)

    until(f"all servers to serve mark {value}", all_have_it, PATIENCE_SECONDS, 0.1, last=cluster.describe)


def restart_if_stale(cluster: Cluster, name: str, server: openbao.Endpoint) -> None:
    """Only its process, so that the pod keeps its address and the leader finds it at once."""
    if not has_mark(cluster, server, "stored"):
        os.kill(node.server_process(api.get("Pod", cluster.namespace, name)), signal.SIGTERM)
        until(f"{name} to serve", lambda: has_mark(cluster, server, "stored"), PATIENCE_SECONDS, 0.1)
        cluster.wait_following(PATIENCE_SECONDS)


def renew_standbys(cluster: Cluster) -> None:
    """The kubelet delays the second restart of a container, which would slow the restore by hand."""
    for pod in cluster.pods():
        name = pod["metadata"]["name"]
        if name in cluster.servers() and name != cluster.leader():
            cluster.kill_pod(pod)
            cluster.wait_restarted(pod, PATIENCE_SECONDS)
            cluster.wait_following(PATIENCE_SECONDS)


def restore_by_hand(cluster: Cluster, file: pathlib.Path) -> None:
    """From a file beside the leader, until all servers answer with its data."""
    leader = cluster.leader_endpoint()
    connection: http.client.HTTPConnection = leader.connect(PATIENCE_SECONDS)
    connection.blocksize = PIECE
    headers = {"X-Vault-Token": cluster.token(), "Content-Length": str(file.stat().st_size)}
    with file.open("rb") as content:
        connection.request("POST", "/v1/sys/storage/raft/snapshot", content, headers)
    if (status := connection.getresponse().status) != 204:
        raise RuntimeError(f"the restore was refused with {status}")
    until("the leader to serve", lambda: has_mark(cluster, leader, "stored"), PATIENCE_SECONDS, 0.1)
    cluster.wait_following(PATIENCE_SECONDS)
    for name, server in cluster.servers().items():
        restart_if_stale(cluster, name, server)


def back_up(cluster: Cluster, count: int) -> str:
    backing_up.ask(cluster, f"number-{count}")

    def has_ended() -> bool:
        found = backing_up.status(cluster)
        return bool(found.get("consecutiveFailures") or found.get("successfulBackups", 0) >= count)

    until("the backup to end", has_ended, PATIENCE_SECONDS, 0.02)
    if (found := backing_up.status(cluster)).get("consecutiveFailures"):  # the operator does not try again
        raise RuntimeError(f"the backup has failed: {found}")
    return str(backing_up.wait_good(cluster, count, PATIENCE_SECONDS)["lastBackupName"])


def restore(cluster: Cluster, store: backing_up.ObjectStore, key: str) -> None:
    restoring.create(cluster, "undo", store, key)
    restoring.wait_over(cluster, "undo", seconds=PATIENCE_SECONDS)
    wait_ready(cluster)
    wait_marked(cluster, "stored")


def size_after_fresh_restore(cluster: Cluster, store: backing_up.ObjectStore, key: str) -> int:
    copy = Cluster(NAMESPACE, "fresh")
    restoring.copy_seal_key(cluster, copy)
    restoring.create_fresh(copy, "fresh", store, key, "Retain")
    until("the fresh restore", lambda: restoring.status(copy, "fresh").get("phase") in restoring.OVER, PATIENCE_SECONDS)
    if (found := restoring.status(copy, "fresh"))["phase"] != "Completed":
        raise RuntimeError(f"the fresh restore has not completed: {found}")
    size = replacing.used_bytes(copy, "fresh-0")
    copy.change(deletionPolicy="DeleteAll")
    copy.delete()
    return size


def replace(cluster: Cluster) -> dict[str, float]:
    with Writer(cluster) as writer:
        until("the first writes", lambda: writer.writes_since(0) > 10)
        began = time.monotonic()
        cluster.change(storage={"storageClassName": "fast"})
        seconds = timed("replacement", lambda: replacing.wait_replaced(cluster, PATIENCE_SECONDS))
        gap = writer.gap_since(began)[0]
    size = max(replacing.used_bytes(cluster, name) for name in cluster.servers())
    return {"replace": seconds, "gap": gap, "lost": len(writer.lost()), "replaced_bytes": size}


def step_down_by_hand(cluster: Cluster) -> float:
    """The writer's gap. No replacement can do without one change of the leader."""
    cluster.wait_following(PATIENCE_SECONDS)
    before = cluster.leader()
    with Writer(cluster, mounted=True) as writer:
        until("the first writes", lambda: writer.writes_since(0) > 10)
        began = time.monotonic()
        if (status := cluster.leader_endpoint().call("PUT", "sys/step-down", None, cluster.token())[0]) != 204:
            raise RuntimeError(f"the step-down was refused with {status}")
        until("another leader", lambda: cluster.leader() not in (before, None), PATIENCE_SECONDS)
        led = time.monotonic()
        until("writes to go on", lambda: writer.resumed_after(led), PATIENCE_SECONDS)
        return float(writer.gap_since(began)[0])


def main(mebibytes: int, leases: int) -> None:
    cluster, file = Cluster(NAMESPACE, "vault"), BY_HAND
    found: dict[str, float] = {}
    with world.running(lambda: None), backing_up.ObjectStore(STORE_BYTES) as store:
        store.credentials(NAMESPACE)
        backup = {"schedule": backing_up.NIGHTLY, "target": store.target()}
        cluster.create(3, storage={"size": "20Gi"}, backup=backup).wait_running().wait_voters(3)
        values = replacing.write_bulk(cluster, mebibytes << 20)
        timed("leases", lambda: make_leases(cluster, leases))
        mark(cluster, "stored")

        found["download"] = timed("download by hand", lambda: download(cluster, file))
        found["backup"] = timed("backup", lambda: back_up(cluster, 1))
        key = backing_up.status(cluster)["lastBackupName"]
        found["snapshot_bytes"] = store.path(key).stat().st_size

        mark(cluster, "later")
        found["restore"] = timed("restore", lambda: restore(cluster, store, key))
        renew_standbys(cluster)
        mark(cluster, "later")
        cluster.change(paused=True)
        cluster.wait_condition("Paused", "Paused")
        found["bare_restore"] = timed("restore by hand", lambda: restore_by_hand(cluster, file))
        file.unlink()
        cluster.change(paused=False)
        wait_ready(cluster)

        replacing.delete_nine_tenths(cluster, values)
        found["old_bytes"] = replacing.used_bytes(cluster, cluster.leader())
        found["fresh_bytes"] = size_after_fresh_restore(cluster, store, back_up(cluster, 2))
        found |= replace(cluster)
        found["bare_gap"] = step_down_by_hand(cluster)
    print(json.dumps(found), flush=True)


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
