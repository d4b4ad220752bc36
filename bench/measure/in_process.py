"""Benchmarks in one process: built with the preset `bench`, run, and read back."""

import json
import subprocess

from dev import ROOT


def build(program, tree=ROOT):
    print("  building", flush=True)
    subprocess.run(["dev/build", "--preset", "bench", program], cwd=tree, check=True, stdout=subprocess.DEVNULL)


def run(program, table, tree=ROOT):
    """The entries that Google Benchmark reports, for the sources in `tree`."""
    build(program, tree)
    directory = tree / "build" / "bench"
    report = directory / f"{program}.json"
    command = [directory / "bench" / program, f"--benchmark_out={report}", "--benchmark_out_format=json"]
    subprocess.run(command, cwd=tree, capture_output=True, check=True)
    found = json.loads(report.read_text())
    table.detail(benchmark=found)
    return found["benchmarks"]
