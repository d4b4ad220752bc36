"""What real object stores on loopback have in common: how they are made, started and ended."""

import os
import pathlib
import subprocess
import tempfile

from dev import ROOT
from dev.stage.services import versitygw

ADDRESS = "127.0.0.1"
BUCKET = "backups"
PACKAGES = versitygw.CACHE / "python"


def build(part):
    """Makes a part of dev/objectstore; ends the test as skipped where it cannot be had."""
    done = subprocess.run(
        [ROOT / "dev" / "objectstore" / "build", part], capture_output=True, text=True, check=False
    )
    if done.returncode == 77:
        print(done.stdout.strip().splitlines()[-1])
        raise SystemExit(77)
    if done.returncode:
        raise SystemExit(done.stdout + done.stderr)


def python(module, *arguments):
    """A Python program of those packages."""
    return ["/usr/bin/python3", "-m", module, *arguments]


def packages_environment():
    return {**os.environ, "PYTHONPATH": str(PACKAGES)}


class Server:
    """Runs while the `with` block does."""

    # Tests that cannot be asked of this server.
    left_out: tuple[str, ...] = ()
    # Parts of dev/objectstore/build that are made before it starts.
    needs: tuple[str, ...] = ()
    # It gets a network with nothing but loopback.
    alone = False
    port = 0

    def start(self):
        raise NotImplementedError

    def __enter__(self):
        self._scratch = tempfile.TemporaryDirectory(prefix="objectstore-")
        self.directory = pathlib.Path(self._scratch.name)
        self.process = None
        try:
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.stop()
        self._scratch.cleanup()

    def run(self, command, environment=None):
        """Starts a server program that listens on self.port."""
        with open(self.directory / "log", "wb") as log:
            self.process = subprocess.Popen(
                [*versitygw.ENDS_WITH_US, *command],
                env=environment,
                cwd=self.directory,
                stdout=log,
                stderr=subprocess.STDOUT,
            )
        versitygw.wait_for(ADDRESS, self.port, self.process, self.directory / "log")

    def stop(self):
        if self.process:
            self.process.terminate()
            self.process.wait()

    def log(self):
        return (self.directory / "log").read_text(errors="replace")[-4000:]

    def leftovers(self):
        return []
