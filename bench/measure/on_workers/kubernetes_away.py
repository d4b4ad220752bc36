"""kubernetes-away: the leader is lost while the API server or DNS is away; what clients and status show.

One cluster lives through everything. Kubernetes returns as soon as there is nothing more to measure.
"""

import time
import uuid
from collections.abc import Callable, Sequence

from bench.measure.on_workers.dead_node import requests_at_rest
from bench.measure.table import Table
from dev.stage import control_plane, installation, workers
from dev.stage.clients import api, elections, spread
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.elections import PATIENCE_SECONDS, Known, crashes, crashes_again, steps_down
from dev.stage.control_plane import API_REFUSES, API_SILENT, DNS_SILENT, Fault
from dev.stage.waiting import until

REST_SECONDS = 30
Loss = Callable[[Known, str], None]
WORDS: dict[Loss, str] = {crashes: "crash", crashes_again: "second crash", steps_down: "step-down"}


class Run:
    def __init__(self, cluster: Cluster) -> None:
        self._cluster, self._known = cluster, Known(cluster)
        self._running = self._known.processes()
        self._crashed: set[str] = set()
        # Seconds, by the name of the case.
        self.own_address: dict[str, float] = {}
        self.active: dict[str, float] = {}
        self.ready_without_leader: dict[str, float] = {}
        self.lost: list[str] = []
        self.restarted: list[str] = []

    def count_restarts(self) -> None:
        """As late as possible after the return of Kubernetes."""
        self.restarted += self._known.restarted(self._running)
        self._known = Known(self._cluster)
        self._running = self._known.processes()

    def _get_fresh_leader(self) -> None:
        """After a whole container's second crash the kubelet would wait ten seconds. A new pod starts afresh."""
        while (leader := until("a leader", self._cluster.leader)) in self._crashed:
            self._crashed.remove(leader)
            api.delete("Pod", self._cluster.namespace, leader)
            uid = self._known.pods[leader]["metadata"]["uid"]
            until(f"{leader} to be replaced", lambda: uid not in api.dump(self._cluster.pods()), every=0.5)
            spread.wait_whole(self._cluster)
            self._known = Known(self._cluster)

    def _elect(self, name: str, lose: Loss) -> elections.Election:
        seen, name = elections.elect(self._known, lose), f"{name} {WORDS[lose]}"
        self.own_address[name], self.active[name] = seen.own_address, seen.active
        if lose is crashes:
            self._crashed.add(seen.former)
        print(f"  {name}: {seen.own_address:.1f} s at a server, {seen.active:.1f} s at -active", flush=True)
        return seen

    def _wait_back(self, held: Sequence[elections.Election]) -> None:
        began = time.monotonic()
        self._known.wait_back()
        print(f"  whole again after {time.monotonic() - began:.0f} s", flush=True)
        self.lost += [write for seen in held for write in seen.lost()]

    def away(self, name: str, faults: Sequence[Fault], *losses: Loss) -> None:
        """Service -active goes on leading to the first leader."""
        self.count_restarts()
        if crashes in losses:
            self._get_fresh_leader()
        with control_plane.during(*faults):
            # Without a leader, the election before has missed its limit.
            held = [self._elect(name, lose) for lose in losses if lose is losses[0] or self._known.leader()]
            self._running = self._known.processes()
        # Nobody could take Ready away meanwhile.
        self.ready_without_leader[name] = max(self.ready_without_leader.get(name, 0), *(seen.own_address for seen in held))
        self._wait_back(held)

    def servers_cut_off(self) -> None:
        self.count_restarts()
        fault = control_plane.servers_cut_off(self._cluster.pods())
        with elections.ReadyWithoutLeader(self._known) as status, control_plane.during(fault):
            seen = self._elect("servers cut off", steps_down)
        self.ready_without_leader["servers cut off"] = status.longest()
        self._wait_back([seen])

    def nobody_can_lead(self) -> None:
        """No label changes either, so the operator has to ask."""
        self.count_restarts()
        pods = self._cluster.pods()
        faults = control_plane.servers_cut_off(pods), control_plane.raft_blocked(pods)
        with elections.ReadyWithoutLeader(self._known) as status, control_plane.during(*faults):
            status.wait_not_ready()
        self.ready_without_leader["servers cut off and Raft blocked"] = status.longest()
        self._wait_back([])


def play(table: Table, cluster: Cluster) -> None:
    def worst(what: str, figures: dict[str, float], at_most: float) -> None:
        listed = ", ".join(f"{name} {'over ' * (seconds >= PATIENCE_SECONDS)}{seconds:.1f}" for name, seconds in figures.items())
        table.add(what, max(figures.values()), "s", at_most, f"the worst of: {listed}")

    run = Run(cluster)
    run.nobody_can_lead()
    run.servers_cut_off()
    for name, fault in (("silent", API_SILENT), ("refusing", API_REFUSES)):
        run.away(name, [fault], crashes, crashes_again)
        run.away(name, [fault], steps_down)
    run.away("silent without DNS", [API_SILENT, DNS_SILENT], crashes, steps_down)
    of_servers, of_operators = requests_at_rest(cluster, REST_SECONDS)
    run.count_restarts()
    worst("API server away, the leader is lost -> a server takes writes", run.own_address, 5)
    worst("... -> writes again at -active", run.active, 20)
    worst("the longest stretch under Ready in which no server leads", run.ready_without_leader, 20)
    table.add("acknowledged writes lost in all of these", len(run.lost), "", 0)
    table.add("servers restarted or replaced after Kubernetes has returned", len(run.restarted), "", 0, ", ".join(run.restarted))
    table.add("API requests of the servers' pods at rest, afterwards", of_servers, "", 0, f"in {REST_SECONDS} s; the operators: {of_operators}")


def measure(table: Table) -> None:
    namespace = f"bench-kubernetes-away-{uuid.uuid4().hex[:5]}"
    cluster = Cluster(namespace, "vault")
    with workers.running():
        installation.ensure_namespace(namespace)
        cluster.create(3, deletionPolicy="DeleteAll", **spread.SPEC)
        spread.wait_whole(cluster)
        play(table, cluster)
        cluster.delete()
        cluster.wait_gone()
        api.delete("Namespace", None, namespace)
