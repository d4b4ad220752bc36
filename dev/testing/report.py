"""The text at the end of a run: a line for each tier and each failure, and one closing line."""

from collections import Counter, defaultdict

from dev.testing.jobs import PREPARE, Outcome, Status
from dev.testing.journal import Journal
from dev.testing.plan import Plan

MOST_NAMES = 8


class Report:
    """Counts the jobs of the plan, whichever part of the run has played them."""

    def __init__(self, plan: Plan, journal: Journal) -> None:
        self._plan, self._journal = plan, journal
        self._outcomes = [
            journal.outcomes.get(job.name) or Outcome(job.name, job.tier, Status.BLOCKED, "interrupted")
            for job in plan.jobs
            if job.tier != PREPARE or job.name in journal.outcomes
        ]
        self._tests = [outcome for outcome in self._outcomes if outcome.tier != PREPARE]
        self._counts = Counter(test.status for test in self._tests)

    def has_passed(self) -> bool:
        return self._counts[Status.PASSED] > 0 and not self._counts[Status.FAILED] + self._counts[Status.BLOCKED]

    def times(self) -> str:
        """A table with tabs, the longest job first."""
        longest = sorted(self._outcomes, key=lambda one: -one.seconds)
        rows = [f"{one.seconds:.1f}\t{one.cpu_seconds:.1f}\t{one.tier}\t{one.name}\t{one.status}\n" for one in longest]
        return "seconds\tcpu_seconds\ttier\tname\tstatus\n" + "".join(rows)

    def lines(self) -> list[str]:
        tiers = [self._tier_line(tier) for tier in dict.fromkeys(one.tier for one in self._outcomes)]
        failures = [f"failed: {one.tier} {one.name} ({one.why})" for one in self._outcomes if one.status == Status.FAILED]
        return [*tiers, *failures, self._closing_line()]

    def _tier_line(self, tier: str) -> str:
        own = [one for one in self._outcomes if one.tier == tier]
        counts = ", ".join(f"{count} {status}" for status, count in Counter(one.status for one in own).items())
        if points := sum(one.points for one in own):
            counts += f"; faults at {points} of {sum(one.all_points for one in own)} points"
        return f"{sum(one.seconds for one in own):6.0f} s {sum(one.cpu_seconds for one in own):6.0f} s CPU  {tier}: {counts}"

    def _closing_line(self) -> str:
        journal, counts = self._journal, self._counts
        parts = [
            f"{'PASSED' if self.has_passed() else 'FAILED'}: {counts[Status.PASSED]} of {len(self._tests)} tests passed "
            f"({sum(test.cases for test in self._tests)} cases), {counts[Status.FAILED]} failed, "
            f"{counts[Status.SKIPPED]} skipped",
            f"{journal.seconds / 60:.1f} minutes{f' in {journal.parts} parts' if journal.parts > 1 else ''}, "
            f"{journal.cpu_seconds / 60:.0f} core-minutes",
            f"commit {journal.commit[:10]}" if journal.commit else "with changes that are not committed",
        ]
        if flaky := [test.name for test in self._tests if test.status == Status.PASSED and test.name in journal.failed_once]:
            parts.append(f"passed only when run again: {_some(flaky)}")
        return "; ".join([*parts, f"not run: {'; '.join(self._not_run()) or 'nothing'}"])

    def _not_run(self) -> list[str]:
        by_reason = defaultdict(list)
        for test in self._tests:
            if test.status in (Status.SKIPPED, Status.BLOCKED):
                by_reason[test.why].append(test.name)
            for case, why in test.skipped_cases.items():
                by_reason[why].append(case)
        return [f"{_some(names)} ({why})" for why, names in by_reason.items()] + self._plan.left_out


def _some(names: list[str]) -> str:
    more = len(names) - MOST_NAMES
    return ", ".join(names[:MOST_NAMES]) + (f" and {more} more" if more > 0 else "")
