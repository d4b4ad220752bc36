"""Backups as a person sees them: a store that pods reach, a cluster that backs itself up into it."""

import base64
import contextlib
import json
import pathlib
import signal
import subprocess
import tempfile

from dev.stage import NODE_ADDRESS
from dev.stage.clients import api, audit, self_init
from dev.stage.services import versitygw
from dev.stage.waiting import until

BUCKET = "backups"
KEY_ID, SECRET_KEY = "baokeeper-test", "not-a-real-secret-0123456789"
CREDENTIALS = "store-credentials"
NIGHTLY = "0 3 * * *"


class ObjectStore:
    """versitygw with TLS, for as long as the context lasts; `room`: bytes of a disk of its own."""

    def __init__(self, room=None):
        self._directory = tempfile.TemporaryDirectory(prefix="baokeeper-store-")
        self._room = room

    def __enter__(self):
        self.lacks = versitygw.build()
        if self.lacks is None:
            if self._room:
                options = ["-t", "tmpfs", "-o", f"size={self._room}", "tmpfs"]
                subprocess.run(["mount", *options, self._directory.name], check=True)
            self._start()
        return self

    def _start(self, port=0):
        self.store = versitygw.start(
            NODE_ADDRESS, self._directory.name, KEY_ID, SECRET_KEY, [BUCKET], tls=True, port=port
        )

    def __exit__(self, *error):
        if self.lacks is None:
            self.store.stop()
            if self._room:
                subprocess.run(["umount", "--lazy", self._directory.name], check=True)
        self._directory.cleanup()

    def stop(self):
        self.store.stop()

    def start_again(self):
        self._start(int(self.store.endpoint.rpartition(":")[2]))

    @contextlib.contextmanager
    def full(self):
        """Nothing more goes onto its disk meanwhile. REQUIRES: it has a disk of its own."""
        filling = pathlib.Path(self._directory.name) / "filling"
        with filling.open("wb", buffering=0) as file, contextlib.suppress(OSError):
            while True:
                file.write(bytes(4096))
        try:
            yield
        finally:
            filling.unlink()

    @contextlib.contextmanager
    def held(self):
        """It takes connections and answers nothing meanwhile."""
        self.store.process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.store.process.send_signal(signal.SIGCONT)

    def credentials(self, namespace, secret_key=SECRET_KEY):
        """Makes the Secret, or changes it."""
        data = {
            "accessKeyId": KEY_ID,
            "secretAccessKey": secret_key,
            "caCert": pathlib.Path(self.store.ca_file).read_text(encoding="ascii"),
        }
        api.apply(
            {
                "kind": "Secret",
                "metadata": {"name": CREDENTIALS, "namespace": namespace},
                "data": {k: base64.b64encode(v.encode()).decode() for k, v in data.items()},
            }
        )

    def target(self):
        return {
            "endpoint": self.store.endpoint,
            "bucket": BUCKET,
            "usePathStyle": True,
            "credentialsSecretRef": {"name": CREDENTIALS},
        }

    def path(self, key):
        return pathlib.Path(self._directory.name) / "objects" / BUCKET / key

    def keys(self):
        """Of all objects, snapshots and manifests."""
        root = pathlib.Path(self._directory.name) / "objects" / BUCKET
        return sorted(
            str(path.relative_to(root))
            for path in root.rglob("*")
            if path.is_file() and ".sgwtmp" not in path.parts
        )

    def manifest(self, key):
        return json.loads(self.path(key + ".json").read_text(encoding="utf-8"))


def spec(namespace, store, schedule=NIGHTLY, **more):
    """spec.selfInit and spec.backup of a cluster whose Jobs log in by themselves."""
    return {
        "selfInit": self_init.spec(namespace),
        "backup": {"schedule": schedule, "target": store.target(), **more},
    }


def status(cluster):
    return cluster.status().get("backup", {})


def ask(cluster, value):
    annotations = {"annotations": {"openbao.org/trigger-backup": value}}
    api.merge("OpenBaoCluster", cluster.namespace, cluster.name, {"metadata": annotations})


def wait_good(cluster, count, seconds=120):
    """status.backup once so many backups were good and none runs."""

    def so():
        found = status(cluster)
        over = "active" not in found and "operationLock" not in cluster.status()
        return found if found.get("successfulBackups", 0) >= count and over else None

    return until(f"{count} good backups of {cluster}", so, seconds, 0.02,
                 last=lambda: status(cluster))


def wait_failed(cluster, count, seconds=240):
    def so():
        found = status(cluster)
        return found if found.get("consecutiveFailures", 0) >= count else None

    return until(f"{count} failed backups of {cluster}", so, seconds, 0.1,
                 last=lambda: status(cluster))


def requests(since, namespace):
    """The operator's requests about that namespace since the mark."""
    return [one for one in audit.requests(since) if one.namespace in ("", namespace)]
