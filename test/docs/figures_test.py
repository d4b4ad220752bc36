"""Both READMEs show the figures of bench/published.json."""

import re
import unittest

import yaml

from bench.measure import headline, page
from test.docs import pages


class Figures(unittest.TestCase):
    maxDiff = None

    def test_the_pages_have_what_was_published(self):
        for name, text in page.pages(page.published()).items():
            self.assertEqual(pages.text(name), text, f"only bench/run --publish writes the figures of {name}")

    def test_those_of_the_readme_are_of_one_run(self):
        parts = [part for part in page.published() if part["name"] in headline.PARTS]
        self.assertEqual(page.why_not_one_run(parts, headline.PARTS), "")

    def test_those_of_the_readme_are_for_a_service_that_its_sample_has(self):
        (shown,) = map(yaml.safe_load, pages.yaml_blocks("README.md"))
        self.assertEqual(shown, yaml.safe_load(pages.text("config/samples/minimal.yaml")))
        named = set(re.findall(r"Service `([\w-]+)`", pages.text("README.md")))
        self.assertEqual(named, {shown["metadata"]["name"] + "-active"})
        self.assertEqual([what for _part, what in headline.ROWS.values() if "-public" in what], [])

    def test_the_benchmarks_still_write_the_rows_that_the_readme_needs(self):
        code = "".join(pages.text(name) for name in pages.tracked() if re.match(r"bench/measure/(?!headline)", name))
        for _part, what in headline.ROWS.values():
            self.assertIn(what.replace("in place:", "{mode}:").replace("100", "{size}") + '"', code)


if __name__ == "__main__":
    unittest.main()
