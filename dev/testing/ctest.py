"""Reads the tests that CMake has registered, and the reports of their cases."""

import json
import re
import subprocess
import xml.etree.ElementTree
from pathlib import Path
from typing import Any

from dev.testing.jobs import Command

# An entry with any other property, such as WILL_FAIL, is run through ctest.
UNDERSTOOD = {
    "COST", "DEPENDS", "ENVIRONMENT", "FIXTURES_REQUIRED", "LABELS", "RUN_SERIAL", "SKIP_RETURN_CODE", "TIMEOUT",
    "WORKING_DIRECTORY",
}


class Entry:
    """One add_test of a build directory."""

    def __init__(self, directory: Path, name: str, properties: dict[str, Any]) -> None:
        self._directory, self.name, self._properties = directory, name, properties
        self.labels: list[str] = properties.get("LABELS", [])
        self.cost: float = properties.get("COST", 0)
        self.timeout: float | None = properties.get("TIMEOUT") or None
        self.is_serial = bool(properties.get("RUN_SERIAL"))
        # It starts or stops the node for plain ctest. dev/test has a step for that.
        self.is_fixture = "stage" in properties.get("FIXTURES_SETUP", []) + properties.get("FIXTURES_CLEANUP", [])

    def values(self, key: str) -> list[str]:
        """Of the labels that have the form KEY=VALUE."""
        return [label.partition("=")[2] for label in self.labels if label.startswith(f"{key}=")]

    def command(self) -> Command:
        only = ["-R", f"^{re.escape(self.name)}$", "--fixture-exclude-any", "^stage$"]
        words = next((test.get("command") for test in _listed(self._directory, *only) if test["name"] == self.name), None)
        # If the program was not built, ctest reports that as the failure.
        if not words or not UNDERSTOOD.issuperset(self._properties):
            return Command(["ctest", "--test-dir", str(self._directory), *only, "--output-on-failure", "--no-tests=error"])
        environment = dict(setting.split("=", 1) for setting in self._properties.get("ENVIRONMENT", []))
        directory = Path(self._properties["WORKING_DIRECTORY"])
        return Command(words, directory, environment, self.timeout, self._properties.get("SKIP_RETURN_CODE"))


def _listed(directory: Path, *options: str) -> list[dict[str, Any]]:
    command = ["ctest", "--show-only=json-v1", *options]
    return json.loads(subprocess.run(command, cwd=directory, capture_output=True, check=True).stdout)["tests"]


def entries(directory: Path) -> list[Entry]:
    return [
        Entry(directory, test["name"], {one["name"]: one["value"] for one in test.get("properties", [])})
        for test in _listed(directory)
    ]


class Result:
    """The cases of one test."""

    def __init__(self, name):
        self.name = name
        self.failed = self.cases = self.points = self.all_points = 0
        self.skipped_why, self.failed_names = [], []

    def read_unittest(self, output: str) -> None:
        skipped = sum(map(int, re.findall(r"(?m)^OK \(skipped=(\d+)", output)))
        self.cases += max(0, sum(map(int, re.findall(r"(?m)^Ran (\d+) tests? in ", output))) - skipped)
        if skipped:
            self.skipped_why.append((f"{skipped} of the cases in {self.name}", "skipped"))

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
