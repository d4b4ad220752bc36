"""What `baokeeper crds print` gives is config/crd: packed_test.py PROGRAM."""
import subprocess
import sys
import unittest

import yaml

from test.crd import fields_test

PROGRAM = ''


class Packed(unittest.TestCase):
    def test_the_program_carries_the_definitions(self):
        text = subprocess.run([PROGRAM, 'crds', 'print'], capture_output=True, text=True, check=True).stdout
        printed = list(yaml.load_all(text, yaml.CSafeLoader))
        version = subprocess.run([PROGRAM, 'version'], capture_output=True, text=True, check=True).stdout.split()[1]
        for definition in printed:
            self.assertEqual(definition['metadata'].pop('annotations'), {'openbao.org/schema-version': version})
        files = [fields_test.load(name) for name in fields_test.FILES]
        for definition in files:
            del definition['metadata']['annotations']
        self.assertTrue(printed == files)


if __name__ == '__main__':
    PROGRAM = sys.argv.pop(1)
    unittest.main()
