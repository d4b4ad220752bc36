"""Three clusters on three workers are upgraded, backed up, restored and get other seals while everything around them fails.
Porcupine accepts what their clients were told, every operation ends, Ready is not True for long while clients fail, and nobody helps.

CHAOS_MINUTES (5) is how long things fail, in parts of CHAOS_PART_MINUTES (60). With CHAOS_RUN=NAME the same command continues an
interrupted run. CHAOS_SEED repeats the order of the faults, not their timing. CHAOS_FAULTS=NAME,NAME plays only those faults.
"""

import collections
import concurrent.futures
import contextlib
import math
import os
import pathlib
import random
import re
import shutil
import subprocess
import threading
import time

from dev import ROOT
from dev.sandbox import volumes
from dev.stage import bring_up, installation, results
from dev.stage.cases.chaos import OUTAGES, patiently
from dev.stage.cases.store_story import StoreStory
from dev.stage.cases.story import EVIDENCE, SKIPPED, main, prepare
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.chaos import judge, parts, plan, pod_logs
from dev.stage.chaos.machines import MachineFaults
from dev.stage.chaos.observer import COUNTED_AS, TOKENS_COUNTED_AS, Observer
from dev.stage.chaos.operations import Operations
from dev.stage.chaos.promises import Struck
from dev.stage.clients import api
from dev.stage.services import versitygw

MINUTES = float(os.environ.get("CHAOS_MINUTES", "5"))
PART_MINUTES = float(os.environ.get("CHAOS_PART_MINUTES", "60"))
RUN = os.environ.get("CHAOS_RUN", "")
SEED = int(os.environ.get("CHAOS_SEED", time.time()))
FAULTS = os.environ.get("CHAOS_FAULTS", ",".join(plan.ALL)).split(",")
PAUSE_SECONDS = 10
CHECKPOINT_SECONDS = 120
MOST_SECONDS_FAILING_UNDER_READY = 20


