"""access: how soon an OpenBaoAccess works, and what 1,000 of them cost, with three real servers in the sandbox.

As a program it plays that once, and prints the numbers as JSON in its last line.
"""

import concurrent.futures
import json
import statistics
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from bench.measure import scale
from bench.measure.table import Table
from dev.sandbox import space, world
from dev.stage import node
from dev.stage.clients import accesses, api
from dev.stage.clients.accesses import Access
from dev.stage.clients.cluster import Cluster
from dev.stage.services import sandbox
from dev.stage.waiting import until

SINGLE_RUNS, COMPARISONS = 7, 3
NAMESPACES, IN_EACH, AT_ONCE = 100, 10, 16
ACCOUNT, PASSWORD = "app", "measured"
ALLOWED = {"example.org/tenant": "true"}
SETTLE_SECONDS = 20  # spare memory goes back once nothing has happened for some seconds


def _time_to_read(access: Access) -> float:
    # A pod has its token before anybody asks for access.
    jwt = api.service_account_token(access.namespace, ACCOUNT, accesses.AUDIENCE)
    began = time.monotonic()
    access.apply(ACCOUNT, read=["db"])
    application = access.application()
    until(f"a login by {access}", lambda: application.log_in(jwt) == 200, 60, 0.005, last=access.describe)
    until(f"a read by {access}", lambda: application.read("db")[1] == PASSWORD, 60, 0.005, last=access.describe)
    took = time.monotonic() - began
    application.log_out()  # or the end of its lease would be a write later on
    access.wait_ready()
    access.remove()
    return took


def _time_to_ready(many: list[Access]) -> float:
    def ready(namespace: str) -> bool:
        listed = api.items(Access.kind, namespace)
        return sum(accesses.readiness(one).get("status") == "True" for one in listed) == IN_EACH

    began = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        list(pool.map(lambda access: access.apply(ACCOUNT, read=["db", f"{access.name}/*"]), many))
    # One namespace at a time: lists of all would take the cores from what is measured.
    for first in many[::IN_EACH]:
        until(f"the accesses of {first.namespace}", lambda one=first: ready(one.namespace), 600, 0.1, last=first.describe)
    return time.monotonic() - began


def _time_to_compare(cluster: Cluster, access: Access) -> float:
    """A comparison that finds nothing leaves no trace. So one that finds a changed policy shows how long they take."""
    settings, token = access.application().settings, cluster.token()
    role = accesses.must(cluster, token, "GET", f"auth/{settings['mount']}/role/{settings['role']}")
    name = next(one for one in role["data"]["token_policies"] if one != "default")
    declared = accesses.policy_text(cluster, token, name)
    accesses.must(cluster, token, "PUT", f"sys/policies/acl/{name}", {"policy": "# changed by hand"})
    began = time.monotonic()
    cluster.touch()
    until(f"policy {name} to be put right", lambda: accesses.policy_text(cluster, token, name) == declared, 120, 0.1)
    return time.monotonic() - began


def _writes_of_a_comparison(cluster: Cluster, seconds: float) -> int:
    """Entries of Raft's log: every write is one, and so is a login."""
    leader = cluster.leader_endpoint()
    index = lambda: int(leader.call("GET", "sys/leader")[1]["raft_committed_index"])
    before = index()
    cluster.touch()
    time.sleep(seconds)
    return index() - before


def _settled_memory() -> tuple[float, float]:
    """The mean of a minute: each comparison brings pages of the program in, which go again."""
    time.sleep(SETTLE_SECONDS)
    samples = []
    for _ in range(60):
        samples.append(node.resident_kib(world.operator_process()))
        time.sleep(1)
    return statistics.mean(one[0] for one in samples), statistics.mean(one[1] for one in samples)


def _play(cluster: Cluster) -> dict[str, Any]:
    names = [f"tenant-{number:03}" for number in range(NAMESPACES)]
    for name in names:
        accesses.make_tenant(name, ACCOUNT, ALLOWED)
    cluster.create(3, management=accesses.management(namespaceSelector={"matchLabels": ALLOWED})).wait_running()
    cluster.wait_voters(3)
    kept = accesses.keep_password(cluster.namespace, "db", PASSWORD)
    configuration = accesses.Configuration(cluster)
    writes = [{"path": f"secret/data/{name}/db", "dataFrom": kept} for name in names[:SINGLE_RUNS]]
    configuration.apply(mounts=[accesses.KV_MOUNT], writes=writes)
    configuration.wait_ready()
    single = [_time_to_read(Access(cluster, name, "single")) for name in names[:SINGLE_RUNS]]

    cluster.touch()  # so that the code of a full pass is resident both times
    before = _settled_memory()
    many = [Access(cluster, name, f"app-{number}") for name in names for number in range(IN_EACH)]
    all_ready = _time_to_ready(many)
    comparison = _time_to_compare(cluster, many[-1])
    time.sleep(SETTLE_SECONDS)
    window = 3 * comparison + 10
    written = [_writes_of_a_comparison(cluster, window) for _ in range(COMPARISONS)]
    added = [(now - then) / 1024 for now, then in zip(_settled_memory(), before)]
    return {"single": single, "all_ready": all_ready, "comparison": comparison, "window": window, "written": written, "added": added}


def _run() -> dict[str, Any]:
    """With the operator that ships, because its memory has a limit."""
    with scale.shipped_operator() as environment:
        command = [sys.executable, "-B", __file__]
        done = subprocess.run(command, env=environment, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        raise AssertionError(f"the measurement stopped:\n{done.stdout}")
    numbers: dict[str, Any] = json.loads(done.stdout.splitlines()[-1])
    return numbers


def measure(table: Table) -> None:
    if space.lacks():
        print("  not measured: no sandbox here")
        return
    found = _run()
    single, written, (resident, anonymous) = found["single"], found["written"], found["added"]
    table.add("OpenBaoAccess applied -> logged in and read", statistics.median(single), "s", 1, f"median of {len(single)}")
    table.add("... the worst", max(single), "s", 1)
    many = f"{NAMESPACES * IN_EACH:,} accesses in {NAMESPACES} namespaces"
    table.add(f"{many}: until all are Ready", found["all_ready"], "s", 30)
    table.add("... a full comparison, until a changed policy is put right", found["comparison"], "s")
    # The median, because the server itself stores its count of encryptions every five minutes.
    each = f"{', '.join(map(str, written))}; {found['window']:.0f} s each"
    table.add("... writes to OpenBao at rest, with a full comparison", statistics.median(written), "", 0, each)
    table.add("... the operator's additional memory", resident, "MiB", 4, f"{anonymous:.1f} MiB of it anonymous")
    table.detail(**found)


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        sys.exit(world.play(world.inner_program(Path(__file__).resolve(), "--inside")) if world.prepare() else 1)
    with world.running(lambda: None):
        print(json.dumps(_play(Cluster(sandbox.NAMESPACE, "vault"))))
