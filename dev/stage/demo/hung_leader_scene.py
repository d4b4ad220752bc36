"""The scene in which a leader calls itself healthy and serves nobody, while a client writes."""

import contextlib
import time

from dev.stage.clients import hanging
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import Writer
from dev.stage.demo.scene_parts import POINT_SECONDS, nothing_lost, timed
from dev.stage.demo.screen import Screen
from dev.stage.waiting import until


def _hang(screen: Screen, cluster: Cluster, of_disk: bool) -> float:
    """The longest gap between two writes."""
    screen.step(f"Create OpenBaoCluster {cluster} with 3 servers and an audit file")
    began = time.monotonic()
    cluster.create(audit=[hanging.AUDIT_DEVICE]).wait_running(300)
    cluster.wait_voters(3)
    cluster.wait_following()
    screen.finished(f"created: 3/3 servers Running after {timed(began)}")
    with Writer(cluster) as writer, contextlib.ExitStack() as trouble:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        leader = cluster.leader()
        what = "disk stops answering" if of_disk else "audit file becomes a pipe that nobody reads"
        screen.step(f"The leader is {leader}. Its {what}. Its heartbeats go on, so nobody holds an election")
        began = time.monotonic()
        trouble.enter_context(hanging.frozen_disk(cluster, leader) if of_disk else hanging.Collector(cluster, leader, 0))
        until("another leader", lambda: cluster.leader() not in (None, leader), last=cluster.describe)
        elected = time.monotonic()
        until("writes to go on", lambda: writer.writes_since(elected))
        gap: float = writer.gap_since(began)[0]
        screen.finished(f"{leader} was killed by the program in its pod: writes go on after {gap:.1f} s")
        screen.step("Read status")
        screen.finished(cluster.wait_condition("Degraded", "ServerNotServing", seconds=120)["message"])
        screen.step("Repair it")
        began = time.monotonic()
        trouble.close()
        cluster.wait_condition("Ready", "AsSpecified", seconds=180)
    screen.writer = None
    nothing_lost(writer)
    screen.finished(f"Ready again after {timed(began)}, 0 acknowledged writes lost")
    return gap


def hung_leader(screen: Screen, cluster: Cluster) -> dict[str, float]:
    gaps = {"audit_gap": _hang(screen, cluster, of_disk=False)}
    if not hanging.can_freeze_disks():
        screen.step("The same with a disk that hangs")
        screen.finished("left out: that takes the sandbox, root and a loop device")
        return gaps
    # No second leader of a cluster is killed within ten minutes.
    screen.cluster = Cluster(cluster.namespace, f"{cluster.name}-disk")
    hanging.use_disks(cluster.namespace)
    return gaps | {"disk_gap": _hang(screen, screen.cluster, of_disk=True)}
