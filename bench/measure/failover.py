"""failover: the leader's pod killed hard; how long a client that writes every 20 ms cannot."""

import statistics
import time

from dev.stage import installation
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

NAMESPACE = "bench-failover"
RUNS = 5


def once(cluster):
    """(gap at -active, gap at -public) in seconds."""
    cluster.wait_voters(3)
    cluster.wait_following()
    pod = api.get("Pod", NAMESPACE, until("a leader", cluster.leader, 60))
    with Writer(cluster, "-active") as active, Writer(cluster, "-public") as public:
        time.sleep(1)
        began = time.monotonic()
        cluster.kill_pod(pod)
        for writer in (active, public):
            until("writes to go on", lambda w=writer: w.resumed_after(began), 120)
        gaps = active.gap_since(began)[0], public.gap_since(began)[0]
    cluster.wait_restarted(pod)
    return gaps


def measure(table):
    installation.ensure_namespace(NAMESPACE)
    cluster = Cluster(NAMESPACE, "vault")
    cluster.create(3, deletionPolicy="DeleteAll", service={"type": "ClusterIP"}).wait_running()
    try:
        gaps = [once(cluster) for _ in range(RUNS)]
    finally:
        cluster.delete()
        cluster.wait_gone()
        api.delete("Namespace", None, NAMESPACE)
    at_active, at_public = zip(*gaps)
    words = f"median of {RUNS}; " + ", ".join(f"{gap:.1f}" for gap in sorted(at_active))
    table.add(
        "leader killed hard -> writes again at -active",
        statistics.median(at_active),
        "s",
        3.5,
        words,
    )
    words = ", ".join(f"{gap:.1f}" for gap in sorted(at_public))
    table.add(
        "leader killed hard -> writes again at -public",
        statistics.median(at_public),
        "s",
        3.5,
        words,
    )
