"""revocation: one edit narrows 200 roles in a cluster with many tokens, with three real servers in the sandbox.

As a program it plays that once, and prints the numbers as JSON in its last line.
"""

import concurrent.futures
import http.client
import json
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from bench.measure import scale
from bench.measure.table import Table
from dev.sandbox import space, world
from dev.stage import node
from dev.stage.clients import accesses
from dev.stage.clients.cluster import Cluster
from dev.stage.services import sandbox
from dev.stage.waiting import until

Json = dict[str, Any]

ROLES, SIZES = 200, (20_000, 200_000)
LOOKUPS_AT_ONCE = 4  # as many as the operator makes
LOGINS_AT_ONCE = 48
EDIT_EVERY = 2  # seconds
POLICIES = [{"name": name, "rules": f'path "{name}/*" {{ capabilities = ["read"] }}'} for name in ("narrow", "wide")]


class Bare:
    """A client of the leader that keeps one connection for each of its threads."""

    def __init__(self, cluster: Cluster) -> None:
        self.leader, self.token, self.own = cluster.leader_endpoint(), cluster.token(), threading.local()

    def call(self, method: str, path: str, body: Json | None, token: str) -> tuple[int, bytes]:
        if not hasattr(self.own, "connection"):
            self.own.connection = http.client.HTTPConnection(self.leader.address)
            self.own.connection.sock = self.leader.open(300)
            self.own.connection.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.own.connection.request(method, f"/v1/{path}", json.dumps(body).encode() if body else None, {"X-Vault-Token": token})
        answer = self.own.connection.getresponse()
        return answer.status, answer.read()

    def works(self, token: str) -> bool:
        return self.call("GET", "auth/token/lookup-self", None, token)[0] != 403

    def ask(self, method: str, path: str, body: Json | None = None) -> Json:
        status, text = self.call(method, path, body, self.token)
        if status >= 300:
            raise AssertionError(f"{method} {path}: {status} {text!r}")
        parsed: Json = json.loads(text or "{}")
        return parsed


def _side_by_side(work: Callable[[Any], Any], all_of: Sequence[Any], at_once: int) -> None:
    def share(first: int) -> None:
        for one in all_of[first::at_once]:
            work(one)

    with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
        list(pool.map(share, range(at_once)))


def _time_to_look_all_up(cluster: Cluster) -> float:
    bare, began = Bare(cluster), time.monotonic()
    accessors = bare.ask("LIST", "auth/token/accessors")["data"]["keys"]
    _side_by_side(lambda one: bare.ask("POST", "auth/token/lookup-accessor", {"accessor": one}), accessors, LOOKUPS_AT_ONCE)
    return time.monotonic() - began


def _declare(roles: accesses.Configuration, *policies: str) -> None:
    writes = [{"path": f"auth/approle/role/app-{number}", "data": {"token_policies": policies, "token_ttl": "24h"}} for number in range(ROLES)]
    roles.apply(policies=POLICIES, mounts=[{"path": "auth/approle", "type": "approle"}], writes=writes)


def _log_in(cluster: Cluster, logins: list[Json], numbers: range) -> None:
    bare = Bare(cluster)
    _side_by_side(lambda number: bare.ask("POST", "auth/approle/login", logins[number % ROLES]), numbers, LOGINS_AT_ONCE)


def _narrow(cluster: Cluster, roles: accesses.Configuration, logins: list[Json]) -> Json:
    """Each role has one token with the policy that it loses. Another configuration is edited all the while."""
    _declare(roles, "narrow", "wide")
    roles.wait_ready()
    bare = Bare(cluster)
    wide = [bare.ask("POST", "auth/approle/login", one)["auth"]["client_token"] for one in logins]
    bare_seconds = _time_to_look_all_up(cluster)
    other = accesses.Configuration(cluster, "other")
    memory = [node.resident_kib(world.operator_process())[0]]
    edits: list[float] = []

    def edit_meanwhile() -> None:
        while not over.wait(EDIT_EVERY if edits else 0.5):
            edited = time.monotonic()
            other.apply(policies=[{"name": "other", "rules": f"# {edited}"}])
            until("the other edit", lambda: accesses.readiness(other.get()).get("status") == "True", 300, 0.05, last=other.describe)
            edits.append(time.monotonic() - edited)

    def all_have_ended() -> bool:
        memory.append(node.resident_kib(world.operator_process())[0])
        while wide and not bare.works(wide[-1]):
            wide.pop()
        return not wide

    over, began = threading.Event(), time.monotonic()
    _declare(roles, "narrow")
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        editing = pool.submit(edit_meanwhile)
        try:
            until("the wider tokens to end", all_have_ended, int(10 * bare_seconds), 0.25, last=roles.describe)
        finally:
            over.set()
        took = time.monotonic() - began
        editing.result()
    roles.wait_ready()
    return {"took": took, "ready": time.monotonic() - began, "bare": bare_seconds, "edit": max(edits), "edits": len(edits),
            "added": (max(memory) - memory[0]) / 1024}


def _play(cluster: Cluster, sizes: Sequence[int]) -> list[Json]:
    room = {"requests": {"memory": "256Mi"}, "limits": {"memory": "4Gi"}}
    cluster.create(3, management={"enabled": True}, resources=room).wait_running()
    cluster.wait_voters(3)
    roles = accesses.Configuration(cluster, "roles")
    _declare(roles, "narrow")
    roles.wait_ready()
    bare, paths = Bare(cluster), [f"auth/approle/role/app-{number}" for number in range(ROLES)]
    logins = [{"role_id": bare.ask("GET", f"{path}/role-id")["data"]["role_id"],
               "secret_id": bare.ask("POST", f"{path}/secret-id")["data"]["secret_id"]} for path in paths]
    found, made = [], 0
    for size in sizes:
        _log_in(cluster, logins, range(made, size))
        made = size
        found.append({"tokens": size, **_narrow(cluster, roles, logins)})
        if len(Bare(cluster).ask("LIST", "auth/token/accessors")["data"]["keys"]) < size:
            raise AssertionError("a token that was not wider has been revoked")
        print(found[-1], file=sys.stderr, flush=True)
    return found


def measure(table: Table) -> None:
    if space.lacks():
        print("  not measured: no sandbox here")
        return
    with scale.shipped_operator() as environment:  # because its memory has a limit
        done = subprocess.run([sys.executable, "-B", __file__], env=environment, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        raise AssertionError(f"the measurement stopped:\n{done.stdout}")
    runs = json.loads(done.stdout.splitlines()[-1])
    for run in runs:
        what = f"{run['tokens']:,} tokens, one edit narrows {ROLES} roles: until the wider tokens are revoked, times a bare client"
        table.add(what, run["took"] / run["bare"], "", 1.5, f"{run['took']:.1f} s and {run['bare']:.1f} s; Ready after {run['ready']:.1f} s")
        table.add("... the operator's additional memory", run["added"], "MiB", 16)
        table.add("... an edit of another configuration meanwhile", run["edit"], "s", 2, f"the worst of {run['edits']}")
    table.detail(runs=runs)


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        sys.exit(world.play(world.inner_program(Path(__file__).resolve(), *sys.argv[1:], "--inside")) if world.prepare() else 1)
    with world.running(lambda: None):
        print(json.dumps(_play(Cluster(sandbox.NAMESPACE, "vault"), [int(one) for one in sys.argv[1:-1]] or SIZES)))
