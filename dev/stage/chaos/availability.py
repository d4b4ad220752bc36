"""Finds the stretches of time in which a cluster said that it was Ready while its clients failed. Pure.

Every doubt counts against the cluster: one failing client is enough, and so is a Service that fails only now and then.
"""

import collections
import dataclasses
from collections.abc import Sequence
from typing import Any

# A Service with one dead server of three fails every third request. That is one stretch, and not many short ones.
BRIDGED_SECONDS = 3


@dataclasses.dataclass(frozen=True)
class Attempt:
    began: float
    ended: float  # when its client began the next one
    trouble: str = ""  # "": it has succeeded


@dataclasses.dataclass(frozen=True)
class Span:
    began: float
    ended: float
    name: str = ""

    @property
    def seconds(self) -> float:
        return self.ended - self.began

    def overlaps(self, other: "Span | Attempt") -> bool:
        return self.began < other.ended and other.began < self.ended


def failing(attempts: Sequence[Attempt]) -> list[Span]:
    spans: list[Span] = []
    for attempt in sorted((one for one in attempts if one.trouble), key=lambda one: one.began):
        if spans and attempt.began - spans[-1].ended < BRIDGED_SECONDS:
            spans[-1] = Span(spans[-1].began, max(spans[-1].ended, attempt.ended))
        else:
            spans.append(Span(attempt.began, attempt.ended))
    return spans


def ready(changes: Sequence[tuple[float, bool]], now: float) -> list[Span]:
    """`changes` says when Ready was seen to become True or something else. What was seen last holds while the API server is
    away, because nobody can change it or learn better then."""
    ends = [at for at, _is_ready in changes[1:]] + [now]
    return [Span(at, end) for (at, is_ready), end in zip(changes, ends) if is_ready]


def _blamed(stretch: Span, faults: Sequence[Span]) -> list[str]:
    """The faults that were active in it, and the last one that had ended before."""
    earlier = sorted((fault for fault in faults if fault.ended <= stretch.began), key=lambda fault: fault.ended)
    active = [fault.name for fault in faults if fault.overlaps(stretch)]
    return active + [f"{stretch.began - fault.ended:.0f} s after {fault.name}" for fault in earlier[-1:]]


def _counted(stretch: Span, excused: Sequence[Span]) -> float:
    return stretch.seconds - sum(min(one.ended, stretch.ended) - max(one.began, stretch.began) for one in excused if one.overlaps(stretch))


def failing_under_ready(
    attempts: Sequence[Attempt], when_ready: Sequence[Span], faults: Sequence[Span], excused: Sequence[Span] = ()
) -> list[dict[str, Any]]:
    """The stretches, the longest first, each with its faults and with what the clients got.

    `excused` seconds do not count, but do not end a stretch either. REQUIRES: they do not overlap each other.
    """
    stretches = [
        Span(max(bad.began, good.began), min(bad.ended, good.ended)) for bad in failing(attempts) for good in when_ready if bad.overlaps(good)
    ]
    failures = [one for one in attempts if one.trouble]
    return [
        {
            "seconds": round(_counted(stretch, excused), 1),
            "began": stretch.began,
            "faults": _blamed(stretch, faults),
            "answers": dict(collections.Counter(one.trouble for one in failures if stretch.overlaps(one))),
        }
        for stretch in sorted(stretches, key=lambda one: -_counted(one, excused))
        if _counted(stretch, excused) > 0
    ]
