"""reconcile: what one pass and one cached object cost; no node needed."""

from bench.measure import in_process

NAMES = {
    "fixed_point": "pass at the fixed point",
    "safety_pass": "safety pass (Secrets read, everything compared)",
    "one_change": "pass with one object to repair",
}


def measure(table):
    for entry in in_process.run("reconcile_benchmark", table):
        name = entry["name"].split("/")[0]
        if name in NAMES:
            table.add(f"{NAMES[name]}: per second", entry["passes_per_second"])
            has_limits = name == "fixed_point"
            table.add("... seconds for 10,000", 10_000 / entry["passes_per_second"], "s", 1 if has_limits else None)
            table.add("... allocations", entry["allocations_per_pass"], "", 1000 if has_limits else None)
            table.add("... API requests", entry["requests_per_pass"])
        else:
            words = f"{entry['objects']:.0f} objects of 500 clusters"
            table.add("bytes per cached object", entry["bytes_per_object"], "B", note=words)
