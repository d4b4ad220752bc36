"""Decides which jobs run side by side. It starts no process and reads no clock: an Executor does that."""

from collections import Counter
from collections.abc import Collection, Iterator
from typing import Protocol

from dev.testing.jobs import PREPARE, Job, Outcome, Status


class Executor(Protocol):
    def start(self, job: Job) -> None: ...

    def wait(self) -> Outcome | None:
        """The next job that ends, or None if none ends for a while."""


def remaining(jobs: list[Job], passed: Collection[str]) -> list[Job]:
    """The tests that have not passed, and the steps that they need. Steps always run again: their products may be gone."""
    by_name = {job.name: job for job in jobs}
    wanted = {job.name for job in jobs if job.tier != PREPARE and job.name not in passed}
    while more := {need for name in wanted for need in by_name[name].needs} - wanted:
        wanted |= more
    return [job for job in jobs if job.name in wanted]


def startable(ready: list[Job], running: Collection[Job], pools: dict[str, int]) -> list[Job]:
    """In the order of `ready`. A job that does not fit reserves the pools that are short, so small jobs cannot starve it."""
    free = Counter(pools)
    for job in running:
        free.subtract(job.slots)
    chosen = []
    for job in ready:
        short = [pool for pool, count in job.slots.items() if count > free[pool]]
        for pool in short:
            free[pool] = 0
        if not short:
            free.subtract(job.slots)
            chosen.append(job)
    return chosen


def run(jobs: list[Job], pools: dict[str, int], executor: Executor) -> Iterator[Outcome | None]:
    """Yields one outcome for each job, and None as a heartbeat. Earlier jobs of the list start first."""
    pending = {job.name: job for job in jobs}
    running: dict[str, Job] = {}
    passed: set[str] = set()
    causes: dict[str, str] = {}  # a job that has not passed -> the job where that began
    while pending or running:
        while blocked := [job for job in pending.values() if causes.keys() & job.needs]:
            for job in blocked:
                causes[job.name] = next(causes[need] for need in job.needs if need in causes)
                del pending[job.name]
                yield Outcome(job.name, job.tier, Status.BLOCKED, f"{causes[job.name]} failed")
        unfinished = pending.keys() | running.keys()
        ready = [job for job in pending.values() if passed.issuperset(job.needs) and unfinished.isdisjoint(job.after)]
        for job in startable(ready, running.values(), pools):
            running[job.name] = pending.pop(job.name)
            executor.start(job)
        if not running:
            break
        if outcome := executor.wait():
            del running[outcome.name]
            if outcome.status == Status.PASSED:
                passed.add(outcome.name)
            else:
                causes[outcome.name] = outcome.name
        yield outcome
    if pending:
        raise ValueError(f"these jobs can never start: {', '.join(pending)}")
