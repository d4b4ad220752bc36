"""worst-day: the demo's scenarios `hung-leader`, `quorum` and `standby` in the sandbox, against their limits.

The scenes fail where an acknowledged write is lost. As a program it plays one of them.
"""

import json
import statistics
import subprocess
import sys

from bench.measure.table import Table
from dev.sandbox import link, space, world
from dev.stage.clients.cluster import Cluster
from dev.stage.demo import scenes, screen

RUNS = 3
ROWS = (
    ("hung-leader", "audit_gap", "the leader's audit file hangs: gap of a writer", "s", 30),
    ("hung-leader", "disk_gap", "... its disk hangs", "s", 30),
    ("quorum", "to_writes", "two of three volumes lost: approval -> writes", "s", 10),
    ("quorum", "to_voters", "... -> three voters", "s", 30),
    ("standby", "lag", "standby 80 ms away: median lag", "s", 0.3),
    ("standby", "rate", "... at so many writes a second", "", None),
    ("standby", "gap", "... switch-over and back: the longer gap of a writer", "s", 2),
    ("standby", "to_writes", "... promotion: approval -> writes", "s", 10),
)


def _once(scenario: str) -> dict[str, float]:
    command = [sys.executable, "-B", __file__, scenario]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True)
    numbers: dict[str, float] = json.loads(done.stdout.splitlines()[-1])
    return numbers


def measure(table: Table) -> None:
    if space.lacks() or link.lacks() or not world.prepare():
        print("  not measured: no sandbox with two sites here")
        return
    runs = {scenario: [_once(scenario) for _ in range(RUNS)] for scenario in ("hung-leader", "quorum", "standby")}
    for scenario, name, words, unit, limit in ROWS:
        if name not in runs[scenario][0]:
            print(f"  not measured: {words}; that takes root")
            continue
        values = sorted(run[name] for run in runs[scenario])
        table.add(words, statistics.median(values), unit, limit, ", ".join(f"{value:.2f}" for value in values))
    table.detail(**runs)


def _play(scenario: str) -> None:
    cluster = Cluster("demo", "vault")
    view = screen.Screen(cluster, scenario, terminal=False)
    with world.running(lambda: None), view.beside:
        print(json.dumps(scenes.SCENARIOS[scenario][1](view, cluster)))


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        sys.exit(world.play(world.inner_program(__file__, sys.argv[1], "--inside")))
    _play(sys.argv[1])
