"""Every link leads somewhere: between pages, to files of the tree, and from the messages of the programs to the manual.

Needs nothing but git and the tree; `dev/docs` builds the site, which is checked by its generator once more.
"""
import os
import re
import unittest

from test.docs import pages

# A page that a message, a comment or an alert names.
NAMED = re.compile(r'(?<![\w/.-])(docs/[\w./-]+?\.md)(?:#([\w-]+))?')
START = 'README.md'
# They speak of pages that the tree does not have.
FOREIGN = ('dev/docs', 'test/docs/', 'test/unit/objectstore/dialogues/')
WORDS = ('.cpp', '.hpp', '.py', '.yaml', '.txt', '.tpl', '.sh')


class Links(unittest.TestCase):
    maxDiff = None

    def test_lead_to_files_and_headings(self):
        broken = []
        for page in pages.names():
            for link in pages.links(page):
                if pages.is_outside(link):
                    continue
                path, anchor = pages.target(page, link)
                if not os.path.exists(pages.ROOT / path):
                    broken.append(f'{page}: {link}: there is no {path}')
                elif anchor and path.endswith('.md') and anchor not in pages.anchors(path):
                    broken.append(f'{page}: {link}: {path} has no heading #{anchor}')
        self.assertEqual(broken, [])

    def test_messages_name_pages_that_exist(self):
        broken = []
        for name in pages.tracked():
            if name.startswith(FOREIGN) or not (name.endswith(WORDS) or name.startswith('dev/')):
                continue
            with open(pages.ROOT / name, encoding='utf-8', errors='replace') as file:
                for page, anchor in NAMED.findall(file.read()):
                    if not (pages.ROOT / page).is_file():
                        broken.append(f'{name}: there is no {page}')
                    elif anchor and anchor not in pages.anchors(page):
                        broken.append(f'{name}: {page} has no heading #{anchor}')
        self.assertEqual(broken, [])

    def test_each_operation_links_to_its_reasons(self):
        """Messages of the operator and the plugin send people to these pages for a reason."""
        sections = {'backup': 'backups', 'restore': 'restores', 'drills': 'restore-tests',
                    'rolling-upgrade': 'upgrades', 'blue-green': 'blue-green-upgrades', 'move-in': 'moving-in'}
        for page, section in sections.items():
            self.assertIn(f'../reference/reasons.md#{section}', pages.links(f'docs/operations/{page}.md'))

    def test_every_page_and_sample_is_found_from_the_readme(self):
        found, left = {START}, [START]
        while left:
            page = left.pop()
            new = {pages.target(page, link)[0] for link in pages.links(page) if not pages.is_outside(link)} - found
            found |= new
            left += [path for path in new if path.endswith('.md')]
        wanted = [name for name in pages.tracked() if name.startswith(('docs/', 'config/samples/'))]
        self.assertEqual([name for name in wanted if name not in found], [])


if __name__ == '__main__':
    unittest.main()
