"""Plays walks side by side until every wanted pair has an outcome. Each walk is a process with a space of its own.

A walk ends at its first failure. What it had not reached goes into later walks, which keep away from the failed pair.
"""

import dataclasses
import json
import os
import queue
import shutil
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from dev import ROOT
from dev.life import pairs, planner, player, results
from dev.life.pairs import Pair
from dev.life.state import Walk
from dev.stage.services.versitygw import ENDS_WITH_US

Report = dict[str, Any]
# CPU is what limits a campaign, and it measures no times.
ENVIRONMENT = {"SANDBOX_THRIFTY": "1", "E2E_POLL_SECONDS": "0.7", "PYTHONPATH": str(ROOT)}
STAGGER_SECONDS = 5  # servers that all start at once take each other's CPU


@dataclasses.dataclass(eq=False)
class Run:
    walk: Walk
    name: str = ""  # of the play, if the whole walk is one
    claimed: set[Pair] = dataclasses.field(default_factory=set)  # the pairs that it has yet to prove
    shortens: "Failure | None" = None
    steps_over: int = 0
    directory: Path = Path()
    commit: str = ""
    has_failed: bool = False


@dataclasses.dataclass
class Failure:
    walk: Walk  # the shortest that has failed at this step
    why: str
    log: Path
    untried: list[Walk]


# Starts the walk, and calls back with the report of each step and then with None. Tests replace it.
Start = Callable[[Run, Callable[[Report | None], None]], None]


def start_process(run: Run, tell: Callable[[Report | None], None]) -> None:
    environment = {**os.environ, **ENVIRONMENT, "TMPDIR": str(run.directory)}
    process = subprocess.Popen([*ENDS_WITH_US, *player.command(run.walk)], cwd=ROOT, env=environment, text=True,
                               errors="replace", stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                               start_new_session=True)

    def follow() -> None:
        with (run.directory / "log").open("w", buffering=1) as log:
            print(run.walk.command(), file=log)
            for line in process.stdout:
                log.write(line)
                if line.startswith(player.REPORT):
                    tell(json.loads(line.removeprefix(player.REPORT)))
        process.wait()
        tell(None)

    threading.Thread(target=follow, daemon=True).start()
    time.sleep(STAGGER_SECONDS)


class Campaign:
    """`walks` are whole plays by their names. With `shorten`, a failed walk is tried again with fewer steps."""

    def __init__(self, kept: results.Results, wanted: set[Pair], walks: dict[str, Walk], shorten: bool,
                 start: Start = start_process) -> None:
        self._results, self._shorten, self._start = kept, shorten, start
        passed = kept.passed()
        self._left = {pair for pair in wanted if str(pair) not in passed}
        self._walks = [Run(walk, name) for name, walk in walks.items() if name not in passed]
        self._avoided: set[Pair] = set()
        self._running: list[Run] = []
        self._reports: queue.Queue[tuple[Run, Report | None]] = queue.Queue()
        self._shortening: list[Failure] = []
        self.failures: list[Failure] = []

    def play(self, side_by_side: int) -> None:
        moment = time.monotonic()
        while True:
            while len(self._running) < side_by_side and (run := self._next_run()):
                self._begin(run)
            if not self._running:
                return
            run, report = self._reports.get()
            self._results.add(seconds=time.monotonic() - moment, cpu=(report or {}).get("cpu", 0))
            moment = time.monotonic()
            if report:
                self._note(run, report)
            else:
                self._end(run)

    def _next_run(self) -> Run | None:
        if self._walks:
            return self._walks.pop(0)
        if walk := planner.next_walk(self._left, self._avoided):
            claimed = planner.proven_by(walk) & self._left
            self._left -= claimed
            return Run(walk, claimed=claimed)
        if self._shortening:
            failure = self._shortening.pop(0)
            return Run(failure.untried.pop(0), shortens=failure)
        return None

    def _begin(self, run: Run) -> None:
        run.directory = Path(tempfile.mkdtemp(prefix=time.strftime("walk-%H%M%S-"), dir=self._results.directory))
        run.commit = results.commit()
        self._running.append(run)
        self._start(run, lambda report: self._reports.put((run, report)))

    def _note(self, run: Run, report: Report) -> None:
        run.steps_over += 1
        so_far = Walk(run.walk.start, run.walk.steps[: run.steps_over])
        course, why, is_last = pairs.places(so_far), report["failure"], so_far == run.walk
        run.has_failed = bool(why)
        if run.shortens:
            if why and is_last:
                run.shortens.walk, run.shortens.why, run.shortens.log = so_far, why, run.directory / "log"
                run.shortens.untried.clear()
                print(f"This fails too: {so_far.command()}", flush=True)
            return
        # A failure counts against the last two steps even where they were only on the way to other pairs.
        last_two = Pair(course[max(0, len(course) - 2)].last.name, course[-1].last)
        proven = {pair for pair in pairs.proven(course) if why or pair in run.claimed}
        proven |= {last_two} if why and not run.name else set()
        run.claimed -= proven
        for play in [run.name] * (is_last or bool(why)) if run.name else map(str, proven):
            self._results.add(play=play, failure=why, commit=run.commit, replay=so_far.command(), followed=report["followed"])
        words = f"{last_two}" if len(course) > 1 else course[0].last
        print(f"{self._results.seconds / 60:5.1f} min {len(self._results.passed()):4} passed  "
              f"{'FAILED' if why else 'ok':6} {report['seconds']:4.0f} s  {words}", flush=True)
        if why:
            self._fail(run, so_far, why, proven)

    def _fail(self, run: Run, walk: Walk, why: str, blamed: set[Pair]) -> None:
        self._avoided |= blamed
        self._left -= blamed
        for other in self._running:
            other.claimed -= blamed  # a pass beside it must not hide this failure
        failure = Failure(walk, why, run.directory / "log", planner.shorter_walks(walk) if self._shorten else [])
        self.failures.append(failure)
        self._shortening += [failure] * bool(failure.untried)
        print(f"    {why}\n    {walk.command()}\n    log: {failure.log}", flush=True)

    def _end(self, run: Run) -> None:
        if not run.has_failed and run.steps_over < len(run.walk.steps):
            self._note(run, {"failure": "the walk's process has ended without a report", "seconds": 0, "followed": []})
        self._running.remove(run)
        # A beginning that fails would fail each later walk as well.
        if run.steps_over == 1 and run.has_failed:
            self._left = {pair for pair in self._left if run.walk.steps[0].name not in (pair.first, pairs.CREATE.name)}
        else:
            self._left |= run.claimed
        if run.shortens and run.shortens.untried:
            self._shortening.append(run.shortens)
        if not run.has_failed:
            for each in run.directory.iterdir():
                shutil.rmtree(each, ignore_errors=True)  # the log is no folder, and stays
