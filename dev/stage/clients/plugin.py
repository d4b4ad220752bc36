"""`kubectl baokeeper`, as the tests' build made it."""

import os
import subprocess

from dev import ROOT

PROGRAM = ROOT / "build/dev/kubectl-baokeeper"


def build() -> None:
    subprocess.run([ROOT / "dev/build", "--preset", "dev", PROGRAM.name], check=True)


def run(*words: str, **environment: str) -> subprocess.CompletedProcess[str]:
    variables = {**os.environ, **environment}
    return subprocess.run(
        [PROGRAM, *words], env=variables, capture_output=True, text=True, check=False
    )
