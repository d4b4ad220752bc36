"""Keeps the results of a long run of chaos in parts, and says what is left to play.

A part has the file part-N.json, and one start for each time that it began with new clusters: more than one if it was
interrupted. The last part is always a whole one, because it is the one that has to be free of hangs.
"""

import collections
import dataclasses
import json
import math
from pathlib import Path
from typing import Any

INTERRUPTED, PASSED, FAILED = "interrupted", "passed", "failed"
REJECTED, UNDECIDED, HUNG = "keys that Porcupine rejected", "keys that Porcupine left undecided", "operations that hung"


@dataclasses.dataclass
class Start:
    commit: str
    seed: int
    at: str
    outcome: str = INTERRUPTED  # until it has ended
    minutes: float = 0  # of faults, as far as their history has been judged
    counts: dict[str, int] = dataclasses.field(default_factory=dict)
    clusters: dict[str, dict[str, Any]] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass
class Part:
    number: int
    operator: str  # its image, whose tag follows from the program's bytes
    minutes_wanted: float
    starts: list[Start] = dataclasses.field(default_factory=list)

    @property
    def minutes(self) -> float:
        return sum(start.minutes for start in self.starts)

    @property
    def minutes_left(self) -> float:
        """Some even if it was interrupted at its very end, so that it ends with all checks."""
        return max(self.minutes_wanted - self.minutes, min(1.0, self.minutes_wanted))


class Run:
    def __init__(self, directory: Path, minutes: float, part_minutes: float) -> None:
        self.directory, self._minutes, self._whole = directory, minutes, min(minutes, part_minutes)
        kept = sorted((json.loads(file.read_text()) for file in directory.glob("part-*.json")), key=lambda part: part["number"])
        self.parts = [Part(**{**part, "starts": [Start(**start) for start in part["starts"]]}) for part in kept]

    @property
    def starts(self) -> list[Start]:
        return [start for part in self.parts for start in part.starts]

    @property
    def minutes_left(self) -> float:
        return self._minutes - sum(part.minutes for part in self.parts)

    def next_part(self, operator: str) -> Part | None:
        """The part to go on with, which may be a new one. None if the run is complete."""
        last = self.parts[-1] if self.parts else None
        outcome = last.starts[-1].outcome if last else None
        if outcome == INTERRUPTED and last.operator == operator:
            return last
        if outcome == PASSED and self.minutes_left <= 0 and last.minutes_wanted >= self._whole:
            return None
        before_the_last = math.ceil(self.minutes_left - self._whole)
        return Part(len(self.parts) + 1, operator, min(self._whole, before_the_last) if before_the_last > 0 else self._whole)

    def save(self, part: Part) -> None:
        if part.number > len(self.parts):
            self.parts.append(part)
        self.directory.mkdir(parents=True, exist_ok=True)
        fresh = self.directory / "part.new"
        fresh.write_text(json.dumps(dataclasses.asdict(part), indent=1, sort_keys=True) + "\n")
        fresh.replace(self.directory / f"part-{part.number}.json")

    def has_wrong_history(self) -> bool:
        """No later part makes up for that."""
        return any(start.counts.get(what) for start in self.starts for what in (REJECTED, UNDECIDED))

    def report(self) -> str:
        lines = [
            f"part {part.number}: {start.outcome} after {start.minutes:.1f} minutes, commit {start.commit}, seed {start.seed}"
            for part in self.parts
            for start in part.starts
        ]
        if len(self.parts) > 1:
            lines += _totals("All parts", self.starts)
        return "\n".join(lines + _totals("The last part", self.parts[-1].starts))


def _totals(title: str, starts: list[Start]) -> list[str]:
    counts = collections.Counter(dict.fromkeys((REJECTED, UNDECIDED, HUNG), 0))
    for start in starts:
        counts.update(start.counts)
    lines = [f"{title}: {sum(start.minutes for start in starts):.1f} minutes"]
    lines += [f"  {count:9,} {what}" for what, count in sorted(counts.items())]
    for name in sorted({name for start in starts for name in start.clusters}):
        seen = [start.clusters[name] for start in starts if name in start.clusters]
        ready, failing = (sum(one[what] for one in seen) for what in ("ready_seconds", "failing_under_ready_seconds"))
        lines.append(f"  {name} took no write for {max(one['longest_gap_seconds'] for one in seen):.0f} s at the longest")
        lines.append(f"  {name} was Ready for {ready:.0f} s, and its clients failed in {failing:.0f} s of them")
        if worst := max((stretch for one in seen for stretch in one["stretches"]), key=lambda stretch: stretch["seconds"], default=None):
            lines.append(f"    at most {worst['seconds']} s in a row, from {worst['began']}: {'; '.join(worst['faults']) or 'before any fault'}")
    return lines
