"""reconcile: what one pass and one cached object cost; no node needed."""

import subprocess

from bench.measure import in_process
from dev import ROOT

EARLIER = "e81d3bb5"  # the release with the quickest pass; features must not cost more than was won since
NAMES = {
    "fixed_point": "pass at the fixed point",
    "safety_pass": "safety pass (Secrets read, everything compared)",
    "one_change": "pass with one object to repair",
}


def earlier_passes_per_second(table):
    clone = ROOT / "build" / f"bench-{EARLIER}"
    if not clone.exists():
        subprocess.run(["git", "clone", "--quiet", "--no-checkout", ROOT, clone], check=True)
    subprocess.run(["git", "-C", clone, "checkout", "--quiet", EARLIER], check=True)
    entries = in_process.run("reconcile_benchmark", table, clone)
    return next(entry["passes_per_second"] for entry in entries if entry["name"].startswith("fixed_point"))


def measure(table):
    in_process.build("reconcile_benchmark")  # first, so that the two measurements follow each other
    earlier = earlier_passes_per_second(table)
    for entry in in_process.run("reconcile_benchmark", table):
        name = entry["name"].split("/")[0]
        if name in NAMES:
            table.add(f"{NAMES[name]}: per second", entry["passes_per_second"])
            has_limits = name == "fixed_point"
            table.add("... seconds for 10,000", 10_000 / entry["passes_per_second"], "s", 1 if has_limits else None)
            if has_limits:
                ratio = earlier / entry["passes_per_second"]
                table.add(f"... times those of commit {EARLIER}", ratio, "", 1, note=f"{earlier:.0f} passes a second")
            table.add("... allocations", entry["allocations_per_pass"], "", 1000 if has_limits else None)
            table.add("... API requests", entry["requests_per_pass"])
        else:
            words = f"{entry['objects']:.0f} objects of 500 clusters"
            table.add("bytes per cached object", entry["bytes_per_object"], "B", note=words)
