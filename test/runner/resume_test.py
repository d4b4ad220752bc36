"""A run continues where the last one on the same commit stopped, and its closing line counts all parts."""

import itertools
import subprocess
import tempfile
import unittest
from pathlib import Path

from dev.testing import scheduler
from dev.testing.jobs import PREPARE, Outcome, Status
from dev.testing.journal import Journal
from dev.testing.plan import Plan
from dev.testing.report import Report
from test.runner.simulated import Simulated, job

PLAN = Plan([job("build", tier=PREPARE), job("a", "build"), job("b", "build"), job("c")])
EVERYTHING = ["build", "a", "b", "c"]


class Resume(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / ".gitignore").write_text("/build/\n")
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "first")

    def git(self, *words):
        settings = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *settings, *words], cwd=self.root, check=True, capture_output=True)

    def play(self, stop_after=None, environment=(), keep=True, fresh=False, **statuses):
        """One part, in which each job takes a minute. Returns the jobs that it started."""
        journal, executor = Journal(self.root, dict(environment), keep, fresh), Simulated(statuses=statuses)
        outcomes = scheduler.run(scheduler.remaining(PLAN.jobs, journal.passed()), {"cpu": 1}, executor)
        for outcome in itertools.islice(outcomes, stop_after):
            journal.record(outcome, 60, 120)
        self.report = Report(PLAN, journal)
        self.line = self.report.lines()[-1]
        return list(executor.started)

    def test_an_interrupted_run_continues_and_sums_its_time(self):
        self.play(stop_after=2)
        self.assertRegex(self.line, r"^FAILED: 1 of 3 tests passed.*not run: b, c \(interrupted\)$")
        self.assertEqual(self.play(), ["build", "b", "c"])
        self.assertRegex(self.line, r"^PASSED: 3 of 3 tests passed.* 5.0 minutes in 2 parts, 10 core-minutes.*not run: nothing$")
        self.assertIn("1.0\t0.5\tunit\ta\tpassed", self.report.times())
        self.assertEqual(self.play(), [])

    def test_a_failed_test_runs_again_and_is_named_when_it_passes(self):
        self.play(c=Status.FAILED)
        self.assertFalse(self.report.has_passed())
        self.assertIn("failed: unit c (why)", self.report.lines())
        self.assertEqual(self.play(), ["c"])
        self.assertRegex(self.line, "^PASSED.*passed only when run again: c;")

    def test_a_skipped_test_is_named_and_runs_again(self):
        self.play(c=Status.SKIPPED)
        self.assertRegex(self.line, r"^PASSED: 2 of 3.*not run: c \(why\)")
        self.assertEqual(self.play(), ["c"])

    def test_a_failed_build_or_nothing_but_skips_is_no_success(self):
        self.play(a=Status.SKIPPED, b=Status.SKIPPED, c=Status.SKIPPED)
        self.assertFalse(self.report.has_passed())
        self.play(build=Status.FAILED)
        self.assertRegex(self.line, r"^FAILED.*not run: a, b \(build failed\)")

    def test_results_belong_to_one_commit_and_its_settings(self):
        self.play()
        self.assertEqual(self.play(environment={"TERM": "dumb"}), [])
        self.assertEqual(self.play(environment={"CLUSTER_KUBERNETES": "1.30"}), EVERYTHING)
        self.assertEqual(self.play(keep=False), EVERYTHING)
        self.assertEqual(self.play(fresh=True), EVERYTHING)
        self.git("commit", "--allow-empty", "-m", "second")
        self.assertEqual(self.play(), EVERYTHING)

    def test_a_dirty_tree_neither_inherits_nor_leaves_results(self):
        self.play(stop_after=2)
        (self.root / "new.cpp").touch()
        self.assertEqual(self.play(), EVERYTHING)
        self.assertIn("not committed", self.line)
        (self.root / "new.cpp").unlink()
        self.assertEqual(self.play(), ["build", "b", "c"])

    def test_nothing_is_kept_after_an_edit_even_if_it_is_undone(self):
        journal = Journal(self.root, {}, keep=True)
        (self.root / ".gitignore").write_text("/build/\n/other/\n")
        journal.record(None, 1, 1)
        self.git("checkout", ".")
        journal.record(Outcome("a", "unit", Status.PASSED), 1, 1)
        self.assertEqual(self.play(), EVERYTHING)

    def test_a_line_that_was_cut_short_loses_only_its_own_result(self):
        self.play()
        (file,) = (self.root / "build/test-results").iterdir()
        file.write_text(file.read_text()[:-9])
        self.assertEqual(self.play(), ["c"])
        self.assertEqual(self.play(), [])


if __name__ == "__main__":
    unittest.main()
