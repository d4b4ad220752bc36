"""Prints the seconds of a rolling upgrade with small data, with and without a rehearsal, as JSON. In the sandbox."""

import json
import time
from typing import Any

from dev.sandbox import world
from dev.stage.clients import from_vault
from dev.stage.clients.cluster import NEWER_VERSION, Cluster
from dev.stage.waiting import until


def upgrade_seconds(name: str, **spec: Any) -> float:
    cluster = Cluster("demo", name)
    cluster.create(3, deletionPolicy="DeleteAll", **spec).wait_running().wait_voters(3)
    cluster.wait_following()
    cluster.enable_store()
    began = time.monotonic()
    cluster.change(version=NEWER_VERSION)

    def is_over() -> bool:
        return bool(cluster.is_running() and cluster.status().get("currentVersion") == NEWER_VERSION)

    until(f"{cluster} to be upgraded", is_over, 600, 0.1, last=cluster.describe)
    seconds = time.monotonic() - began
    cluster.delete()
    cluster.wait_gone()
    return seconds


def main() -> None:
    with world.running(lambda: None), from_vault.enforced_policies():
        found = {"plain": upgrade_seconds("plain"), "rehearsed": upgrade_seconds("rehearsed", upgrade={"rehearsal": {}})}
    print(json.dumps(found), flush=True)


if __name__ == "__main__":
    main()
