"""Runs tests outside the gate, and says at the end what was not run and why.

  unit       one module at a time, nothing real but the code
  scenario   the whole operator in an in-memory world, told as text
  fault      the same with one thing going wrong, at a sample of points that is another each day
             (BAOKEEPER_FAULT_SEED repeats one; BAOKEEPER_FAULT_STRIDE=1 visits all, for days)
  style      clang-format on every file, clang-tidy on src/
  toolchain  what the compiler does with the coroutine shapes that others get wrong
  sanitizer  unit, scenario and fault under AddressSanitizer and UBSan
  fuzz       dev/fuzz: every reader of outside bytes under both, seeded and short
  seeded     dev/seeded: each bug of test/seeded/ is put back, and its test has to fail

Only with --all or --tier (dev/test --live: the first two):

  live       real OpenBao servers in the sandbox: no root, no Kubernetes
  contract   the in-memory world against a real kube-apiserver and real OpenBao servers; manifests
  e2e        stories on a real Kubernetes node, with the Helm chart and real OpenBao

Only with --release or --tier:

  release    what dev/release makes, built twice and compared, and for arm64

Tests that wait for servers run side by side; builds and other tests get the CPU that they leave.
What this machine cannot run is skipped and named in the last line. Logs and times are in build/test-logs/.
A Kubernetes node that was started for the tests is stopped at the end; one that was up before stays.
Exit code 0: every test that this machine can run has passed, and there is at least one.
"""

import argparse
import fcntl
import os
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

from dev import ROOT
from dev.stage import bring_up, machine
from dev.testing import ctest, plan, scheduler
from dev.testing.jobs import PREPARE, Job, Outcome, Status
from dev.testing.journal import Journal
from dev.testing.processes import Processes
from dev.testing.report import Report

LOGS = ROOT / "build" / "test-logs"
CORES = len(os.sched_getaffinity(0))
END_OF_LOG_LINES = 40
PROGRESS_SECONDS = 60
INTERRUPTED = 130


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="dev/test --deep",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--all", action="store_true", help="every tier but release, with small samples; continues an earlier run")
    parser.add_argument("--release", action="store_true", help="--all --large-samples, and the release tier")
    parser.add_argument("--fresh", action="store_true", help="with --all: forget the results of this commit")
    parser.add_argument("--large-samples", action="store_true", help="with --all: the samples of --deep, and every live and e2e story")
    parser.add_argument("--fast", action="store_true", help=f"only {', '.join(plan.FAST)}")
    parser.add_argument("--tier", action="append", choices=plan.TIERS, metavar="NAME", help="only this tier; repeatable")
    parser.add_argument("--filter", metavar="REGEX", default="", help="only tests whose name matches")
    parser.add_argument("--servers", type=int, default=min(CORES + 1, 8), metavar="N",
                        help="tests with real servers at a time (default: %(default)s)")
    parser.add_argument("--list", action="store_true", help="name the tests and end")
    wanted = parser.parse_args()
    if wanted.servers < 1:
        parser.error("--servers must be at least 1")
    try:
        re.compile(wanted.filter)
    except re.error as why:
        parser.error(f"--filter is no regular expression: {why}")
    if wanted.release:
        wanted.all = wanted.large_samples = True
    every_tier = plan.TIERS if wanted.release else plan.ALL
    wanted.tiers = wanted.tier or (plan.FAST if wanted.fast else every_tier if wanted.all else plan.DEEP)
    return wanted


