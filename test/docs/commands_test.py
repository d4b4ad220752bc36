"""A command that does not work for every reader says so on its page."""
import re
import unittest

from test.docs import pages


def pages_with(pattern):
    return [name for name in pages.names() if re.search(pattern, pages.text(name))]


class Commands(unittest.TestCase):
    def test_a_tool_that_distroless_images_lack_comes_with_its_replacement(self):
        replacements = ('docs/operations/images.md', 'images-without-a-shell')
        found = pages_with(r'-c openbao -- (?!bao |/utils/baokeeper )')
        self.assertTrue(found)
        for page in found:
            with self.subTest(page):
                self.assertIn(replacements, [pages.target(page, link) for link in pages.links(page)])

    def test_a_flag_that_older_cosign_lacks_comes_with_its_version(self):
        found = pages_with('--use-signing-config')
        self.assertTrue(found)
        for page in found:
            with self.subTest(page):
                self.assertIn('from cosign 2.6', pages.prose(page))


if __name__ == '__main__':
    unittest.main()
