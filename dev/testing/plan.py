"""Turns ctest's entries into the jobs of one run. The budget of `dev/test --all` is tuned here.

Besides its tier, an entry can have these labels:

  covered_by=TEST  that test proves the same, so a run that has both leaves this one out
  sampled          a run plays only a part of these entries; the seed chooses which
  for_release      it runs only together with the release tier, or when a filter names it
  own_node         it starts and stops a node itself, before the common one starts
  needs=STEP       it starts after that step of steps.py
  real_time        it has deadlines on the real clock, so it keeps the normal priority
  quiet            no other test with real servers runs beside it
  pure             it is left out under sanitizers
"""

import dataclasses
import re
from collections import Counter
from dataclasses import dataclass, field

from dev.testing.ctest import Entry
from dev.testing.jobs import Command, Job
from dev.testing.steps import NODE_PARTS, steps

FAST = ["unit", "scenario", "fault"]
DEEP = [*FAST, "style", "toolchain", "sanitizer", "fuzz", "seeded"]
WAITING = ["live", "contract", "e2e"]  # their tests mostly wait for servers
TIERS = [*DEEP, *WAITING, "release"]
ALL = [tier for tier in TIERS if tier != "release"]  # that one compiles the product four more times
# Long tests start early. The many short ones of the fault tier fill the cores at the end.
ORDER = ["e2e", "live", "contract", "unit", "scenario", "release", "seeded", "fuzz", "style", "sanitizer", "toolchain", "fault"]
NEEDS = {
    **{tier: ["test_programs"] for tier in ("unit", "scenario", "toolchain")},
    "fault": ["fault_program"],
    "style": ["programs"],  # clang-tidy reads generated headers
    "sanitizer": ["sanitized_programs"],
    "live": ["programs", "openbao", "versitygw"],
    "contract": ["test_programs", "openbao", "object_stores", "kubernetes"],
    "e2e": ["node"],
    "release": ["shipped_files"],
}
NEED_ROOT = {"kubernetes", "helm4"}
# TIMEOUT is meant for a test that has a core to itself. At low priority it gets only what the servers leave.
TIMEOUT_FACTOR, LOW_PRIORITY_TIMEOUT_FACTOR = 2, 10
# Clients that write and poll at full speed would take the CPU from the tests beside them.
LIGHT_CLIENTS = {"E2E_WRITE_SECONDS": "0.1", "E2E_POLL_SECONDS": "0.2"}
# kube-apiserver refuses to start without a default route. This one leads to a bridge without ports.
OWN_NETWORK = """ip link set lo up; ip link add node0 type bridge; ip addr add 172.30.0.1/24 dev node0
ip link set node0 up; ip route add default dev node0; exec "$@" """


@dataclass
class Samples:
    one_in: dict[str, int]  # tier -> which part of its `sampled` entries is played
    sanitizer_stride: int
    environment: dict[str, str]  # the caller's own variables win


# The fault tier's one_in shares no factor with the stride, so that every point has its day.
SMALL = Samples(
    {"fault": 3, "sanitizer": 16, "scenario": 4, "live": 4, "e2e": 4},
    600,
    {
        "BAOKEEPER_FAULT_STRIDE": "800",
        "OPERATIONS": "500",
        "BAOKEEPER_RECOMPILE": "one",
        "BAOKEEPER_SEEDED_STRIDE": "4",
        "BAOKEEPER_FUZZ_PRESET": "sanitizer",
    },
)
LARGE = Samples({"sanitizer": 2}, 150, {"BAOKEEPER_FAULT_STRIDE": "800"})


@dataclass
class Request:
    tiers: list[str]
    cores: int
    servers: int  # how many tests with real servers run at a time
    samples: Samples
    seed: int
    pattern: str = ""
    lacking: str = ""  # what this machine lacks for a node
    prebuilt: bool = False  # the caller provides the programs for the live tier
    sanitize_all: bool = False

    def pools(self) -> dict[str, int]:
        return {"cpu": self.cores, "servers": self.servers, "node": self.servers}


@dataclass
class Plan:
    jobs: list[Job] = field(default_factory=list)
    left_out: list[str] = field(default_factory=list)


