"""Takes many probes through the steps side by side, with the real operator, and collects what is wrong."""

import collections
import contextlib
import dataclasses
import hashlib
import itertools
import json
import os
import pathlib

from dev.sandbox import world
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until
from test.live.management.fields import judge
from test.live.management.fields.exceptions import Exceptions
from test.live.management.fields.place import Place
from test.live.management.fields.plan import FIRST, Probe
from test.live.management.fields.server import Json, Refused, Server

# The operator repeats a whole configuration as long as one of its items is not in sync.
ITEMS_IN_A_CONFIGURATION = 100
MARK = "round-of-"
ALL_CONFIGURATIONS = "openbao-operator-records/" + hashlib.sha256(b"#configurations").hexdigest()
DUTIES = "openbao-operator-records/revocations/"
READING = ("read", "list", "help", "scan")


@dataclasses.dataclass
class Walker:
    """A probe on the operator's server."""

    probe: Probe
    place: Place
    value: str = FIRST  # what the manifest has
    has_others: bool = False
    first_shown: Json | None = None
    line: Json = dataclasses.field(default_factory=dict)  # of status.items

    def change_by_hand(self, step: judge.Step) -> bool:
        """Whether the server took it. The person sends every field, because some paths forget the others."""
        probe = self.probe
        if not self.has_others and probe.others:
            self.place.write(probe.others | probe.fields(self.value))
        self.has_others = True
        field = probe.other_name if step.under_other_name else probe.field
        if not field or step.by_hand not in probe.alone:
            return False
        try:
            self.place.write(probe.others | probe.base | {field: probe.values[step.by_hand]})
        except Refused:
            return False
        return True

    def edit(self, step: judge.Step) -> bool:
        """False where OpenBao refuses a twin, as for a required field that is to leave."""
        if step.declares in self.probe.alone:
            self.value = step.declares
        return self.value == step.declares

    def outcome(self) -> judge.Outcome:
        shown = {} if self.probe.path.seed.get("unreadable") else self.place.read()
        self.first_shown = self.first_shown or shown
        twin = (self.probe.among_others if self.has_others else self.probe.alone)[self.value]
        others = self.probe.others if self.has_others else {}
        return judge.Outcome(self.probe.fields(self.value), others, twin, self.probe.alone[self.value], shown, self.first_shown, *judge.split_state(self.probe, self.line))


