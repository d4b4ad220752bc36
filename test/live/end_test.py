"""Whoever starts a sandbox and is killed leaves nothing behind, not even a process that ignores TERM."""

import os
import signal
import subprocess
import sys
import time
import uuid
from pathlib import Path

from test.live.live_story import SKIPPED, space, world

PATIENCE_SECONDS = 60
ALL = 4  # the maker, unshare, the init below it, the shell
STUBBORN = "trap '' TERM HUP INT; while :; do sleep 0.1; done"


def running(mark):
    """Processes of this machine that have `mark` among their arguments."""
    found = []
    for entry in Path("/proc").iterdir():
        try:
            if entry.name.isdigit() and mark in (entry / "cmdline").read_text().split("\0"):
                found.append(int(entry.name))
        except OSError:
            continue  # it has just ended
    return found


def becomes(condition):
    """Whether it was so at one moment: a process that is just being replaced has no arguments."""
    end = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        if time.monotonic() >= end:
            return False
        time.sleep(0.05)
    return True


def ends_with(number, processes):
    """Whether what runs in a space ends when its maker gets that signal.

    The maker is the first of the `processes` that it waits for, and the stubborn shell the last.
    """
    mark = uuid.uuid4().hex
    maker = subprocess.Popen([sys.executable, "-B", __file__, "--play", mark])
    began = becomes(lambda: len(running(mark)) >= processes)
    os.kill(maker.pid, number)
    maker.wait(PATIENCE_SECONDS)
    ended = becomes(lambda: not running(mark))
    name = signal.Signals(number).name
    print(f"{name} at {processes} processes: began {began}, ended {ended}", flush=True)
    for left in running(mark):
        os.kill(left, signal.SIGKILL)  # it would hold our output open, and whoever reads it
    return began and ended


def main():
    if sys.argv[1:2] == ["--play"]:
        return world.play(["sh", "-c", STUBBORN, "sh", sys.argv[2]])
    lacking = space.lacks()
    if lacking:
        print(f"SKIPPED: {lacking}")
        return SKIPPED
    signals = (signal.SIGKILL, signal.SIGTERM)
    return 0 if all([ends_with(one, at) for one in signals for at in range(1, ALL + 1)]) else 1


if __name__ == "__main__":
    sys.exit(main())
