"""The base of all stories with real servers: each that has passed so far ends with the witness.

The witness comes after the story's tearDown and before its first cleanup, while stand-ins such as a KMS still run.
"""

import os
import random
import time
import types
import unittest
from collections.abc import Sequence
from typing import Any

from dev.stage.clients import cluster
from dev.stage.witness import check
from dev.stage.witness.subject import Site, subjects_in

KILL_ONE_IN = 4


def _seed() -> str:
    """That of the other samples, which dev/test sets; otherwise the day."""
    return os.environ.get("BAOKEEPER_FAULT_SEED") or str(int(time.time()) // (24 * 60 * 60))


def kills_leaders(story: str) -> bool:
    forced = os.environ.get("BAOKEEPER_WITNESS_KILL")
    return forced != "0" if forced else random.Random(f"{_seed()} {story}").randrange(KILL_ONE_IN) == 0


class Witnessed(unittest.TestCase):
    # Its clusters are those in namespaces that begin with this, and in any other for which it made a Cluster.
    namespace: str | None = None
    _witnessed = False

    def other_sites(self) -> Sequence[Site]:
        """Further Kubernetes clusters that run now."""
        return ()

    def doCleanups(self) -> Any:
        if self._outcome.success:  # type: ignore[attr-defined]  # of unittest
            self.addCleanup(self.witness)  # the last one that is added runs first
        else:
            self._witnessed = True
        try:
            return super().doCleanups()
        finally:
            cluster.namespaces_in_use.clear()

    def _is_ours(self, namespace: str) -> bool:
        return namespace in cluster.namespaces_in_use or bool(self.namespace and namespace.startswith(self.namespace))

    def witness(self) -> None:
        """Once in a story. It prints one line for each cluster."""
        if self._witnessed:
            return
        self._witnessed = True
        story = f"{type(self).__name__}.{self._testMethodName}"
        subjects = subjects_in(self._is_ours)
        for site in self.other_sites():
            subjects += subjects_in(self._is_ours, site)
        verdicts = [(subject, check.check(subject, subjects)) for subject in subjects]
        kills = kills_leaders(story)
        # Only now: one cluster may be the primary or the seal of another.
        for subject, verdict in verdicts:
            if verdict.outcome == "passed" and kills:
                check.kill_leader(subject, verdict)
            elif verdict.outcome == "passed":
                verdict.notes.append("not in the sample for a kill")
        lines = [f"{subject} {verdict}" for subject, verdict in verdicts] or ["- no-cluster"]
        print("".join(f"\nwitness: {story} {line} seed={_seed()}" for line in lines), flush=True)
        failures = [f"{subject}: {verdict.notes[-1]}" for subject, verdict in verdicts if verdict.outcome == "FAILED"]
        if failures:
            self.fail("The witness found: " + "; ".join(failures))


def require_witness(module: types.ModuleType) -> None:
    """Ends the program if a story of `module` would go without the witness."""
    for story in vars(module).values():
        is_story = isinstance(story, type) and issubclass(story, unittest.TestCase)
        if is_story and not issubclass(story, Witnessed) and unittest.defaultTestLoader.getTestCaseNames(story):
            raise SystemExit(f"{story.__name__} has to derive from Story, LiveStory or Witnessed")
