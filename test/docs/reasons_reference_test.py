"""config/reasons is well formed. dev/schema --check sees to it that the reference is current."""

import collections
import re
import unittest

from dev.schemagen import reasons_reference


class Reasons(unittest.TestCase):
    def test_each_reason_has_exactly_one_anchor(self):
        anchors = collections.Counter(re.findall(r'<a id="(\w+)">', reasons_reference.text()))
        self.assertEqual([name for name, _ in reasons_reference.entries() if anchors[name.lower()] != 1], [])

    def test_each_reason_has_a_meaning_and_known_places(self):
        for name, reason in reasons_reference.entries():
            with self.subTest(name):
                self.assertTrue(reason["means"])
                self.assertTrue(reason["under"])
                for place in set(reason["under"]) - set(reasons_reference.PLACES):
                    self.assertRegex(place, r"^[A-Z]\w+=(True|False|Unknown)$")


if __name__ == "__main__":
    unittest.main()
