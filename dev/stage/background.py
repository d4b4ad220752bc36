"""What is made at the lowest priority while something else runs: the parts of the node (Kubernetes,
OpenBao, an object store) beside the C++ build."""

import os
import signal
import subprocess
import time

from dev import ROOT

PROGRESS_SECONDS = 15
FETCH_OPENBAO = r"BAO_ONLY=1 dev/cluster/openbao-image $(sed -E 's/.*openbao-(.*)\/bao/\1/' dev/cluster/openbao.sha256)"
BUILD_STORE = "dev/objectstore/build versitygw || true"  # where it cannot be had, its tests say so
COMMAND = f"dev/cluster/build; {BUILD_STORE}; {FETCH_OPENBAO}"


class Work:
    """Runs from here on, in a session of its own; its words go to `log`."""

    def __init__(self, command, log):
        log.parent.mkdir(parents=True, exist_ok=True)
        self._log = log
        with open(log, "wb") as output:
            self._running = subprocess.Popen(
                ["nice", "-n", "19", *command],
                cwd=ROOT,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )

    def wait(self):
        """True when it has succeeded; tells how far it is meanwhile."""
        began = shown = time.monotonic()
        while self._running.poll() is None:
            if time.monotonic() - shown >= PROGRESS_SECONDS:
                shown = time.monotonic()
                lines = self._log.read_text(errors="replace").splitlines() or [""]
                print(f"   {shown - began:4.0f} s  {lines[-1][:90]}", flush=True)
            time.sleep(0.2)
        if self._running.returncode:
            print("\n".join(self._log.read_text(errors="replace").splitlines()[-20:]), flush=True)
        return self._running.returncode == 0

    def stop(self):
        if self._running.poll() is None:
            os.killpg(self._running.pid, signal.SIGTERM)
            self._running.wait()


def node_parts(logs):
    return Work(["bash", "-ec", COMMAND], logs / "cluster-build.log")
