"""Today's sources, built as the next minor version. As a program it only builds them, so that no node waits for that."""

import shutil
import subprocess

from dev import ROOT
from dev.releasing import version
from dev.stage import STATE

TREE = STATE / "newer-release"


def build():
    """Returns the number of that version."""
    numbers = version.version().split(".")
    number = f"{numbers[0]}.{int(numbers[1]) + 1}.0"
    listed = subprocess.run(["git", "ls-files", "-z"], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    # CMake would still find a source that has moved since the last run.
    for old in [one for top in ("src", "include", "helm", "config") for one in (TREE / top).rglob("*") if one.is_file()]:
        if not (ROOT / old.relative_to(TREE)).exists():
            old.unlink()
    # Files that did not change keep their time, so that a second run compiles nothing.
    for name in filter(None, listed.split("\0")):
        source, target = ROOT / name, TREE / name
        target.parent.mkdir(parents=True, exist_ok=True)
        if source.is_file() and (not target.exists() or target.stat().st_mtime < source.stat().st_mtime):
            shutil.copy2(source, target)
    version.write(number, TREE)
    subprocess.run(["dev/build", "--preset", "release", "baokeeper"], cwd=TREE, check=True)
    return number


if __name__ == "__main__":
    build()
