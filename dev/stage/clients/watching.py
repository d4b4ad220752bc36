"""Follows objects of one kind in a thread: every change in order, none merged."""

import http.client
import json
import threading
import time

from dev.stage.clients import api

OPENING_SECONDS = 20
OPEN_SECONDS = 3600


class Watch:
    """Calls seen(type, object, monotonic time) for every change after the object list of now.

    Use as a context manager. `seen` runs in the watch's own thread. A stream that breaks is
    remembered in `broken`, because changes may then have been missed.
    """

    def __init__(self, kind, namespace, seen, selector=""):
        self.kind, self.namespace, self.seen = kind, namespace, seen
        self.selector, self.broken = selector, None
        self._stopping, self._socket = False, None
        listed = api.must("GET", api.path(kind, namespace) + self._query("?limit=1"))
        self._version = listed["metadata"]["resourceVersion"]
        self._opened = threading.Event()
        opened = api.connect()
        self._connection, self._token = opened.connection, opened.token
        self._connection.timeout = OPEN_SECONDS
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()
        self._opened.wait(OPENING_SECONDS)

    def _query(self, start):
        return start + (f"&labelSelector={self.selector}" if self.selector else "")

    def _run(self):
        where = api.path(self.kind, self.namespace) + self._query("?watch=true")
        where += f"&resourceVersion={self._version}&timeoutSeconds=3600"
        try:
            self._connection.request("GET", where, headers={"Authorization": f"Bearer {self._token}"})
            # The answer may take it away from the connection, and only a shutdown ends the reading.
            self._socket = self._connection.sock
            answer = self._connection.getresponse()
            self._opened.set()
            while not self._stopping:
                line = answer.readline()
                if not line:
                    break
                event = json.loads(line)
                if "type" not in event:
                    raise ValueError(f"the API server refused the watch: {event}")
                self.seen(event["type"], event["object"], time.monotonic())
            if not self._stopping:
                self.broken = "the stream ended"
        except (OSError, ValueError, AttributeError, http.client.HTTPException) as error:
            if not self._stopping:
                self.broken = repr(error)
        finally:
            self._opened.set()

    def __enter__(self):
        return self

    def __exit__(self, *_error):
        self._stopping = True
        if self._socket is not None:
            try:
                self._socket.shutdown(2)
            except OSError:
                pass
        self._thread.join(5)
        self._connection.close()
