"""config/reasons is well formed, and docs/reference/reasons.md is rendered from it. BAOKEEPER_REWRITE=1 writes the page."""

import collections
import os
import re
import unittest

from test.docs import pages, reasons_reference


class Reasons(unittest.TestCase):
    def test_the_page_is_current(self):
        page, text = pages.ROOT / reasons_reference.PAGE, reasons_reference.text()
        if os.environ.get("BAOKEEPER_REWRITE"):
            page.write_text(text, encoding="utf-8")
        message = "the page is stale; BAOKEEPER_REWRITE=1 dev/python test/docs/reasons_reference_test.py writes it"
        self.assertTrue(page.read_text(encoding="utf-8") == text, message)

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
