"""The demo without a node: the operator's own program against an API server and OpenBao in memory.

The servers listen on loopback addresses (127.24.x.y). There are no Services to go through and no
processes to kill: a client finds the leader itself, and a killed pod is one that was deleted
without a grace period.
"""

import contextlib
import http.client
import os
import re
import subprocess
import time
import urllib.parse
from pathlib import Path

from dev import ROOT
from dev.cluster.cluster_api import Connection
from dev.stage import STATE, phase
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until

NAMESPACE = "demo"
OPERATOR_NAMESPACE = "openbao-operator-system"
# A directory with baokeeper and baokeeper-sandbox that are built already.
PREBUILT = os.environ.get("BAOKEEPER_PROGRAMS")
PROGRAMS = Path(PREBUILT).resolve() if PREBUILT else ROOT / "build" / "dev"


class PlainConnection(Connection):
    """The sandbox speaks plain HTTP."""

    token = "sandbox"

    def __init__(self, url):
        target = urllib.parse.urlsplit(url)
        self.connection = http.client.HTTPConnection(target.hostname, target.port, timeout=20)
        self.used = time.monotonic()

    def stream(self, path):
        """The answer to a watch, to be read line by line however long it takes."""
        self.connection.timeout = None
        self.connection.request("GET", path, headers={"Authorization": f"Bearer {self.token}"})
        return self.connection.getresponse()


class LeaderEndpoint:
    """Stands for Service -active: whichever server answers as active."""

    def __init__(self, cluster):
        self._cluster, self._last = cluster, None

    def call(self, method, path, body=None, token=None, timeout=5):
        if self._last is None:
            leader = self._cluster.leader()
            if not leader:
                return 0, None
            self._last = self._cluster.servers().get(leader)
        answer = self._last.call(method, path, body, token, timeout) if self._last else (0, None)
        if answer[0] not in (200, 204, 404):
            self._last = None
        return answer


class SandboxCluster(Cluster):
    def service(self, _suffix):
        return LeaderEndpoint(self)

    def kill_pod(self, pod):
        api.delete("Pod", self.namespace, pod["metadata"]["name"], grace=0, missing_ok=True)


@contextlib.contextmanager
def running(name, command, log):
    """A program of ours in the background, ended with the block."""
    with open(log, "wb") as output:
        process = subprocess.Popen(
            command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT
        )
    try:
        yield process
    finally:
        process.terminate()
        try:
            process.wait(15)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


def _url(log, process):
    def said():
        if process.poll() is not None:
            raise SystemExit(log.read_text())
        return re.search(r"in memory at (http://\S+?):? ", log.read_text())

    return until("the sandbox to say where it listens", said, 30)[1]


@contextlib.contextmanager
def api_server(directory, programs=PROGRAMS, more=()):
    """The systems in memory; from now on `api` speaks to them. Gives the kubeconfig.

    `more` are further options of baokeeper-sandbox.
    """
    kubeconfig, words = directory / "kubeconfig", directory / "sandbox.log"
    sandbox = [programs / "baokeeper-sandbox", "--listen", "127.0.0.1:0"]
    with running("sandbox", [*sandbox, "--kubeconfig", kubeconfig, *more], words) as process:
        url = _url(words, process)
        api.connect = lambda: PlainConnection(url)
        api.disconnect()  # from an earlier API server of this process
        for name in (NAMESPACE, OPERATOR_NAMESPACE):
            api.create({"kind": "Namespace", "metadata": {"name": name}})
        # What the operator logs in to OpenBao as.
        account = {"name": "openbao-operator-controller", "namespace": OPERATOR_NAMESPACE}
        api.create({"kind": "ServiceAccount", "metadata": account})
        yield kubeconfig


def operator(
    directory, kubeconfig, programs=PROGRAMS, under=(), api_address="127.0.0.1", elect=False, metrics=None
):
    """A context in which the operator runs, `under` another program if there is one.

    `metrics`, or SANDBOX_METRICS: where it shows them, to everybody; nowhere by default. They say who leads.
    """
    metrics = metrics or os.environ.get("SANDBOX_METRICS", "0")
    command = [*under, programs / "baokeeper", "operator", "--kubeconfig", kubeconfig]
    command += ["--image", "docker.io/baokeeper/baokeeper:sandbox"]
    command += ["--leader-elect" if elect or metrics != "0" else "--no-leader-elect"]
    command += ["--metrics-bind-address", metrics, "--no-metrics-secure"]
    command += ["--health-probe-bind-address", "0"]
    command += ["--operator-namespace", OPERATOR_NAMESPACE, "--api-server-cidr", f"{api_address}/32"]
    return running("operator", command, directory / "operator.log")


def build() -> bool:
    """Builds both programs unless they are prebuilt. Prints the errors if that fails."""
    STATE.mkdir(parents=True, exist_ok=True)
    command = ["dev/build", "--preset", "dev", "baokeeper", "baokeeper-sandbox"]
    return bool(PREBUILT) or phase.run("build the operator and the sandbox", command, STATE / "build-sandbox.log")
