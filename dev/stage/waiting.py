"""Waits on conditions. A deadline here says that something is broken, never how fast it must be."""

import os
import time

GENEROUS_SECONDS = 180
# Stories that run side by side poll less often: the API server would need a core for them. The quickest polls slow
# down less, because they have to catch a short phase.
LEAST_POLL_SECONDS = float(os.environ.get("E2E_POLL_SECONDS", "0"))
QUICKEST_POLL_SECONDS = 0.01


class TimedOut(AssertionError):
    pass


def until(what, condition, seconds=GENEROUS_SECONDS, every=0.05, last=None):
    """The first true value of condition(); `last` gives words for the failure."""
    end = time.monotonic() + seconds
    while True:
        value = condition()
        if value:
            return value
        if time.monotonic() >= end:
            more = f": {last()}" if last else ""
            raise TimedOut(f"waited {seconds} s in vain for {what}{more}")
        time.sleep(max(every, LEAST_POLL_SECONDS / (4 if every <= QUICKEST_POLL_SECONDS else 1)))


def stays(what, condition, seconds, every=0.25):
    """Fails when condition() is not true all the time."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if not condition():
            raise AssertionError(f"did not stay so for {seconds} s: {what}")
        time.sleep(every)
