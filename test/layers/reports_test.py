"""Shows that dev/test reads the reports of any test, and never takes a broken one for success."""

import pathlib
import tempfile
import unittest

from dev.testing import ctest


def read(report):
    with tempfile.TemporaryDirectory() as directory:
        (pathlib.Path(directory) / "some_test.xml").write_bytes(report)
        result = ctest.Result("unit")
        result.read_cases(pathlib.Path(directory))
        return result


class Reports(unittest.TestCase):
    def test_cases_are_counted(self):
        result = read(b'<testsuites><testcase name="A"/><testcase name="B"/></testsuites>')
        self.assertEqual((result.cases, result.failed), (2, 0))

    def test_a_parameter_of_any_bytes_is_no_failure(self):
        result = read(b'<testsuites><testcase name="A" value_param="\xff * *"/></testsuites>')
        self.assertEqual((result.cases, result.failed), (1, 0))

    def test_a_report_cut_short_is_a_failure(self):
        result = read(b'<testsuites><testcase name="A"/><testca')
        self.assertEqual(result.failed, 1)
        self.assertIn("some_test.xml", result.failed_names[0])


if __name__ == "__main__":
    unittest.main()
