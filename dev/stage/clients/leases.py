"""A client that logs in without end, and what a cluster says of it."""

import http.client
import json
import threading
import time
from typing import Any

from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.openbao import Endpoint, send

Json = dict[str, Any]


def must(server: Endpoint, token: str, method: str, path: str, body: Json | None = None) -> Json:
    """The answer's data."""
    status, answer = server.call(method, path, body, token, 30)
    if status not in (200, 204):
        raise AssertionError(f"{method} {path} answered {status}: {answer}")
    return (answer or {}).get("data") or {}


def make_role(server: Endpoint, token: str, mount: str, role: str, namespace: str = "") -> Json:
    """What a client of this AppRole logs in with. `namespace` ends with a slash."""
    if f"{mount}/" not in must(server, token, "GET", f"{namespace}sys/auth"):
        must(server, token, "POST", f"{namespace}sys/auth/{mount}", {"type": "approle"})
    path = f"{namespace}auth/{mount}/role/{role}"
    must(server, token, "POST", path, {"token_policies": ["default"]})
    return {"role_id": must(server, token, "GET", f"{path}/role-id")["role_id"],
            "secret_id": must(server, token, "POST", f"{path}/secret-id", {})["secret_id"]}


def warnings(cluster: Cluster, kind: str = "active") -> dict[tuple[str, str], str]:
    """(reason, subject) -> message"""
    found = api.at(cluster.status(), "warnings", kind, default=[])
    return {(one["reason"], one.get("subject", "")): one["message"] for one in found}


def told(cluster: Cluster, reason: str) -> int:
    """How often an Event has said it."""
    return sum(api.at(event, "series", "count", default=1) for event in cluster.events() if event["reason"] == reason)


class Flood:
    """Sends one request again and again while it is entered, from so many connections."""

    def __init__(self, server: Endpoint, path: str, body: Json, connections: int = 2, per_second: float = 0) -> None:
        self.made = self.refused = 0
        self.last: Json = {}  # the last good answer
        self._server, self._path, self._body = server, path, body
        self._pause = connections / per_second if per_second else 0
        self._stop = threading.Event()
        self._threads = [threading.Thread(target=self._run) for _ in range(connections)]

    def __enter__(self) -> "Flood":
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._stop.set()
        for thread in self._threads:
            thread.join()

    def _run(self) -> None:
        while not self._stop.is_set():
            try:
                connection = self._server.connect(10)
                while not self._stop.is_set():
                    began = time.monotonic()
                    self._note(*send(connection, "POST", self._path, self._body))
                    self._stop.wait(self._pause - (time.monotonic() - began))
                connection.close()
            except (OSError, http.client.HTTPException, json.JSONDecodeError):
                self._stop.wait(0.5)

    def _note(self, status: int, answer: Json) -> None:
        if status == 200:
            self.made, self.last = self.made + 1, answer
        else:
            self.refused += status == 429
            self._stop.wait(0.1)