class Chaos(WorkersStory, StoreStory):
    """One start of one part. play() says which."""

    long_run: parts.Run
    part: parts.Part
    directory: pathlib.Path

    def setUp(self):
        self.log = self.enterContext(open(self.directory / "log.txt", "w", buffering=1, encoding="utf-8"))
        super().setUp()
        self.enterContext(pod_logs.kept_in(self.directory / "pods"))
        self.noting = threading.Lock()
        self.start, self.counts, self.wrong = self.part.starts[-1], collections.Counter(), []
        self.operations = Operations(self.cluster, self.store, self.start.seed, self.count)
        self.clusters.append(self.operations.keys.cluster)
        self.observer = Observer(self.operations.clusters, self.start.seed, self.directory, lambda found: self._print_status("", found, 0))

    def say(self, text):
        super().say(text)
        if not self.log.closed:
            print(time.strftime("%H:%M:%S"), text, file=self.log)

    def count(self, what, about):
        self.counts[what] += 1
        self.say(f"{what}: {about}")

    def spare_restores(self, strike, sparing):
        """The cluster to strike. No restore begins until `sparing` is closed."""
        operations = self.operations
        cluster = next(one for one in operations.clusters if one.name == strike.cluster)
        if strike.fault in plan.OF_NODES:  # every node has a server of the restored cluster
            sparing.enter_context(operations.restoring)
        elif cluster is operations.restored and operations.restoring.acquire(blocking=False):
            sparing.callback(operations.restoring.release)
        elif cluster is operations.restored:
            cluster = operations.colours
        return cluster

    def aim(self, turn, ends):
        """Everything that needs the API server or may wait, before the first fault of the turn strikes."""
        aimed = []
        for strike in turn:
            sparing = ends.enter_context(contextlib.ExitStack())
            # A fault of Kubernetes is meant for the cluster that loses a server.
            cluster = aimed[0][1] if aimed and strike.fault in plan.OF_KUBERNETES else self.spare_restores(strike, sparing)
            aimed.append((strike, cluster, patiently(lambda: MachineFaults(random.Random(strike.seed), cluster, sparing.close)), sparing))
            if strike.fault in plan.TAKE_THE_API:
                for witnesses in self.observer.witnesses.values():
                    witnesses.do_without_api()
        return aimed

    def strike(self, strike, cluster, faults, sparing):
        with sparing:
            time.sleep(strike.delay)
            self.say(f"{strike.fault} begins ({cluster.name})")
            began, name, fault = time.monotonic(), strike.fault, strike.fault
            with self.noting:
                place = len(self.observer.faults)
                self.observer.faults.append(Struck(began, math.inf, name, fault, cluster.name))
            try:
                getattr(faults, strike.fault)()
                name = f"{name} {faults.victim or cluster.name * (name in plan.OF_CREDENTIALS)}".strip()
                self.counts.update(["faults", f"faults of the kind {strike.fault}"])
                self.say(f"{name}: over")
            except (*OUTAGES, AssertionError) as why:
                name, fault = f"{name} (no victim)", ""
                self.count("faults that found no victim", f"{strike.fault} {why!r}")
            self.observer.faults[place] = Struck(began, time.monotonic(), name, fault, cluster.name)

    def break_things(self, pool, working, minutes):
        for turn in plan.turns(self.start.seed, FAULTS):
            if time.monotonic() > self.began + minutes * 60 or any(one.done() for one in working):
                return
            with contextlib.ExitStack() as ends:
                list(pool.map(lambda aimed: self.strike(*aimed), self.aim(turn, ends)))
            time.sleep(PAUSE_SECONDS)

    def keep(self, until):
        self.wrong = self.observer.sum_up(self.start, dict(self.counts))
        self.start.minutes = (until - self.began) / 60
        self.long_run.save(self.part)

    def keep_checkpoints(self):
        """Minutes count once everything that was written in them has been read back and judged."""
        while not self.operations.over.wait(CHECKPOINT_SECONDS):
            now = time.monotonic()
            for witnesses in self.observer.witnesses.values():
                witnesses.check_alive()
            if all(witnesses.read_back(CHECKPOINT_SECONDS) for witnesses in self.observer.witnesses.values()):
                self.keep(now)
                self.say(f"{self.start.minutes:.1f} minutes are judged and kept{''.join(f'; WRONG {one}' for one in self.wrong)}")

    def play_faults(self):
        operations, history = self.operations, self.observer.witnesses["restored"].traffic.history
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            minutes = self.part.minutes_left
            working = [pool.submit(one) for one in (operations.change_seals, operations.change_colours, self.keep_checkpoints)]
            working.append(pool.submit(operations.back_up_and_restore, history))
            try:
                self.break_things(pool, working, minutes)
            finally:
                self.calm = time.monotonic()
                operations.over.set()
            self.say("the faults are over")
            for one in working:
                one.result()
        operations.wait_repaired()
        self.record(seconds_until_all_was_well=time.monotonic() - self.calm)

    def test_nothing_is_lost_and_nobody_helps(self):
        self.began = self.calm = time.monotonic()
        try:
            with self.observer.watching():
                self.play_faults()
            for witnesses in self.observer.witnesses.values():
                witnesses.read_everywhere()
        except Exception:
            for witnesses in self.observer.witnesses.values():
                witnesses.read_back(CHECKPOINT_SECONDS)
            raise
        finally:
            self.keep(self.calm)
        for log in (self.directory / "pods").iterdir():
            self.secrets.hear(log.name, log.read_text(errors="replace"))
        self.assertEqual(self.wrong, [])
        stretches = [(name, stretch) for name, seen in self.start.clusters.items() for stretch in seen["stretches"]]
        self.assertEqual([one for one in stretches if one[1]["seconds"] > MOST_SECONDS_FAILING_UNDER_READY], [])
        # A history in which nothing has happened is right, too.
        for name, witnesses in self.observer.witnesses.items():
            for attempts in (witnesses.attempts, witnesses.direct_attempts):
                self.assertGreater(sum(not one.trouble for one in attempts), len(attempts) // 4, name)
        self.assertLessEqual({*COUNTED_AS.values(), *TOKENS_COUNTED_AS.values()}, set(self.start.counts))
        self.assertGreater(self.counts["faults"], self.start.minutes / 3)


def play_part(run, part):
    """Plays one start of it on new workers. Whether it has passed."""
    commit = subprocess.run(["git", "describe", "--always", "--dirty", "--exclude=*"], cwd=ROOT, capture_output=True, text=True, check=False)
    start = parts.Start(commit.stdout.strip() or "unknown", SEED + len(run.starts), results.now())
    part.starts.append(start)
    run.save(part)
    directory = run.directory / f"part-{part.number}.{len(part.starts)}"
    directory.mkdir(exist_ok=True)
    print(f"  part {part.number}: {part.minutes_left:.1f} minutes with CHAOS_SEED={start.seed}", flush=True)
    Chaos.long_run, Chaos.part, Chaos.directory = run, part, directory
    with bring_up.damaging():
        try:
            main()
        except SystemExit as end:
            start.outcome = parts.FAILED if end.code or not start.minutes else parts.PASSED
    run.save(part)
    for file in EVIDENCE.glob("chaos.*") if start.outcome == parts.FAILED else ():
        shutil.copy(file, directory / "evidence.txt")
    return start.outcome == parts.PASSED


def play():
    if not re.fullmatch(r"[\w-]*", RUN) or min(MINUTES, PART_MINUTES) <= 0 or not set(FAULTS) <= set(plan.ALL):
        raise SystemExit(f"CHAOS_RUN has to be one word, minutes have to be above 0, and the faults are {','.join(plan.ALL)}")
    if lacking := versitygw.build() if volumes.can_make_disks() else "this machine lacks loop devices, mkfs.ext4 or fsfreeze":
        print(f"SKIPPED: {lacking}")
        return SKIPPED
    if why := judge.build():
        raise SystemExit(why)
    prepare()
    directory = ROOT / "build" / "chaos" / (RUN or "unnamed")
    if not RUN:
        shutil.rmtree(directory, ignore_errors=True)
    run, passed = parts.Run(directory, MINUTES, PART_MINUTES), True
    while part := run.next_part(installation.image()):
        if not play_part(run, part):
            passed = False
            # Nobody watches a long run, so it goes on unless that would only repeat the failure, or meet its clusters.
            if not RUN or run.minutes_left <= 0 or part.starts[-1].minutes < 1 or api.items("OpenBaoCluster"):
                break
    print(f"{run.report()}\nResults, logs and histories are in {directory.relative_to(ROOT)}.")
    return 0 if passed and not run.has_wrong_history() else 1


if __name__ == "__main__":
    raise SystemExit(play())
