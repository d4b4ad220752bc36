"""Plays every operation after every other one with real OpenBao servers, and judges the cluster after each step.

  dev/test --life                       all pairs; continues an earlier run of this commit
  dev/test --life --seed 7              and longer walks that the seed chooses
  dev/test --life --sample              one short walk, as dev/test --all plays it
  dev/test --life --pairs '^restore,'   the pairs whose name matches
  dev/test --life --play create,standby-add,switch-over,restore:before

A step that reads a snapshot or a kit says when that was taken: `:before` the previous step, `:after` it, or `:old-kit`
for a kit from before and a snapshot from after it. Exit code 0: all that was asked for has passed.
"""

import argparse
import os
import re
import shutil
import signal
import tempfile
import time
from pathlib import Path

from dev import ROOT
from dev.life import campaign, pairs, planner, results
from dev.life.operations import OPERATIONS
from dev.life.state import VERSIONS, State, Step, Walk
from dev.sandbox import link, space, world
from dev.stage.clients import plugin

RESULTS = ROOT / "build" / "life"
SEEDED_WALKS, SEEDED_SECONDS, SAMPLE_SECONDS = 4, 1800, 270
SKIPPED, INTERRUPTED = 77, 130


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser("dev/test --life", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    what = parser.add_mutually_exclusive_group()
    what.add_argument("--pairs", metavar="REGEX", default="", help="only the pairs whose name matches; --list has the names")
    what.add_argument("--play", metavar="STEPS", help="only this walk: steps with commas between them")
    what.add_argument("--sample", action="store_true", help="only one short walk; the seed is BAOKEEPER_FAULT_SEED or the day")
    parser.add_argument("--seed", type=int, help=f"adds {SEEDED_WALKS} long walks; with --sample it chooses the short one")
    parser.add_argument("--version", choices=VERSIONS, default=State().version, help="with --play: of the new cluster")
    parser.add_argument("--servers", type=int, choices=(1, 2, 3, 4), default=State().servers, help="with --play: the same")
    parser.add_argument("--walks", type=int, default=4 * len(os.sched_getaffinity(0)), metavar="N",
                        help="walks at a time (default: %(default)s)")
    parser.add_argument("--results", type=Path, metavar="DIR", help="keep results and logs there, and continue across commits")
    parser.add_argument("--fresh", action="store_true", help="forget earlier results")
    parser.add_argument("--no-shorten", action="store_true", help="do not look for a shorter walk after a failure")
    parser.add_argument("--list", action="store_true", help="name the pairs and walks, and end")
    wanted = parser.parse_args()
    if wanted.walks < 1:
        parser.error("--walks must be at least 1")
    try:
        pattern = re.compile(wanted.pairs)
        wanted.chosen = lambda pair: not wanted.play and not wanted.sample and pattern.search(str(pair))
        wanted.whole = _whole_walks(wanted)
    except (re.error, ValueError) as why:
        parser.error(str(why))
    if not wanted.whole and not any(wanted.chosen(pair) for kind in pairs.survey() for pair in kind):
        parser.error(f"no pair matches {wanted.pairs}")
    return wanted


def _whole_walks(wanted: argparse.Namespace) -> dict[str, Walk]:
    walks = []
    if wanted.play:
        steps = tuple(map(Step.parse, wanted.play.split(",")))
        has_beginning = steps[0].name in OPERATIONS and OPERATIONS[steps[0].name].begins
        walks.append(Walk(State(wanted.version, wanted.servers), steps if has_beginning else (pairs.CREATE, *steps)))
        pairs.places(walks[0])
    if wanted.sample:
        day = os.environ.get("BAOKEEPER_FAULT_SEED") or int(time.time()) // (24 * 60 * 60)
        walks.append(planner.seeded_walk(str(day if wanted.seed is None else wanted.seed), SAMPLE_SECONDS))
    elif wanted.seed is not None:
        walks += [planner.seeded_walk(f"{wanted.seed} {number}", SEEDED_SECONDS) for number in range(SEEDED_WALKS)]
    return {walk.command(): walk for walk in walks}


def _directory(wanted: argparse.Namespace) -> Path:
    """Earlier results count only for the same commit and the programs that it builds."""
    if wanted.results:
        return Path(wanted.results).resolve()
    commit = results.commit()
    if wanted.play or wanted.sample or commit.endswith("+") or "BAOKEEPER_PROGRAMS" in os.environ:
        RESULTS.mkdir(parents=True, exist_ok=True)
        return Path(tempfile.mkdtemp(prefix="once-", dir=RESULTS))
    return RESULTS / commit


def _lacks() -> str:
    if lacking := space.lacks() or link.lacks():
        return str(lacking)
    if not shutil.which("kubectl"):
        return "there is no kubectl, which the plugin calls; dev/cluster/build makes one"
    if not world.prepare(VERSIONS, store=True):
        return "the servers cannot be built or fetched here"
    plugin.build()
    return ""


def main() -> int:
    wanted = arguments()
    possible, impossible = ({pair: more for pair, more in kind.items() if wanted.chosen(pair)} for kind in pairs.survey())
    if wanted.list:
        for pair, between in possible.items():
            print(pair, *[f"(with {step} between)" for step in between])
        print(*[f"{pair} is impossible: {why}" for pair, why in impossible.items()], *wanted.whole, sep="\n")
        return 0
    if lacking := _lacks():
        print(f"SKIPPED: {lacking}")
        return SKIPPED
    directory = _directory(wanted)
    if wanted.fresh:
        (directory / "results.jsonl").unlink(missing_ok=True)
    kept, code = results.Results(directory), 0
    print(f"== results and logs: {directory}", flush=True)
    run = campaign.Campaign(kept, set(possible), wanted.whole, not wanted.no_shorten)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        run.play(wanted.walks)
    except KeyboardInterrupt:
        code = INTERRUPTED  # the walks end with this process
    for pair, why in impossible.items():
        print(f"impossible: {pair}: {why}")
    for failure in run.failures:
        print(f"FAILED: {failure.walk.command()}\n    {failure.why}\n    log: {failure.log}")
    names = [str(pair) for pair in possible]
    print(kept.closing_line(names, sum(map(bool, possible.values())), len(impossible), wanted.whole))
    return code or int(bool(run.failures) or not {*names, *wanted.whole} <= kept.passed())


if __name__ == "__main__":
    raise SystemExit(main())
