"""live: a creation in the sandbox, beside the same servers with no operator."""

import statistics
import subprocess
import sys
from pathlib import Path

from dev.sandbox import space, world

RUNS = 3
HERE = Path(__file__).resolve().parent


def once(program):
    """The numbers that a program of this directory prints, run in a space of its own."""
    command = [sys.executable, "-B", HERE / "live.py", program]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True)
    return [float(word) for word in done.stdout.splitlines()[-1].split()]


def measure(table):
    if space.lacks() or not world.prepare():
        print("  not measured: no sandbox here")
        return
    floors = [once("live_floor.py")[0] for _ in range(RUNS)]
    runs = [once("live_create.py") for _ in range(RUNS)]
    lower, voting = statistics.median(floors), statistics.median(run[0] for run in runs)
    table.add("bare servers in the sandbox: three voters", lower, "s")
    table.add(
        "create -> Running 3/3, all voting, in the sandbox", voting, "s", None, f"median of {RUNS}"
    )
    table.add("... times the bare servers of the same run", voting / lower, "", 1.15)
    table.detail(floors=floors, runs=runs)


if __name__ == "__main__":
    sys.exit(world.play(world.inner_program(HERE / sys.argv[1])))
