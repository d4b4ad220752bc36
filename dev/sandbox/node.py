"""The node of the sandbox: starts a life for every pod, and tells the Services who is there."""

import contextlib
import http.client
import json
import threading
import time

from dev.stage.clients import api

from .life import Life
from .services import Services
from .volumes import forget_claim

RETRY_SECONDS = 0.2


def follow(kind, see):
    """see(type, object) for each object of a kind and every change, for ever."""
    where = api.path(kind) + "?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan"
    while True:
        with contextlib.suppress(OSError, http.client.HTTPException, ValueError):
            answer = api.connect().stream(where)
            while line := answer.readline():
                event = json.loads(line)
                see(event["type"], event["object"])
        time.sleep(RETRY_SECONDS)


class Node:
    def __init__(self, images, logs):
        self._images, self._logs, self._lock = images, logs, threading.Lock()
        self._pods, self._services = {}, {}
        self._lives, self._last = {}, {}  # by uid; by name, also of pods that are gone
        self.services = Services()

    def start(self):
        self.services.start()
        self.services.see([], [])
        for kind, see in (
            ("Service", self._see_service),
            ("Pod", self._see_pod),
            ("PersistentVolumeClaim", self._see_claim),
        ):
            threading.Thread(target=follow, args=(kind, see), name=kind, daemon=True).start()

    def _see_service(self, what, service):
        self._keep(self._services, what, service)

    def _keep(self, known, what, found):
        key = found["metadata"].get("namespace"), found["metadata"].get("name")
        with self._lock:
            if what == "DELETED":
                known.pop(key, None)
            elif what in ("ADDED", "MODIFIED"):
                known[key] = found
            self.services.see(list(self._services.values()), list(self._pods.values()))

    def _see_pod(self, what, pod):
        if what not in ("ADDED", "MODIFIED", "DELETED"):
            return
        self._keep(self._pods, what, pod)
        uid = pod["metadata"]["uid"]
        life = self._lives.get(uid)
        if what == "DELETED":
            if life:
                life.remove()
                del self._lives[uid]
        elif life:
            life.see(pod)
        elif pod["spec"].get("schedulingGates"):
            return  # no scheduler looks at it
        elif pod.get("status", {}).get("phase") not in ("Succeeded", "Failed"):
            key = pod["metadata"]["namespace"], pod["metadata"]["name"]
            life = Life(pod, self._images, self._logs, self.services, self._last.get(key))
            self._lives[uid] = self._last[key] = life
            life.start()

    def _see_claim(self, what, claim):
        if what == "DELETED":
            forget_claim(claim["metadata"]["uid"])
