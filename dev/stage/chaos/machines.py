"""Nodes and disks that fail, beside the faults of dev/stage/cases/chaos.py. Each ends by itself.

Only a file system that the provisioner has made for one volume is filled or frozen. REQUIRES: root, the node's network, three
workers, and volumes of the class STORAGE_CLASS.
"""

import contextlib
import errno
import os
import random
import subprocess
import time
from collections.abc import Callable, Iterator

from dev.stage import CLUSTER_DIR, workers
from dev.stage.cases.chaos import OUTAGES, SHORT_OR_LONG_SECONDS, Faults, patiently
from dev.stage.clients import api, hanging
from dev.stage.clients.cluster import Cluster
from dev.stage.more_nodes import Node

STORAGE_CLASS = "zonal-disk"
LOOP_DEVICES = 7  # their major number
FILLER = "filler"
# Kubernetes notices a dead node after 50 s, and the operator gives up the Jobs on it 20 s later.
NODE_SECONDS = (20, 60, 90)


@contextlib.contextmanager
def own_disk(path: os.PathLike[str]) -> Iterator[int]:
    """A descriptor of the directory. It stays on that file system even if the volume is unmounted meanwhile, whereas the
    path would then lead to the machine's own disk."""
    disk = os.open(path, os.O_RDONLY | os.O_DIRECTORY)
    try:
        device = os.fstat(disk).st_dev
        if os.major(device) != LOOP_DEVICES or device == CLUSTER_DIR.stat().st_dev or not os.path.ismount(path):
            raise LookupError(f"{path} is no file system of its own")
        yield disk
    finally:
        os.close(disk)


def _fill(disk: int) -> None:
    """Adds to the filler until not even one block is left."""
    filler = os.open(FILLER, os.O_WRONLY | os.O_CREAT, 0o600, dir_fd=disk)
    try:
        size = 1 << 30
        while size >= 4096:
            try:
                os.posix_fallocate(filler, os.fstat(filler).st_size, size)
            except OSError as error:
                if error.errno != errno.ENOSPC:
                    raise
                size //= 2
    finally:
        os.close(filler)


class MachineFaults(Faults):
    def __init__(self, chance: random.Random, cluster: Cluster, struck: Callable[[], object]) -> None:
        """`struck` is called when a fault that goes on for long can take no further server or Job away."""
        super().__init__(chance, cluster)
        self._struck, self._status = struck, cluster.status()
        self._volumes: dict[str, os.PathLike[str]] = {}
        for name in (pod["metadata"]["name"] for pod in self._pods):
            with contextlib.suppress(KeyError, TypeError):  # it has none yet, or none any more
                self._volumes[name] = hanging.volume_of(cluster, name)

    @contextlib.contextmanager
    def _worker(self) -> Iterator[tuple[Node, int]]:
        """That of one of its servers, and for how long it fails. It takes pods again afterwards."""
        worker = workers.node_of(self._server())
        seconds = self._lasts(NODE_SECONDS)
        end = time.monotonic() + seconds
        try:
            yield worker, seconds
            time.sleep(max(0.0, end - time.monotonic()))
        finally:
            try:
                worker.connect()  # on time, also while the API server is away
                patiently(lambda: workers.bring_back(worker))
            except OUTAGES as why:  # this must not pass for a fault that found no victim
                raise RuntimeError(f"{worker.name} did not come back") from why

    def node_dies(self) -> None:
        with self._worker() as (worker, _seconds):
            worker.kill()
            self._struck()

    def node_cut_off(self) -> None:
        with self._worker() as (worker, _seconds):
            worker.cut_off()
            self._struck()

    def node_drained(self) -> None:
        """A disruption budget may hold the drain up, as in an upgrade. It is then given up when its time is over."""
        with self._worker() as (worker, seconds):
            self.victim += ", not emptied" if workers.drain(worker, seconds).wait() else ", emptied"

    def _disk(self) -> contextlib.AbstractContextManager[int]:
        return own_disk(self._volumes[self._server()["metadata"]["name"]])

    def disk_fills(self) -> None:
        """Room that the server gives back is taken too."""
        if api.at(self._status, "blueGreen", "phase", default="Idle") != "Idle":
            raise LookupError("a full volume of Green ends a blue-green upgrade, on purpose")
        with self._disk() as disk:
            try:
                for _ in range(self._lasts(SHORT_OR_LONG_SECONDS)):
                    _fill(disk)
                    time.sleep(1)
            finally:
                os.unlink(FILLER, dir_fd=disk)

    def disk_stalls(self) -> None:
        with self._disk() as disk:
            subprocess.run(["fsfreeze", "--freeze", f"/dev/fd/{disk}"], pass_fds=[disk], check=True)
            try:
                time.sleep(self._lasts(SHORT_OR_LONG_SECONDS))
            finally:
                subprocess.run(["fsfreeze", "--unfreeze", f"/dev/fd/{disk}"], pass_fds=[disk], check=True)
