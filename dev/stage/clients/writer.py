"""A client that writes every 20 ms, each time over a new connection, as many clients do."""

import os
import threading
import time

# Each write costs a TLS handshake. Tests that run side by side write less often.
PERIOD_SECONDS = float(os.environ.get("E2E_WRITE_SECONDS", "0.02"))
PATIENCE_SECONDS = 1
KEYS = 50


class Writer:
    """Writes from __enter__ to __exit__. REQUIRES: kv/ is mounted."""

    def __init__(self, cluster, suffix="-active", period=PERIOD_SECONDS, mounted=False, keys=KEYS, prefix=None):
        if not mounted:  # which takes a leader
            cluster.enable_store()
        self._period, self._keys = period, keys
        self._endpoint, self._token = cluster.service(suffix), cluster.token()
        self.succeeded, self.failed = [], []
        self._acknowledged = {}  # key -> number of the last write that succeeded
        self._cluster = cluster
        self._stopping = False
        self._prefix = prefix or f"written{suffix}"
        self._thread = threading.Thread(target=self._run, daemon=True)

    def _run(self):
        count = 0
        while not self._stopping:
            began = time.monotonic()
            count += 1
            body, key = {"value": str(count)}, f"{self._prefix}-{count % self._keys}"
            status, _answer = self._endpoint.call(
                "PUT", f"kv/{key}", body, self._token, PATIENCE_SECONDS
            )
            if status == 204:
                self._acknowledged[key] = count
            (self.succeeded if status == 204 else self.failed).append(time.monotonic())
            time.sleep(max(0.0, self._period - (time.monotonic() - began)))

    def go_to(self, cluster, suffix="-active"):
        """From now on it writes to another address of the same data."""
        self._cluster, self._endpoint = cluster, cluster.service(suffix)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_error):
        self._stopping = True
        self._thread.join(10)

    def writes_since(self, moment):
        return sum(1 for at in list(self.succeeded) if at > moment)

    def gap_since(self, moment):
        """The longest time without a successful write, up to now; and failed writes."""
        times = [at for at in list(self.succeeded) if at > moment - 0.5] or [moment]
        ends = [*times[1:], time.monotonic()] if self._lives() else times[1:]
        gap = max((after - before for before, after in zip(times, ends)), default=0.0)
        return gap, sum(1 for at in list(self.failed) if at > moment)

    def newest(self):
        """Number of the newest write that was acknowledged; they count from 1."""
        return max(dict(self._acknowledged).values(), default=0)

    def found(self):
        """What is there now: the number of the last write to each key, None where there is none."""
        leader = self._cluster.leader_endpoint()
        values = [self._cluster.read(leader, f"{self._prefix}-{key}") for key in range(self._keys)]
        return [int(value) if value is not None else None for value in values]

    def lost(self):
        """Writes that were acknowledged and are not there. REQUIRES: it has stopped.

        A later write that got no answer may have been carried out all the same.
        """
        leader = self._cluster.leader_endpoint()
        missing = []
        for key, count in self._acknowledged.items():
            found = self._cluster.read(leader, key)
            if found is None or int(found) < count:
                missing.append(f"{key}: {found} instead of {count}")
        return missing

    def resumed_after(self, moment):
        """Whether writes go on again after the gap that began about `moment`."""
        last_failure = max((at for at in list(self.failed) if at > moment), default=moment)
        return self.writes_since(max(last_failure, moment)) >= 10

    def _lives(self):
        return self._thread.is_alive()
