"""The same commit gives the same release, byte for byte, in two folders and with nothing from the compiler cache.

It builds the product twice for each architecture: half an hour on two cores.
"""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def release(directory, **environment):
    """File name -> content of a release of this tree's commit, made in a clone at `directory`."""
    subprocess.run(["git", "clone", "--quiet", "--no-hardlinks", ROOT, directory], check=True)
    done = subprocess.run([directory / "dev/release"], env={**os.environ, **environment}, check=False)
    if done.returncode:
        raise AssertionError(f"dev/release in {directory} ended with {done.returncode}")
    (made,) = (path for path in (directory / "build").glob("release-*") if (path / "SHA256SUMS").exists())
    return {path.name: path.read_bytes() for path in made.iterdir()}


class MadeTwice(unittest.TestCase):
    def test_has_the_same_bytes(self):
        with tempfile.TemporaryDirectory() as directory:
            first = release(Path(directory) / "first")
            # Recompiled: objects of the cache would be the same whatever the compiler does.
            second = release(Path(directory) / "another/folder/with-a-longer-name", CCACHE_RECACHE="1", TZ="Asia/Tokyo")
        self.assertEqual(sorted(first), sorted(second))
        self.assertEqual([name for name in first if first[name] != second[name]], [])
        self.assertGreaterEqual(len(first), 11)


if __name__ == "__main__":
    sys.exit(unittest.main())