class Walk:
    def __init__(self, cluster: Cluster, server: Server, audit_log: pathlib.Path, exceptions: Exceptions) -> None:
        self._cluster, self._server, self._audit_log, self._exceptions = cluster, server, audit_log, exceptions
        self._names = (f"probe{number:04}" for number in itertools.count())
        self._rounds = itertools.count()
        self.faults: dict[str, dict[str, str]] = collections.defaultdict(dict)  # by kind and probe; only the first
        self.counts: collections.Counter[str] = collections.Counter()

    def run(self, probes: list[Probe]) -> None:
        """The fields of a path that exists only once take turns."""
        turns: dict[int, list[Probe]] = collections.defaultdict(list)
        for path, of_path in itertools.groupby(probes, lambda probe: probe.path):
            for number, probe in enumerate(of_path):
                turns[number if path.exists_once else 0].append(probe)
        for turn in turns.values():
            self._take_turn(turn)

    def _take_turn(self, probes: list[Probe]) -> None:
        self._server.reconnect()
        places = [Place(self._server, probe.path, next(self._names)) for probe in probes]
        walkers = [Walker(probe, place.prepare(mounts=place.list != "mounts")) for probe, place in zip(probes, places)]
        groups = {
            accesses.Configuration(self._cluster, walkers[at].place.name): walkers[at : at + ITEMS_IN_A_CONFIGURATION]
            for at in range(0, len(walkers), ITEMS_IN_A_CONFIGURATION)
        }
        for configuration in groups:
            configuration.apply()
        for step in judge.STEPS:
            if step.by_hand:
                # A comparison in the middle of the changes would make the result a matter of luck.
                with world.without_operator():
                    moved = [walker for walker in walkers if walker.change_by_hand(step)]
                    self._apply(groups)
            else:
                moved = [walker for walker in walkers if walker.edit(step)]
                self._apply(groups)
            self._await(groups)
            self._rest(groups, step, walkers)
            self._judge(step, walkers if step.by_hand else moved)
            self.counts["steps"] += len(moved)
        for configuration in groups:
            configuration.delete()
            with contextlib.suppress(api.Refused):  # without its finalizer, its items stay
                configuration.merge(metadata={"finalizers": None})
            configuration.remove()
        # That write belongs to the deletion, and must not fall into the next turn's rest.
        names = lambda: self._server.data("GET", ALL_CONFIGURATIONS)["record"]["seen"]
        until("the operator to note the deletions", lambda: not names(), every=0.05)

    def _apply(self, groups: dict[accesses.Configuration, list[Walker]]) -> None:
        """A policy with the number of the round makes a new generation, by which status tells that all was compared."""
        for configuration, walkers in groups.items():
            spec = {"policies": [{"name": MARK + configuration.name, "rules": f"# {next(self._rounds)}"}]}
            for walker in walkers:
                spec.setdefault(walker.place.list, []).append(walker.place.item(walker.probe.fields(walker.value)))
            configuration.merge(spec=spec)  # a server-side apply drops a map that has become empty

    def _await(self, groups: dict[accesses.Configuration, list[Walker]]) -> None:
        for configuration, walkers in groups.items():

            def compared() -> Json | None:
                found = configuration.get()
                states = {line["state"] for line in (found or {}).get("status", {}).get("items", [])}
                return found if accesses.readiness(found).get("reason") not in (None, "ClusterBusy") and "Revoking" not in states else None

            found = until(
                f"{configuration} to be compared", compared, every=0.1, last=lambda: configuration.describe()[:2000]
            )
            lines = {line["name"]: line for line in found["status"].get("items", [])}
            for walker in walkers:
                walker.line = lines.get(walker.place.item_name(), {})

    def _rest(
        self, groups: dict[accesses.Configuration, list[Walker]], step: judge.Step, walkers: list[Walker]
    ) -> None:
        """One more comparison must write nothing and change no state. Only what was refused is tried again."""
        before = [walker.line.get("state") for walker in walkers]
        os.truncate(self._audit_log, 0)
        self._apply(groups)
        self._await(groups)
        for walker, state in zip(walkers, before):
            if walker.line.get("state") != state:
                self._note("its state changes at rest", walker.probe, step, f"{state}, then {walker.line.get('state')}")
        written = self._written_paths()
        marks = {path for path in written if MARK in path}
        if len(marks) != len(groups):
            raise AssertionError(f"the audit log shows {len(marks)} of {len(groups)} writes that were certainly made")
        # A duty to revoke is stored right before each try, and counts as a part of it.
        duties = {path: following for path, following in reversed(list(itertools.pairwise(written))) if path.startswith(DUTIES)}
        for path in set(written) - marks:
            walker = next((one for one in walkers if one.place.is_at(duties.get(path, path))), None)
            if walker is None or walker.line.get("state") != "RefusedByOpenBao":
                self._note("it is written at rest", walker.probe if walker else path, step, path)

    def _written_paths(self) -> list[str]:
        # The first and the last line may be parts of one.
        lines = [line for line in self._audit_log.read_text().split("\n")[:-1] if line.startswith('{"time"')]
        requests = [json.loads(line)["request"] for line in lines if '"type":"request"' in line[:80]]
        return [
            one["path"] for one in requests if one["operation"] not in READING and not one["path"].endswith(("/login", "/hmac/records"))
        ]

    def _judge(self, step: judge.Step, walkers: list[Walker]) -> None:
        self._server.reconnect()
        for walker in walkers:
            outcome = walker.outcome()
            self.counts[outcome.state if outcome.state in judge.GOOD_STATES else "told"] += 1
            for kind, details in judge.faults(walker.probe, step, outcome, self._exceptions):
                self._note(kind, walker.probe, step, details)

    def _note(self, kind: str, where: Probe | str, step: judge.Step, details: str) -> None:
        self.faults[kind].setdefault(str(where), f"({step.name}) {details}")
