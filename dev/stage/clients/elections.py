"""Elections while Kubernetes is away, as clients and status show them, for stories and the benchmark.

Every wait has an end. A figure that is PATIENCE_SECONDS or more says that it was in vain.
"""

import contextlib
import dataclasses
import itertools
import os
import signal
import threading
import time
from collections.abc import Callable
from typing import Any

from dev.stage import installation, node
from dev.stage.chaos import availability
from dev.stage.clients import api, spread
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.openbao import Endpoint
from dev.stage.clients.servers import Servers
from dev.stage.clients.watching import Watch
from dev.stage.clients.writer import Writer
from dev.stage.waiting import TimedOut, until

PATIENCE_SECONDS, QUIET_SECONDS, LOOK_SECONDS = 30, 2, 0.25
HANG_SECONDS = 10  # Go reads /etc/hosts at most every five seconds
ACTIVE = "-active"


class Known(Servers):
    """A cluster as it is known before an outage. After the constructor, only wait_back() and restarted() need the API server."""

    def __init__(self, cluster: Cluster) -> None:
        cluster.enable_store()
        self.cluster, self._token = cluster, cluster.token()
        self.pods = {pod["metadata"]["name"]: pod for pod in cluster.pods()}
        self._servers: dict[str, Endpoint] = cluster.servers()
        self._ways = {ACTIVE: cluster.service(ACTIVE), **self._servers}

    def __str__(self) -> str:
        return str(self.cluster)

    def servers(self) -> dict[str, Endpoint]:
        return self._servers

    def service(self, suffix: str) -> Endpoint:
        """The name of a pod gives its own address."""
        return self._ways[suffix]

    def token(self) -> str:
        return str(self._token)

    def describe(self) -> str:
        return ", ".join(f"{name} answers {server.health()[0]}" for name, server in self._servers.items())

    def processes(self) -> dict[str, int]:
        """Of the servers that run. Status would not tell a restart within a container, and may be out of date."""
        found = {}
        for name, pod in self.pods.items():
            with contextlib.suppress(LookupError, AssertionError):
                found[name] = node.server_below(node.running_now(pod))
        return found

    def wait_back(self) -> None:
        """Until the cluster is whole. Without an operator, status would say so from before the outage."""
        installation.wait_at_work()
        spread.wait_whole(self.cluster, 180)

    def restarted(self, running: dict[str, int]) -> list[str]:
        """The servers whose pod was replaced, or that have restarted since `running` was read."""
        now, uids = self.processes(), {pod["metadata"]["uid"] for pod in self.cluster.pods()}
        return [name for name, pod in self.pods.items() if pod["metadata"]["uid"] not in uids or running.get(name, now.get(name)) != now.get(name)]


def crashes(known: Known, leader: str) -> None:
    """Its whole container, so that only the kubelet can start it again."""
    node.kill(node.running_now(known.pods[leader]))


def crashes_again(known: Known, _leader: str) -> None:
    """Only the server, and the one to which the Service still leads. The kubelet would delay its restart."""
    (pod,) = (pod for pod in known.pods.values() if pod["metadata"]["labels"].get("openbao-active") == "true")
    node.kill(node.server_below(node.running_now(pod)))


def hangs_and_crashes(known: Known, leader: str) -> None:
    """Its pod neither answers nor refuses for a while, as when its node is short of memory."""
    first = node.running_now(known.pods[leader])
    for process in (first, *node.children(first)):
        os.kill(process, signal.SIGSTOP)
    time.sleep(HANG_SECONDS)
    node.kill(first)


def steps_down(known: Known, leader: str) -> None:
    if (status := known.service(leader).call("PUT", "sys/step-down", None, known.token())[0]) != 204:
        raise AssertionError(f"{leader} answered a step-down with {status}")
    with contextlib.suppress(TimedOut):  # the answer comes first
        until(f"{leader} to step down", lambda: known.service(leader).health()[0] != 200, PATIENCE_SECONDS)


def _back_after(writer: Writer, began: float) -> float:
    """Seconds until the longest gap had ended, and the last write had failed."""
    times = [began, *(at for at in list(writer.succeeded) if at > began)]
    now, last_failure = time.monotonic(), max([began, *writer.failed])
    _before, gap_ended = max(itertools.pairwise([*times, now]), key=lambda pair: pair[1] - pair[0])
    return float(max(gap_ended, next((at for at in times if at > last_failure), now)) - began)


