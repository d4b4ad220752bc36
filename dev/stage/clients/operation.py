"""An operation that goes through phases and waits for people, as a person follows it in status."""

import threading
import time

from dev.stage.clients import api
from dev.stage.clients.watching import Watch
from dev.stage.waiting import until

PATIENCE_SECONDS = 420


class Operation:
    """`member` of status tells of it."""

    def __init__(self, member):
        self.member = member

    def status(self, cluster):
        return cluster.status().get(self.member, {})

    def phase(self, cluster):
        return self.status(cluster).get("phase", "Idle")

    def describe(self, cluster):
        return f"{cluster.describe()}; {self.member} {self.status(cluster)}"

    def ask(self, cluster, what):
        """requests.promote, rollback or retry with a value of its own."""
        cluster.change(upgrade={"requests": {what: str(time.time_ns())}})

    def wait(self, cluster, what, condition, seconds=PATIENCE_SECONDS):
        until(f"{cluster} to {what}", condition, seconds, 0.05, last=lambda: self.describe(cluster))

    def wait_phase(self, cluster, *names, seconds=PATIENCE_SECONDS):
        until(f"{cluster} to be in {' or '.join(names)}", lambda: self.phase(cluster) in names, seconds, 0.01,
              last=lambda: self.describe(cluster))

    def wait_waiting(self, cluster, reason, seconds=PATIENCE_SECONDS):
        waits = lambda: self.status(cluster).get("waitingReason") == reason
        self.wait(cluster, f"wait for {reason}", waits, seconds)

    def following(self, cluster):
        return Following(cluster, self.member)


class Following:
    """Follows a member of a cluster's status, as a context manager.

    `steps`: (monotonic time, phase, traffic, what it waits for), one for each change. `elections`:
    the most that status ever told of.
    """

    def __init__(self, cluster, member):
        self.cluster, self.member, self.steps = cluster, member, []
        self.elections, self._lock = 0, threading.Lock()
        self._watch = Watch("OpenBaoCluster", cluster.namespace, self._seen)

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self._watch.__exit__(*error)

    def _seen(self, _change, found, at):
        if found["metadata"]["name"] != self.cluster.name:
            return
        now = api.at(found, "status", self.member, default={})
        step = now.get("phase", "Idle"), now.get("traffic", ""), now.get("waitingFor", "")
        with self._lock:
            self.elections = max(self.elections, now.get("elections", 0))
            if not self.steps or self.steps[-1][1:] != step:
                self.steps.append((at, *step))

    def phases(self):
        """Those it went through, in their order."""
        with self._lock:
            seen = [step[1] for step in self.steps]
        return [now for before, now in zip([None, *seen], seen) if now != before]

    def split(self):
        """Phase -> seconds spent in it."""
        with self._lock:
            steps = list(self.steps)
        spent = {}
        for (began, name, *_more), (ended, *_rest) in zip(steps, steps[1:]):
            if name != "Idle":
                spent[name] = spent.get(name, 0.0) + ended - began
        return spent

    def broken(self):
        return self._watch.broken
