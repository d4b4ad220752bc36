"""Every ordered pair of operations: how it can be played, or why it cannot. No servers are needed here."""

import functools
import itertools
from typing import NamedTuple

from dev.life.operations import OPERATIONS
from dev.life.state import STATIC, TRANSIT, VERSIONS, Source, State, Step, Walk

CREATE = Step("create")  # the plain beginning, which is in no pair
STEPS = [Step(one.name, source) for one in OPERATIONS.values() for source in one.sources]
# What sets a pair up, or stands between its two operations.
PLAIN_STEPS = [step for step in STEPS if not OPERATIONS[step.name].begins and not step.looks_back()]


class Pair(NamedTuple):
    first: str
    second: Step

    def __str__(self) -> str:
        return f"{self.first},{self.second}"


class Place(NamedTuple):
    """Where a walk is: after the step `last`, which found the cluster in state `before` and left it in `now`."""

    last: Step
    before: State
    now: State

    def after(self, step: Step) -> "Place | None":
        """None where that step cannot follow."""
        if step.looks_back() and OPERATIONS[self.last.name].begins:
            return None
        return _after(step, self.now, self.before if step.looks_back() else self.now)


@functools.cache
def _after(step: Step, now: State, then: State) -> Place | None:
    operation = OPERATIONS[step.name]
    if operation.begins or not operation.needs(now):
        return None
    return Place(step, now, operation.leaves(now, then, step.source))


def begin(step: Step, start: State) -> Place | None:
    operation = OPERATIONS[step.name]
    return Place(step, start, start) if operation.begins and operation.needs(start) else None


def places(walk: Walk) -> list[Place]:
    """One for each step. Raises ValueError for a walk that cannot be played."""
    found: list[Place] = []
    for step in walk.steps:
        if step not in STEPS:
            raise ValueError(f"{step} is no step; these are: {', '.join(map(str, STEPS))}")
        place = found[-1].after(step) if found else begin(step, walk.start)
        if not place:
            raise ValueError(f"{step} cannot follow {found[-1].last}, which leaves {found[-1].now}" if found
                             else f"a walk with {walk.start} cannot begin with {step}")
        found.append(place)
    return found


def is_worthy(*course: Place) -> bool:
    """Whether these steps prove their pair: with a quorum where that matters, and with a standby only if it is theirs."""
    operations = [OPERATIONS[place.last.name] for place in course]
    for operation, place in zip(operations, course):
        if operation.quorum and place.before.servers < (2 if place.before.standby else 3):
            return False
    # The backup for a step that looks back would be newer than the snapshot that the step before it is meant to read.
    if course[0].last.source == Source.BEFORE and course[-1].last.looks_back():
        return False
    return any(one.two_sites for one in operations) or not any(place.before.standby for place in course)


def _places_after(name: str) -> list[Place]:
    states = [State(*one) for one in itertools.product(VERSIONS[:1], (1, 3, 4), (0, 2), (STATIC, TRANSIT))]
    step = next(step for step in STEPS if step.name == name and not step.looks_back())
    if OPERATIONS[name].begins:
        return [place for state in states if (place := begin(step, State(servers=state.servers)))]
    return [place for state in states if (place := Place(CREATE, state, state).after(step))]


def _bridge(starts: list[Place], second: Step) -> tuple[Step, ...] | None:
    """What has to come between: nothing if at all possible."""
    if any((end := start.after(second)) and is_worthy(start, end) for start in starts):
        return ()
    for between in sorted(PLAIN_STEPS, key=lambda step: OPERATIONS[step.name].seconds):
        for start in starts * (not second.looks_back()):
            if (middle := start.after(between)) and (end := middle.after(second)) and is_worthy(start, middle, end):
                return (between,)
    return None


def _why_not(pair: Pair) -> str:
    if OPERATIONS[pair.second.name].begins:
        return f"{pair.second} makes a cluster, so nothing can come before it"
    if OPERATIONS[pair.first].begins and pair.second.looks_back():
        return f"before {pair.first} there is no cluster that takes a snapshot or a kit"
    return "the first leaves no state in which the second can be played, even with one step between"


@functools.cache
def survey() -> tuple[dict[Pair, tuple[Step, ...]], dict[Pair, str]]:
    """The pairs that can be played, each with the steps between its two; and the others, each with its reason."""
    possible, impossible = {}, {}
    for first in sorted(set(OPERATIONS) - {CREATE.name}):
        starts = _places_after(first)
        for second in sorted(set(STEPS) - {CREATE}):
            pair, bridge = Pair(first, second), _bridge(starts, second)
            if bridge is None:
                impossible[pair] = _why_not(pair)
            else:
                possible[pair] = bridge
    return possible, impossible


@functools.cache
def steps_between() -> set[Step]:
    return {step for between in survey()[0].values() for step in between}


def proven(course: list[Place]) -> list[Pair]:
    """The pairs that the last of these steps completes."""
    possible, found = survey()[0], []
    for length in (2, 3):
        part = course[-length:]
        pair = Pair(part[0].last.name, part[-1].last)
        if len(part) == length and possible.get(pair) == tuple(one.last for one in part[1:-1]) and is_worthy(*part):
            found.append(pair)
    return found
