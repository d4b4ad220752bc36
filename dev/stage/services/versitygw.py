"""versitygw: a store that speaks S3 and keeps objects as files, as a process of its own.

    store = versitygw.start("127.0.0.1", directory, "id", "secret", buckets=["backups"], tls=True)
    store.endpoint, store.ca_file
    store.stop()

dev/objectstore/build versitygw makes the program.
"""

import os
import pathlib
import signal
import socket
import subprocess
import time

from dev import ROOT
from dev.stage.network import family_of, host_and_port
from dev.stage.services import certificates

CACHE = pathlib.Path(
    os.environ.get("OBJECTSTORE_CACHE", os.path.expanduser("~/.cache/objectstore"))
)
PROGRAM = CACHE / "versitygw"
START_SECONDS = 30


def build():
    """Why it cannot be had, or None."""
    command = [ROOT / "dev" / "objectstore" / "build", "versitygw"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode == 77:
        return done.stdout.strip().splitlines()[-1]
    if done.returncode:
        raise RuntimeError(done.stdout + done.stderr)
    return None


class Store:
    """A running server; `directory` holds its objects (a directory for each bucket) and its log."""

    def __init__(self, process, endpoint, directory, ca_file):
        self.process, self.endpoint = process, endpoint
        self.directory, self.ca_file = directory, ca_file

    def stop(self):
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            try:
                self.process.wait(10)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()

    def leftovers(self, bucket):
        """Parts of uploads that neither became objects nor were taken back."""
        parts = self.directory / "objects" / bucket / ".sgwtmp"
        return [str(path.relative_to(parts)) for path in parts.rglob("*") if path.is_file()]


# Whatever becomes of the program that started a server, the server ends with it.
ENDS_WITH_US = ["setpriv", "--pdeathsig", "TERM"]


def start(address, directory, access_key, secret_key, buckets=(), tls=False, port=0, prefix=()):
    """Serves `directory` on address and port (0: a free one). With tls, under a certificate for
    that address and "localhost" that the CA in Store.ca_file has signed. `prefix` is a command that
    runs another one, for instance in a network namespace; with it the port must be given."""
    directory = pathlib.Path(directory)
    objects = directory / "objects"
    for name in [".", *buckets]:
        (objects / name).mkdir(parents=True, exist_ok=True)
    port = port or free_port(address)
    command = [*ENDS_WITH_US, *prefix, str(PROGRAM)]
    command += ["--quiet", "--port", host_and_port(address, port)]
    ca_file = None
    if tls:
        ca_file, certificate, key = certificates.issue(directory, f"IP:{address},DNS:localhost")
        command += ["--cert", str(certificate), "--key", str(key)]
    command += ["posix", str(objects)]
    environment = {**os.environ, "ROOT_ACCESS_KEY": access_key, "ROOT_SECRET_KEY": secret_key}
    with open(directory / "log", "wb") as log:
        process = subprocess.Popen(
            command, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT
        )
    endpoint = f"http{'s' if tls else ''}://{host_and_port(address, port)}"
    store = Store(process, endpoint, directory, ca_file)
    if not prefix:
        wait_for(address, port, process, directory / "log")
    return store


def free_port(address):
    with socket.socket(family_of(address)) as probe:
        probe.bind((address, 0))
        return probe.getsockname()[1]


def wait_for(address, port, process, log):
    end = time.monotonic() + START_SECONDS
    while time.monotonic() < end:
        if process.poll() is not None:
            break
        try:
            socket.create_connection((address, port), 1).close()
            return
        except OSError:
            time.sleep(0.05)
    process.kill()
    raise RuntimeError("the server did not start: " + pathlib.Path(log).read_text(errors="replace"))
