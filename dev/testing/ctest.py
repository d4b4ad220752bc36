"""Runs ctest on a selection of tests and reads what became of each."""

import contextlib
import json
import os
import re
import select
import signal
import subprocess
import sys
import threading
import time
import xml.etree.ElementTree

# Sessions of their own: Ctrl-C reaches dev/test alone, which ends them before it takes down what
# they use.
_running = set()
END_SECONDS = 40
SKIP_WORDS = re.compile(r"skip", re.IGNORECASE)


class Selection:
    """Tests of a build directory with one of the labels, not with that other one, and a name that
    matches."""

    def __init__(self, directory, labels, pattern=None, without=None):
        self.command = ["ctest", "--test-dir", str(directory), "-L", f"^({'|'.join(labels)})$"]
        if without:
            self.command += ["-LE", f"^{without}$"]
        if pattern:
            self.command += ["-R", pattern]

    def names(self):
        listed = subprocess.run(
            [*self.command, "--show-only=json-v1"], capture_output=True, text=True, check=False
        )
        return [test["name"] for test in json.loads(listed.stdout or "{}").get("tests", [])]


class Result:
    def __init__(self, tier):
        self.tier, self.seconds, self.why = tier, 0.0, ""
        self.passed = self.failed = self.skipped = self.cases = self.points = self.all_points = 0
        self.skipped_why, self.failed_names = [], []

    @staticmethod
    def broken(tier, why):
        result = Result(tier)
        result.failed, result.why = 1, why
        return result

    def line(self):
        counts = f"{self.passed} passed, {self.failed} failed, {self.skipped} skipped"
        points = f", {self.points} of {self.all_points} points spoiled" if self.points else ""
        cases = f" ({self.cases} cases{points})" if self.cases else ""
        return (
            f"{self.seconds:6.0f} s  {self.tier}: {counts}{cases}{self.why and '; ' + self.why}"
        )

    def read_tests(self, path):
        for test in self._testcases(path):
            skipped = test.find("skipped")
            if skipped is not None:
                self.skipped += 1
                words = test.findtext("system-out", "")
                self.skipped_why.append((test.get("name"), _reason(words, skipped)))
            elif test.get("status") == "run":
                self.passed += 1
            else:
                self.failed += 1
                self.failed_names.append(test.get("name"))

    def read_cases(self, directory):
        """Cases inside the GoogleTest programs; one that skips itself is named."""
        for path in sorted(directory.glob("*.xml")):
            for case in self._testcases(path):
                skipped = case.find("skipped")
                self.cases += skipped is None
                for told in case.iterfind("properties/property[@name='points']"):
                    self.points += int(told.get("value"))
                for told in case.iterfind("properties/property[@name='all_points']"):
                    self.all_points += int(told.get("value"))
                if skipped is not None:
                    name = f"{case.get('classname')}.{case.get('name')}"
                    words = (skipped.get("message") or "").strip().splitlines()
                    self.skipped_why.append((name, words[-1] if words else "no reason given"))

    def _testcases(self, path):
        """A report is what tests print, of any bytes; one that cannot be read is a failure."""
        text = path.read_text(encoding="utf-8", errors="replace")
        try:
            return list(xml.etree.ElementTree.fromstring(text.encode()).iter("testcase"))
        except xml.etree.ElementTree.ParseError as why:
            self.failed += 1
            self.failed_names.append(f"{path.name} ({why})")
            return []


def _reason(words, skipped):
    telling = [line.strip() for line in words.splitlines() if SKIP_WORDS.search(line)]
    return telling[-1] if telling else skipped.get("message", "no reason given")


def run(tier, selection, logs, jobs, prefix, environment, shown=True):
    """Shows ctest's own words as they come; a tier without a test is a failure."""
    if shown:
        print(f"== {tier}", flush=True)
    cases = logs / f"{tier}-cases"
    cases.mkdir(exist_ok=True)
    report = logs / f"{tier}.xml"
    command = [*prefix, *selection.command, "--output-on-failure", "--no-tests=error"]
    command += ["-j", str(jobs), "--output-junit", str(report)]
    surroundings = {**os.environ, "GTEST_OUTPUT": f"xml:{cases}/", **environment}
    result, began = Result(tier), time.monotonic()
    with open(logs / f"{tier}.log", "w", encoding="utf-8") as log:
        running = subprocess.Popen(
            command,
            env=surroundings,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
            start_new_session=True,
        )
        _running.add(running)
        try:
            for line in running.stdout:
                log.write(line)
                if shown:
                    sys.stdout.write(line)
                    sys.stdout.flush()
            running.wait()
        finally:
            _end(running)
    result.seconds = time.monotonic() - began
    if report.exists():
        result.read_tests(report)
        result.read_cases(cases)
    if running.returncode and not result.failed:
        result.failed, result.why = 1, f"ctest ended with {running.returncode}"
    return result


def end_all():
    for running in list(_running):
        _end(running)


def _end(running):
    """As Ctrl-C would, so that tests tidy up; then for good. ctest gives each a session of its own."""
    _running.discard(running)
    if running.poll() is not None:
        return
    every = []
    for process in [running.pid, *_descendants(running.pid)]:
        with contextlib.suppress(ProcessLookupError):  # it has ended meanwhile
            every.append(os.pidfd_open(process))
    try:
        for number, seconds in ((signal.SIGINT, END_SECONDS), (signal.SIGKILL, 1)):
            for process in every:
                with contextlib.suppress(ProcessLookupError):
                    signal.pidfd_send_signal(process, number)
            _wait_all(every, seconds)
        running.wait()
    finally:
        for process in every:
            os.close(process)


def _descendants(process):
    found = []
    with contextlib.suppress(FileNotFoundError):
        for thread in os.listdir(f"/proc/{process}/task"):
            with open(f"/proc/{process}/task/{thread}/children", encoding="ascii") as file:
                for child in file.read().split():
                    found += [int(child), *_descendants(child)]
    return found


def _wait_all(processes, seconds):
    """A descriptor of a process is readable once it has ended."""
    end = time.monotonic() + seconds
    for process in processes:
        select.select([process], [], [], max(0.0, end - time.monotonic()))


class Beside:
    """A tier that runs while others wait; its words come all at once when it is joined."""

    def __init__(self, tier, selection, logs, jobs):
        print(f"== {tier} (runs beside the next; its words follow)", flush=True)
        self._log = logs / f"{tier}.log"
        self._result = Result.broken(tier, "was interrupted")
        arguments = (tier, selection, logs, jobs, ("nice", "-n", "19"), {}, False)
        self._thread = threading.Thread(target=self._run, args=arguments, daemon=True)
        self._thread.start()

    def _run(self, *arguments):
        self._result = run(*arguments)

    def join(self):
        self._thread.join()
        print(f"== {self._result.tier}\n{self._log.read_text(encoding='utf-8')}", flush=True)
        return self._result
