"""The three clusters of the chaos story, and the operations that each goes through until the faults are over.

Nobody helps an operation. One that has not ended after OPERATION_SECONDS has hung.
"""

import itertools
import random
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

from dev.stage import node, workers
from dev.stage.cases.chaos import patiently
from dev.stage.chaos.machines import STORAGE_CLASS
from dev.stage.clients import api, backing_up, blue_green, restoring, self_init, spread
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION, Cluster
from dev.stage.clients.history import Call, History
from dev.stage.more_nodes import nodes
from dev.stage.services.key_store import STATIC, KeyStore

OPERATION_SECONDS = 900
# A cluster is not Ready during an operation, so without rests no fault would test what Ready promises.
REST_SECONDS = (10, 90)
IMAGES = [f"docker.io/openbao/openbao{name}:{NEWER_VERSION}" for name in ("-again", "")]


class Hung(AssertionError):
    pass


def releases() -> Iterator[dict[str, str]]:
    """There are three versions. After them the same program comes under another name each time."""
    yield from ({"version": VERSION}, {"version": NEWER_VERSION})
    yield from ({"image": image} for image in itertools.cycle(IMAGES))


def is_settled(cluster: Cluster) -> bool:
    found = cluster.object()
    spec, status = found["spec"], found["status"]
    ready = next(one for one in status["conditions"] if one["type"] == "Ready")
    return (
        (ready["status"], ready["observedGeneration"]) == ("True", found["metadata"]["generation"])
        and status["currentVersion"] == spec["version"]
        and spec.get("image") in (None, status["release"]["image"])
        and not {"operationLock", "upgrade"} & set(status)
        and not {"keyRotation", "sealChange"} & set(status["workload"])
    )


class Operations:
    def __init__(self, new_cluster: Callable[[str], Cluster], store: backing_up.ObjectStore, seed: int, count: Callable[[str, str], None]) -> None:
        """Creates the clusters. `count` is told what has happened, and to whom."""
        self._store, self._seed, self._count = store, seed, count
        self.over = threading.Event()
        self.restoring = threading.Lock()
        self.sealed, self.colours, self.restored = self.clusters = [new_cluster(name) for name in ("sealed", "colours", "restored")]
        namespace = self.sealed.namespace
        for worker in nodes():
            node.tag_image(IMAGES[1], IMAGES[0], worker.directory)
        with workers.outside():  # it stands for a cloud's KMS, which does not fail with a node
            self.keys = KeyStore(namespace, storage={"size": "1Gi", "storageClassName": "local"})
        self.keys.keep(self.keys.token)
        spec = {**spread.SPEC, "version": OLDER_VERSION, "storage": {"size": "1Gi", "storageClassName": STORAGE_CLASS}}
        self.sealed.create(**spec)
        self.colours.create(**spec, upgrade=blue_green.SPEC, selfInit=self_init.spec(namespace))
        self.restored.create(**spec, **backing_up.spec(namespace, store))
        for cluster in self.clusters:
            spread.wait_whole(cluster)

    def _wait(self, cluster: Cluster, what: str, condition: Callable[[], Any]) -> Any:
        end = time.monotonic() + OPERATION_SECONDS
        while not (found := patiently(condition)):
            if time.monotonic() > end:
                self._hung(cluster, what, f"it has not ended in {OPERATION_SECONDS} s")
            time.sleep(1)
        return found

    def _hung(self, cluster: Cluster, what: str, why: str) -> None:
        self._count("operations that hung", f"{what} of {cluster.name}")
        raise Hung(f"the {what} has hung: {why}; {patiently(cluster.describe)}")

    def _rest(self, cluster: Cluster, after: str) -> None:
        self.over.wait(random.Random(f"{self._seed} {cluster.name} {after}").uniform(*REST_SECONDS))

    def _change(self, cluster: Cluster, what: str, turn: int, **spec: Any) -> None:
        if not self.over.is_set():
            patiently(lambda: cluster.change(**spec))
            self._wait(cluster, what, lambda: is_settled(cluster))
            self._count(f"{what}s", cluster.name)
            self._rest(cluster, f"{what} {turn}")

    def _turns(self) -> Iterator[tuple[int, dict[str, str]]]:
        return itertools.takewhile(lambda _turn: not self.over.is_set(), enumerate(releases()))

    def change_seals(self) -> None:
        for turn, release in self._turns():
            self._change(self.sealed, "rolling upgrade", turn, **release)
            seals = ({"static": {"currentKeyID": f"key-{turn}"}}, {"static": None, **self.keys.unseal()}, STATIC)
            self._change(self.sealed, "seal change", turn, unseal=seals[turn % 3])

    def change_colours(self) -> None:
        for turn, release in self._turns():
            self._change(self.colours, "blue-green upgrade", turn, **release)

    def back_up_and_restore(self, history: History) -> None:
        for turn, release in self._turns():
            began = time.monotonic()
            if key := self._back_up(f"turn-{turn}"):
                self._restore(f"turn-{turn}", key, Call("backup", began, time.monotonic()), history)
            self._rest(self.restored, f"restore {turn}")
            self._change(self.restored, "rolling upgrade", turn, **release)

    def _back_up(self, name: str) -> str | None:
        """Its key. A backup may fail: the next one on the schedule would take its place."""
        cluster = self.restored
        before = patiently(lambda: backing_up.status(cluster))
        patiently(lambda: backing_up.ask(cluster, name))

        def ended() -> Any:
            now = backing_up.status(cluster)
            moved = any(now.get(count, 0) > before.get(count, 0) for count in ("successfulBackups", "consecutiveFailures"))
            return now if moved and "active" not in now else None

        after = self._wait(cluster, "backup", ended)
        good = after.get("successfulBackups") != before.get("successfulBackups")
        self._count("backups" if good else "backups that failed", cluster.name if good else after.get("lastFailureMessage"))
        return str(after["lastBackupName"]) if good else None

    def _restore(self, name: str, key: str, backup: Call, history: History) -> None:
        """A restore that loses its server or its Job while it sends the snapshot stops for a person, on purpose. So it holds
        `restoring`, without which no fault takes either away; everything else goes on failing."""
        cluster = self.restored

        def create() -> None:
            if not api.get("OpenBaoRestore", cluster.namespace, name):
                restoring.create(cluster, name, self._store, key)

        def ended() -> Any:
            found = restoring.status(cluster, name)
            if found.get("phase") == "Unknown":
                self._hung(cluster, "restore", found.get("message"))
            return found if found.get("phase") in restoring.OVER and restoring.is_let_go(cluster) else None

        with self.restoring:
            saved, restored = history.add(backup), history.add(Call("restore", time.monotonic()))
            patiently(create)
            found = self._wait(cluster, "restore", ended)
        if found["phase"] == "Completed":
            history.end(restored, time.monotonic())
            self._count("restores", cluster.name)
        else:
            history.withdraw(restored)
            history.withdraw(saved)
            self._count("restores that changed nothing", found.get("message"))

    def wait_repaired(self) -> None:
        for cluster in self.clusters:
            self._wait(cluster, "repair", lambda: is_settled(cluster))
            cluster.forget_login()
            patiently(lambda: cluster.wait_voters(3), 300)
