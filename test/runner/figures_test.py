"""bench/run --publish writes the page from a whole run on one commit, and from nothing else."""

import shutil
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from bench.measure import page, table

NAMES = ["create", "load"]


class Figures(unittest.TestCase):
    def setUp(self):
        directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(page, "PAGE", Path(shutil.copy(page.PAGE, directory))))
        self.enterContext(mock.patch.object(table, "DIRECTORY", directory / "results"))
        self.commit = self.enterContext(mock.patch.object(table, "clean_commit"))
        self.before = page.PAGE.read_text()
        self.measure("create", "aaaa")

    def measure(self, name, commit):
        self.commit.return_value = commit
        measured = table.Table(name)
        measured.add("requests", 3, "", 2, "the most")
        measured.save()
        (table.DIRECTORY / "load.svg").write_text("<svg/>")

    def assert_refused(self, words):
        with self.assertRaisesRegex(SystemExit, words):
            page.publish(NAMES)
        self.assertEqual(page.PAGE.read_text(), self.before)

    def test_a_whole_run_replaces_only_the_figures(self):
        self.measure("load", "aaaa")
        page.publish(NAMES)
        after = page.PAGE.read_text()
        self.assertIn("Commit aaaa, ", after)
        self.assertIn("| `load` | requests | 2 | 3 (the most) | **misses** |", after)
        self.assertEqual(page.FIGURES.split(after), page.FIGURES.split(self.before))

    def test_other_results_are_refused(self):
        self.assert_refused("not measured: load")
        self.measure("load", None)
        self.assert_refused("uncommitted changes: load")
        self.measure("load", "bbbb")
        self.assert_refused("another commit than create: load")

    def test_a_run_resumes_only_on_its_commit(self):
        self.assertEqual([table.is_of_this_commit(name) for name in NAMES], [True, False])
        self.measure("load", None)
        self.assertEqual([table.is_of_this_commit(name) for name in NAMES], [False, False])


if __name__ == "__main__":
    unittest.main()
