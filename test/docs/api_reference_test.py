"""docs/reference/api.md is what today's schema and tests say. BAOKEEPER_REWRITE=1 writes it."""

import os
import unittest

from test.docs import api_reference


class Reference(unittest.TestCase):
    def test_the_page_is_of_today(self):
        text = api_reference.text()
        if os.environ.get("BAOKEEPER_REWRITE"):
            api_reference.PAGE.parent.mkdir(exist_ok=True)
            api_reference.PAGE.write_text(text)
        message = "read the difference; BAOKEEPER_REWRITE=1 dev/python test/docs/api_reference_test.py writes it"
        self.assertTrue(api_reference.PAGE.read_text() == text, message)


if __name__ == "__main__":
    unittest.main()
