"""Checks the C++ of the tree against .clang-format, or that of src/ against .clang-tidy.

usage: style.py format|tidy SOURCE_DIRECTORY BUILD_DIRECTORY
"""

import concurrent.futures
import json
import os
import re
import subprocess
import sys
from pathlib import Path

from test.style.verdicts import Verdict, version

INCLUDED = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
FORMATTED = ("src", "include", "test", "bench", "cmake")


def sources(root, directories, *patterns):
    return sorted(
        path for directory in directories for pattern in patterns for path in (root / directory).rglob(pattern)
    )


def check_format(root, _build):
    """The files that clang-format would change, each with the command that changes it."""
    files = sources(root, FORMATTED, "*.cpp", "*.hpp")
    rules = version("clang-format-19") + (root / ".clang-format").read_bytes()
    # The name decides which include comes first.
    verdicts = {file: Verdict(rules, file.name.encode(), file.read_bytes()) for file in files}
    changed = [file for file in files if not verdicts[file].has_passed()]
    done = subprocess.run(
        ["clang-format-19", "--dry-run", "-Werror", *changed], input="", capture_output=True, text=True, check=False
    )
    if done.returncode == 0:
        for file in changed:
            verdicts[file].passed()
        print(f"{len(files)} files are formatted")
        return 0
    print(done.stderr)
    wrong = {line.split(":")[0] for line in done.stderr.splitlines() if "clang-format-violations" in line}
    print("to format: clang-format-19 -i " + " ".join(os.path.relpath(path, root) for path in sorted(wrong)))
    return 1


def units(root, build):
    """The sources to analyse, mostly those of unity builds, whose headers are read once for many files;
    and the files of src/ that no target builds."""
    entries = json.loads((build / "compile_commands.json").read_text())
    left = set(sources(root, ["src"], "*.cpp"))
    found = []
    for unit in (Path(entry["file"]) for entry in entries):
        inside = {Path(name) for name in INCLUDED.findall(unit.read_text())} if "Unity" in unit.parts else {unit}
        if inside & left:
            left -= inside
            found.append(unit)
    return found, sorted(left)


def tidy(path, build):
    """What clang-tidy says of it; "" when nothing."""
    command = ["clang-tidy-19", "--quiet", "-p", build, path]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.stdout if done.returncode else ""


def check_tidy(root, build):
    files, unbuilt = units(root.resolve(), build)
    if unbuilt or not files:
        print("no target builds " + (", ".join(str(path) for path in unbuilt) or "src/"))
        return 1
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        found = [words for words in pool.map(lambda path: tidy(path, build), files) if words]
    for words in found:
        print(words)
    print(f"{len(files)} units analysed, {len(found)} with findings")
    return 1 if found else 0


def main():
    if len(sys.argv) != 4 or sys.argv[1] not in ("format", "tidy"):
        print(__doc__)
        return 2
    check = check_format if sys.argv[1] == "format" else check_tidy
    return check(Path(sys.argv[2]), Path(sys.argv[3]))


if __name__ == "__main__":
    raise SystemExit(main())
