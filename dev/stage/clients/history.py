"""What the clients of one cluster asked and were told, in the form in which Porcupine judges it. Pure.

Everything is a key with a value. A token is a key too: creating it writes the key, using it reads the key, and revoking it
deletes the key. A request without a clear answer has no end: it may take effect at any later time, or never.
"""

import dataclasses
import threading
from collections.abc import Sequence

ADDED = "added/"  # each of these keys is written once and never deleted


@dataclasses.dataclass(frozen=True)
class Call:
    kind: str  # read, write or delete; backup or restore, which concern every key
    began: float
    ended: float | None = None  # None: there was no clear answer
    key: str = ""
    value: str = ""  # that was written or read; "": there is no such key
    expects: str | None = None  # a check-and-set writes only over this value
    at: str = ""  # who was asked, for a person who reads the history


class History:
    """Any thread may add to it. A request is in it before it is sent, so it can be judged at any moment."""

    def __init__(self) -> None:
        self._calls: list[Call | None] = []
        self._lock = threading.Lock()

    def add(self, call: Call) -> int:
        with self._lock:
            self._calls.append(call)
            return len(self._calls) - 1

    def end(self, number: int, ended: float) -> None:
        with self._lock:
            self._calls[number] = dataclasses.replace(self._calls[number], ended=ended)

    def withdraw(self, number: int) -> None:
        """The answer says clearly that the request has changed nothing."""
        with self._lock:
            self._calls[number] = None

    def calls(self) -> list[Call]:
        with self._lock:
            return [call for call in self._calls if call]


def _narrow(backup: Call, restore: Call, kept: Sequence[Call], gone: Sequence[Call]) -> tuple[Call, Call]:
    """What is gone was written between the two moments, and what is kept was written before or after them."""
    gone = [write for write in gone if write.ended >= backup.began and write.began <= restore.ended]
    saved_by = min([backup.ended, *(write.ended for write in gone)])
    restored_from = max([restore.began, *(write.began for write in gone)])
    # A write that is kept although it lies between the two narrows nothing. Porcupine rejects it.
    before = [write.began for write in kept if write.began <= saved_by and write.ended < restored_from]
    after = [write.ended for write in kept if write.began > saved_by and write.ended >= restored_from]
    return (
        dataclasses.replace(backup, began=max([backup.began, *before]), ended=saved_by),
        dataclasses.replace(restore, began=restored_from, ended=min([restore.ended, *after])),
    )


def narrowed(calls: Sequence[Call]) -> list[Call]:
    """The same calls, with each backup and restore as short as the added keys prove it to have been.

    A backup or a restore takes effect for all keys in one moment, somewhere in the minute or so that its object takes. Porcupine
    judges each key alone, and would let each choose its own moment, which could hide a lost write. REQUIRES: backups and restores
    alternate.
    """
    found = [call for call in calls if call.key]
    of_all = [call for call in calls if not call.key]
    added = {call.key: call for call in found if call.kind == "write" and call.key.startswith(ADDED) and call.ended is not None}
    reads = [call for call in found if call.kind == "read" and call.key in added]
    for backup, restore in zip(of_all[::2], of_all[1::2]):
        if restore.ended is not None:
            since = [(added[read.key], read.value) for read in reads if read.began > max(restore.ended, added[read.key].ended)]
            kept, gone = [write for write, value in since if value], [write for write, value in since if not value]
            backup, restore = _narrow(backup, restore, kept, gone)
        found += [backup, restore]
    return found


def longest_gap(calls: Sequence[Call]) -> float:
    """Seconds in which no write was acknowledged."""
    times = sorted(call.ended for call in calls if call.kind == "write" and call.ended is not None)
    return max((after - before for before, after in zip(times, times[1:])), default=0.0)
