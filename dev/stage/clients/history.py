"""What clients wrote and were told, and whether one store that loses nothing could have said that. Pure.

Each client adds keys that are never written again, and raises one shared counter with check-and-set.
A write without an answer may or may not have happened. Reads prove nothing: a standby may answer them late.
"""

import dataclasses


@dataclasses.dataclass
class Write:
    began: float
    ended: float
    acknowledged: bool
    key: str = ""  # "": it raised the counter
    version: int = 0  # of the counter afterwards


def mistakes(writes, keys, counter, undone=()):
    """`keys` and `counter` are what the store holds at the end. `undone`: for each restore, the times from
    the request for its backup to its end; it rightly takes back what was written between them."""
    kept = [
        write
        for write in writes
        if write.acknowledged and not any(write.ended >= begin and write.began <= end for begin, end in undone)
    ]
    found = [f"{write.key} was acknowledged and is lost" for write in kept if write.key and write.key not in keys]
    found += [f"{key} is there, and nobody wrote it" for key in set(keys) - {write.key for write in writes}]
    raised = sorted((write for write in kept if not write.key), key=lambda write: write.version)
    latest_begin = float("-inf")
    for lower, higher in zip(raised, raised[1:]):
        latest_begin = max(latest_begin, lower.began)
        if lower.version == higher.version:
            found.append(f"two clients were told that they wrote version {higher.version}")
        elif higher.ended < latest_begin:
            found.append(f"the counter went back after version {higher.version}")
    if raised and counter < raised[-1].version:
        found.append(f"the counter is {counter}, and version {raised[-1].version} was acknowledged")
    return found


def longest_gap(writes):
    """Seconds in which no write was acknowledged, and when they began."""
    times = sorted(write.ended for write in writes if write.acknowledged)
    return max(((after - before, before) for before, after in zip(times, times[1:])), default=(0.0, 0.0))
