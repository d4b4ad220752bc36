"""`kubectl baokeeper restore --path` and `export` as a person runs them, on the node or in the sandbox."""

import contextlib
import os
import pathlib
import pty
import subprocess
import tempfile
from collections.abc import Iterator

from dev.sandbox import ENTRIES
from dev.stage import installation
from dev.stage.clients import api, isolation, plugin
from dev.stage.clients.cluster import Cluster

KUBECTL = pathlib.Path(__file__).with_name("kubectl")
KINDS = ("OpenBaoRestore", "OpenBaoCluster", "PersistentVolumeClaim", "Pod", "Job", "Secret", "NetworkPolicy")


class Person:
    """Somebody with a token of `cluster`. `calls` has the arguments of every kubectl that ran."""

    def __init__(self, cluster: Cluster, token: str, **environment: str) -> None:
        self._cluster, self.calls = cluster, ""
        self._environment = {"BAO_TOKEN": token, "KUBECTL": str(KUBECTL), **environment}
        if installation.operator_log:  # the sandbox
            self._environment["KUBECONFIG"] = str(installation.operator_log.with_name("kubeconfig"))
            self._environment["SANDBOX_ENTRIES"] = str(ENTRIES)

    @contextlib.contextmanager
    def _started(self) -> Iterator[dict[str, str]]:
        with tempfile.NamedTemporaryFile("r") as calls:
            try:
                yield {**os.environ, **self._environment, "KUBECTL_CALLS": calls.name}
            finally:
                self.calls += calls.read()

    def _command(self, words: tuple[str, ...]) -> list[str]:
        where = [self._cluster.name, f"--namespace={self._cluster.namespace}", "--timeout=5m"]
        risk = ["--accept-risk"] if isolation.spec() else []
        return [str(plugin.PROGRAM), "restore", *where, *risk, *words]

    def restore(self, *words: str) -> subprocess.CompletedProcess[str]:
        return self._run(self._command(words))

    def export(self, *words: str) -> subprocess.CompletedProcess[str]:
        return self._run([str(plugin.PROGRAM), "export", self._cluster.name, f"--namespace={self._cluster.namespace}", *words])

    def shell(self, script: str) -> subprocess.CompletedProcess[str]:
        """Commands as the manual prints them, in the cluster's namespace. The first that fails ends them."""
        kubectl = f'kubectl() {{ [ "$1" = baokeeper ]; shift; "{plugin.PROGRAM}" --namespace={self._cluster.namespace} "$@"; }}'
        return self._run(["bash", "-e", "-c", f"{kubectl}\n{script}"])

    def _run(self, command: list[str]) -> subprocess.CompletedProcess[str]:
        with self._started() as environment:
            return subprocess.run(command, env=environment, stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, check=False)

    @contextlib.contextmanager
    def at_the_question(self, *words: str) -> Iterator[tuple[subprocess.Popen[bytes], str, int]]:
        """The command at a terminal, once it asks: its process, what it has shown, and the keyboard."""
        keyboard, terminal = pty.openpty()
        with self._started() as environment:
            process = subprocess.Popen(self._command(words), env=environment, stdin=terminal,
                                       stdout=terminal, stderr=terminal)
            os.close(terminal)
            try:
                yield process, shown_until(keyboard, "[y/N]"), keyboard
            finally:
                process.kill()
                process.wait()
                os.close(keyboard)

    def ask_reader(self, copy: str, request: str) -> str:
        """What a copy's reader answers to a request that no plugin has written."""
        words = [f"--namespace={self._cluster.namespace}", "exec", f"{copy}-reader", "--container=reader", "--stdin"]
        with self._started() as environment:
            return subprocess.run([KUBECTL, *words, "--", "/baokeeper", "job", "secrets"], env=environment,
                                  input=request + "\n", capture_output=True, text=True, check=True).stdout


def shown_until(keyboard: int, words: str = "\0") -> str:
    """What the terminal shows up to these words, or until the command has ended."""
    shown = b""
    with contextlib.suppress(OSError):
        while words.encode() not in shown and (more := os.read(keyboard, 4096)):
            shown += more
    return shown.decode().replace("\r", "")


def left(cluster: Cluster) -> list[str]:
    """What exists of its copies."""
    names = [(kind, one["metadata"]["name"]) for kind in KINDS for one in api.items(kind, cluster.namespace)]
    return [f"{kind} {name}" for kind, name in names if f"{cluster.name}-old-" in name]
