"""The values that the parts of dev/test exchange: a job, its command and its outcome."""

import enum
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from dev import ROOT

PREPARE = "prepare"  # the tier of builds and other steps that are no tests


@dataclass
class Command:
    words: list[str]
    directory: Path = ROOT
    environment: dict[str, str] = field(default_factory=dict)
    timeout: float | None = None
    skip_code: int | None = None


@dataclass
class Job:
    """`command` is called when the job starts, because ctest names a program only after it is built."""

    name: str
    tier: str
    command: Callable[[], Command]
    slots: dict[str, int]  # how many of each pool it holds while it runs
    needs: list[str] = field(default_factory=list)  # jobs that must have passed
    low_priority: bool = False
    after: list[str] = field(default_factory=list)  # jobs that must have ended in any way, if the run has them


class Status(enum.StrEnum):
    PASSED = "passed"
    FAILED = "failed"
    SKIPPED = "skipped"  # this machine cannot run it
    BLOCKED = "not run"  # a job that it needs has not passed, or the run was interrupted


@dataclass
class Outcome:
    name: str
    tier: str
    status: Status
    why: str = ""
    seconds: float = 0.0
    cpu_seconds: float = 0.0
    cases: int = 0
    points: int = 0
    all_points: int = 0
    skipped_cases: dict[str, str] = field(default_factory=dict)  # name -> reason
