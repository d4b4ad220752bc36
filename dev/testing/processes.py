"""Runs jobs as processes: each with its own log, time limit and priority. The owner calls stop() at the end."""

import contextlib
import os
import queue
import re
import select
import shutil
import signal
import subprocess
import threading
import time
from pathlib import Path

from dev.testing import ctest, pidfd
from dev.testing.jobs import Command, Job, Outcome, Status

HEARTBEAT_SECONDS = 15
CLEANUP_SECONDS = 40


class Processes:
    def __init__(self, logs: Path) -> None:
        self._logs = logs
        self._ended: queue.Queue[Outcome] = queue.Queue()
        self._running: dict[str, int] = {}

    def log(self, name: str) -> Path:
        return self._logs / f"{name}.log"

    def running(self) -> list[str]:
        return list(self._running)

    def start(self, job: Job) -> None:
        command, reports = job.command(), self._logs / "cases" / job.name
        shutil.rmtree(reports, ignore_errors=True)
        reports.mkdir(parents=True)
        nice = ["nice", "-n", "19"] if job.low_priority else []
        with self.log(job.name).open("wb") as log:
            # Ctrl-C reaches only dev/test, which ends the jobs before it stops the node.
            process = subprocess.Popen(
                ["setpriv", "--pdeathsig", "INT", *nice, *command.words],
                cwd=command.directory,
                env={**os.environ, "GTEST_OUTPUT": f"xml:{reports}/", **command.environment},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=job.low_priority,
                process_group=None if job.low_priority else 0,
            )
        self._running[job.name] = process.pid
        if job.low_priority:
            _lower_session(process.pid)
        threading.Thread(target=self._watch, args=(job, command, process, reports), daemon=True).start()

    def wait(self) -> Outcome | None:
        try:
            return self._ended.get(timeout=HEARTBEAT_SECONDS)
        except queue.Empty:
            return None

    def stop(self) -> None:
        _end(list(self._running.values()))

    def _watch(self, job: Job, command: Command, process: subprocess.Popen[bytes], reports: Path) -> None:
        began = time.monotonic()
        outcome = Outcome(job.name, job.tier, Status.FAILED, "its result could not be read")
        try:
            descriptor = pidfd.open_process(process.pid)
            in_time = select.select([descriptor], [], [], command.timeout)[0]
            os.close(descriptor)
            if not in_time:
                _end([process.pid])
            del self._running[job.name]
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = code = os.waitstatus_to_exitcode(status)
            outcome.seconds, outcome.cpu_seconds = time.monotonic() - began, usage.ru_utime + usage.ru_stime
            output = self.log(job.name).read_text(errors="replace")
            unreadable = _count_cases(outcome, reports, output)
            if not in_time:
                outcome.why = f"timeout after {command.timeout:.0f} s"
            elif code == command.skip_code:
                reasons = re.findall(r"(?im)^.*skip.*$", output) or output.strip().splitlines()
                outcome.status, outcome.why = Status.SKIPPED, reasons[-1].strip() if reasons else "no reason given"
            elif code or unreadable:
                outcome.why = f"exit code {code}" if code else ", ".join(unreadable)
            else:
                outcome.status, outcome.why = Status.PASSED, ""
        finally:
            self._ended.put(outcome)


def _count_cases(outcome: Outcome, reports: Path, output: str) -> list[str]:
    """Fills in the cases of GoogleTest and unittest, and returns the reports that cannot be read."""
    result = ctest.Result(outcome.name)
    result.read_cases(reports)
    result.read_unittest(output)
    outcome.cases, outcome.points, outcome.all_points = result.cases, result.points, result.all_points
    outcome.skipped_cases = dict(result.skipped_why)
    return result.failed_names


def _lower_session(process: int) -> None:
    """With autogroups, Linux shares the CPU evenly between sessions, and `nice` counts only within one."""
    for _ in range(3):
        try:
            Path(f"/proc/{process}/autogroup").write_text("19")
        except BlockingIOError:  # users other than root may do it ten times a second
            time.sleep(0.1)
            continue
        except OSError:  # this kernel has no autogroups
            pass
        return


def _end(processes: list[int]) -> None:
    """Interrupts them and their descendants as Ctrl-C would, so that tests clean up. Then kills what is left."""
    with contextlib.ExitStack() as stack:
        descriptors = []
        for process in [one for root in processes for one in _family(root)]:
            with contextlib.suppress(ProcessLookupError):
                descriptors.append(pidfd.open_process(process))
                stack.callback(os.close, descriptors[-1])
        for number, seconds in ((signal.SIGINT, CLEANUP_SECONDS), (signal.SIGKILL, 1)):
            for descriptor in descriptors:
                with contextlib.suppress(ProcessLookupError):
                    pidfd.send_signal(descriptor, number)
            deadline = time.monotonic() + seconds
            for descriptor in descriptors:
                select.select([descriptor], [], [], max(0.0, deadline - time.monotonic()))


def _family(process: int) -> list[int]:
    found = [process]
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        for thread in Path(f"/proc/{process}/task").iterdir():
            found += [one for child in (thread / "children").read_text().split() for one in _family(int(child))]
    return found
