"""What clients and status show while a worker is away, for stories, the benchmark and the demo."""

import contextlib
import time
from collections.abc import Callable
from typing import Any

from dev.stage.clients import api, spread
from dev.stage.clients.cluster import CLUSTER_LABEL, Cluster
from dev.stage.clients.watching import Watch
from dev.stage.clients.writer import Writer
from dev.stage.more_nodes import Node
from dev.stage.waiting import until

SERVICES = ("-active", "-public")
QUIET_SECONDS = 5


class Outage(contextlib.ExitStack):
    """A client writes through each Service. The worker fails on entering, and stays away after the exit."""

    def __init__(self, cluster: Cluster, worker: Node, fail: Callable[[Node], None]) -> None:
        super().__init__()
        self._cluster, self._worker, self._fail = cluster, worker, fail
        self.server = spread.server_on(cluster, worker)
        self.writers = {suffix: Writer(cluster, suffix) for suffix in SERVICES}
        self.began = 0.0
        self._not_ready: list[float] = []

    def __enter__(self) -> "Outage":
        for writer in self.writers.values():
            self.enter_context(writer)
        until("the clients to write", lambda: all(writer.resumed_after(0) for writer in self.writers.values()))
        self.enter_context(Watch("OpenBaoCluster", self._cluster.namespace, self._note))
        self.began = time.monotonic()
        self._fail(self._worker)
        return self

    def _note(self, _change: str, found: dict[str, Any], at: float) -> None:
        conditions = {one["type"]: one["status"] for one in found["status"]["conditions"]}
        if found["metadata"]["name"] == self._cluster.name and conditions["Ready"] != "True":
            self._not_ready.append(at)

    def is_in_a_service(self) -> bool:
        return any(self.server in spread.endpoints(self._cluster.namespace, self._cluster.name + suffix) for suffix in SERVICES)

    def wait_not_ready(self) -> float:
        """Seconds from the failure until status said so."""
        return float(until("status to tell", lambda: self._not_ready, 480)[0] - self.began)

    def wait_served(self) -> None:
        """Until no Service leads to the server, and from then on no write has failed for a while."""
        until(f"{self.server} to leave the Services", lambda: not self.is_in_a_service(), every=0.5)
        left = time.monotonic()

        def quiet() -> bool:
            return all(writer.writes_since(max([left, *writer.failed]) + QUIET_SECONDS) for writer in self.writers.values())

        until("writes to succeed", quiet, every=0.5, last=self._cluster.describe)

    def last_failure(self, suffix: str) -> float:
        """Seconds from the failure of the worker until the client last gave up a write."""
        return float(max([self.began, *self.writers[suffix].failed]) - self.began)

    def lost(self) -> list[str]:
        """REQUIRES: the context has ended."""
        return [write for writer in self.writers.values() for write in writer.lost()]


def running_job(cluster: Cluster, component: str) -> dict[str, Any]:
    """Waits for the pod."""

    def found() -> list[dict[str, Any]]:
        pods = api.items("Pod", cluster.namespace, f"{CLUSTER_LABEL}={cluster.name},openbao.org/component={component}")
        return [pod for pod in pods if pod["status"]["phase"] == "Running"]

    return dict(until(f"the {component} of {cluster} to run", found, every=0.2, last=cluster.describe)[0])
