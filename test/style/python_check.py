"""Checks the Python of the tree with ruff and mypy: a name that is gone is found here, not when somebody runs the tool.

usage: dev/python test/style/python_check.py ROOT

Most files run only outside the gate, so mypy proves that each import resolves from the root of the tree.
ruff refuses edits of the module search path (pyproject.toml).
New files outside test/ must have type annotations. Both tools come from PyPI, in the versions of requirements.txt, once for all clones of a user.
"""

import fcntl
import hashlib
import os
import subprocess
import sys
from pathlib import Path

from test.style.new_files import git, has_history, new_files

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


def python_files(root):
    """Also those that are not committed yet."""
    names = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    return [Path(name) for name in sorted(set(names)) if (root / name).is_file() and is_python(root / name)]


def main(root):
    directory, files = tools(), python_files(root)
    ruff = [directory / "bin" / "ruff", "check", "--quiet"]
    commands = [[*ruff, *files], [sys.executable, "-m", "mypy", "--no-error-summary", "--cache-dir", CACHE / "mypy", *files]]
    new = new_files(root) if has_history(root) else []
    if annotated := [path for path in new if path in files and path.parts[0] != "test"]:
        commands.append([*ruff, "--select", "ANN0,ANN2", *annotated])
    environment = {**os.environ, "PYTHONPATH": str(directory)}
    codes = [subprocess.run(command, cwd=root, env=environment, check=False).returncode for command in commands]
    print(f"{len(files)} files were checked")
    return 1 if any(codes) or not files else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()))
