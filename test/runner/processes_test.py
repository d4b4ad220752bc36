"""An entry of ctest gets the same verdict from the runner as from ctest."""

import signal
import tempfile
import unittest
from pathlib import Path

from dev.testing import ctest
from dev.testing.jobs import Job, Status
from dev.testing.processes import Processes

NEVER_ENDS = "exec tail -f /dev/null"


class Running(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.processes = Processes(self.directory)
        self.addCleanup(self.processes.stop)

    def start(self, script, properties="", program="/bin/sh", low_priority=False):
        text = f"add_test(one {program} -c [=[{script}]=])\nset_tests_properties(one PROPERTIES LABELS unit {properties})\n"
        (self.directory / "CTestTestfile.cmake").write_text(text)
        (entry,) = ctest.entries(self.directory)
        self.assertEqual(entry.labels, ["unit"])
        self.processes.start(Job(entry.name, "unit", entry.command, {}, low_priority=low_priority))
        return self.processes

    def test_it_gets_its_variables_directory_and_priority(self):
        outcome = self.start("echo $A $(pwd) $(nice)", "ENVIRONMENT A=b=c WORKING_DIRECTORY /usr", low_priority=True).wait()
        self.assertEqual(outcome.status, Status.PASSED)
        self.assertGreater(outcome.cpu_seconds, 0)
        self.assertEqual(self.processes.log("one").read_text(), "b=c /usr 19\n")

    def test_failures(self):
        for script in ("exit 77", "kill -KILL $$", 'echo "<cut" > "${GTEST_OUTPUT#xml:}a.xml"'):
            self.assertEqual(self.start(script).wait().status, Status.FAILED, script)
        self.assertEqual(self.start("true", program=self.directory / "not-built").wait().status, Status.FAILED)

    def test_a_skip_has_its_reason(self):
        outcome = self.start("echo SKIPPED: no root; exit 77", "SKIP_RETURN_CODE 77").wait()
        self.assertEqual((outcome.status, outcome.why), (Status.SKIPPED, "SKIPPED: no root"))

    def test_skipped_cases_of_unittest_are_reported(self):
        outcome = self.start("echo Ran 3 tests in 1s; echo 'OK (skipped=1)'").wait()
        self.assertEqual((outcome.cases, list(outcome.skipped_cases)), (2, ["1 of the cases in one"]))

    def test_other_properties_are_left_to_ctest(self):
        self.assertEqual(self.start("true", "WILL_FAIL ON").wait().status, Status.FAILED)
        self.assertEqual(self.start("false", "WILL_FAIL ON").wait().status, Status.PASSED)
        self.assertEqual(self.start("echo no", "PASS_REGULAR_EXPRESSION yes").wait().status, Status.FAILED)

    def test_a_timeout_ends_it(self):
        outcome = self.start(NEVER_ENDS, "TIMEOUT 0.02").wait()
        self.assertEqual((outcome.status, outcome.why), (Status.FAILED, "timeout after 0 s"))

    def test_stop_ends_it(self):
        self.start(NEVER_ENDS).stop()
        self.assertEqual(self.processes.wait().status, Status.FAILED)


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's background job would pass on that it is ignored
    unittest.main()
