"""Rows of what was measured against what the project promises."""

import dataclasses
import json
from typing import Any

from dev import ROOT
from dev.stage import results
from dev.testing.journal import clean_commit

DIRECTORY = ROOT / "bench" / "results"
PUBLISHED = "bench/published.json"
MOST_STOLEN = 0.03  # of the CPU time; beyond that, times say more about the host than about the operator
Part = dict[str, Any]  # what Table.save() stores
# As in the table of what is promised; what is measured in one process comes last.
ORDER = [
    "create",
    "live",
    "failover",
    "dead-node",
    "kubernetes-away",
    "steady",
    "scale",
    "load",
    "churn",
    "hundred",
    "repair",
    "in-place",
    "upgrade",
    "blue-green",
    "upgrades",
    "restore",
    "data",
    "from-bucket",
    "switch",
    "memory",
    "handover",
    "worst-day",
    "access",
    "revocation",
    "image",
    "build",
    "reconcile",
    "snapshot",
]


@dataclasses.dataclass
class Row:
    what: str
    measured: float
    unit: str = ""
    at_most: float | None = None
    note: str = ""
    guards: bool = False  # its limit is no target, but an earlier figure
    explains: bool = False  # it has no limit, and is published to explain the row before

    def verdict(self):
        if self.at_most is None:
            return ""
        return "ok" if self.measured <= self.at_most else "MISSES"


def cpu_ticks() -> tuple[int, int]:
    """The time of all cores so far, and how much of it a virtual machine's host gave to others."""
    with open("/proc/stat", encoding="utf-8") as file:
        ticks = [int(word) for word in file.readline().split()[1:9]]
    return sum(ticks), ticks[7]


class Table:
    """Prints every row as it comes, and all of them at the end."""

    def __init__(self, name):
        self.name, self.rows, self.details = name, [], {}
        self._ticks = cpu_ticks()

    def add(self, what, measured, unit="", at_most=None, note=""):
        self._add(Row(what, measured, unit, at_most, note))

    def guard(self, what: str, measured: float, unit: str = "", note: str = "") -> None:
        """A figure that must not grow: requests, or time to compile. Its limit is the published one."""
        parts = json.loads((ROOT / PUBLISHED).read_text())
        rows = [row for part in parts if part["name"] == self.name for row in part["rows"] if row["what"] == what]
        earlier = sum(row.what == what for row in self.rows)  # a part can have two rows with the same words
        limit = rows[earlier]["at_most"] if earlier < len(rows) and rows[earlier]["unit"] == unit else None
        self._add(Row(what, measured, unit, limit, note, guards=True))

    def explain(self, what: str, measured: float, unit: str = "", note: str = "") -> None:
        """A figure that says why the row before is as it is, such as the machine's floor."""
        self._add(Row(what, measured, unit, None, note, explains=True))

    def _add(self, row: Row) -> None:
        self.rows.append(row)
        print("  " + line(row), flush=True)

    def detail(self, **values):
        """Kept in the JSON only."""
        self.details.update(values)

    def save(self):
        DIRECTORY.mkdir(parents=True, exist_ok=True)
        passed, stolen = (now - then for now, then in zip(cpu_ticks(), self._ticks))
        share = stolen / max(passed, 1)
        self.detail(stolen_cpu=share)
        if share > MOST_STOLEN:
            print(f"  The host took {share:.0%} of the CPU time meanwhile. Measure again: bench/run {self.name}", flush=True)
        content = {
            "name": self.name,
            "at": results.now(),
            "commit": clean_commit(ROOT),
            "machine": results.machine(),
            "rows": [{**dataclasses.asdict(row), "verdict": row.verdict()} for row in self.rows],
            "details": self.details,
        }
        _path(self.name).write_text(json.dumps(content, indent=1) + "\n")


def number(value, unit):
    shown = f"{value:.0f}" if value == int(value) or abs(value) >= 100 else f"{value:.3g}"
    return f"{shown} {unit}".strip()


def origin(part: Part) -> str:
    """The commit and the machine of a part, to follow the word "measured"."""
    commit, machine = (part.get("commit") or "")[:8] or "unknown", part["machine"]
    return f"at commit {commit}, on {machine['cores']} cores ({machine['cpu']}) with {machine['memory_gib']} GiB"


def line(row):
    target = "" if row.at_most is None else f"at most {number(row.at_most, row.unit)}"
    words = f"{row.what:62} {number(row.measured, row.unit):>14}  {target:22} {row.verdict():7}"
    return (words + row.note).rstrip()


def _path(name):
    return DIRECTORY / f"{name}.json"


def forget(name):
    _path(name).unlink(missing_ok=True)


def is_saved(name):
    return _path(name).exists()


def is_of_this_commit(name):
    commit = clean_commit(ROOT)
    return bool(commit) and is_saved(name) and json.loads(_path(name).read_text()).get("commit") == commit


def load():
    """Every saved table, in the order of ORDER."""
    return [json.loads(_path(name).read_text()) for name in ORDER if is_saved(name)]


def show_all(tables):
    for content in tables:
        print(f"\n{content['name']}  ({content['at']})")
        for row in content["rows"]:
            row.pop("verdict", None)
            print("  " + line(Row(**row)))
