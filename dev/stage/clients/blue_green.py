"""A blue-green upgrade as a person follows it: phases, both colours, who votes and how far they are."""

from dev.stage.clients.cluster import is_ready
from dev.stage.clients.operation import Operation

SPEC = {"strategy": "BlueGreen"}
UPGRADE = Operation("blueGreen")
status, phase, ask, describe = UPGRADE.status, UPGRADE.phase, UPGRADE.ask, UPGRADE.describe
wait_phase, wait_waiting, Following = UPGRADE.wait_phase, UPGRADE.wait_waiting, UPGRADE.following


def revision_of(name, cluster):
    """Of a pod: what stands between the cluster's name and the ordinal, "" in the first set."""
    return name.removeprefix(cluster.name).rpartition("-")[0].removeprefix("-")


def colour_of(name, cluster, found):
    """Blue or Green, as status.blueGreen says. "" for the pods of neither."""
    revision = revision_of(name, cluster)
    if found.get("greenRevision") and revision == found["greenRevision"]:
        return "Green"
    return "Blue" if revision == found.get("blueRevision", "") or not revision else ""


def is_over(cluster):
    """No upgrade is under way, and nothing of one holds the cluster."""
    return phase(cluster) == "Idle" and "operationLock" not in cluster.status()


def is_alone(cluster, version):
    """One set of servers is there, and runs this version."""
    return (
        is_over(cluster)
        and cluster.status().get("currentVersion") == version
        and len(cluster.pods()) == cluster.object()["spec"]["replicas"]
    )


def is_at(cluster, version):
    return is_alone(cluster, version) and cluster.is_running()


def wait_at(cluster, version):
    UPGRADE.wait(cluster, f"be at {version} with Blue gone", lambda: is_at(cluster, version))


def wait_begun(cluster):
    UPGRADE.wait(cluster, "begin", lambda: phase(cluster) != "Idle", 60)


def wait_back(cluster, version):
    """Taken back: Idle, with the target that failed remembered, and only Blue's pods.

    The cluster is then Failed, because spec asks for more, unless a person wanted it so.
    """
    so = lambda: is_alone(cluster, version) and "failedTarget" in status(cluster)
    UPGRADE.wait(cluster, f"be back at {version}", so)


def mesh(cluster):
    """Pod -> (votes, entries behind the leader); None for what is not known."""
    votes, reached = cluster.peers(), {}
    for name, server in cluster.servers().items():
        answer = server.call("GET", "sys/leader", timeout=2)[1] or {}
        reached[name] = answer.get("raft_applied_index")
    top = max((index for index in reached.values() if index), default=0)
    return {
        name: (votes.get(name), top - index if index else None) for name, index in reached.items()
    }


def ready_by_colour(cluster):
    found, ready = status(cluster), {"Blue": 0, "Green": 0}
    for pod in cluster.pods():
        colour = colour_of(pod["metadata"]["name"], cluster, found)
        if colour and is_ready(pod):
            ready[colour] += 1
    return ready
