"""The scene in which the node of the leader and of the operator loses power, while clients write."""

import time

from dev.stage import workers
from dev.stage.clients import api, spread
from dev.stage.clients.cluster import Cluster, is_ready
from dev.stage.clients.outage import Outage
from dev.stage.demo.scene_parts import POINT_SECONDS, nothing_lost, timed
from dev.stage.demo.screen import Screen
from dev.stage.more_nodes import Node


def dead_node(screen: Screen, cluster: Cluster) -> None:
    """REQUIRES: the workers are up."""
    screen.step(f"Create OpenBaoCluster {cluster} with a server on each of three workers")
    began = time.monotonic()
    spread.wait_whole(cluster.create(**spread.SPEC))
    places = ", ".join(f"{pod['metadata']['name']} on {workers.node_of(pod).name}" for pod in cluster.pods())
    screen.finished(f"created after {timed(began)}: {places}")
    worker = workers.of_leader(cluster)
    screen.step(f"For the worst case, move the operator to the leader's node, {worker.name}")
    workers.move_operator(worker)
    screen.step(f"{worker.name} loses power, with the leader and the operator on it")
    time.sleep(POINT_SECONDS)
    with Outage(cluster, worker, Node.kill) as seen:
        screen.writer = seen.writers["-active"]
        seen.wait_served()
        noticed = "still calls the node Ready" if is_ready(api.get("Node", None, worker.name)) else "has noticed, too"
        screen.finished(f"{worker.name} died: the last write failed after {seen.last_failure('-active'):.1f} s; Kubernetes {noticed}")
        screen.step("Read status, which the second operator writes once it has the Lease")
        message = cluster.wait_condition("Degraded", "NodeNotResponding", seconds=120)["message"]
        screen.finished(f"not Ready after {seen.wait_not_ready():.1f} s: {message}")
        time.sleep(POINT_SECONDS)
        screen.step(f"{worker.name} boots again")
        began = time.monotonic()
        workers.bring_back(worker)
        spread.wait_whole(cluster)
    screen.writer = None
    nothing_lost(seen)
    screen.finished(f"{seen.server} votes and serves again after {timed(began)}, 0 acknowledged writes lost")
