"""The same commit gives the same release, byte for byte, in two folders and with nothing from the compiler cache.

With BAOKEEPER_RECOMPILE=one, only one architecture of the operator and one system of the plugin are compiled without
the cache; BAOKEEPER_FAULT_SEED chooses which.
"""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from dev import ROOT
from dev.releasing import plugin, signing, sysroot
from test.release import shipped


def contents(directory):
    """The first release is signed and the second is not, which may change no other file."""
    signatures = (signing.SUMS_BUNDLE, signing.IMAGE_PAYLOAD, signing.IMAGE_SIGNATURE)
    return {path.name: path.read_bytes() for path in directory.iterdir() if path.name not in signatures}


def release_again(clone):
    subprocess.run(["git", "clone", "--quiet", "--no-hardlinks", ROOT, clone], check=True)
    # Recompiled: objects of the cache would be the same whatever the compiler does.
    environment = {**os.environ, "TZ": "Asia/Tokyo", "CCACHE_RECACHE": "1"}
    if os.environ.get("BAOKEEPER_RECOMPILE") == "one":
        # These objects replace the first ones in the cache, from where dev/release takes them.
        seed = int(os.environ.get("BAOKEEPER_FAULT_SEED", "0"))
        architecture, system = ("amd64", "arm64")[seed % 2], sorted(plugin.SYSTEMS)[seed % len(plugin.SYSTEMS)]
        subprocess.run([clone / "dev/plugin", system], env=environment, check=True)
        build = [clone / "dev/build", "--preset", f"release-{architecture}", "baokeeper"]
        subprocess.run(build, env={**environment, "BAOKEEPER_SYSROOT": str(sysroot.sysroot(architecture))}, check=True)
        del environment["CCACHE_RECACHE"]
    subprocess.run([clone / "dev/release", "--image", shipped.REPOSITORY], env=environment, check=True)
    return shipped.files_of(clone)


class MadeTwice(unittest.TestCase):
    def test_has_the_same_bytes(self):
        first = contents(shipped.make())
        with tempfile.TemporaryDirectory() as directory:
            second = contents(release_again(Path(directory) / "another/folder/with-a-longer-name"))
        self.assertEqual(sorted(first), sorted(second))
        self.assertEqual([name for name in first if first[name] != second[name]], [])
        self.assertGreaterEqual(len(first), 11)


if __name__ == "__main__":
    unittest.main()
