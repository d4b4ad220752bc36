"""Turns the document into probes, one for each field, and learns from twins what each step has to end in.

A twin is a new instance of the path on the plain server that got all its fields in one write. So no table says how
OpenBao spells a value, what a default is, or which fields are two names of one setting.
"""

import contextlib
import dataclasses
import itertools
import json
from collections.abc import Callable, Iterator
from typing import Any

from test.live.management.fields.exceptions import Exceptions
from test.live.management.fields.place import Path, Place
from test.live.management.fields.server import Json, Refused, Server

BLANKS = {"boolean": False, "integer": 0, "number": 0, "array": [], "object": {}, "string": ""}
TYPES = {bool: "boolean", int: "integer", list: "array", dict: "object", str: "string"}
# Capitals and an order that is not sorted bring out how the server spells a value.
GUESSES: dict[str, list[Any]] = {
    "boolean": [True, False],
    "integer": [7, 9],
    "array": [["Second", "first"], ["first"]],
    "object": [{"First": "A", "second": "b"}, {"First": "B"}],
    "string": ["First", "second"],
}
# TEXT is the first value as `bao write` sends it, where that means the same to the server.
FIRST, SECOND, BLANK, TEXT, ABSENT = "first", "second", "blank", "text", "absent"


@dataclasses.dataclass
class Probe:
    path: Path
    field: str
    base: Json  # what is declared beside the field
    values: Json  # by FIRST, SECOND, BLANK and TEXT
    # What twins show, by the same names and ABSENT. One that the server refuses is missing.
    alone: dict[str, Json] = dataclasses.field(default_factory=dict)
    among_others: dict[str, Json] = dataclasses.field(default_factory=dict)
    effects: set[str] = dataclasses.field(default_factory=set)  # the keys of a read that depend on the field
    others: Json = dataclasses.field(default_factory=dict)  # set by hand, and never declared
    other_name: str = ""  # a field for the same setting

    def __str__(self) -> str:
        return f"{self.path.template} {self.field}"

    @property
    def names(self) -> set[str]:
        """All under which status may speak of the field."""
        return {self.field, f"token_{self.field}", self.other_name, *self.effects}

    def fields(self, value: str) -> Json:
        return {**self.base, **({} if value == ABSENT else {self.field: self.values[value]})}


def differing(one: Json, other: Json) -> set[str]:
    text = lambda shown, key: json.dumps(shown.get(key), sort_keys=True)  # for Python, True is 1
    return {key for key in {*one, *other} if text(one, key) != text(other, key)}


