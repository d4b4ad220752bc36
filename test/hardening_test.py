"""The program that ships has the hardening that docs/security.md names. It is built first if need be.

usage: hardening_test.py [PROGRAM]

The program has no symbols, so a measure is known by the check that it leaves in the code.
"""

import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
BUILD = ROOT / "build" / "release"
PROGRAM = Path(sys.argv.pop(1)) if sys.argv[1:] else BUILD / "baokeeper"
FLAGS = (
    "-fPIE -fstack-protector-strong -fstack-clash-protection -ftrivial-auto-var-init=zero "
    "-D_FORTIFY_SOURCE=3 -D_GLIBCXX_ASSERTIONS"
).split()


def readelf(*options):
    return subprocess.run(["readelf", "--wide", *options, PROGRAM], capture_output=True, text=True, check=True).stdout


class Hardening(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        subprocess.run([ROOT / "dev/build", "--preset", "release", "baokeeper"], check=True)

    def test_it_is_loaded_at_a_random_address(self):
        self.assertRegex(readelf("--file-header"), r"Type: +DYN")
        self.assertNotIn("TEXTREL", readelf("--dynamic"))

    def test_it_loads_no_library(self):
        self.assertNotIn("INTERP", readelf("--segments"))
        self.assertNotIn("NEEDED", readelf("--dynamic"))

    def test_nothing_is_writable_and_executable(self):
        segments = readelf("--segments")
        self.assertRegex(segments, r"GNU_STACK.* RW ")
        self.assertNotIn("RWE", segments)

    def test_relocations_become_read_only(self):
        self.assertIn("GNU_RELRO", readelf("--segments"))
        self.assertRegex(readelf("--dynamic"), r"FLAGS_1.*NOW")

    def test_containers_check_their_bounds(self):
        self.assertTrue(re.search(rb"__n < this->size\(\)", PROGRAM.read_bytes()))

    def test_every_file_of_ours_is_compiled_with_the_flags(self):
        commands = json.loads((BUILD / "compile_commands.json").read_text())
        self.assertGreater(len(commands), 20)
        lacking = [(one["file"], flag) for one in commands for flag in FLAGS if flag not in one["command"].split()]
        self.assertEqual(lacking, [])


if __name__ == "__main__":
    unittest.main()
