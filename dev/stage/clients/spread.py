"""A cluster with one server on each worker, and where its Services lead."""

from typing import Any

from dev.stage import workers
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.more_nodes import Node
from dev.stage.waiting import until

SPEC: dict[str, Any] = {"scheduling": {"spread": {"nodes": "Required"}}, "service": {"type": "ClusterIP"}}


def endpoints(namespace: str, service: str) -> set[str]:
    """The pods that get its new connections."""
    slices = api.items("EndpointSlice", namespace, f"kubernetes.io/service-name={service}")
    return {one["targetRef"]["name"] for part in slices for one in part["endpoints"] or [] if one["conditions"]["ready"]}


def server_on(cluster: Cluster, worker: Node) -> str:
    (name,) = (pod["metadata"]["name"] for pod in cluster.pods() if workers.node_of(pod) == worker)
    return str(name)


def wait_whole(cluster: Cluster, seconds: float = 420) -> None:
    """Until it is Ready, and each of its three servers votes, follows and is in the right Services."""

    def served() -> list[set[str]]:
        return [endpoints(cluster.namespace, cluster.name + suffix) for suffix in ("-public", "-active")]

    def so() -> bool:
        is_ready = cluster.is_running() and cluster.condition("Ready").get("status") == "True"
        return bool(is_ready and served() == [set(cluster.servers()), {cluster.leader()}])

    until(f"{cluster} to be whole", so, seconds, 1, lambda: f"{cluster.condition('Ready')}; {cluster.describe()}; Services: {served()}")
    cluster.wait_voters(3)
    cluster.wait_following()
