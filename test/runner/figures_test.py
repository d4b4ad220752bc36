"""bench/run --publish writes the pages from one run of one product, and from nothing else."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from bench.measure import headline, page, table
from dev import ROOT

NAMES = ["create", "load"]
FILES = ("README.md", "bench/README.md", page.PUBLISHED)


class Figures(unittest.TestCase):
    def setUp(self):
        directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = directory
        (directory / "bench").mkdir()
        for name in FILES:
            shutil.copy(ROOT / name, directory / name)
        self.enterContext(mock.patch.object(table, "DIRECTORY", directory / "results"))
        self.commit = self.enterContext(mock.patch.object(table, "clean_commit"))
        self.before = self.texts()
        self.measure("create", "aaaa")

    def measure(self, name, commit):
        self.commit.return_value = commit
        measured = table.Table(name)
        measured.add("requests", 3, "", 2, "the most")
        measured.save()
        (table.DIRECTORY / "load.svg").write_text("<svg/>")

    def measure_for_the_readme(self, left_out=None):
        self.commit.return_value = "cccc"
        for name in headline.PARTS:
            measured = table.Table(name)
            for part, what in headline.ROWS.values():
                if part == name != left_out:
                    measured.add(what, 77)
            measured.save()

    def texts(self):
        return [(self.root / name).read_text() for name in FILES]

    def assert_refused(self, words, names=NAMES):
        with self.assertRaisesRegex(SystemExit, words):
            page.publish(table.load(), names, self.root)
        self.assertEqual(self.texts(), self.before)

    def test_a_run_replaces_only_the_figures(self):
        self.measure("load", "aaaa")
        page.publish(table.load(), NAMES, self.root)
        after = self.texts()[1]
        self.assertRegex(after, "Measured at commit aaaa, .*: `create`, `load`.")
        self.assertIn("| `load` | requests | 2 | 3 (the most) | **misses** |", after)
        self.assertEqual(page.FIGURES.split(after), page.FIGURES.split(self.before[1]))

    def test_the_parts_of_the_readme_can_be_published_alone(self):
        self.measure_for_the_readme()
        page.publish(table.load(), headline.PARTS, self.root)
        readme = self.texts()[0]
        self.assertIn("Measured at commit cccc, ", readme)
        self.assertEqual(readme.count("| 77 |"), len(headline.ROWS))
        others = [part for part in page.published(self.root) if part["name"] not in headline.PARTS]
        self.assertEqual(others, [part for part in page.published() if part["name"] not in headline.PARTS])

    def test_the_part_on_workers_is_published_alone_with_its_own_commit(self):
        measured = table.Table(headline.WORKERS_PART)
        measured.add(headline.WORKERS_ROW, 77, "s", 10)
        measured.save()
        page.publish(table.load(), [headline.WORKERS_PART], self.root)
        older, newer = self.texts()[0].split("With three worker nodes")
        self.assertTrue(self.before[0].startswith(older))
        self.assertRegex(newer, r"(?s)measured at commit aaaa, .*\| 77 s \|")

    def test_one_part_of_the_readmes_run_is_refused(self):
        self.measure_for_the_readme()
        self.assert_refused("README.md shows one run", ["restore"])

    def test_a_part_that_the_machine_could_not_run_is_refused(self):
        self.measure_for_the_readme(left_out="restore")
        self.assert_refused("needs these rows: restore", headline.PARTS)

    def test_the_table_has_the_rows_with_a_target_and_those_that_they_refer_to(self):
        rows = [("alone", None), ("work", None), ("... detail", None), ("... each", None), ("... times that", 2)]
        part = {"name": "load", "rows": [{"what": what, "at_most": target} for what, target in rows]}
        self.assertEqual([row["what"] for row in page.shown_rows(part)], ["work", "... each", "... times that"])
        floor = {"what": "the floor", "at_most": None, "explains": True}
        self.assertEqual(page.shown_rows({"name": "load", "rows": [floor]}), [floor])

    def test_a_limit_on_growth_is_the_published_one_until_it_is_renewed(self):
        def publish(first, second, renew=False):
            measured = table.Table("hundred")
            measured.guard("... requests each", first)
            measured.guard("... requests each", second)
            measured.add("a target", 3, "", 2)
            measured.save()
            page.publish(page.with_renewed_limits(table.load()) if renew else table.load(), ["hundred"], self.root)
            (part,) = (part for part in page.published(self.root) if part["name"] == "hundred")
            return [(row["at_most"], row["verdict"]) for row in part["rows"]]

        self.enterContext(mock.patch.object(table, "ROOT", self.root))
        self.assertEqual(publish(50, 20, renew=True), [(55, "ok"), (22, "ok"), (2, "MISSES")])
        self.assertEqual(publish(54, 23), [(55, "ok"), (22, "MISSES"), (2, "MISSES")])

    def test_other_results_are_refused(self):
        self.assert_refused("not measured: load")
        self.measure("load", None)
        self.assert_refused("uncommitted changes: load")
        self.measure("load", "bbbb")
        self.assert_refused("another commit than create: load")

    def test_a_part_can_be_measured_again_after_its_script_was_mended(self):
        def git(*words):
            command = ["git", "-C", self.root, "-c", "user.name=test", "-c", "user.email=test@example.org", *words]
            return subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()

        def commit(name):
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text("changed")
            git("add", name)
            git("commit", "--no-gpg-sign", "-m", name)
            return git("rev-parse", "HEAD")

        git("init")
        first, mended, changed = map(commit, ("src/first.cpp", "dev/cluster/floor", "src/second.cpp"))
        self.measure("create", first)
        self.measure("load", changed)
        self.assert_refused("another commit than create: load")
        self.measure("load", mended)
        page.publish(table.load(), NAMES, self.root)
        self.assertRegex(self.texts()[1], f"commit {first[:8]}, .*: `create`.\n(.*\n)*.*commit {mended[:8]}, .*: `load`.")

    def test_a_run_resumes_only_on_its_commit(self):
        self.assertEqual([table.is_of_this_commit(name) for name in NAMES], [True, False])
        self.measure("load", None)
        self.assertEqual([table.is_of_this_commit(name) for name in NAMES], [False, False])


if __name__ == "__main__":
    unittest.main()
