"""Watches the clusters of one start of the chaos story through their clients and their status, and sums it up."""

import collections
import contextlib
import datetime
import math
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from dev.cluster.cluster_api import Connection
from dev.stage import CLUSTER_DIR
from dev.stage.cases.chaos import OUTAGES
from dev.stage.chaos import availability, parts, promises
from dev.stage.chaos.judge import judge
from dev.stage.clients import api, history
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.witnesses import Witnesses

STATUS_PERIOD_SECONDS = 0.5
# A request that has vanished is sent again later and later, so the return of the API server would be seen late.
STATUS_PATIENCE_SECONDS = 3
KEPT_STRETCHES, SHOWN_KEYS = 10, 5
COUNTED_AS = {"read": "reads", "write": "acknowledged writes", "delete": "acknowledged deletes"}
TOKENS_COUNTED_AS = {"read": "uses of tokens", "write": "tokens created", "delete": "tokens revoked"}


def _time_of_day(monotonic: float) -> str:
    return (datetime.datetime.now() - datetime.timedelta(seconds=time.monotonic() - monotonic)).isoformat(" ", "seconds")


def _counted_as(call: history.Call) -> str:
    if call.ended is None:
        return "requests with an unknown outcome"
    return (TOKENS_COUNTED_AS if call.key.startswith("token/") else COUNTED_AS)[call.kind]


class Observer:
    def __init__(self, clusters: Sequence[Cluster], seed: int, directory: Path, saw: Callable[[dict[str, Any]], None]) -> None:
        """`saw` is given each OpenBaoCluster that was read. The histories go to `directory`."""
        self.witnesses = {cluster.name: Witnesses(cluster, seed) for cluster in clusters}
        self.faults: list[promises.Struck] = []
        self._namespace, self._directory, self._saw = clusters[0].namespace, directory, saw
        self._changes: dict[str, list[tuple[float, bool]]] = collections.defaultdict(list)
        self._moved: set[Witnesses] = set()
        self._ended = math.inf

    def _look(self) -> None:
        for found in api.items("OpenBaoCluster", self._namespace):
            conditions = api.at(found, "status", "conditions", default=[])
            is_ready = any((one["type"], one["status"]) == ("Ready", "True") for one in conditions)
            changes = self._changes[found["metadata"]["name"]]
            if not changes or changes[-1][1] != is_ready:
                changes.append((time.monotonic(), is_ready))
                if is_ready and (witnesses := self.witnesses.get(found["metadata"]["name"])):  # an operation may have replaced its pods
                    self._moved.add(witnesses)
            self._saw(found)
        for witnesses in list(self._moved):
            witnesses.direct.take_addresses()
            self._moved.remove(witnesses)

    def _follow_status(self) -> None:
        """It polls, because a watch would end with the API server."""
        with api.through(Connection(str(CLUSTER_DIR / "pki/ca.crt"), STATUS_PATIENCE_SECONDS)):
            while self._ended == math.inf:
                with contextlib.suppress(*OUTAGES):
                    self._look()
                time.sleep(STATUS_PERIOD_SECONDS)

    @contextlib.contextmanager
    def watching(self) -> Iterator[None]:
        self._look()
        threading.Thread(target=self._follow_status, daemon=True).start()
        try:
            with contextlib.ExitStack() as clients:
                for witnesses in self.witnesses.values():
                    clients.enter_context(witnesses)
                yield
        finally:
            self._ended = time.monotonic()

    def _availability(self, name: str, calls: Sequence[history.Call]) -> dict[str, Any]:
        ready = availability.ready(list(self._changes[name]), min(self._ended, time.monotonic()))
        witnesses, faults = self.witnesses[name], list(self.faults)
        stretches = availability.failing_under_ready(list(witnesses.attempts), ready, faults, promises.excused_at_services(faults, name))
        direct = availability.failing_under_ready(list(witnesses.direct_attempts), ready, faults, promises.excused_at_servers(faults, name))
        longest = sorted(stretches + direct, key=lambda stretch: -stretch["seconds"])[:KEPT_STRETCHES]
        return {
            "ready_seconds": round(sum(span.seconds for span in ready), 1),
            "failing_under_ready_seconds": round(sum(stretch["seconds"] for stretch in stretches), 1),
            "stretches": [{**stretch, "began": _time_of_day(stretch["began"])} for stretch in longest],
            "longest_gap_seconds": round(history.longest_gap(calls), 1),
        }

    def sum_up(self, start: parts.Start, happened: dict[str, int]) -> list[str]:
        """Has the histories judged as far as they go, and puts all figures into `start`. What is wrong with the histories."""
        counts, wrong = collections.Counter(happened), []
        for name, witnesses in self.witnesses.items():
            calls, file = history.narrowed(witnesses.traffic.history.calls()), self._directory / f"{name}.jsonl"
            verdict = judge(calls, file)
            counts.update(_counted_as(call) for call in calls if call.key)
            counts.update({parts.REJECTED: len(verdict.rejected), parts.UNDECIDED: len(verdict.undecided)})
            counts["keys that Porcupine accepted"] += len(verdict.accepted)
            start.clusters[name] = self._availability(name, calls)
            if not verdict.passed:
                wrong.append(f"{file}: rejected {verdict.rejected[:SHOWN_KEYS]}, undecided {verdict.undecided[:SHOWN_KEYS]}")
        start.counts = dict(counts)
        return wrong
