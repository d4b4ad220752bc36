"""snapshot: how fast a snapshot is checked while it passes by, and one of a gibibyte on its way from a
real OpenBao into a store; no node needed."""

import json
import statistics
import subprocess
import sys

from bench.measure import in_process
from dev import ROOT
from dev.stage.services import bao_group, versitygw

# What a server sends was up to 158 MB/s where that was measured; the check must not be what waits.
TIMES_SHA256 = 4
TIMES_CURL = 1.2
MEMORY_MIB = 16  # beside the parts that are on their way
MIB = 1 << 20


def measure(table):
    check(table)
    stream(table)


def check(table):
    speed = {
        entry["name"]: entry["bytes_per_second"] / 1e6
        for entry in in_process.run("snapshot_benchmark", table)
    }
    table.add(
        "snapshot checked: times SHA-256 alone",
        speed["sha256_alone"] / speed["check_random"],
        at_most=TIMES_SHA256,
        note=f"{speed['sha256_alone']:.0f} MB/s",
    )
    table.add("... per second", speed["check_random"], "MB")
    table.add("... one that compresses well, per second", speed["check_text"], "MB")


def stream(table):
    why = versitygw.build()
    if not why and not bao_group.program("2.7.2").exists():
        why = "OpenBao 2.7.2 is not here (BAO_ONLY=1 dev/cluster/openbao-image 2.7.2)"
    if why:
        print(f"  not measured: a snapshot into a store ({why})")
        return
    subprocess.run(["dev/build", "baokeeper"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    program = ROOT / "bench" / "measure" / "snapshot_stream.py"
    command = [sys.executable, "-B", program, ROOT / "build" / "release" / "baokeeper"]
    done = subprocess.run(command, stdout=subprocess.PIPE, check=True)
    taken = json.loads(done.stdout)
    table.detail(stream=taken)
    seconds = {
        name: statistics.median(row["seconds"] for row in taken[name])
        for name in ("curl", "hashed", "elsewhere", "beside")
    }
    size = taken["curl"][-1]["size"]
    speed = {name: f"{size / 1e6 / value:.0f} MB/s" for name, value in seconds.items()}
    table.add(
        "1 GiB into a store that costs this machine nothing: times curl into a file",
        seconds["elsewhere"] / seconds["curl"],
        at_most=TIMES_CURL,
        note=f"{speed['elsewhere']}; curl {speed['curl']}",
    )
    words = "... the same for a script that only downloads, hashes twice and uploads"
    table.explain(words, seconds["hashed"] / seconds["curl"], note=speed["hashed"])
    table.add(
        "... into versitygw on the same cores", seconds["beside"] / seconds["curl"], note=speed["beside"]
    )
    cpu = statistics.median(row["cpu"]["client"] for row in taken["elsewhere"])
    table.add("... CPU of it", cpu / (size / (MIB << 10)), "s/GiB")
    parts = taken["part_mib"] * taken["concurrency"]
    peak = max(row["peak"] for row in taken["elsewhere"] + taken["beside"])
    table.add("... memory beside its parts", peak / MIB - parts, "MiB", at_most=MEMORY_MIB)
