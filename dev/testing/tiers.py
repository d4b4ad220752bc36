"""Runs tests outside the gate, tier by tier, and says at the end what was not run and why.

  unit       one module at a time, nothing real but the code
  scenario   the whole operator in an in-memory world, told as text
  fault      the same with one thing going wrong, at a sample of points that is another each day
             (BAOKEEPER_FAULT_SEED repeats one; BAOKEEPER_FAULT_STRIDE=1 visits all, for days)
  style      clang-format on every file, clang-tidy on src/
  toolchain  what the compiler does with the coroutine shapes that others get wrong
  sanitizer  unit, scenario and fault under AddressSanitizer and UBSan
  fuzz       dev/fuzz: every reader of outside bytes under both, seeded and short
  seeded     dev/seeded: each bug of test/seeded/ is put back, and its test has to fail

Only where asked for by --tier (dev/test --live: the first two; dev/e2e: the third):

  live       real OpenBao servers in the sandbox: no root, no Kubernetes
  contract   the in-memory world against a real kube-apiserver and real OpenBao servers; manifests
  e2e        stories on a real Kubernetes node, with the Helm chart and real OpenBao
  release    what dev/release makes, built twice and compared, and for arm64; an hour or more

What this machine cannot run is skipped and named in the last line. Logs are in build/test-logs/. A
Kubernetes node that was started for the tests is stopped at the end; one that was up before stays.
Exit code 0: every test that ran passed, and at least one ran.
"""

import argparse
import contextlib
import os
import shutil
import signal
import subprocess
import sys
import time

from dev import ROOT
from dev.stage import CLUSTER_DIR, background, bring_up, machine, network, phase
from dev.testing import ctest

LOGS = ROOT / "build" / "test-logs"
# With every so-manyth point the fault tier takes two cores less than ten minutes.
STRIDE = "800"
COMMANDS = ["fuzz", "seeded"]  # tiers that are one command of dev/
FAST = ["unit", "scenario", "fault"]
# Each waits for servers of its own most of the time.
CONTRACTS_AT_ONCE = 3
E2E_AT_ONCE = 2
DEEP = [*FAST, "style", "toolchain", "sanitizer", *COMMANDS]
TIERS = [*DEEP, "live", "contract", "e2e", "release"]


