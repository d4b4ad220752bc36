"""Keeps the results of one commit, so that an interrupted run continues.

The file has one JSON object a line and only grows: a run that is killed loses at most its last line.
"""

import contextlib
import dataclasses
import hashlib
import json
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from dev.testing.jobs import Outcome, Status

# Variables that change what a test proves. Results are shared only between runs that agree on them.
SETTINGS = ("BAOKEEPER_", "CHAOS_", "CLUSTER_", "GTEST_", "MANIFESTS_", "OPENBAO_", "OPERATIONS", "SEED")


def clean_commit(root: Path) -> str | None:
    """The commit that is checked out; None if any file differs from it."""
    command = ["git", "--no-optional-locks", "status", "--porcelain=v2", "--branch", "--untracked-files=normal"]
    lines = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False).stdout.splitlines()
    return lines[0].split()[-1] if lines and all(line.startswith("#") for line in lines) else None


class Journal:
    """Lives for one part of a run. Without `keep`, or in a dirty tree, it reads and writes no file."""

    def __init__(self, root: Path, environment: Mapping[str, str], keep: bool, fresh: bool = False) -> None:
        self.commit = clean_commit(root)  # None from the moment at which the tree differs from it
        self.outcomes: dict[str, Outcome] = {}  # the latest of each job
        self.failed_once: set[str] = set()
        self.seconds, self.cpu_seconds, self.parts = 0.0, 0.0, 0
        self._root = root
        self._file: Path | None = None
        if keep and self.commit:
            settings = sorted(item for item in environment.items() if item[0].startswith(SETTINGS))
            digest = hashlib.sha256(json.dumps(settings).encode()).hexdigest()[:8]
            self._file = root / "build" / "test-results" / f"{self.commit}-{digest}.jsonl"
            self._file.parent.mkdir(parents=True, exist_ok=True)
            if fresh:
                self._file.unlink(missing_ok=True)
            self._file.touch()
            for line in self._file.read_text().splitlines():
                with contextlib.suppress(json.JSONDecodeError):
                    self._apply(json.loads(line))
        self._add({"parts": 1})

    def passed(self) -> set[str]:
        return {name for name, outcome in self.outcomes.items() if outcome.status == Status.PASSED}

    def record(self, outcome: Outcome | None, seconds: float, cpu_seconds: float) -> None:
        """Adds the time that the whole run has taken since the last call, and an outcome if there is one."""
        self._add({"seconds": seconds, "cpu_seconds": cpu_seconds, "outcome": outcome and dataclasses.asdict(outcome)})

    def _add(self, entry: dict[str, Any]) -> None:
        self._apply(entry)
        # Undoing the change does not help: a program may have been built from it.
        if self.commit and clean_commit(self._root) != self.commit:
            self.commit = self._file = None
        if self._file:
            with self._file.open("a") as file:
                file.write("\n" + json.dumps(entry))  # the line before may have been cut short

    def _apply(self, entry: dict[str, Any]) -> None:
        self.parts += entry.get("parts", 0)
        self.seconds += entry.get("seconds", 0)
        self.cpu_seconds += entry.get("cpu_seconds", 0)
        if entry.get("outcome"):
            outcome = Outcome(**entry["outcome"])
            self.outcomes[outcome.name] = outcome
            if outcome.status == Status.FAILED:
                self.failed_once.add(outcome.name)
