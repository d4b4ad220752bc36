"""What people copy has the newest OpenBao that the tests run, so that nobody begins with faults that are mended."""

import re
import unittest

from test.docs import pages

TESTED = re.findall(r"openbao-([\d.]+)/bao", pages.text("dev/cluster/openbao.sha256"))
NEWEST = max(TESTED, key=lambda version: [int(part) for part in version.split(".")])
# A version that is chosen: in a field, as an image's tag, or as the target of an upgrade.
CHOSEN = re.compile(r"""(?:[vV]ersion"?: ?"?|/openbao[\w-]*:|upgrade \w+ |-upgrade=")(2\.\d+\.\d+)""")


class Versions(unittest.TestCase):
    def test_samples_and_examples_have_the_newest(self):
        names = [name for name in pages.tracked() if name.startswith(("README.md", "docs/", "config/samples/"))]
        found = [(name, version) for name in names for version in CHOSEN.findall(pages.text(name))]
        self.assertIn(("config/samples/minimal.yaml", NEWEST), found)
        self.assertEqual([(name, version) for name, version in found if version != NEWEST], [])

    def test_the_manual_lists_what_is_tested(self):
        self.assertRegex(pages.text("docs/versions.md"), rf"\| OpenBao \|.*\| {re.escape(', '.join(TESTED))} \|")


if __name__ == "__main__":
    unittest.main()
