"""Copies the logs of all pods on the workers while they are written. A kubelet deletes them with the pod, and in chaos the
pod that explains a failure is usually long gone when the failure shows."""

import contextlib
import os
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

from dev.stage.more_nodes import NODES

PERIOD_SECONDS = 1


def _copy(directory: Path, followed: dict[tuple[Path, int], BinaryIO]) -> None:
    """Files stay open, so that their ends can be read after they were deleted or rotated."""
    with contextlib.suppress(FileNotFoundError):  # a pod has just gone; the next look finds the others
        for path in NODES.glob("*/pod-logs/*/*/*.log"):
            if (key := (path, path.stat().st_ino)) not in followed:
                followed[key] = open(path, "rb")
    for (path, inode), log in list(followed.items()):
        is_deleted = not os.fstat(log.fileno()).st_nlink
        if written := log.read():
            with open(directory / ".".join(path.parts[-3:]), "ab") as copy:
                copy.write(written)
        if is_deleted:
            followed.pop((path, inode)).close()


@contextlib.contextmanager
def kept_in(directory: Path) -> Iterator[None]:
    """The files are named NAMESPACE_POD_UID.CONTAINER.RESTARTS.log."""
    directory.mkdir(exist_ok=True)
    over = threading.Event()

    def follow() -> None:
        followed: dict[tuple[Path, int], BinaryIO] = {}
        while not over.wait(PERIOD_SECONDS):
            _copy(directory, followed)
        _copy(directory, followed)
        for log in followed.values():
            log.close()

    thread = threading.Thread(target=follow, daemon=True)
    thread.start()
    try:
        yield
    finally:
        over.set()
        thread.join()
