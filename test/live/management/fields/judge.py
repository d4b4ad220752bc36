"""Decides whether what a step ended in keeps the promise: the server is as declared, or status says that it is not."""

import dataclasses
import json
import re
from collections.abc import Iterator

from test.live.management.fields.exceptions import Exceptions
from test.live.management.fields.plan import ABSENT, BLANK, FIRST, SECOND, TEXT, Probe, differing
from test.live.management.fields.server import Json

GOOD_STATES = ("InSync", "Unverified")


@dataclasses.dataclass(frozen=True)
class Step:
    name: str
    declares: str = ""  # the value that the manifest gets
    by_hand: str = ""  # the value that a person writes
    under_other_name: bool = False


STEPS = (
    Step("declare", declares=FIRST),
    Step("change", by_hand=SECOND),
    Step("blank", by_hand=BLANK),
    Step("other-name", by_hand=SECOND, under_other_name=True),
    Step("edit", declares=SECOND),
    Step("change-back", by_hand=FIRST),
    Step("edit-blank", declares=BLANK),
    Step("edit-back", declares=TEXT),
    Step("remove", declares=ABSENT),
)


@dataclasses.dataclass(frozen=True)
class Outcome:
    declared: Json
    by_hand: Json  # the other fields, once a person has set them
    twin: Json
    twin_alone: Json  # without those other fields
    shown: Json
    first_shown: Json  # after the first step
    state: str
    message: str
    reported: set[str]  # the fields that the manifest does not name, and status does


def split_state(probe: Probe, line: Json) -> tuple[str, str, set[str]]:
    """State and message as they would be without the other fields, and those that status reports."""
    state, message = line.get("state", "no line in status"), line.get("message", "")
    message = re.sub(r" ?(Batch tokens|Certificates) that it may have issued .* ends at \S+\.", "", message)
    state = ("Unverified" if message else "InSync") if state == "NotRevocable" else state
    found = re.search(r" ?OpenBao has a value of (.*) that the manifest does not give\. .*?\.", message)
    reported = set(found[1].split(", ")) if found else set()
    if state == "UndeclaredChange" and not reported & probe.names:
        message = message.replace(found[0], "")
        state = "Unverified" if message else "InSync"
    return state, message, reported


def _compared(probe: Probe, outcome: Outcome, exceptions: Exceptions) -> dict[str, object]:
    """The keys that are wrong, each with the value that would be right."""
    template, wrong = probe.path.template, {}
    for key in differing(outcome.shown, outcome.twin):
        shown, right = outcome.shown.get(key), outcome.twin.get(key)
        if exceptions.excuses("moving", template, key):
            continue
        if outcome.declared.get(key) == "" and key not in outcome.shown and not probe.path.seed.get("exact"):
            continue  # empty as declared, where only a new one gets a default
        if not outcome.declared.get(key) and key not in outcome.by_hand and exceptions.excuses("random", template, key):
            if key != probe.field:
                right = outcome.first_shown.get(key)
            elif shown and shown not in probe.values.values():
                continue  # OpenBao has made up a new one
        if differing({key: shown}, {key: right}):
            wrong[key] = right
    return wrong


def faults(probe: Probe, step: Step, outcome: Outcome, exceptions: Exceptions) -> Iterator[tuple[str, str]]:
    """The kind of each fault, and its details."""
    template, state = probe.path.template, outcome.state
    excused = lambda kind, name: exceptions.excuses(kind, template, name, step.name, state)
    wrong = _compared(probe, outcome, exceptions)
    wrong = {key: right for key, right in wrong.items() if not excused("follows", f"{probe.field}>{key}")}
    status = f"[{state}] {outcome.message}".strip()

    def details(keys: set[str]) -> str:
        text = lambda value: json.dumps(value)[:400]
        told = [f"{key} is {text(outcome.shown.get(key))}, not {text(wrong[key])}" for key in sorted(keys)]
        return f"{'; '.join(told[:4])}{' and more' * (len(told) > 4)} {status}"

    # Where nothing was created, there are no other fields to keep.
    named = set(wrong) & (probe.effects | {probe.field, *outcome.declared}) if outcome.shown else set(wrong)
    if set(wrong) - named:
        yield "a field that the manifest does not name has changed", details(set(wrong) - named)
    # One field may take the effect of another away.
    unseen = set(outcome.by_hand) & differing(outcome.twin, outcome.twin_alone) - {one.split(".")[0] for one in outcome.reported}
    if unseen := [field for field in sorted(unseen) if f"token_{field}" not in outcome.reported and not excused("unwatched", field)]:
        yield "a field that was set by hand is not reported", f"{', '.join(unseen)} {status}"
    if not outcome.by_hand and (unfounded := outcome.reported - probe.names - set(wrong)):
        yield "a field that nobody has changed is reported", f"{', '.join(unfounded)} {status}"
    if state not in GOOD_STATES:
        if not named and probe.effects and state != "RefusedByOpenBao":
            yield "it is as declared, and status says that it is not", status
        elif not excused("told", probe.field):
            yield "it is not as declared; status says so, but no exception does", details(named).strip()
        return
    if named and not excused("stays", probe.field):
        yield "it is not as declared, and status does not say so", details(named)
    if state == "Unverified":
        # A password beside it must not excuse another field.
        blamed = {probe.field, *outcome.declared} & set(re.findall(r"\w+", outcome.message))
        if [field for field in blamed or {probe.field} if not excused("unverified", field)]:
            yield "it is Unverified, and no exception says why", status
    is_hidden = (
        probe.field in outcome.declared and not probe.effects and not exceptions.has("told", template, probe.field)
    )
    if state == "InSync" and is_hidden and not excused("unstored", probe.field):
        yield "it is InSync, and no read shows the field", status
