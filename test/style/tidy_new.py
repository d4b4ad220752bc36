"""Checks the C++ files that are new (new_files.py) against .clang-tidy, tests too.

usage: tidy_new.py SOURCE_DIRECTORY BUILD_DIRECTORY

Reading the headers of Boost takes most of the time, so all new files of a top folder are analysed as one unit. Names of
different targets may collide there, so where that unit has findings, the files of each target are analysed by themselves.
A unit without findings is remembered under the hash of its preprocessed text, which is the same in every clone.
"""

import concurrent.futures
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

from test.style.new_files import has_history, new_files
from test.style.verdicts import Verdict

INCLUDED = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
SKIPPED = 77


def targets(build):
    """For each set of compiler options, the sources that are compiled with it."""
    found = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        unit = Path(entry["file"])
        if build in unit.parents and "Unity" not in unit.parts:
            continue  # generated
        command = re.sub(r" -Winvalid-pch.*? -o ", " -o ", entry["command"])
        words = shlex.split(command)
        inside = INCLUDED.findall(unit.read_text()) if "Unity" in unit.parts else [unit]
        target = re.search(r"CMakeFiles/([^/]+)\.dir/", words[words.index("-o") + 1]).group(1)
        found.setdefault((target, tuple(words[1 : words.index("-o")])), []).extend(Path(name).resolve() for name in inside)
    return found


def headers(options, sources):
    """The headers of the tree that these sources include, also by way of others."""
    directories = [Path(option[2:]) for option in options if option.startswith("-I")]
    found, unread = set(), list(sources)
    while unread:
        file = unread.pop()
        for name in INCLUDED.findall(file.read_text()):
            places = (directory / name for directory in [file.parent, *directories])
            header = next((place.resolve() for place in places if place.is_file()), None)
            if header and header not in found:
                found.add(header)
                unread.append(header)
    return found


def units(build, files):
    """The options and files of each unit, and the files that no target builds."""
    compiled = {target: {*inside, *headers(target[1], inside)} for target, inside in targets(build).items()}
    found, unbuilt = {}, []
    for file in sorted(files, key=lambda file: (file.suffix, file)):  # headers join the units of sources
        users = [target for target, inside in compiled.items() if file in inside]
        if users:
            found.setdefault(next((target for target in users if target in found), users[0]), []).append(file)
        else:
            unbuilt.append(file)
    return [(options, inside) for (_, options), inside in found.items()], unbuilt


def findings(root, options, files):
    """What clang-tidy says of these files; "" when nothing."""
    with tempfile.TemporaryDirectory() as scratch:
        unit = Path(scratch, "unit.cpp")
        unit.write_text("".join(f'#include "{file}"\n' for file in files))
        text = subprocess.run(["clang++-19", *options, "-E", "-P", "-C", unit], capture_output=True, check=False)
        if text.returncode:
            return text.stderr.decode()
        names = "|".join(re.escape(file.relative_to(root).as_posix()) for file in files)
        # The preprocessed text does not say which of its lines are in new files.
        own = b"".join(file.read_bytes() for file in [root / ".clang-tidy", *files])
        verdict = Verdict(text.stdout, own)
        if verdict.has_passed():
            return ""
        command = ["clang-tidy-19", "--quiet", f"--config-file={root / '.clang-tidy'}", f"--header-filter=/({names})$"]
        done = subprocess.run([*command, unit, "--", *options], capture_output=True, text=True, check=False)
    if done.returncode:
        return done.stdout or done.stderr
    verdict.passed()
    return ""


def findings_together(root, parts):
    """The findings in the units of several targets."""
    if len(parts) > 1:
        options = dict.fromkeys(option for options, _ in parts for option in options)
        said = findings(root, options, [file for _, files in parts for file in files])
        if not said:
            return ""
        print("each target is analysed by itself, which is slower, because of:", *re.findall(".*error: .*", said)[:5], sep="\n")
    return "".join(findings(root, *part) for part in parts)


def check(root, build, files):
    found, unbuilt = units(build, [root / file for file in files])
    folders = {}
    for options, inside in found:
        folder = inside[0].parent.relative_to(root).parts
        # Each contract has its own contract::World.
        folders.setdefault(folder if "contract" in folder else folder[:1], []).append((options, inside))
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        said = [words for words in pool.map(lambda parts: findings_together(root, parts), folders.values()) if words]
    return said + [f"no target builds {file.relative_to(root)}" for file in unbuilt]


def main(root, build):
    if not has_history(root):
        print("skipped: this clone is shallow, so it is not known which files are new; run git fetch --unshallow")
        return SKIPPED
    files = [file for file in new_files(root) if file.suffix in (".cpp", ".hpp")]
    said = check(root, build, files)
    print(*said, f"{len(files)} new files analysed, {len(said)} units with findings", sep="\n")
    return 1 if said else 0


if __name__ == "__main__":
    sys.exit(main(*(Path(argument).resolve() for argument in sys.argv[1:])))
