"""Every preset compiles on a machine with a compiler cache and on one without, where dev/build uses precompiled headers.

A precompiled header fits only the options that it was made with. So each preset is configured by dev/build itself, and
each set of options in it compiles a file of one line, with a precompiled header of one line where it has one.
It runs again only after a file of the build, CMake or the compiler has changed.
"""

import json
import os
import shlex
import subprocess
import tempfile
import unittest
from pathlib import Path

from test.style.verdicts import Verdict, version

ROOT = Path(__file__).resolve().parents[1]


def presets():
    """Those for a named architecture need libraries that have to be fetched."""
    every = {one["name"]: one for one in json.loads((ROOT / "CMakePresets.json").read_text())["configurePresets"]}

    def crosses(preset):
        return "BAOKEEPER_ARCHITECTURE" in preset.get("cacheVariables", {}) or ("inherits" in preset and crosses(every[preset["inherits"]]))

    return [name for name, preset in every.items() if not preset.get("hidden") and not crosses(preset)]


class Clone:
    """The tree with a build directory and a compiler cache of its own."""

    def __init__(self, directory, has_cache):
        self.root, self.cache, self.has_cache = directory / "clone", directory / "cache", has_cache
        self.root.mkdir()
        for entry in ROOT.iterdir():
            if entry.name not in ("build", ".git"):
                (self.root / entry.name).symlink_to(entry)

    def configure(self, preset):
        """The compile commands that dev/build would run."""
        if self.has_cache:
            self.cache.mkdir(exist_ok=True)
        elif self.cache.exists():
            self.cache.rmdir()
        command = [self.root / "dev" / "build", "--preset", preset, "help"]
        environment = {**os.environ, "CCACHE_DIR": str(self.cache), "BAOKEEPER_SYSROOT": "/"}  # so that nothing is fetched
        subprocess.run(command, env=environment, stdout=subprocess.DEVNULL, check=True)
        return json.loads((self.root / "build" / preset / "compile_commands.json").read_text())


def options(entry):
    """Without the files, and without what makes no difference to a precompiled header."""
    words = shlex.split(entry["command"])
    return tuple(word for word in words[: words.index("-o")] if not word.startswith(("-I", "--include=")))


def output(entry):
    words = shlex.split(entry["command"])
    return Path(entry["directory"], words[words.index("-o") + 1])


def failures(entries, scratch):
    source = scratch / "line.cpp"
    source.write_text("int line();\n")
    headers = [entry for entry in entries if output(entry).suffix == ".pch"]
    for entry in headers:
        output(entry).with_suffix("").write_text("int precompiled_line();\n")
    found = []
    for entry in {options(entry): entry for entry in headers + entries}.values():
        target = output(entry) if entry in headers else scratch / "line.o"
        command = [*options(entry), "-o", target, "-c", source]
        done = subprocess.run(command, cwd=entry["directory"], capture_output=True, text=True, check=False)
        if done.returncode:
            found.append(f"{output(entry).parent}: {done.stderr}")
    return found


class Presets(unittest.TestCase):
    def test_each_compiles_with_and_without_a_cache(self):
        with tempfile.TemporaryDirectory() as one, tempfile.TemporaryDirectory() as other:
            new, used = Clone(Path(one), has_cache=False), Clone(Path(other), has_cache=True)
            for preset in presets():
                with self.subTest(preset):
                    first, later = new.configure(preset), used.configure(preset)
                    self.assertEqual(failures(first, Path(one)), [])
                    self.assertEqual(failures(later, Path(other)), [])
                    if preset == "dev":
                        self.assertIn(".pch", [output(entry).suffix for entry in first])
                    if preset == "release":  # the same commands make the same binary
                        self.assertEqual(json.dumps(first).replace(one, other), json.dumps(later))


def verdict():
    patterns = ["CMake*", "cmake/*.cmake", "test/**/CMakeLists.txt", "bench/**/CMakeLists.txt", "dev/build"]
    files = [Path(__file__), *sorted(file for pattern in patterns for file in ROOT.glob(pattern))]
    return Verdict(version("cmake"), version("clang++-19"), *(file.read_bytes() for file in files))


if __name__ == "__main__":
    known = verdict()
    if known.has_passed():
        print("the build has not changed since this test passed")
    elif unittest.main(exit=False).result.wasSuccessful():
        known.passed()
    else:
        raise SystemExit(1)
