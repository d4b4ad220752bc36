"""Makes the disk or the audit file of a real server stop answering, for stories and the demo."""

import contextlib
import os
import signal
import subprocess
import threading
from collections.abc import Iterator
from pathlib import Path

from dev.sandbox import volumes, world
from dev.stage import CLUSTER_DIR, node
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster

AUDIT_DEVICE = {"type": "file", "path": "log", "fileOptions": {"filePath": "/bao/data/audit.log"}}


def volume_of(cluster: Cluster, pod: str) -> Path:
    claim = api.get("PersistentVolumeClaim", cluster.namespace, f"data-{pod}")
    return Path(volumes.CLAIMS / claim["metadata"]["uid"] if world.is_running() else node.volume_path(claim))


def can_freeze_disks() -> bool:
    return world.is_running() and volumes.can_make_disks()


def use_disks(namespace: str) -> None:
    """The namespace's new volumes are file systems on block devices. REQUIRES: can_freeze_disks()."""
    api.merge("Namespace", None, namespace, {"metadata": {"annotations": {volumes.DISK_ANNOTATION: "true"}}})


@contextlib.contextmanager
def disks_on_node(cluster: Cluster, servers: int) -> Iterator[str]:
    """Prepares such a volume for each server on the node, and gives their storage class."""
    with contextlib.ExitStack() as mounts:
        for ordinal in range(servers):
            claim = {"namespace": cluster.namespace, "name": f"data-{cluster.name}-{ordinal}"}
            path = Path(CLUSTER_DIR) / "disks" / f"{cluster.namespace}-{ordinal}"
            path.mkdir(parents=True)
            volumes.mount_disk(path)
            mounts.callback(subprocess.run, ["umount", "--lazy", path], check=True)
            anywhere = {"matchExpressions": [{"key": "kubernetes.io/os", "operator": "Exists"}]}
            spec = {
                "capacity": {"storage": "1Gi"},
                "accessModes": ["ReadWriteOnce"],
                "storageClassName": "disk",
                "local": {"path": str(path)},
                "claimRef": claim,
                "nodeAffinity": {"required": {"nodeSelectorTerms": [anywhere]}},
            }
            api.create({"kind": "PersistentVolume", "metadata": {"name": path.name}, "spec": spec})
        yield "disk"


@contextlib.contextmanager
def frozen_disk(cluster: Cluster, pod: str) -> Iterator[None]:
    """No write to its data volume returns meanwhile. REQUIRES: use_disks() or disks_on_node() came first."""
    volume = volume_of(cluster, pod)
    if not volume.is_mount():
        raise AssertionError(f"{volume} is no file system of its own")
    subprocess.run(["fsfreeze", "--freeze", volume], check=True)
    try:
        yield
    finally:
        subprocess.run(["fsfreeze", "--unfreeze", volume], check=True)


def _reopen_files(cluster: Cluster, pod: str) -> None:
    os.kill(node.server_process(api.get("Pod", cluster.namespace, pod)), signal.SIGHUP)


def break_audit_file(cluster: Cluster, pod: str) -> None:
    """From now on its AUDIT_DEVICE can be opened, and every write to it fails."""
    file = volume_of(cluster, pod) / "audit.log"
    file.unlink()
    file.symlink_to("/dev/full")
    _reopen_files(cluster, pod)


class Collector:
    """Reads the audit log of one server from a FIFO, from __enter__ to __exit__. The cluster has AUDIT_DEVICE.

    It takes `bytes_per_second`: none at 0, and all at None.
    """

    def __init__(self, cluster: Cluster, pod: str, bytes_per_second: int | None = None) -> None:
        self.bytes_per_second = bytes_per_second
        self._cluster, self._pod = cluster, pod
        self._file = volume_of(cluster, pod) / "audit.log"
        self._ending = threading.Event()
        self._thread = threading.Thread(target=self._read, daemon=True)

    def __enter__(self) -> "Collector":
        fifo = self._file.with_suffix(".fifo")
        os.mkfifo(fifo)
        fifo.chmod(0o666)
        owner = self._file.stat()
        os.chown(fifo, owner.st_uid, owner.st_gid)
        self._pipe = os.open(fifo, os.O_RDWR | os.O_NONBLOCK)
        fifo.replace(self._file)
        self._thread.start()
        _reopen_files(self._cluster, self._pod)
        return self

    def _read(self) -> None:
        while not self._ending.wait(0.01 if self.bytes_per_second is None else 0.1):
            wanted = 1 << 16 if self.bytes_per_second is None else self.bytes_per_second // 10
            with contextlib.suppress(BlockingIOError):
                os.read(self._pipe, wanted)

    def __exit__(self, *_error: object) -> None:
        """A server that writes to a pipe without a reader opens its file again, and gets a regular one."""
        self._ending.set()
        self._thread.join()
        self._file.unlink()
        os.close(self._pipe)