def settle(wanted: argparse.Namespace) -> plan.Request:
    """Also sets the variables that all tests inherit."""
    # It makes scenario tests write down what they see instead of comparing.
    if os.environ.pop("BAOKEEPER_REWRITE", None) is not None:
        print("BAOKEEPER_REWRITE is not passed on: dev/test compares, it never rewrites")
    samples = plan.SMALL if wanted.all and not wanted.large_samples else plan.LARGE
    # A run that continues on another day has to play the same sample.
    moment = subprocess.check_output(["git", "log", "-1", "--format=%ct"]) if wanted.all else time.time()
    prebuilt = "BAOKEEPER_PROGRAMS" in os.environ
    if os.environ.pop("BAOKEEPER_IMAGE_BINARY", None) is not None:
        print("BAOKEEPER_IMAGE_BINARY is not passed on: dev/test builds the operator's image from this tree")
    defaults = {
        **samples.environment,
        "BAOKEEPER_FAULT_SEED": str(int(moment) // (24 * 60 * 60)),
        "BAOKEEPER_PROGRAMS": str(ROOT / "build" / "deep"),
    }
    os.environ.update({**defaults, **os.environ})
    return plan.Request(
        tiers=wanted.tiers,
        cores=CORES,
        servers=wanted.servers,
        samples=samples,
        seed=int(os.environ["BAOKEEPER_FAULT_SEED"]),
        pattern=wanted.filter,
        lacking=", ".join(machine.lacks()),
        prebuilt=prebuilt,
        sanitize_all=bool(os.environ.get("BAOKEEPER_SANITIZE_ALL")),
    )


def configure(preset: str) -> list[ctest.Entry]:
    done = subprocess.run(["dev/build", "--preset", preset, "help"], capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"{done.stdout}{done.stderr}failed: the preset {preset} cannot be configured")
    return ctest.entries(ROOT / "build" / preset)


def make_plan(request: plan.Request) -> plan.Plan:
    made = plan.make(request, configure("deep"), configure("sanitizer") if "sanitizer" in request.tiers else [])
    stride = int(os.environ["BAOKEEPER_FAULT_STRIDE"])
    if stride > 1 and any(job.tier == "fault" for job in made.jobs):
        made.left_out.append(f"all fault points but one in {stride} (BAOKEEPER_FAULT_SEED={request.seed})")
    if request.samples is plan.SMALL:
        made.left_out.append("the larger samples (--large-samples)")
    return made


class Stopwatch:
    """Wall time, and the CPU time of the whole machine: a node's pods are no children of any test."""

    def __init__(self) -> None:
        self._last = self._now()

    def lap(self) -> tuple[float, float]:
        before, self._last = self._last, self._now()
        return self._last[0] - before[0], self._last[1] - before[1]

    @staticmethod
    def _now() -> tuple[float, float]:
        user, nice, system, _idle, _waiting, hard, soft = map(int, Path("/proc/stat").read_text().split()[1:8])
        return time.monotonic(), (user + nice + system + hard + soft) / os.sysconf("SC_CLK_TCK")


def stop_node() -> None:
    """Only a node that this checkout has started."""
    if os.environ.get("E2E_KEEP"):
        print("E2E_KEEP is set: a cluster stays up (dev/cluster/down stops it)")
        return
    try:
        bring_up.down()
    except SystemExit as why:
        print(why, flush=True)


def show(outcome: Outcome, progress: str, log: Path) -> None:
    print(f"{progress}  {outcome.status:7} {outcome.seconds:5.0f} s  {outcome.tier} {outcome.name}", flush=True)
    if outcome.status == Status.FAILED:
        kept = Path(shutil.copy(log, log.with_suffix(".failed.log")))  # the next attempt overwrites the log
        for line in [*log.read_text(errors="replace").splitlines()[-END_OF_LOG_LINES:], f"log: {kept}"]:
            print(f"    {line}", flush=True)


def execute(jobs: list[Job], pools: dict[str, int], journal: Journal, stopwatch: Stopwatch) -> None:
    processes, ended, shown = Processes(LOGS), 0, journal.seconds
    uses_node = any(job.tier == "e2e" for job in jobs)
    print(f"== {len(jobs)} tests and steps to run; logs: {LOGS.relative_to(ROOT)}", flush=True)
    try:
        if uses_node:
            stop_node()  # a run that was killed has left its clusters there
        for outcome in scheduler.run(jobs, pools, processes):
            journal.record(outcome, *stopwatch.lap())
            ended += outcome is not None
            progress = f"{journal.seconds / 60:5.1f} min {ended:4}/{len(jobs)}"
            if outcome and outcome.status != Status.BLOCKED:
                show(outcome, progress, processes.log(outcome.name))
            if journal.seconds - shown >= PROGRESS_SECONDS:
                shown = journal.seconds
                print(f"{progress}  running: {', '.join(processes.running())}", flush=True)
    finally:
        processes.stop()
        if uses_node:
            stop_node()
        journal.record(None, *stopwatch.lap())


def main() -> int:
    wanted, stopwatch = arguments(), Stopwatch()
    os.chdir(ROOT)
    subprocess.run(["dev/setup", "--all"], check=True)
    request = settle(wanted)
    if wanted.list:
        print("\n".join(f"{job.tier:10} {job.name}" for job in make_plan(request).jobs if job.tier != PREPARE))
        return 0
    LOGS.parent.mkdir(exist_ok=True)
    try:
        fcntl.flock(os.open(LOGS.parent / ".lock.tiers", os.O_CREAT | os.O_WRONLY, 0o644), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise SystemExit("failed: dev/test is already running in this checkout") from None
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    # Programs that the caller provides may be of any commit.
    journal = Journal(ROOT, os.environ, keep=wanted.all and not request.prebuilt, fresh=wanted.fresh)
    if wanted.all and (request.prebuilt or not journal.commit):
        why = "BAOKEEPER_PROGRAMS is set" if request.prebuilt else "The tree has changes that are not committed"
        print(f"{why}: this run uses no earlier results and keeps none")
    if journal.parts == 1:
        shutil.rmtree(LOGS, ignore_errors=True)
    LOGS.mkdir(exist_ok=True)
    made, code = make_plan(request), 0
    try:
        execute(scheduler.remaining(made.jobs, journal.passed()), request.pools(), journal, stopwatch)
    except KeyboardInterrupt:
        code = INTERRUPTED
    report = Report(made, journal)
    (LOGS / "times.tsv").write_text(report.times())
    print("", *report.lines(), sep="\n")
    return code or int(not report.has_passed())


if __name__ == "__main__":
    raise SystemExit(main())