@dataclasses.dataclass
class Election:
    former: str
    own_address: float  # seconds until writes went on at the address of one of the other servers
    active: float  # and through the Service
    writers: list[Writer]

    def lost(self) -> list[str]:
        """REQUIRES: a server leads, and no pod was replaced."""
        return [write for writer in self.writers for write in writer.lost()]


def elect(known: Known, lose: Callable[[Known, str], None]) -> Election:
    """A client writes through the Service, and one at each standby, while `lose` happens to the leader."""
    former, turn = until(f"a leader in {known}", known.leader, PATIENCE_SECONDS, last=known.describe), time.monotonic_ns()
    ways = [ACTIVE, *(name for name in known.servers() if name != former)]
    with contextlib.ExitStack() as stack:
        # Keys of their own, so that no later election's writes hide a loss.
        writers = [stack.enter_context(Writer(known, way, mounted=True, prefix=f"election-{turn}-{way}")) for way in ways]
        until("a client to write", lambda: any(writer.resumed_after(0) for writer in writers), PATIENCE_SECONDS)
        began = time.monotonic()
        lose(known, former)

        def quiet() -> bool:
            return all(writer.writes_since(began + _back_after(writer, began) + QUIET_SECONDS) for writer in writers)

        with contextlib.suppress(TimedOut):
            until("writes to go on", quiet, PATIENCE_SECONDS, LOOK_SECONDS)
        active, *own = (_back_after(writer, began) for writer in writers)
    return Election(former, min(own), active, writers)


def wait_active_follows(cluster: Cluster) -> None:
    """With Kubernetes there: the leader steps down, and the Service leads to the next one alone."""
    known = Known(cluster)
    former = until(f"a leader in {cluster}", known.leader, PATIENCE_SECONDS)
    steps_down(known, former)

    def led_to() -> set[str]:
        return spread.endpoints(cluster.namespace, cluster.name + ACTIVE)

    until(f"Service {cluster.name}{ACTIVE} to follow", lambda: led_to() == {known.leader()} != {former}, 60, LOOK_SECONDS, led_to)


class ReadyWithoutLeader(contextlib.ExitStack):
    """Compares status with what the servers answer, from __enter__ to __exit__. REQUIRES: it is Ready, and the API server is there."""

    def __init__(self, known: Known) -> None:
        super().__init__()
        self._known, self._over = known, threading.Event()
        self._changes = [(time.monotonic(), True)]
        self._looks: list[availability.Attempt] = []

    def __enter__(self) -> "ReadyWithoutLeader":
        self.enter_context(Watch("OpenBaoCluster", self._known.cluster.namespace, self._note))
        thread = threading.Thread(target=self._look, daemon=True)
        thread.start()
        self.callback(thread.join)
        self.callback(self._over.set)
        return self

    def _note(self, _change: str, found: dict[str, Any], at: float) -> None:
        conditions = {one["type"]: one["status"] for one in api.at(found, "status", "conditions", default=[])}
        if found["metadata"]["name"] == self._known.cluster.name and (conditions.get("Ready") == "True") != self._changes[-1][1]:
            self._changes.append((at, not self._changes[-1][1]))

    def _look(self) -> None:
        while not self._over.is_set():
            began, trouble = time.monotonic(), "" if self._known.leaders() else "no leader"
            self._over.wait(LOOK_SECONDS)
            self._looks.append(availability.Attempt(began, time.monotonic(), trouble))

    def wait_not_ready(self) -> None:
        """Until it has not been Ready for a while, or patience has run out."""
        with contextlib.suppress(TimedOut):
            until("status to tell", lambda: not self._changes[-1][1] and time.monotonic() > self._changes[-1][0] + 2 * QUIET_SECONDS, PATIENCE_SECONDS + 5)

    def longest(self) -> float:
        """Seconds in a row under Ready in which no server led."""
        stretches = availability.failing_under_ready(self._looks, availability.ready(self._changes, time.monotonic()), [])
        return float(stretches[0]["seconds"]) if stretches else 0.0
