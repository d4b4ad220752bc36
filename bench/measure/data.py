"""data: a cluster with 1 GiB and 100,000 leases, and one with a tenth of both, in the sandbox."""

import json
import pathlib
import subprocess
import sys
import tempfile

from bench.measure import scale
from bench.measure.table import Table
from dev import ROOT
from dev.sandbox import space, world
from dev.stage.clients.cluster import NEWER_VERSION, VERSION

HERE = pathlib.Path(__file__).resolve().parent
MEBIBYTES, LEASES = 1024, 100_000
SCALE = 10
REHEARSAL_SECONDS = 60


def once(program: str, *words: int) -> dict[str, float]:
    """What a program of this directory prints, run in a space of its own."""
    command = [sys.executable, "-B", str(HERE / "data.py"), program, *map(str, words)]
    with scale.shipped_operator() as environment, tempfile.TemporaryDirectory(prefix="bench-data-", dir=ROOT / "build") as disk:
        variables = environment | {"SANDBOX_DISK": disk}
        done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, env=variables)
    found: dict[str, float] = json.loads(done.stdout.splitlines()[-1])
    return found


def measure(table: Table) -> None:
    if space.lacks() or not world.prepare((VERSION, NEWER_VERSION), True):
        print("  not measured: no sandbox here")
        return
    small = once("data_run.py", MEBIBYTES // SCALE, LEASES // SCALE)
    large = once("data_run.py", MEBIBYTES, LEASES)
    grown = large["snapshot_bytes"] / small["snapshot_bytes"]

    def add_growth(name: str) -> None:
        note = f"{small[name]:.1f} s with a tenth"
        table.add("... times that with a tenth of the data", large[name] / small[name], "", round(grown, 1), note)

    table.add("1 GiB and 100,000 leases: backup into a store on the same cores", large["backup"], "s")
    add_growth("backup")
    table.add("restore until Ready", large["restore"], "s")
    add_growth("restore")
    note = f"bare: {large['bare_restore']:.1f} s"
    table.add("... times a bare restore until all servers serve", large["restore"] / large["bare_restore"], "", 1.3, note)
    table.add("three volumes replaced, after nine tenths were deleted", large["replace"], "s")
    add_growth("replace")
    table.add("... longest gap of a 20 ms writer at -active", large["gap"], "s", 1, f"{small['gap']:.2f} s with a tenth")
    table.explain("... that gap in a step-down by hand", large["bare_gap"], "s")
    table.add("... acknowledged writes lost", large["lost"] + small["lost"], "", 0)
    note = f"{large['replaced_bytes'] / 2**20:.0f} MiB; before: {large['old_bytes'] / 2**20:.0f} MiB"
    table.add("... size, times a fresh restore", large["replaced_bytes"] / large["fresh_bytes"], "", 1.3, note)
    upgrades = once("rehearsal_run.py")
    note = f"the upgrade alone: {upgrades['plain']:.1f} s"
    table.add("a rehearsal with small data adds", upgrades["rehearsed"] - upgrades["plain"], "s", REHEARSAL_SECONDS, note)
    table.detail(small=small, large=large, upgrades=upgrades)


if __name__ == "__main__":
    sys.exit(world.play(world.inner_program(HERE / sys.argv[1], *sys.argv[2:])))