class Planner:
    def __init__(self, server: Server, seeds: Json, exceptions: Exceptions) -> None:
        self._server, self._seeds, self._exceptions = server, seeds, exceptions
        self._names = (f"twin{number:05}" for number in itertools.count())
        self._twins: dict[str, Json | Refused] = {}
        self.problems: list[str] = []

    def paths(self) -> list[Path]:
        """All that take a POST, but the exceptions."""
        mounts = self._server.furnish()
        document = self._server.call("GET", "sys/internal/specs/openapi")["paths"]
        self._server.make_words()
        found = []
        for template, operations in document.items():
            if "post" not in operations or self._exceptions.excuses("paths", template):
                continue
            seed = self._seeds["paths"].get(template)
            mount = next((one for one in mounts if template.startswith(f"/{one}/")), "")
            # Nothing is sent to a path that may be an action, or that would change the server for all other probes.
            if seed is None and ("get" not in operations or Path(template, mount, {}).exists_once):
                self.problems.append(f"{template}: is neither in seeds.yaml nor in exceptions.yaml")
            else:
                found.append(Path(template, mount, seed or {}))
        return found

    @contextlib.contextmanager
    def _place(self, path: Path) -> Iterator[Place]:
        place = Place(self._server, path, next(self._names)).prepare()
        try:
            yield place
        finally:
            place.discard()

    def _answer(self, path: Path, *writes: Json) -> Json | Refused:
        key = json.dumps([path.template, writes], sort_keys=True)
        if key not in self._twins:
            with self._place(path) as place:
                try:
                    # A path that is a part of something is there before its first write, and may refuse an empty one.
                    for fields in writes if any(writes) or not path.seed.get("is_there") else ():
                        place.write(fields)
                    self._twins[key] = {} if path.seed.get("unreadable") else place.read()
                except Refused as refusal:
                    self._twins[key] = refusal
        return self._twins[key]

    def _twins_of(self, probe: Probe, others: Json) -> dict[str, Json]:
        answers = {value: self._answer(probe.path, others | probe.fields(value)) for value in (*probe.values, ABSENT)}
        return {value: shown for value, shown in answers.items() if not isinstance(shown, Refused)}

    def _differing(self, path: Path, one: Json, other: Json) -> set[str]:
        is_unsteady = lambda key: any(self._exceptions.has(kind, path.template, key) for kind in ("random", "moving"))
        return {key for key in differing(one, other) if not is_unsteady(key)}

    def probes(self, path: Path) -> list[Probe]:
        with self._place(path) as place:
            schema = {} if "inside" in path.seed else place.schema()
        for field, values in path.seed.get("more", {}).items():
            schema[field] = {"type": TYPES[type(values[0])]}
        if not schema:
            self.problems.append(f"{path.template}: has no fields, and is not in exceptions.yaml")
        walked = [field for field in schema if not self._exceptions.excuses("fields", path.template, field)]
        # Of two names for one setting, the newer one is set by hand beside the other fields.
        walked.sort(key=lambda field: bool(schema[field].get("deprecated")))
        probes = [probe for field in walked if (probe := self._probe(path, field, schema[field]))]
        others = self._settable_together(path, probes)
        for probe in probes:
            self._add_others(probe, others)
            probe.other_name = next((one.field for one in probes if _is_other_name(probe, one, schema)), "")
        for probe in probes:
            self._add_text(probe)
        return probes

    def _values(self, path: Path, field: str, schema: Json) -> list[Any]:
        for given in (path.seed.get("more", {}), path.seed.get("values", {}), self._seeds["values"]):
            if field in given:
                return list(given[field])
        if "enum" in schema:
            return sorted(filter(None, schema["enum"]), key=lambda one: one == schema.get("default"))[:2]
        return ["2h", "3h"] if schema.get("format") == "seconds" else GUESSES[schema["type"]]

    def _probe(self, path: Path, field: str, schema: Json) -> Probe | None:
        base = path.seed.get("base", {}) | path.seed.get("with", {}).get(field, {})
        base = {name: value for name, value in base.items() if value is not None and name != field}
        first, second = self._values(path, field, schema)
        probe = Probe(path, field, base, {FIRST: first, SECOND: second, BLANK: BLANKS[schema["type"]]})
        probe.alone = self._twins_of(probe, {})
        for value in (FIRST, SECOND):
            if value not in probe.alone:
                refusal = self._answer(path, probe.fields(value))
                self.problems.append(f"{probe}: needs a valid value in seeds.yaml, or an exception: {refusal}")
                return None
        # The first value is the one that leaves the manifest in the end, so it must not be the default.
        if ABSENT in probe.alone and not self._differing(path, probe.alone[FIRST], probe.alone[ABSENT]):
            probe.values |= {FIRST: second, SECOND: first}
            probe.alone = self._twins_of(probe, {})
        for shown in probe.alone.values():
            probe.effects |= self._differing(path, shown, probe.alone[FIRST])
        if self._exceptions.has("random", path.template, field):
            probe.effects.add(field)
        return probe

    def _add_text(self, probe: Probe) -> None:
        first = probe.values[FIRST]
        text = (
            ",".join(first)
            if isinstance(first, list)
            else json.dumps(first)
            if isinstance(first, int | float)
            else first
        )
        shown = self._answer(probe.path, probe.base | {probe.field: text})
        is_same = not isinstance(shown, Refused) and not self._differing(probe.path, shown, probe.alone[FIRST])
        probe.values[TEXT] = text if is_same else first
        probe.alone[TEXT], probe.among_others[TEXT] = probe.alone[FIRST], probe.among_others[FIRST]

    def _can_add(self, path: Path, declared: Json, others: Json) -> bool:
        """Whether a person can add them later, and send them again."""
        whole = others | declared
        at_once, later = self._answer(path, whole), self._answer(path, declared, whole, whole)
        return (
            not isinstance(at_once, Refused)
            and not isinstance(later, Refused)
            and not self._differing(path, at_once, later)
        )

    def _settable_together(self, path: Path, probes: list[Probe]) -> list[Probe]:
        base, apart = path.seed.get("base", {}), []
        for probe in probes:
            if probe.effects and probe.field not in base and not any(probe.effects & one.effects for one in apart):
                apart.append(probe)
        return _those_that_fit(apart, lambda some: self._can_add(path, base, _first_values(some)))

    def _add_others(self, probe: Probe, candidates: list[Probe]) -> None:
        path = probe.path

        def fit(others: list[Probe]) -> bool:
            """They and the probe's field must not have a say in each other."""
            values = _first_values(others)
            if not self._can_add(path, probe.fields(FIRST), values):
                return False
            twins = self._twins_of(probe, values)
            return all(
                value in twins
                and self._differing(path, twins[value], twins[FIRST]) <= probe.effects
                and not self._differing(path, twins[value], alone) & probe.effects
                for value, alone in probe.alone.items()
            )

        taken = {probe.field, *probe.base, *path.seed.get("with", {}).get(probe.field, {})}
        taken |= {field for field, beside in path.seed.get("only_beside", {}).items() if probe.field != beside}
        free = [one for one in candidates if one.field not in taken and not one.effects & probe.effects]
        probe.others = _first_values(_those_that_fit(free, fit))
        probe.among_others = self._twins_of(probe, probe.others)


def _those_that_fit(candidates: list[Probe], fit: Callable[[list[Probe]], bool]) -> list[Probe]:
    """By halves, because nearly all do, and each try costs twins."""
    if not candidates or fit(candidates):
        return candidates
    if len(candidates) == 1:
        return []
    middle = len(candidates) // 2
    front = _those_that_fit(candidates[:middle], fit)
    return front + _those_that_fit(candidates[middle:], lambda some: fit(front + some))


def _first_values(probes: list[Probe]) -> Json:
    return {probe.field: probe.values[FIRST] for probe in probes}


def _is_other_name(probe: Probe, other: Probe, schema: Json) -> bool:
    shared = probe.effects & other.effects
    agree = all(not differing(probe.alone[value], other.alone[value]) & shared for value in (FIRST, SECOND))
    # Otherwise one of them only has the other as its default.
    is_one = probe.effects == other.effects or any(schema[one.field].get("deprecated") for one in (probe, other))
    return other is not probe and bool(shared) and agree and is_one and probe.values == other.values
