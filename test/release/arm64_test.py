"""The program for arm64 works: it runs here under qemu, as do unit tests that were built for arm64.

Debian's qemu-user-static is unpacked into the cache of dev/releasing/sysroot.py; nothing is installed.
"""

import os
import subprocess
import sys
import unittest
from pathlib import Path

import yaml

from dev import ROOT
from dev.releasing import sysroot, version
from test.release import shipped

PROGRAM = shipped.CLONE / "build/release-arm64/baokeeper"
# Decisions, parsers, text and time: quick even when they are emulated.
QUICK = ("base_test", "kube_types_test", "schedule_test", "api_test", "pki_test")


class Arm64(unittest.TestCase):
    qemu = Path()

    @classmethod
    def setUpClass(cls):
        cls.qemu = sysroot.tool("qemu-user-static") / "usr/bin/qemu-aarch64-static"
        environment = {**os.environ, "BAOKEEPER_SYSROOT": str(sysroot.sysroot("arm64"))}
        subprocess.run([ROOT / "dev/build", "--preset", "tests-arm64", *QUICK], env=environment, check=True)
        shipped.make()

    def emulate(self, program, *arguments):
        command = [self.qemu, program, *arguments]
        return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=600, check=False)

    def test_says_its_version(self):
        done = self.emulate(PROGRAM, "version")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn(version.version(), done.stdout)

    def test_prints_the_definitions(self):
        done = self.emulate(PROGRAM, "crds", "print")
        self.assertEqual(done.returncode, 0, done.stderr)
        names = [one["metadata"]["name"] for one in yaml.safe_load_all(done.stdout) if one]
        self.assertEqual(len(names), len(list((ROOT / "config/crd").glob("*.yaml"))))

    def test_passes_its_unit_tests(self):
        for name in QUICK:
            with self.subTest(name):
                # A release leaves assert() out, and those wait for it.
                done = self.emulate(ROOT / f"build/tests-arm64/test/{name}", "--gtest_brief=1", "--gtest_filter=-*DeathTest*")
                self.assertEqual(done.returncode, 0, done.stdout[-3000:] + done.stderr[-3000:])


if __name__ == "__main__":
    sys.exit(unittest.main())
