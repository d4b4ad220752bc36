"""Chains pairs into walks, so that a pair costs about one step instead of a new cluster and two. No servers are needed here."""

import collections
import functools
import heapq
import itertools
import random
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from dev.life import pairs
from dev.life.operations import OPERATIONS
from dev.life.pairs import CREATE, PLAIN_STEPS, STEPS, Pair, Place
from dev.life.state import VERSIONS, State, Step, Walk

LONGEST_WALK = 24  # steps. Several walks run side by side, and the last one decides when the run ends
BEAM_WIDTH = 40
DETOUR_SECONDS = 30
MOST_STEPS_TO_FIRST_PAIR = 4


def _cost(place: Place) -> int:
    """Grows with the CPU time of the step: servers cost even while they wait."""
    return OPERATIONS[place.last.name].seconds * (max(place.before.servers, place.now.servers) + place.before.standby)


def _beginnings(version: str = VERSIONS[0]) -> list[Place]:
    return [place for step in STEPS for servers in (1, 3) if (place := pairs.begin(step, State(version, servers)))]


def _follow(place: Place, steps: tuple[Step, ...]) -> list[Place]:
    """Empty where they cannot follow."""
    course = [place]
    for step in steps:
        if not (following := course[-1].after(step)):
            return []
        course.append(following)
    return course[1:]


def _ways(starts: list[Place], wanted: Collection[Pair], avoided: Collection[Pair], most: int) -> Iterator[list[Place]]:
    """Courses that end with a wanted pair, those with the cheapest detour first. Each begins with one of `starts`."""
    bridges, by_first = pairs.survey()[0], collections.defaultdict(list)
    for pair in sorted(wanted):
        by_first[pair.first].append(pair)
    order, seen = itertools.count(), set()
    waiting = [(0, next(order), [start]) for start in starts]
    while waiting:
        cost, _, course = heapq.heappop(waiting)
        here = course[-1]
        if here in seen:
            continue
        seen.add(here)
        for pair in by_first[here.last.name]:
            if (rest := _follow(here, (*bridges[pair], pair.second))) and pairs.is_worthy(here, *rest):
                yield course + rest
        for step in PLAIN_STEPS * (len(course) <= most):
            if Pair(here.last.name, step) not in avoided and (following := here.after(step)):
                heapq.heappush(waiting, (cost + _cost(following), next(order), [*course, following]))


@functools.cache
def _worth(pair: Pair) -> int:
    """About what it costs to play this pair later, by itself."""
    operations = OPERATIONS[pair.first], OPERATIONS[pair.second.name]
    servers = (3 if any(one.quorum for one in operations) else 1) + 2 * any(one.two_sites for one in operations)
    return DETOUR_SECONDS + servers * sum(one.seconds for one in operations)


@functools.cache
def _proven(*course: Place) -> frozenset[Pair]:
    return frozenset(pairs.proven(list(course)))


class _Draft(NamedTuple):
    gain: int  # the worth of its pairs, less the cost of its steps
    course: tuple[Place, ...]
    proven: frozenset[Pair]


def _longer(draft: _Draft, wanted: Collection[Pair], avoided: Collection[Pair]) -> Iterator[_Draft]:
    here = draft.course[-1]
    for step in STEPS:
        if (place := here.after(step)) and Pair(here.last.name, step) not in avoided:
            # Only a pair with a step between depends on the step before the last.
            tail = draft.course[-2:] if here.last in pairs.steps_between() else (here,)
            new = [pair for pair in _proven(*tail, place) if pair in wanted and pair not in draft.proven]
            if new or not step.looks_back():
                gain = draft.gain + sum(map(_worth, new)) - _cost(place)
                yield _Draft(gain, (*draft.course, place), draft.proven.union(new))


def _extend(way: list[Place], wanted: Collection[Pair], avoided: Collection[Pair], width: int) -> tuple[Place, ...]:
    """A beam search: of the drafts of each length it keeps the best `width` that end in different places."""
    best = _Draft(0, tuple(way), frozenset(pair for end in range(len(way)) for pair in pairs.proven(way[: end + 1])))
    drafts = [best]
    for _ in range(len(way), LONGEST_WALK):
        longer = sorted((one for draft in drafts for one in _longer(draft, wanted, avoided)), key=lambda one: one.gain)
        by_place = {(one.course[-1].last.name, one.course[-1].now): one for one in longer}
        drafts = heapq.nlargest(width, by_place.values(), key=lambda one: one.gain)
        best = max([best, *drafts], key=lambda one: one.gain)
    return best.course


def _walk(course: Sequence[Place]) -> Walk:
    return Walk(course[0].now, tuple(place.last for place in course))


def next_walk(wanted: Collection[Pair], avoided: Collection[Pair] = (), width: int = BEAM_WIDTH) -> Walk | None:
    """One that proves many wanted pairs for its cost, and takes no detour through an avoided one. None if there is none."""
    # Other beginnings cost more and leave unusual clusters, so they take what the plain walks have left over.
    for starts in ([place for place in _beginnings() if place.last == CREATE], _beginnings()):
        if way := next(_ways(starts, wanted, avoided, MOST_STEPS_TO_FIRST_PAIR), None):
            return _walk(_extend(way, wanted, avoided, width))
    return None


def proven_by(walk: Walk) -> set[Pair]:
    course = pairs.places(walk)
    return {pair for end in range(len(course)) for pair in pairs.proven(course[: end + 1])}


def seeded_walk(seed: str, seconds: int) -> Walk:
    """Random steps that take about that long. It has sizes and mixtures that the pairs leave out."""
    dice = random.Random(seed)
    course = [Place(CREATE, *[State(dice.choice(VERSIONS[:3]), dice.choice((1, 2, 3, 3)))] * 2)]
    while sum(OPERATIONS[place.last.name].seconds for place in course) < seconds:
        course.append(dice.choice([place for step in STEPS if (place := course[-1].after(step))]))
    return _walk(course)


def shorter_walks(walk: Walk) -> list[Walk]:
    """For a walk whose last step failed: its last two, three and five steps, after the least that leads to their state."""
    course, found = pairs.places(walk), []
    for length in (2, 3, 5):
        if length >= len(course):
            break
        state = course[-length].before
        for setting_up in _set_up(state):
            shorter = Walk(setting_up[0].now, (*[place.last for place in setting_up], *walk.steps[-length:]))
            if len(shorter.steps) < len(walk.steps) and _follow(setting_up[-1], walk.steps[-length:]):
                found.append(shorter)
            break
    return found


def _set_up(state: State) -> Iterator[list[Place]]:
    """Courses from a new cluster to that state, the shortest first."""
    courses = [[Place(CREATE, *[State(state.version, servers)] * 2)] for servers in {state.servers, state.standby or 3}]
    for _ in range(MOST_STEPS_TO_FIRST_PAIR):
        yield from (course for course in courses if course[-1].now == state)
        courses = [[*course, place] for course in courses for step in PLAIN_STEPS
                   if (place := course[-1].after(step)) and place.now != course[-1].now]
