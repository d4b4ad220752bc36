"""Checks the Python of the tree with ruff and mypy: a name that is gone is found here, not when somebody runs the tool.

usage: python_check.py ROOT [--tests]

mypy reads the files of test/ only with --tests.
New files outside test/ must have type annotations. Both come from PyPI, in the versions of requirements.txt, once for all clones of a user.
"""

import fcntl
import hashlib
import os
import subprocess
import sys
from pathlib import Path

from new_files import has_history, new_files

HERE = Path(__file__).resolve().parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "baokeeper-python-checks"


def tools():
    """The directory with both, fetched if need be."""
    wanted = HERE / "requirements.txt"
    directory = CACHE / hashlib.sha256(wanted.read_bytes() + sys.version.encode()).hexdigest()[:16]
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(CACHE / "lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (directory / "complete").exists():
            command = [sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--upgrade"]
            command += ["--only-binary", ":all:", "--no-deps", "--target", directory, "-r", wanted]
            subprocess.run(command, check=True)
            (directory / "complete").touch()
    return directory


def is_python(path):
    if path.suffix:
        return path.suffix == ".py"
    with open(path, "rb") as file:
        first = file.readline()
    return first.startswith(b"#!") and b"python" in first


def groups(root):
    """Files that are checked together: those of a test directory have names of their own only there."""
    listed = subprocess.run(["git", "-C", root, "ls-files", "-z"], capture_output=True, text=True, check=True)
    paths = (Path(name) for name in listed.stdout.split("\0") if name)
    found = {}
    for path in paths:
        if (root / path).is_file() and is_python(root / path):
            found.setdefault(path.parent if path.parts[0] == "test" else Path("dev"), []).append(path)
    return found


def main(root, with_tests):
    directory = tools()
    environment = {**os.environ, "PYTHONPATH": str(directory)}
    failed = subprocess.run([directory / "bin" / "ruff", "check", "--quiet"], cwd=root, check=False).returncode
    annotated = [path for path in new_files(root) if path.parts[0] != "test"] if has_history(root) else []
    if annotated := [path for path in annotated if is_python(root / path)]:
        command = [directory / "bin" / "ruff", "check", "--quiet", "--select", "ANN0,ANN2", *annotated]
        failed |= subprocess.run(command, cwd=root, check=False).returncode
    count = 0
    for where, files in sorted(groups(root).items()):
        if where.parts[0] == "test" and not with_tests:
            continue
        # What programs find beside themselves, and what they add to the path.
        search = [Path("dev"), Path("bench"), Path("dev/cluster"), Path("test"), where]
        environment["MYPYPATH"] = os.pathsep.join(dict.fromkeys(map(str, search)))
        command = [sys.executable, "-m", "mypy", "--no-error-summary", "--cache-dir", CACHE / "mypy", *files]
        failed |= subprocess.run(command, cwd=root, env=environment, check=False).returncode
        count += len(files)
    print(f"{count} files were checked")
    return 1 if failed or not count else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve(), "--tests" in sys.argv))
