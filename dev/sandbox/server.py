"""One container of a pod over all its restarts: its state as a pod's status tells it."""

import datetime
import signal
import time

from .probe import Probe

BACK_OFF_SECONDS, MOST_SECONDS = 10, 300


def now():
    return datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def back_off(seconds, container):
    """A kubelet's words. The operator reads the pause in them to tell one crash from many."""
    pause = f"{seconds // 60}m{seconds % 60}s" if seconds >= 60 else f"{seconds}s"
    return f"back-off {pause} restarting failed container={container}"


class Server:
    """`start(spec)` gives a running Container, or raises; `spec` is the container's, as it is now."""

    def __init__(self, name, start):
        self.name, self._start = name, start
        self._container, self._image, self._began, self._killed = None, "", "", None
        self._farewell, self._last_words = None, None  # its preStop command; as it runs
        self._restarts, self._again, self._last = -1, 0.0, None
        self._waiting, self._why = "ContainerCreating", ""
        self._startup = self._liveness = self._readiness = None
        self.ended = None  # the exit code of the last run, while none runs

    def look(self, spec, restarts, grace):
        """Starts, asks and restarts it, as is due."""
        if self._container is None:
            if time.monotonic() >= self._again and (self.ended is None or restarts(self.ended)):
                self._begin(spec)
            return
        if self._container.exit_code() is not None:
            self._note_end()
            return
        if spec["image"] != self._image:
            self.stop(grace)  # the kubelet replaces the container, not the pod
            return
        self._ask(grace)

    def _begin(self, spec):
        try:
            self._container = self._start(spec)
        except LookupError as why:
            self._waiting, self._why = "ErrImagePull", str(why)
            self._again = time.monotonic() + BACK_OFF_SECONDS
            return
        self._image, self._began, self._killed = spec["image"], now(), None
        self._farewell = spec.get("lifecycle", {}).get("preStop", {}).get("exec", {}).get("command")
        self._restarts += 1
        self.ended = None
        probes = (spec.get(kind + "Probe") for kind in ("startup", "liveness", "readiness"))
        self._startup, self._liveness, self._readiness = (
            Probe(spec) if spec else None for spec in probes
        )

    def _ask(self, grace):
        if not self.started():
            self._startup.look(self._container)
            if self._startup.holds is False:
                self.stop(grace)
            return
        for probe in (self._readiness, self._liveness):
            if probe:
                probe.look(self._container)
        if self._liveness and self._liveness.holds is False:
            self.stop(grace)

    def _note_end(self):
        code, ended = self._container.exit_code(), now()
        self._last = {
            "exitCode": code,
            "reason": self._container.end_reason(),
            "message": self._container.message(),
            "startedAt": self._began,
            "finishedAt": ended,
        }
        for probe in (self._startup, self._liveness, self._readiness):
            if probe:
                probe.stop()
        self._container.close()
        self._container, self.ended = None, code
        # The first restart is immediate; who is asked to end is not punished for it.
        waits = (
            0
            if self._killed or self._restarts < 1
            else BACK_OFF_SECONDS * 2 ** (self._restarts - 1)
        )
        waits = min(waits, MOST_SECONDS)
        self._again = time.monotonic() + waits
        self._waiting, self._why = ("CrashLoopBackOff", back_off(waits, self.name)) if waits else ("", "")

    def stop(self, grace):
        """Its preStop command, TERM, and KILL when `grace` seconds are over. Asked again until it has
        ended."""
        if self._container is None:
            return
        if self._killed is None:
            self._killed = time.monotonic() + grace
            self._last_words = self._container.execute(self._farewell) if self._farewell else None
            if not self._last_words:
                self._container.signal(signal.SIGTERM)
        elif time.monotonic() >= self._killed:
            self._container.signal(signal.SIGKILL)
        elif self._last_words and self._last_words.poll() is not None:
            self._last_words = None
            self._container.signal(signal.SIGTERM)
        if self._container.exit_code() is not None:
            self._note_end()

    def runs(self):
        return self._container is not None

    def started(self):
        return self.runs() and (self._startup is None or self._startup.holds is True)

    def ready(self):
        asked = self._readiness is None or self._readiness.holds is True
        return self.started() and self._killed is None and asked

    def is_calm(self) -> bool:
        """It serves, and no answer of a probe is awaited."""
        return bool(self._readiness and self.ready()) and not any(
            probe and probe.is_asking() for probe in (self._liveness, self._readiness)
        )

    def kill(self):
        if self._container:
            self._container.close()

    def status(self, spec, first=False):
        """Its entry in containerStatuses; `first`: in initContainerStatuses."""
        if self.runs():
            state = {"running": {"startedAt": self._began}}
        elif self._last and (not self._waiting or self.ended == 0):
            state = {"terminated": self._last}
        else:
            state = {"waiting": {"reason": self._waiting, "message": self._why}}
        return {
            "name": self.name,
            "image": self._image or spec["image"],
            "imageID": self._image or spec["image"],
            "containerID": f"process://{self._container.pid}" if self.runs() else "",
            "ready": self.ready() if self.runs() else first and self.ended == 0,
            "started": self.started(),
            "restartCount": max(0, self._restarts),
            "state": state,
            "lastState": {"terminated": self._last}
            if self._last and "terminated" not in state
            else {},
        }
