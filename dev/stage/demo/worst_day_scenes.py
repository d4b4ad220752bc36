"""The scenes in which a quorum, or a whole site, is lost while a client writes.

Each gives its numbers back, which bench/measure/worst_day.py holds against their limits.
"""

import time
from typing import Any

from dev.sandbox import second_site
from dev.stage.clients import recovering, two_sites
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import Writer
from dev.stage.demo.scene_parts import POINT_SECONDS, nothing_lost, timed
from dev.stage.demo.screen import Screen
from dev.stage.waiting import until

LAG_SAMPLES = 50


def _create(screen: Screen, cluster: Cluster) -> None:
    screen.step(f"Create OpenBaoCluster {cluster} with 3 servers")
    began = time.monotonic()
    cluster.create().wait_running(300)
    cluster.wait_voters(3)
    cluster.wait_following()
    screen.finished(f"created: 3/3 servers Running after {timed(began)}")


def _recover(screen: Screen, cluster: Cluster, writer: Writer) -> tuple[float, float]:
    """Seconds from the approval to the first write, and to three voters."""
    screen.step(f"kubectl baokeeper recover {cluster.name}: a pod reads each volume")
    found = recovering.survey(cluster)
    screen.finished(f"surveyed: {recovering.describe_volumes(found)}")
    screen.step(f"A person types the nonce, and so approves {found['proposed']}")
    time.sleep(POINT_SECONDS)
    began = time.monotonic()
    recovering.approve(cluster)
    until("writes to go on", lambda: writer.writes_since(began), last=lambda: recovering.status(cluster))
    to_writes = time.monotonic() - began
    cluster.wait_voters(3)
    to_voters = time.monotonic() - began
    recovering.wait_over(cluster)
    return to_writes, to_voters


def quorum(screen: Screen, cluster: Cluster) -> dict[str, float]:
    _create(screen, cluster)
    with Writer(cluster) as writer:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        leader = cluster.leader()
        lost = sorted([leader, next(name for name in cluster.servers() if name != leader)])
        screen.step(f"Disaster: {' and '.join(lost)} die, the leader among them, and their volumes are gone")
        recovering.lose_volumes(cluster, *lost)
        time.sleep(POINT_SECONDS)
        screen.finished("two of three volumes lost: nobody leads, and every write fails")
        to_writes, to_voters = _recover(screen, cluster, writer)
    screen.writer = None
    nothing_lost(writer)
    screen.finished(
        f"recovered: writes {to_writes:.1f} s after the approval, three voters after {to_voters:.1f} s, "
        "0 acknowledged writes lost; the old volume is kept"
    )
    return {"to_writes": to_writes, "to_voters": to_voters}


def _switch(screen: Screen, sites: Any, primary: Cluster, standby: Cluster) -> float:
    """The longest gap between two writes."""
    screen.cluster = standby
    with Writer(sites) as writer:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        screen.step(f"kubectl baokeeper switch-over {standby.name}")
        began = time.monotonic()
        two_sites.ask(standby, "switch-over")
        two_sites.wait_role(standby, "Leading")
        took = timed(began)
        two_sites.wait_role(primary, "Following")
        until("writes to go on", lambda: writer.resumed_after(began), 60)
        gap: float = writer.gap_since(began)[0]
    screen.writer, sites.serving = None, standby
    nothing_lost(writer)
    screen.finished(f"{standby.name} is the primary after {took}: longest gap {gap:.2f} s, 0 acknowledged writes lost")
    return gap


def _promote(screen: Screen, site: second_site.Site, primary: Cluster, standby: Cluster) -> float:
    """Seconds from the approval to the first write."""
    screen.cluster = standby
    screen.step("Disaster: the link is cut, and for all that the standby knows the primary is gone")
    site.link.cut = True
    two_sites.wait_role(standby, "PrimaryUnreachable")
    screen.finished("the standby reports it, and promotes nothing by itself")
    with Writer(two_sites.EitherSite(standby), mounted=True) as writer:
        screen.writer = writer
        to_writes, to_voters = _recover(screen, standby, writer)
    screen.writer = None
    screen.finished(f"promoted: writes {to_writes:.1f} s after the approval, three voters after {to_voters:.1f} s")
    screen.cluster = primary
    screen.step("The link is back, and the old primary has gone on by itself")
    site.link.cut = False
    two_sites.wait_role(primary, "SitesDiverged")
    screen.step(f"kubectl baokeeper rejoin {primary.name}")
    began = time.monotonic()
    two_sites.ask(primary, "rejoin")
    two_sites.wait_role(primary, "Following")
    nothing_lost(writer)
    screen.finished(f"{primary.name} follows as the standby after {timed(began)}; its old volumes are kept")
    return to_writes


def standby(screen: Screen, cluster: Cluster) -> dict[str, float]:
    _create(screen, cluster)
    screen.step("Start a second Kubernetes with its own operator, 80 ms away, and create a standby there")
    site = screen.beside.enter_context(second_site.running())
    began = time.monotonic()
    other = two_sites.add_standby(cluster, Cluster(cluster.namespace, f"{cluster.name}-west"), site)
    two_sites.wait_role(cluster, "Leading")
    screen.finished(f"{other.name} follows with three servers and no vote after {timed(began)}")
    screen.step("Write 100 times a second, and read at the standby")
    lag, rate = two_sites.measure_lag(cluster, other, LAG_SAMPLES)
    screen.finished(f"the standby has a write after {lag:.2f} s (median), at {rate:.0f} writes a second")
    sites = two_sites.EitherSite(cluster, other)
    gap = max(_switch(screen, sites, cluster, other), _switch(screen, sites, other, cluster))
    return {"lag": lag, "rate": rate, "gap": gap, "to_writes": _promote(screen, site, cluster, other)}
