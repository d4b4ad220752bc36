"""`kubectl baokeeper`, as the tests' build made it."""

import os
import subprocess

from dev import ROOT
from dev.stage.services.sandbox import PREBUILT, PROGRAMS

# A directory of programs that are built already need not have the plugin.
_IS_PREBUILT = bool(PREBUILT) and (PROGRAMS / "kubectl-baokeeper").exists()
PROGRAM = (PROGRAMS if _IS_PREBUILT else ROOT / "build/dev") / "kubectl-baokeeper"


def build() -> None:
    if not _IS_PREBUILT:
        subprocess.run([ROOT / "dev/build", "--preset", "dev", PROGRAM.name], check=True)


def as_typed(line: str) -> str:
    """Runs a command of the manual or of a message in a shell, where kubectl finds the plugin. It has to succeed."""
    variables = {**os.environ, "PATH": f"{PROGRAM.parent}:{os.environ['PATH']}"}
    done = subprocess.run(["sh", "-c", line], env=variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if done.returncode:
        raise AssertionError(f"{line}\n{done.stdout}{done.stderr}")
    return done.stdout


def run(*words: str, **environment: str) -> subprocess.CompletedProcess[str]:
    variables = {**os.environ, **environment}
    return subprocess.run(
        [PROGRAM, *words], env=variables, capture_output=True, text=True, check=False
    )
