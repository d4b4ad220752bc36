"""Remembers that a slow check has passed, under the hash of everything that it reads, for all clones of a user.

A failure is never remembered. Delete the directory to run every check again.
"""

import hashlib
import os
import subprocess
from pathlib import Path

DIRECTORY = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "baokeeper-verdicts"


def version(program):
    return subprocess.run([program, "--version"], capture_output=True, check=True).stdout


class Verdict:
    def __init__(self, *inputs):
        digests = b"".join(hashlib.sha256(one).digest() for one in inputs)
        self.file = DIRECTORY / hashlib.sha256(digests).hexdigest()

    def has_passed(self):
        return self.file.exists()

    def passed(self):
        DIRECTORY.mkdir(parents=True, exist_ok=True)
        self.file.touch()
