"""Plays the tests of one file at the same time, each in a thread and a namespace of its own.

For tests that need the node alone but can share what they do to it. A file asks for it with
`load_tests = together.load_tests`; a test that is named on the command line still runs by itself.
"""

import threading
import unittest
from collections.abc import Callable
from typing import Any

from dev.stage.clients import cluster


class Meeting:
    """Holds each test until all have come. Unlike at a barrier, a test may come twice."""

    def __init__(self) -> None:
        self.expected: set[unittest.TestCase] = set()
        self._changed = threading.Condition()

    def attend(self, test: unittest.TestCase) -> None:
        with self._changed:
            self.expected.discard(test)
            self._changed.notify_all()
            self._changed.wait_for(lambda: not self.expected)


_prepared, _played = Meeting(), Meeting()
_ending = threading.Lock()


def wait_for_the_others(test: unittest.TestCase) -> None:
    """Until every test has called this, or has ended. Call it when the test's cluster is ready to be disturbed."""
    _prepared.attend(test)


def _ending_in_turn(test: unittest.TestCase) -> Callable[[], Any]:
    """The witness must not judge a cluster while another test disturbs it, nor take that test's cluster for its own."""
    clean_up = test.doCleanups

    def later() -> Any:
        _prepared.attend(test)
        _played.attend(test)
        with _ending:
            cluster.namespaces_in_use.clear()
            return clean_up()

    return later


class Together(unittest.TestSuite):
    def run(self, result: unittest.TestResult, debug: bool = False) -> unittest.TestResult:
        tests: list[Any] = list(self)
        _prepared.expected, _played.expected = set(tests), set(tests)
        threads = [threading.Thread(target=test.run, args=(result,), daemon=True) for test in tests]
        for test, thread in zip(tests, threads, strict=True):
            test.doCleanups = _ending_in_turn(test)
            thread.start()
        for thread in threads:
            thread.join()
        return result


def load_tests(_loader: unittest.TestLoader, found: Any, _pattern: str | None) -> Together:
    return Together(test for of_one_class in found for test in of_one_class)
