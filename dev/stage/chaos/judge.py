"""Hands a history to Porcupine, a checker of linearizability that shares no code with this project.

The model of the store is in porcupine/main.go. The history stays in a file, so that a person can read it afterwards.
"""

import dataclasses
import json
import subprocess
from collections.abc import Sequence
from pathlib import Path

from dev import ROOT
from dev.stage.clients.history import Call
from dev.testing import go_program

PROGRAM = ROOT / "build" / "porcupine"


@dataclasses.dataclass(frozen=True)
class Verdict:
    """The keys by what Porcupine says of their history. Undecided means that it ran out of time."""

    accepted: list[str]
    rejected: list[str]
    undecided: list[str]

    @property
    def passed(self) -> bool:
        return bool(self.accepted) and not self.rejected and not self.undecided


def build() -> str:
    """Why it cannot be built, or "". The first time this needs the Go module proxy, which the node's network lacks."""
    return str(go_program.build(Path(__file__).parent / "porcupine", PROGRAM))


def judge(calls: Sequence[Call], file: Path, seconds_for_a_key: float = 60) -> Verdict:
    with open(file, "w+", encoding="utf-8") as lines:
        lines.writelines(json.dumps(vars(call)) + "\n" for call in calls)
        lines.seek(0)
        said = subprocess.run([PROGRAM, f"-timeout={seconds_for_a_key:f}s"], stdin=lines, stdout=subprocess.PIPE, check=True)
    keys = json.loads(said.stdout)
    return Verdict(*(sorted(keys.get(word, [])) for word in ("Ok", "Illegal", "Unknown")))
