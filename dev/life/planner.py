"""Chains pairs into walks, so that a pair costs about one step instead of a new cluster and two. No servers are needed here."""

import collections
import heapq
import itertools
import random
from collections.abc import Collection, Iterator

from dev.life import pairs
from dev.life.operations import OPERATIONS
from dev.life.pairs import CREATE, PLAIN_STEPS, STEPS, Pair, Place
from dev.life.state import VERSIONS, State, Step, Walk

LONGEST_WALK = 24  # steps. Several walks run side by side, and the last one decides when the run ends
MOST_STEPS_BETWEEN_PAIRS = 2  # a longer detour costs more than a new cluster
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


def _best(ways: Iterator[list[Place]], wanted: Collection[Pair]) -> list[Place]:
    """Of the ways with the same detour, one that ends where most is left to do, as an Euler tour would."""
    if not (first := next(ways, None)):
        return []
    left = collections.Counter(pair.first for pair in wanted)
    alike = itertools.takewhile(lambda way: way[: len(first) - 1] == first[:-1], ways)

    def merit(way: list[Place]) -> tuple[bool, bool, int]:
        end, operations = way[-1], [OPERATIONS[place.last.name] for place in way[-2:]]
        # A pair that a single server can prove waits for a walk that has only one.
        wasteful = end.before.servers > 1 and not any(one.quorum or one.two_sites for one in operations)
        keeps_shape = (end.now.servers, end.now.standby > 0) == (end.before.servers, end.before.standby > 0)
        return not wasteful, keeps_shape or end.now.standby > 0, left[end.last.name]

    return max([first, *alike], key=merit)


def _walk(course: list[Place]) -> Walk:
    return Walk(course[0].now, tuple(place.last for place in course))


def next_walk(wanted: Collection[Pair], avoided: Collection[Pair] = ()) -> Walk | None:
    """One that proves as many wanted pairs as it can, and takes no detour through an avoided one. None if there is none."""
    left, course = set(wanted), list[Place]()
    while left and len(course) < LONGEST_WALK:
        if course:
            way = _best(_ways(course[-1:], left, avoided, MOST_STEPS_BETWEEN_PAIRS), left)[1:]
        else:
            # Other beginnings cost more and leave unusual clusters, so they take what the plain walks have left over.
            plain = [place for place in _beginnings() if place.last == CREATE]
            way = (_best(_ways(plain, left, avoided, MOST_STEPS_TO_FIRST_PAIR), left)
                   or _best(_ways(_beginnings(), left, avoided, MOST_STEPS_TO_FIRST_PAIR), left))
        if not way:
            break
        for place in way:
            course.append(place)
            left -= set(pairs.proven(course))
    return _walk(course) if course else None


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
