"""The release of the last commit, made once for all tests that need one. As a program it only makes it."""

import shutil
import subprocess

from dev import ROOT
from dev.releasing import version
from dev.stage import STATE

REPOSITORY = "registry.example.com/team/baokeeper"
CLONE = STATE / "released"


def files_of(clone):
    return clone / "build" / f"release-{version.version()}"


def commit_of(tree):
    return subprocess.run(["git", "-C", tree, "rev-parse", "HEAD"], capture_output=True, check=True).stdout


def make():
    """The directory with its files. Call it outside the cluster's network: it fetches what it is built with."""
    if not files_of(CLONE).exists() or commit_of(CLONE) != commit_of(ROOT):
        shutil.rmtree(CLONE, ignore_errors=True)
        subprocess.run(["git", "clone", "--quiet", ROOT, CLONE], check=True)
        subprocess.run([CLONE / "dev/release", "--image", REPOSITORY], check=True)
    return files_of(CLONE)


if __name__ == "__main__":
    make()