def make(request: Request, entries: list[Entry], sanitized: list[Entry]) -> Plan:
    """`entries` are those of the preset deep, `sanitized` those of the preset sanitizer."""
    plan = Plan(steps(request.sanitize_all, [entry.name for entry in entries if "own_node" in entry.labels]))
    tiers = set(request.tiers)
    if omitted := [tier for tier in TIERS if tier not in tiers]:
        plan.left_out.append(f"{', '.join(omitted)} (not asked for)")
    if request.pattern:
        plan.left_out.append(f"tests with other names than {request.pattern} (not asked for)")
    if request.lacking and "e2e" in tiers:
        tiers.remove("e2e")
        plan.left_out.append(f"e2e (this machine lacks {request.lacking})")

    tests = [(tier_of(entry), entry) for entry in _select(request, entries, tiers)]
    if "sanitizer" in tiers:
        if not request.sanitize_all:
            sanitized = [entry for entry in sanitized if "pure" not in entry.labels]
            plan.left_out.append("under sanitizers the unit tests of code without state (BAOKEEPER_SANITIZE_ALL=1)")
        tests += [("sanitizer", entry) for entry in _select(request, sanitized, set(FAST))]
    # Before sampling, which takes every nth test, so that the long ones are spread over the days.
    tests.sort(key=lambda test: _rank(*test))
    if not request.pattern:
        if "release" not in tiers:
            plan.left_out += [f"{entry.name} (only for a release)" for _, entry in tests if "for_release" in entry.labels]
            tests = [(tier, entry) for tier, entry in tests if "for_release" not in entry.labels]
        tests = _sample(request, tests, plan)
    plan.jobs += [_job(request, tier, entry) for tier, entry in tests]
    return plan


def tier_of(entry: Entry) -> str:
    """An entry without a tier counts as a unit test, so that no run overlooks it."""
    return next((label for label in entry.labels if label in TIERS), "unit")


def _select(request: Request, entries: list[Entry], tiers: set[str]) -> list[Entry]:
    asked = [entry for entry in entries if tier_of(entry) in tiers and re.search(request.pattern, entry.name)]
    names = {entry.name for entry in asked}
    return [entry for entry in asked if not entry.is_fixture and names.isdisjoint(entry.values("covered_by"))]


def _sample(request: Request, tests: list[tuple[str, Entry]], plan: Plan) -> list[tuple[str, Entry]]:
    kept, seen, dropped = [], Counter[str](), Counter[str]()
    for tier, entry in tests:
        if "sampled" in entry.labels:
            seen[tier] += 1
            if (seen[tier] + request.seed) % request.samples.one_in.get(tier, 1):
                dropped[tier] += 1
                continue
        kept.append((tier, entry))
    plan.left_out += [f"{count} of {seen[tier]} sampled {tier} tests" for tier, count in dropped.items()]
    return kept


def _rank(tier: str, entry: Entry) -> tuple[bool, int, bool, float, float]:
    """Stories that share the node go first. The live tier then runs beside those that need the node alone."""
    return "quiet" in entry.labels, ORDER.index(tier), entry.is_serial, -entry.cost, -(entry.timeout or 0)


def _slots(request: Request, tier: str, entry: Entry) -> dict[str, int]:
    if "quiet" in entry.labels:
        return {"node": request.servers, "servers": request.servers}
    if tier == "e2e":
        # The stories that run alone are the longest chain of a run, so they never wait for a live story.
        return {"node": request.servers} if entry.is_serial else {"node": 1, "servers": 1}
    return {"servers" if tier in WAITING else "cpu": 1}


def _job(request: Request, tier: str, entry: Entry) -> Job:
    needs = {*(NODE_PARTS if "own_node" in entry.labels else NEEDS.get(tier, [])), *entry.values("needs")}
    if request.lacking:
        needs -= NEED_ROOT
    if tier == "fuzz" and "sanitizer" in request.tiers:
        needs.add("sanitized_programs")  # it may use that build, and would hold a core while it waits for it
    if request.prebuilt and tier == "live":
        needs.discard("programs")
    # The gate's tests are short, and several of them use sockets with deadlines.
    low_priority = tier not in WAITING and {"gate", "real_time"}.isdisjoint(entry.labels)
    name = f"sanitized_{entry.name}" if tier == "sanitizer" else entry.name
    command = lambda: _command(request, tier, entry.command(), low_priority)
    return Job(name, tier, command, _slots(request, tier, entry), sorted(needs), low_priority)


def _command(request: Request, tier: str, plain: Command, low_priority: bool) -> Command:
    factor = LOW_PRIORITY_TIMEOUT_FACTOR if low_priority else TIMEOUT_FACTOR
    command = dataclasses.replace(plain, timeout=plain.timeout and plain.timeout * factor)
    if tier == "contract" and not request.lacking:
        command.words = ["unshare", "--net", "sh", "-ec", OWN_NETWORK, "sh", *plain.words]
    elif tier in ("live", "e2e"):
        command.environment = {**LIGHT_CLIENTS, **plain.environment}
    elif tier in FAST:
        # Stories spend much of their time in malloc and free, and a larger cache there shortens that.
        command.environment = {"GLIBC_TUNABLES": "glibc.malloc.tcache_count=65535", **plain.environment}
    elif tier == "sanitizer":
        command.environment = {
            "ASAN_OPTIONS": "detect_stack_use_after_return=1:strict_string_checks=1",
            "UBSAN_OPTIONS": "print_stacktrace=1:halt_on_error=1",
            "BAOKEEPER_FAULT_STRIDE": str(request.samples.sanitizer_stride),
            **plain.environment,
        }
    return command
