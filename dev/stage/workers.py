"""Three workers in three zones, which run everything but the control plane and DNS: the stage on which nodes fail.

Meanwhile the first node is cordoned, volumes are bound to a zone by default, and the operator has the chart's defaults.
REQUIRES: this process is in the cluster's network.
"""

import contextlib
import itertools
import subprocess
from collections.abc import Iterable, Iterator
from typing import Any

from dev.stage import control_plane, installation
from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION, Cluster
from dev.stage.more_nodes import Node, delete_orphans, nodes
from dev.stage.waiting import until

FIRST = Node("node")
ZONE = "topology.kubernetes.io/zone"
ZONES = ("a", "b", "c")
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


def cordon(worker: Node, cordoned: bool = True) -> None:
    api.merge("Node", None, worker.name, {"spec": {"unschedulable": cordoned}})


@contextlib.contextmanager
def only(allowed: Iterable[Node]) -> Iterator[None]:
    """New pods go to these workers meanwhile."""
    with contextlib.ExitStack() as stack:
        for other in set(nodes()) - set(allowed):
            cordon(other)
            stack.callback(cordon, other, False)
        yield


@contextlib.contextmanager
def outside() -> Iterator[None]:
    """New pods go to the first node meanwhile, which does not fail. Their volumes need the class `local`."""
    with only([]):
        cordon(FIRST, False)
        try:
            yield
        finally:
            cordon(FIRST)


def _set_default_class(wanted: str) -> None:
    for name in ("local", "zonal"):
        default = {"storageclass.kubernetes.io/is-default-class": str(name == wanted).lower()}
        api.merge("StorageClass", None, name, {"metadata": {"annotations": default}})


def add(zone: str) -> Node:
    """A new worker, not Ready yet. No pod or volume of an earlier worker refers to its name."""
    used = api.dump([one["spec"] for kind in ("Pod", "PersistentVolume") for one in api.items(kind)])
    candidates = (Node(f"worker-{zone}{number}") for number in itertools.count(1))
    worker = next(one for one in candidates if one not in nodes() and f'"{one.name}"' not in used)
    servers = [f"docker.io/openbao/openbao:{tag}" for tag in (OLDER_VERSION, VERSION, NEWER_VERSION)]
    worker.add({ZONE: zone}, [installation.image(), *servers])
    return worker


def replace(worker: Node) -> Node:
    """As a cloud's group of nodes does it: the Node is deleted, and one with another name comes in its zone."""
    worker.kill()
    new = add(worker.labels[ZONE])
    worker.remove()
    new.wait_ready()
    return new


def drain(worker: Node, seconds: int = 600) -> subprocess.Popen[bytes]:
    """Starts `kubectl drain`, without --force."""
    return subprocess.Popen(["kubectl", "drain", worker.name, "--ignore-daemonsets", "--delete-emptydir-data", f"--timeout={seconds}s"])


def bring_back(worker: Node) -> None:
    """Whatever happened to it, it takes pods again."""
    if OUT_OF_SERVICE in api.dump(api.at(api.get("Node", None, worker.name), "spec")):
        subprocess.run(["kubectl", "taint", "node", worker.name, f"{OUT_OF_SERVICE}-"], check=True)
    worker.bring_back()
    cordon(worker, False)


def repair() -> None:
    """Afterwards everybody reaches the API server and DNS, each zone has a worker, and all workers take pods."""
    control_plane.mend()
    for zone in sorted(set(ZONES) - {worker.labels[ZONE] for worker in nodes()}):
        add(zone)
    for worker in nodes():
        bring_back(worker)
    delete_orphans()


def up() -> None:
    repair()
    cordon(FIRST)
    _set_default_class("zonal")
    for pod in installation.pods():
        if node_of(pod) == FIRST:
            api.delete("Pod", installation.NAMESPACE, pod["metadata"]["name"], missing_ok=True)
    installation.install()


def down() -> None:
    cordon(FIRST, False)
    _set_default_class("local")
    for worker in nodes():
        worker.remove_with_pods()
    installation.wait_ready()


@contextlib.contextmanager
def running(keep: bool = False) -> Iterator[None]:
    """Workers that were up before stay up."""
    keep = keep or bool(nodes())
    try:
        up()
        yield
    finally:
        repair() if keep else down()


def node_of(pod: dict[str, Any]) -> Node:
    return Node(pod["spec"].get("nodeName", ""))


def of_leader(cluster: Cluster) -> Node:
    return node_of(api.get("Pod", cluster.namespace, until(f"a leader in {cluster}", cluster.leader, 60, 0.2)))


def other_than(*these: Node) -> Node:
    return next(worker for worker in nodes() if worker not in these)


def of_operator() -> Node:
    """Where the operator that holds the Lease runs."""
    return node_of(until("an operator that leads", installation.leader_pod, 60, 0.2))


def move_operator(worker: Node) -> None:
    """Afterwards the operator that holds the Lease runs there, and the scheduler has placed the others."""
    installation.wait_ready()
    if of_operator() != worker:
        with installation.away(), only([worker]):
            installation.scale(1)
            installation.wait_ready()


def spare_operator(worker: Node) -> None:
    """Afterwards the operator that holds the Lease runs elsewhere."""
    installation.wait_ready()
    if of_operator() == worker:
        move_operator(other_than(worker))
