"""`kubectl baokeeper move` as a person runs it, on the node or in the sandbox."""

import contextlib
import os
import pathlib
import pty
import shutil
import signal
import subprocess
import tempfile
import weakref
from collections.abc import Iterator, Sequence

from dev.sandbox import ENTRIES
from dev.sandbox.images import OURS
from dev.stage import installation
from dev.stage.clients import api, plugin
from dev.stage.clients.one_secret import KUBECTL, shown_until

QUESTION = "Type yes to go on: "
KINDS = ("StatefulSet", "Service", "ConfigMap", "Secret", "PersistentVolumeClaim", "NetworkPolicy", "OpenBaoCluster")
Ended = subprocess.CompletedProcess[str]


def objects(*namespaces: str) -> dict[str, object]:
    """What a move could change there, without what Kubernetes changes by itself."""
    return {
        f"{kind} {namespace}/{one['metadata']['name']}": (one["metadata"]["uid"], one.get("spec"), one.get("data"))
        for namespace in namespaces
        for kind in KINDS
        for one in api.items(kind, namespace)
        if one["metadata"]["name"] != "kube-root-ca.crt"
    }


class Terminal:
    """The command while it runs."""

    def __init__(self, process: subprocess.Popen[bytes], keyboard: int) -> None:
        self._process, self._keyboard, self.shown = process, keyboard, ""

    def until(self, words: str) -> str:
        """What it has shown since, up to these words."""
        more = shown_until(self._keyboard, words)
        self.shown += more
        if words not in more:
            raise AssertionError(f"The command ended without {words!r}:\n{self.shown}")
        return more

    def type(self, line: str) -> None:
        os.write(self._keyboard, f"{line}\n".encode())

    def agree(self) -> str:
        """To the next question, which it gives."""
        asked = self.until(QUESTION)
        self.type("yes")
        return " ".join(asked.split())

    def end(self) -> int:
        self.shown += shown_until(self._keyboard)
        return self._process.wait()


class Mover:
    """Somebody with the token and the unseal keys of `release`. `words` follow each command.

    `heard` has all that the commands printed, and the arguments of every kubectl that ran. They run in
    `directory`, where they leave their files.
    """

    def __init__(self, release: str, namespace: str, token: str, keys: Sequence[str], *words: str) -> None:
        self.token, self.keys, self.heard = token, list(keys), ""
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="move-"))
        weakref.finalize(self, shutil.rmtree, self.directory, ignore_errors=True)
        self._command = [str(plugin.PROGRAM), "move", release, f"--namespace={namespace}", "--timeout=4m", *words]
        self._environment = {"KUBECTL": str(KUBECTL)}
        if installation.operator_log:  # the sandbox, whose operator has no Deployment
            self._command.append(f"--image={OURS}:sandbox")
            self._environment["KUBECONFIG"] = str(installation.operator_log.with_name("kubeconfig"))
            self._environment["SANDBOX_ENTRIES"] = str(ENTRIES)

    @contextlib.contextmanager
    def _started(self, **more: str) -> Iterator[dict[str, str]]:
        with tempfile.NamedTemporaryFile("r") as calls:
            try:
                yield {**os.environ, **self._environment, "KUBECTL_CALLS": calls.name, **more}
            finally:
                self.heard += calls.read()

    def run(self, *words: str, **variables: str) -> Ended:
        """Without a terminal. Its `stdout` has both outputs, with single blanks between the words."""
        with self._started(BAO_TOKEN=self.token, **variables) as environment:
            ended = subprocess.run([*self._command, *words], env=environment, cwd=self.directory, input="".join(f"{key}\n" for key in self.keys),
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.heard += ended.stdout
        if ended.returncode != -signal.SIGKILL:
            print(ended.stdout, flush=True)
        ended.stdout = " ".join(ended.stdout.split())
        return ended

    def other(self, *words: str) -> str:
        """What another command of the plugin prints, with single blanks between the words."""
        with self._started() as environment:
            ended = subprocess.run([plugin.PROGRAM, *words], env=environment, capture_output=True, text=True, check=False)
        return " ".join((ended.stdout + ended.stderr).split())

    def kubectl(self, *words: str) -> str:
        """What kubectl prints in their directory, errors too."""
        with self._started() as environment:
            return subprocess.run(["kubectl", *words], env=environment, cwd=self.directory, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                  text=True, check=False).stdout

    def kill_after(self, pattern: str, *words: str) -> None:
        """Runs it until a kubectl whose arguments and input match has ended."""
        ended = self.run("--yes", *words, KUBECTL=f"{KUBECTL}_cut", CUT_AFTER=pattern)
        if ended.returncode != -signal.SIGKILL:
            raise AssertionError(f"The command never ran a kubectl with {pattern}")

    def kill_after_each_change(self, *words: str) -> tuple[int, Ended]:
        """Runs it again and again, each time one change further. Gives how often it was killed, and its end."""
        with tempfile.NamedTemporaryFile("r") as seen:
            for kills in range(100):
                ended = self.run("--yes", *words, KUBECTL=f"{KUBECTL}_cut", CUT_SEEN=seen.name)
                if ended.returncode != -signal.SIGKILL:
                    return kills, ended
        raise AssertionError("The command makes new changes for ever")

    def fail_each_call(self, *words: str) -> tuple[int, Ended]:
        """Each call of kubectl fails once. Gives their number, and the end of the run that got through."""
        with tempfile.NamedTemporaryFile("r") as seen:
            for _ in range(4):
                ended = self.run("--yes", *words, KUBECTL=f"{KUBECTL}_fails", FAIL_SEEN=seen.name)
                if ended.returncode == 0:
                    break
            return len(seen.readlines()), ended

    @contextlib.contextmanager
    def at_a_terminal(self, *words: str, quiet: bool = False) -> Iterator[Terminal]:
        """Once token and keys are typed."""
        keyboard, screen = pty.openpty()
        with self._started() as environment:
            process = subprocess.Popen([*self._command, *words], env=environment, cwd=self.directory, stdin=screen, stdout=screen, stderr=screen)
            os.close(screen)
            terminal = Terminal(process, keyboard)
            try:
                terminal.until("of the old servers: ")
                terminal.type(self.token)
                for number, key in enumerate(self.keys, 1):
                    terminal.until(f"Unseal key {number} of {len(self.keys)}: ")
                    terminal.type(key)
                yield terminal
            finally:
                process.kill()
                process.wait()
                os.close(keyboard)
                self.heard += terminal.shown
                if not quiet:
                    print(terminal.shown, flush=True)
