"""`baokeeper mover STEP` as a program of this machine, for servers that it reaches."""

import json
import subprocess
from typing import Any

from dev.stage.services.sandbox import PROGRAMS


def run(step: str, order: dict[str, Any]) -> dict[str, Any]:
    """Its answer, which has `failure` where it failed."""
    command = [str(PROGRAMS / "baokeeper"), "mover", step]
    done = subprocess.run(command, input=json.dumps(order), capture_output=True, text=True, check=False, timeout=600)
    answer = json.loads(done.stdout or "{}")
    if done.returncode != ("failure" in answer) or done.stderr:
        raise AssertionError(f"{step} ended with {done.returncode}: {done.stdout}{done.stderr}")
    return answer


def graded(answer: dict[str, Any], *grades: str) -> list[dict[str, str]]:
    """Its findings of these grades."""
    if "failure" in answer:
        raise AssertionError(answer["failure"])
    return [finding for finding in answer["findings"] if finding["grade"] in grades]
