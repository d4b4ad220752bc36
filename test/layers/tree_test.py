"""The shape of the tree: folders stay small, and docs/architecture.md describes what is there."""

import collections
import posixpath
import re
import unittest

from dev.life.operations import registry_rows
from test.docs import pages

PAGE = pages.text("docs/architecture.md")


class Tree(unittest.TestCase):
    def test_no_folder_has_more_than_40_files(self):
        sizes = collections.Counter(posixpath.dirname(name) for name in pages.tracked())
        self.assertEqual({folder: size for folder, size in sizes.items() if size > 40}, {})

    def test_the_architecture_names_every_module_and_feature(self):
        """The folder of an operation needs no mention if it has the name of its row in the registry."""
        registered = {pages.ROOT / "src/operations" / row.replace("-", "_") for row in registry_rows()}
        folders = [path for top in ("src", "src/workload", "src/operations") for path in (pages.ROOT / top).iterdir()]
        folders = [path for path in folders if path not in registered]
        self.assertEqual([path.name for path in folders if path.is_dir() and f"`{path.name}`" not in PAGE], [])

    def test_the_files_that_it_names_exist(self):
        files = ["/" + name for name in pages.tracked()]
        named = re.findall(r"`([\w/]+\.(?:[ch]pp|txt))`", PAGE)
        self.assertGreater(len(named), 30)
        self.assertEqual([name for name in named if not any(file.endswith("/" + name) for file in files)], [])


if __name__ == "__main__":
    unittest.main()
