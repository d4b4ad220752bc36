"""Which files are newer than the checks that apply to new code only. A file that was moved is as old as it was before."""

import subprocess
from pathlib import Path

# The last commit whose files are not held to those checks.
BEFORE = "69891ffd77688355a118a6a0fa22081bcf794683"


def git(root, *arguments):
    return subprocess.run(["git", "-C", root, *arguments], capture_output=True, text=True, check=True).stdout


def has_history(root, before=BEFORE):
    """False in a shallow clone."""
    return subprocess.run(["git", "-C", root, "cat-file", "-e", before], capture_output=True, check=False).returncode == 0


def new_files(root, before=BEFORE):
    """Relative paths, also of files that are not committed yet."""
    old = set(git(root, "ls-tree", "-r", "-z", "--name-only", before).split("\0"))
    # Commit by commit: a file that is moved and later rewritten has nothing in common with what it was.
    moves = ["--find-renames", "--diff-filter=R", "--name-status"]
    lines = git(root, "log", "--reverse", "--topo-order", "--format=", *moves, f"{before}..HEAD")
    for line in (lines + git(root, "diff", *moves, "HEAD")).splitlines():
        if line:
            _, source, target = line.split("\t")
            if source in old:
                old.remove(source)
                old.add(target)
    present = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    return sorted(Path(name) for name in set(present) - old if (Path(root) / name).is_file())
