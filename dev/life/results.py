"""Keeps the outcomes of a campaign, so that an interrupted run continues, and words the closing line.

The file has one JSON object a line and only grows, as that of dev/testing/journal.py does. Unlike that one it may span
commits, because a campaign takes hours and is continued after each fix; the closing line then says so.
"""

import contextlib
import json
import subprocess
from collections.abc import Collection
from pathlib import Path
from typing import Any

from dev import ROOT
from dev.testing.journal import clean_commit


def commit() -> str:
    """With a plus sign if the tree has changes."""
    head = subprocess.run(["git", "rev-parse", "--short=8", "HEAD"], cwd=ROOT, capture_output=True, text=True, check=False)
    return (head.stdout.strip() or "unknown") + "+" * (clean_commit(ROOT) is None)


class Results:
    """A play is a pair or a whole walk, by its name."""

    def __init__(self, directory: Path) -> None:
        self.directory, self._file = directory, directory / "results.jsonl"
        self.latest: dict[str, dict[str, Any]] = {}
        self.failed_once: set[str] = set()
        self.seconds, self.cpu_seconds = 0.0, 0.0
        directory.mkdir(parents=True, exist_ok=True)
        self._file.touch()
        for line in self._file.read_text().splitlines():
            with contextlib.suppress(json.JSONDecodeError):
                self._apply(json.loads(line))

    def add(self, **entry: Any) -> None:
        """`seconds` and `cpu` add to the totals. `play` comes with `failure`, which is "" if it has passed, and `commit`."""
        self._apply(entry)
        with self._file.open("a") as file:
            file.write("\n" + json.dumps(entry))  # the line before may have been cut short

    def _apply(self, entry: dict[str, Any]) -> None:
        self.seconds += entry.get("seconds", 0)
        self.cpu_seconds += entry.get("cpu", 0)
        if "play" in entry:
            self.latest[entry["play"]] = entry
            if entry["failure"]:
                self.failed_once.add(entry["play"])

    def passed(self) -> set[str]:
        return {name for name, entry in self.latest.items() if not entry["failure"]}

    def failed(self) -> set[str]:
        return set(self.latest) - self.passed()

    def _count(self, plays: Collection[str]) -> str:
        passed, failed = self.passed() & set(plays), self.failed() & set(plays)
        words = f"{len(passed)} passed"
        words += f" ({again} after a failure)" if (again := len(passed & self.failed_once)) else ""
        words += f", {len(failed)} failed"
        return words + (f", {left} not played" if (left := len(plays) - len(passed) - len(failed)) else "")

    def closing_line(self, pairs: Collection[str], bridged: int, impossible: int, walks: Collection[str]) -> str:
        """`pairs` are the possible ones, of which `bridged` need a step between their two."""
        parts = []
        if pairs:
            parts.append(f"{len(pairs) + impossible} pairs: {self._count(pairs)}, {impossible} impossible")
            parts += [f"{bridged} need a step between"] * bool(bridged)
        if walks:
            parts.append(f"{len(walks)} walk{'s' * (len(walks) > 1)}: {self._count(walks)}")
        commits = list(dict.fromkeys(entry["commit"] for name, entry in self.latest.items() if name in pairs or name in walks))
        parts.append(f"{self.seconds / 60:.0f} min, {self.cpu_seconds / 60:.0f} core-minutes")
        parts.append(f"commits {', '.join(commits)}" if len(commits) > 1 else f"commit {(commits or [commit()])[0]}")
        return "life: " + "; ".join(parts)
