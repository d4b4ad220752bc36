"""A probe of a container: when it is asked, and what its answers mean."""

import time

from . import THRIFTY

THRIFTY_PAUSE_SECONDS = 6


class Probe:
    """`holds` is None until enough answers agree."""

    def __init__(self, spec):
        self._spec, self._running = spec, None
        self._next = time.monotonic() + spec.get("initialDelaySeconds", 0)
        self._deadline, self._same, self._last = 0.0, 0, None
        self.holds = None

    def look(self, container):
        """Asks when it is time to, and takes an answer that has come."""
        now = time.monotonic()
        if self._running is None:
            if now >= self._next and container.has_begun():
                self._next = now + self._spec.get("periodSeconds", 10)
                self._deadline = now + self._spec.get("timeoutSeconds", 1)
                self._running = container.execute(self._spec["exec"]["command"])
            return
        code = self._running.poll()
        if code is None and now < self._deadline:
            return
        self.stop()
        self._count(code == 0)
        if THRIFTY and code == 0:
            self._next += THRIFTY_PAUSE_SECONDS

    def is_asking(self) -> bool:
        return self._running is not None

    def _count(self, good):
        self._same = self._same + 1 if good == self._last else 1
        self._last = good
        enough = "successThreshold" if good else "failureThreshold"
        if self._same >= self._spec.get(enough, 1 if good else 3):
            self.holds = good

    def stop(self):
        if self._running:
            self._running.kill()
            self._running.wait()
            self._running = None
