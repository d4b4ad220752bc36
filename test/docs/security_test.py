"""docs/security.md names only tests that exist, and every resource that the chart gives the operator."""
import re
import unittest

from test.docs import pages

PAGE = pages.text('docs/security.md')


class Security(unittest.TestCase):
    def test_every_threat_has_tests_that_exist(self):
        known = set()
        for name in pages.tracked():
            if name.startswith('test/scenario/stories/'):
                known.add(name.rpartition('/')[2].removesuffix('.txt'))
            elif name.startswith('test/') and name.endswith(('_test.cpp', '_test.py')):
                code = pages.text(name)
                known |= {f'{suite}.{case}' for suite, case in re.findall(r'TEST(?:_[FP])?\((\w+),\s*(\w+)\)', code)}
                known |= set(re.findall(r'def (test_\w+)', code))
        rows = re.findall(r'^\|.*\|(.*)\|$', PAGE.partition('## Threats')[2].partition('\n## ')[0], re.MULTILINE)[2:]
        self.assertGreater(len(rows), 10)
        for cell in rows:
            named = set(re.findall(r'`(.+?)`', cell))
            self.assertTrue(named, 'a threat has no test')
            self.assertEqual(named - known, set())

    def test_every_path_of_a_policy_is_in_the_table(self):
        paths = set(re.findall(r'^ +\{"(?:\+/)*([^"]+)", R"', pages.text('src/api/spec/policies.cpp'), re.MULTILINE))
        self.assertGreater(len(paths), 15)
        self.assertEqual(paths - set(re.findall(r'`(.+?)`', PAGE.partition('## Rights in OpenBao')[2])), set())

    def test_every_right_has_a_reason(self):
        lists = re.findall(r'resources: \[(.*)\]', pages.text('helm/baokeeper/templates/_rules.tpl'))
        granted = {one.partition('/')[0] for listed in lists for one in listed.split(', ')}
        self.assertEqual(granted - set(re.findall(r'`(\w+)', PAGE)), set())


if __name__ == '__main__':
    unittest.main()
