"""What scenes of the demo share."""

import time

POINT_SECONDS = 2  # long enough for a person to see what a step is about


def timed(since):
    return f"{time.monotonic() - since:.1f} s"


def nothing_lost(writer):
    lost = writer.lost()
    if lost:
        raise AssertionError(f"writes are gone: {lost}")
