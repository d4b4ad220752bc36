"""A replacement of volumes as a person follows it, and data that leaves something to win back."""

import concurrent.futures
from typing import Any

from dev.stage.clients import blue_green, hanging
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until

VALUE_BYTES = 500_000
FILES = ("vault.db", "raft/raft.db")


def last(cluster: Cluster) -> dict[str, Any]:
    found: dict[str, Any] = blue_green.status(cluster).get("replacement", {})
    return found


def wait_ended(cluster: Cluster, seconds: float = 420) -> dict[str, Any]:
    """Condition ReplacingVolumes, once the replacement that spec asks for has ended either way."""

    def ended() -> dict[str, Any] | None:
        generation = cluster.object()["metadata"]["generation"]
        found: dict[str, Any] = cluster.condition("ReplacingVolumes")
        is_over = found.get("status") == "False" and found.get("reason") != "ReplacementPending"
        return found if is_over and found.get("observedGeneration") == generation else None

    condition: dict[str, Any] = until(f"the replacement of {cluster} to end", ended, seconds, last=lambda: blue_green.describe(cluster))
    return condition


def wait_replaced(cluster: Cluster, seconds: float = 420) -> None:
    condition = wait_ended(cluster, seconds)
    if condition["reason"] != "VolumesReplaced":
        raise AssertionError(f"{condition['reason']}: {condition['message']}")
    cluster.wait_condition("Ready", "AsSpecified")


def serving_claims(cluster: Cluster) -> dict[str, dict[str, Any]]:
    """By the name of the pod."""
    claims = cluster.claims()
    return {name: claims[f"data-{name}"] for name in cluster.servers()}


def used_bytes(cluster: Cluster, pod: str) -> int:
    """What the server's two databases take on its volume."""
    volume = hanging.volume_of(cluster, pod)
    return sum((volume / name).stat().st_blocks * 512 for name in FILES)


def _send_all(cluster: Cluster, method: str, numbers: list[int], body: dict[str, str] | None) -> None:
    leader, token = cluster.leader_endpoint(), cluster.token()

    def send(number: int) -> None:
        status, answer = leader.call(method, f"kv/bulk-{number}", body, token, 60)
        if status != 204:
            raise AssertionError(f"{method} of value {number} gave {status}: {answer}")

    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        list(pool.map(send, numbers))


def write_bulk(cluster: Cluster, total_bytes: int) -> int:
    """Gives the number of values."""
    cluster.enable_store()
    count = total_bytes // VALUE_BYTES
    _send_all(cluster, "PUT", list(range(count)), {"value": "x" * VALUE_BYTES})
    return count


def delete_nine_tenths(cluster: Cluster, count: int) -> None:
    _send_all(cluster, "DELETE", [number for number in range(count) if number % 10], None)
