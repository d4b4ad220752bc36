"""image and build: how big it is, and how long it takes to make."""

import os
import shutil
import subprocess
import time

from dev import ROOT

MIB = 1024 * 1024
CHANGED = "src/workload/reconcile.cpp"
# What somebody builds who works on that file.
EVERYDAY, EVERYDAY_WORDS = ["baokeeper", "workload_test"], "the program and its module's tests"


def measure_image(table):
    archive = ROOT / "build" / "image" / "bench.tar"
    subprocess.run(["dev/image", archive], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    binary = ROOT / "build" / "release" / "baokeeper"
    table.add("image", archive.stat().st_size / MIB, "MiB", 8)
    table.add("... the program in it", binary.stat().st_size / MIB, "MiB")
    subprocess.run(["dev/plugin", "linux-amd64"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    plugin = ROOT / "build" / "plugin" / "kubectl-baokeeper-linux-amd64"
    table.add("kubectl plugin for linux-amd64", plugin.stat().st_size / MIB, "MiB", 6)


def copy_tree(target):
    """The files that git knows, as they are now; the working tree itself is not touched."""
    shutil.rmtree(target, ignore_errors=True)
    listed = subprocess.run(["git", "ls-files", "-z"], cwd=ROOT, capture_output=True, check=True)
    for name in listed.stdout.decode().split("\0"):
        source = ROOT / name
        if name and source.is_file():
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(source, target / name)


def build(tree, preset, *targets):
    """Seconds of one build without a compiler cache."""
    environment = {**os.environ, "CCACHE_DISABLE": "1"}
    began = time.monotonic()
    subprocess.run(
        ["dev/build", "--preset", preset, *targets],
        cwd=tree,
        env=environment,
        check=True,
        stdout=subprocess.DEVNULL,
    )
    return time.monotonic() - began


def build_changed(tree, preset, *targets):
    """Seconds to rebuild after one more change of the same file."""
    with open(tree / CHANGED, "a", encoding="utf-8") as file:
        file.write(f"\nnamespace baokeeper {{ int changed_{file.tell()}() {{ return 1; }} }}\n")
    return build(tree, preset, *targets)


def measure_build(table):
    tree = ROOT / "build" / "bench-tree"
    copy_tree(tree)
    try:
        for preset, targets, what, again_what, again_targets in (
            ("release", ["baokeeper"], "the static program", "that program", ["baokeeper"]),
            ("dev", [], "everything with all tests", EVERYDAY_WORDS, EVERYDAY),
        ):
            clean = build(tree, preset, *targets)
            again = build_changed(tree, preset, *again_targets)
            table.guard(f"clean build without a compiler cache: {what}", clean, "s")
            table.guard(f"one changed .cpp rebuilt: {again_what}", again, "s", CHANGED)
            if not targets:
                table.add("... everything that contains it", build_changed(tree, preset), "s")
    finally:
        shutil.rmtree(tree, ignore_errors=True)
    table.detail(load_average=os.getloadavg())
