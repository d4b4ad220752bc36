"""Benchmarks in one process: built with the preset `bench`, run, and read back."""

import json
import subprocess

from dev import ROOT


def run(program, table):
    """The entries that Google Benchmark reports."""
    print("  building", flush=True)
    subprocess.run(
        ["dev/build", "--preset", "bench", program],
        cwd=ROOT,
        check=True,
        stdout=subprocess.DEVNULL,
    )
    directory = ROOT / "build" / "bench"
    report = directory / f"{program}.json"
    command = [directory / "bench" / program, f"--benchmark_out={report}", "--benchmark_out_format=json"]
    subprocess.run(command, cwd=ROOT, capture_output=True, check=True)
    found = json.loads(report.read_text())
    table.detail(benchmark=found)
    return found["benchmarks"]