def arguments():
    parser = argparse.ArgumentParser(
        prog="dev/test --deep",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--fast", action="store_true", help=f"only {', '.join(FAST)}")
    parser.add_argument(
        "--tier", action="append", choices=TIERS, metavar="NAME", help="only this tier; repeatable"
    )
    parser.add_argument("--filter", metavar="REGEX", help="only tests whose name matches")
    parser.add_argument("--list", action="store_true", help="name the tests and end")
    wanted = parser.parse_args()
    wanted.tiers = wanted.tier or (FAST if wanted.fast else DEEP)
    return wanted


class Run:
    """One run of the tiers: what was built, what ran, what was left out."""

    def __init__(self, wanted):
        self.wanted, self.results, self.left_out = wanted, [], []
        self.other_seconds = []
        self.beside = None  # the sanitizer build, once it is under way
        self.lacking = machine.lacks()
        self.needs_node = not self.lacking and {"contract", "e2e"} & set(wanted.tiers)

    def build(self, preset, *targets):
        command = ["dev/build", "--preset", preset, *targets]
        with self.timed(f"build {preset}"):
            return phase.run(f"build {preset}", command, LOGS / f"build-{preset}.log")

    @contextlib.contextmanager
    def timed(self, what):
        """What is no tier, for the report."""
        began = time.monotonic()
        try:
            yield
        finally:
            self.other_seconds.append((what, time.monotonic() - began))

    def tier(
        self, name, preset="deep", labels=None, jobs=1, prefix=(), without=None, **environment
    ):
        directory = ROOT / "build" / preset
        selected = ctest.Selection(directory, labels or [name], self.wanted.filter, without)
        if self.wanted.filter and not selected.names():
            return
        result = ctest.run(name, selected, LOGS, jobs, prefix, environment)
        self.results.append(result)

    def fails(self, name, why):
        self.results.append(ctest.Result.broken(name, why))

    def run(self):
        tiers = self.wanted.tiers
        node_parts = background.node_parts(LOGS) if self.needs_node else None
        try:
            in_deep = [tier for tier in tiers if tier not in ("sanitizer", "e2e", "release", *COMMANDS)]
            targets = {(): ["help"], ("fault",): ["fault_test"]}.get(tuple(in_deep), [])
            if not self.build("deep", *targets):
                self.fails(", ".join(tiers), "the build failed")
                return
            cores = len(os.sched_getaffinity(0))
            for tier in [*FAST, "toolchain"]:
                if tier in tiers:
                    self.tier(tier, jobs=cores)
            if "release" in tiers:
                self.tier("release")
            if "live" in tiers:
                self.tier("live")
            if "fault" in tiers:
                self.say_stride()
            # Contracts and stories mostly wait for servers: beside them is time for what only computes.
            style = self.style(cores)
            if "contract" in tiers:
                self.contract(node_parts)
            if "e2e" in tiers:
                self.e2e(node_parts)
            if style:
                self.results.append(style.join())
            if "sanitizer" in tiers:
                if node_parts:
                    self.cluster_down()
                self.sanitizer(cores)
            for tier in COMMANDS:
                if tier in tiers:
                    self.tier(tier)
        finally:
            ctest.end_all()
            if self.beside:
                self.beside.stop()
            if node_parts:
                node_parts.stop()
                self.cluster_down()

    def say_stride(self):
        stride = int(os.environ["BAOKEEPER_FAULT_STRIDE"])
        if stride > 1:
            self.left_out.append(
                f"all fault points but one in {stride} (BAOKEEPER_FAULT_SEED="
                f"{os.environ['BAOKEEPER_FAULT_SEED']}; BAOKEEPER_FAULT_STRIDE=1 visits all)"
            )

    def style(self, cores):
        """Runs until it is joined; None when it was not asked for."""
        selected = ctest.Selection(ROOT / "build" / "deep", ["style"], self.wanted.filter)
        if "style" not in self.wanted.tiers or (self.wanted.filter and not selected.names()):
            return None
        return ctest.Beside("style", selected, LOGS, cores)

    def sanitizer_targets(self):
        return [] if os.environ.get("BAOKEEPER_SANITIZE_ALL") else ["tests_with_state"]

    def sanitizer(self, cores):
        targets = self.sanitizer_targets()
        if targets:
            self.left_out.append(
                "under sanitizers the unit tests of code without state (BAOKEEPER_SANITIZE_ALL=1)"
            )
        if self.beside:
            with self.timed("wait for the sanitizer build"):
                self.beside.wait()
        if not self.build("sanitizer", *targets):
            self.fails("sanitizer", "the build failed")
            return
        self.tier(
            "sanitizer",
            "sanitizer",
            FAST,
            cores,
            without="pure" if targets else None,
            ASAN_OPTIONS="detect_stack_use_after_return=1:strict_string_checks=1",
            UBSAN_OPTIONS="print_stacktrace=1:halt_on_error=1",
            BAOKEEPER_FAULT_STRIDE="150",  # the other build looks at end states; here memory is watched
        )

    def contract(self, node_parts):
        """Runs inside the cluster's network, where the real API server is, if there can be one."""
        if not node_parts:
            why = "; ".join(self.lacking)
            self.left_out.append(f"the parts of contract that need an API server ({why})")
            self.tier("contract", jobs=CONTRACTS_AT_ONCE, KUBECONFIG="")
            return
        if not self.parts_are_built(node_parts) or not self.cluster_up():
            self.fails("contract", "the cluster could not be brought up")
            return
        self.tier(
            "contract",
            jobs=CONTRACTS_AT_ONCE,
            prefix=network.prefix(),
            KUBECONFIG=str(CLUSTER_DIR / "admin.kubeconfig"),
        )

    def parts_are_built(self, node_parts):
        with self.timed("wait for the parts of the cluster"):
            return node_parts.wait()

    def cluster_up(self):
        try:
            with self.timed("start the cluster"):
                bring_up.cluster_up()
        except SystemExit as why:
            print(why, flush=True)
            return False
        return True

    @staticmethod
    def cluster_down():
        """Only what this run started, whatever became of it; E2E_KEEP leaves it up."""
        if os.environ.get("E2E_KEEP"):
            print("E2E_KEEP is set: a cluster stays up (dev/cluster/down stops it)")
            return
        try:
            bring_up.down()
        except SystemExit as why:
            print(why, flush=True)

    def e2e(self, node_parts):
        if not node_parts:
            self.left_out.append(f"e2e (this machine lacks {'; '.join(self.lacking)})")
            return
        if not self.parts_are_built(node_parts) or not self.build("release", "baokeeper"):
            self.fails("e2e", "the cluster's parts or the release build failed")
            return
        if "sanitizer" in self.wanted.tiers:
            self.beside = background.build("sanitizer", self.sanitizer_targets(), LOGS)
        self.tier("e2e", jobs=E2E_AT_ONCE)

    def report(self, seconds):
        """Tier by tier; then ctest's summary over all; last, what was not run and why."""
        print()
        for what, spent in self.other_seconds:
            if spent >= 1:
                print(f"{spent:6.0f} s  {what}")
        for result in self.results:
            print(result.line())
        for result in self.results:
            for name in result.failed_names:
                print(f"failed: {result.tier} {name}")
            self.left_out += [f"{name} ({why})" for name, why in result.skipped_why]
        omitted = [tier for tier in TIERS if tier not in self.wanted.tiers]
        if omitted:
            self.left_out.append(f"{', '.join(omitted)} (not asked for)")
        if self.wanted.filter:
            self.left_out.append(
                f"tests with other names than {self.wanted.filter} (not asked for)"
            )
        passed, failed, skipped, cases = (
            sum(getattr(result, part) for result in self.results)
            for part in ("passed", "failed", "skipped", "cases")
        )
        if passed + failed == 0:
            print("no test was run: that is a failure")
        share = 100 * passed // max(1, passed + failed)
        print(
            f"\n{share}% tests passed, {failed} tests failed out of {passed + failed}; "
            f"{skipped} skipped ({cases} cases in the C++ tests), {seconds:.0f} s; "
            f"logs: {LOGS.relative_to(ROOT)}"
        )
        print(f"not run: {'; '.join(self.left_out) or 'nothing was left out'}")
        return 0 if passed and not failed else 1


def main():
    wanted = arguments()
    os.environ.setdefault("BAOKEEPER_FAULT_STRIDE", STRIDE)
    os.environ.setdefault("BAOKEEPER_FAULT_SEED", str(int(time.time()) // (24 * 60 * 60)))
    os.chdir(ROOT)
    subprocess.run(["dev/setup", "--all"], check=True)
    # It makes scenario tests write down what they see instead of comparing.
    if os.environ.pop("BAOKEEPER_REWRITE", None) is not None:
        print("BAOKEEPER_REWRITE is not passed on: dev/test compares, it never rewrites")
    # So that what was started is taken down then, too.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("dev/test: was told to end"))
    if wanted.list:
        subprocess.run(
            ["dev/build", "--preset", "deep", "help"], stdout=subprocess.DEVNULL, check=True
        )
        for tier in wanted.tiers:
            preset, labels = ("sanitizer", FAST) if tier == "sanitizer" else ("deep", [tier])
            for name in ctest.Selection(ROOT / "build" / preset, labels, wanted.filter).names():
                print(f"{tier:10} {name}")
        return 0
    shutil.rmtree(LOGS, ignore_errors=True)
    LOGS.mkdir(parents=True)
    began = time.monotonic()
    run = Run(wanted)
    try:
        run.run()
    except KeyboardInterrupt:
        print("\ndev/test: interrupted")
        return 130
    return run.report(time.monotonic() - began)


if __name__ == "__main__":
    raise SystemExit(main())
