"""An executor on a simulated clock."""

from dev.testing.jobs import Command, Job, Outcome, Status


def job(name, *needs, tier="unit", **slots):
    return Job(name, tier, lambda: Command([]), slots or {"cpu": 1}, list(needs))


class Simulated:
    """A job takes one second unless `seconds` names it. `started` has the time at which each job began."""

    def __init__(self, seconds=(), statuses=()):
        self._seconds, self._statuses, self._running = dict(seconds), dict(statuses), []
        self.now, self.started = 0, {}

    def start(self, job):
        assert job.name not in self.started
        self.started[job.name] = self.now
        self._running.append((self.now + self._seconds.get(job.name, 1), job.name, job.tier))

    def wait(self):
        self._running.sort()
        self.now, name, tier = self._running.pop(0)
        return Outcome(name, tier, self._statuses.get(name, Status.PASSED), "why", self.now - self.started[name], 0.5)
