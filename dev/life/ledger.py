"""A slow client that writes a new key each time, and the record of which keys have to be there.

Lifetime: it writes from start() until its process ends.
"""

import contextlib
import http.client
import itertools
import threading
import time
from collections.abc import Callable, Iterator

from dev.stage.clients import api
from dev.stage.clients.openbao import Endpoint

FOLDER = "kv/life"
PERIOD_SECONDS = 1.0
PATIENCE_SECONDS = 5


class Ledger:
    """`service` gives the address that clients use just now."""

    def __init__(self, service: Callable[[], Endpoint], token: str) -> None:
        self.service, self._token = service, token
        self._numbers, self._writing = itertools.count(1), threading.RLock()
        self._thread = threading.Thread(target=self._run, name="ledger", daemon=True)
        self.kept: frozenset[str] = frozenset()  # acknowledged, and nobody has approved their loss
        self.given_up: frozenset[str] = frozenset()  # their loss shows that an operation has really gone back

    def start(self) -> None:
        self._thread.start()

    def is_writing(self) -> bool:
        return self._thread.is_alive()

    def _run(self) -> None:
        while True:
            time.sleep(PERIOD_SECONDS)
            self.write()

    def write(self) -> str | None:
        """The key, if the write was acknowledged."""
        # Without a cluster there is no Service and no CA either.
        with self._writing, contextlib.suppress(TypeError, OSError, http.client.HTTPException, api.Refused):
            key = f"{next(self._numbers):06}"
            if self.service().call("PUT", f"{FOLDER}/{key}", {"value": key}, self._token, PATIENCE_SECONDS)[0] == 204:
                self.kept |= {key}
                return key
        return None

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        """In the block only this thread writes."""
        with self._writing:
            yield

    def approve_loss(self, kept: frozenset[str], gone: str | None) -> None:
        """The person gives up all but `kept`. Key `gone` is one that must not be there afterwards."""
        with self._writing:
            self.kept, self.given_up = kept, frozenset([gone] if gone else [])

    def mistakes(self, server: Endpoint, wanted: frozenset[str]) -> str:
        """What is wrong with this server's data; "" if nothing. `wanted` is what `kept` was a moment ago."""
        status, answer = server.call("GET", f"{FOLDER}?list=true", None, self._token, PATIENCE_SECONDS)
        if status not in (200, 404):
            return f"answers {status} {answer} to a list"
        found = set(api.at(answer, "data", "keys", default=[]))
        if lost := sorted(wanted - found):
            return f"lacks {len(lost)} of {len(wanted)} acknowledged writes, from {lost[0]} to {lost[-1]}"
        return f"still has write {min(found & self.given_up)}, which was given up" if found & self.given_up else ""

    def value(self, server: Endpoint, key: str) -> str | None:
        found: str | None = api.at(server.call("GET", f"{FOLDER}/{key}", None, self._token)[1], "data", "value")
        return found
