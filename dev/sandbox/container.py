"""One container: processes below bubblewrap, with nothing to see but their image and volumes."""

import json
import os
import signal
import subprocess
from pathlib import Path

from . import API_ADDRESS, API_PORT, THRIFTY
from .space import is_root

LOG_TAIL_BYTES = 2048  # of a message made from the log
ANY_USER = 65532
UNITS = {"Ki": 2**10, "Mi": 2**20, "Gi": 2**30}
OUT_OF_MEMORY = b"out of memory", b"cannot allocate memory"


def _memory_limit(spec):
    """In bytes; 0 where the container has none."""
    text = spec.get("resources", {}).get("limits", {}).get("memory", "0")
    return int(text[:-2]) * UNITS[text[-2:]] if text[-2:] in UNITS else int(text)


class Container:
    """From its start until it has ended."""

    def __init__(self, spec, user, root, mounts, attachment, environment, log, message):
        """`user`: (uid, gid); `root`: of images.root_of; `mounts`: (path here, path there, writable)."""
        self._message, self._log, self._fallback = (
            message,
            log,
            spec.get("terminationMessagePolicy") == "FallbackToLogsOnError",
        )
        self._environment = {
            "PATH": "/bin:/usr/bin",
            "HOME": "/",
            "KUBERNETES_SERVICE_HOST": API_ADDRESS,
            "KUBERNETES_SERVICE_PORT": str(API_PORT),
            **({"GOMAXPROCS": "1", "GOGC": "400"} if THRIFTY else {}),
            **environment,
        }
        message.write_bytes(b"")
        message.chmod(0o666)
        command = [*attachment.enter(), "bwrap", *_rights(*user), "--tmpfs", "/", *root]
        command += ["--dev", "/dev", "--proc", "/proc", "--dir", "/tmp", "--dir", "/etc"]
        command += ["--bind", message, "/dev/termination-log"]
        for here, there, writable in mounts:
            command += ["--bind" if writable else "--ro-bind", here, there]
        if spec.get("securityContext", {}).get("readOnlyRootFilesystem"):
            command += ["--remount-ro", "/"]
        command += ["--chdir", "/", "--clearenv"]
        for name, value in self._environment.items():
            command += ["--setenv", name, value]
        told, tells = os.pipe()
        command += ["--json-status-fd", str(tells), "--"]
        command += [*spec.get("command", []), *spec.get("args", [])]
        # Nobody is killed for a limit here: it cannot get more, and ends by itself.
        self._limit = _memory_limit(spec)
        if self._limit:
            command = ["prlimit", f"--data={self._limit}", "--", *command]
        with open(log, "ab") as words:
            self._began = words.tell()
            self._process = subprocess.Popen(
                [str(part) for part in command],
                stdin=subprocess.DEVNULL,
                stdout=words,
                stderr=subprocess.STDOUT,
                pass_fds=[tells],
                start_new_session=True,  # Ctrl-C at the terminal is not for it
            )
        os.close(tells)
        self._status = os.fdopen(told)  # open until the end: bubblewrap writes there once more
        first = self._status.readline()
        self.pid = json.loads(first)["child-pid"] if first else None

    def exit_code(self):
        """None while it runs."""
        code = self._process.poll()
        return 128 - code if code is not None and code < 0 else code

    def has_begun(self) -> bool:
        """Whether bubblewrap has made way for its command. A runtime runs no probe before that."""
        try:
            return Path(f"/proc/{self.pid}/comm").read_text() != "bwrap\n"
        except OSError:
            return False

    def signal(self, number):
        if self.pid and self._process.poll() is None:
            try:
                os.kill(self.pid, number)
            except ProcessLookupError:
                pass

    def close(self):
        """Kills what still runs."""
        self.signal(signal.SIGKILL)
        self._process.wait()
        self._status.close()

    def message(self):
        """What it left to say."""
        said = self._message.read_bytes()
        if not said and self._fallback and self.exit_code():
            said = self._log.read_bytes()[-LOG_TAIL_BYTES:]
        return said.decode(errors="replace")

    def end_reason(self):
        """As Kubernetes calls its end."""
        if not self.exit_code():
            return "Completed"
        said = self._log.read_bytes()[self._began :] if self._limit else b""
        # One that gets no memory for its first page says nothing.
        silent = self._limit and self.exit_code() == 128 + signal.SIGSEGV
        return "OOMKilled" if silent or any(w in said for w in OUT_OF_MEMORY) else "Error"

    def leave_entry(self, path):
        """Writes how another process runs a command inside: for dev/stage/clients/kubectl."""
        path.parent.mkdir(exist_ok=True)
        path.write_text(json.dumps({"enter": self._enter(), "environment": self._environment}))

    def _enter(self):
        """With --root, because the namespace's own root is another one where we run in a chroot."""
        rights = [] if is_root() else ["--user", "--preserve-credentials"]
        return [
            "nsenter",
            "--target",
            str(self.pid),
            "--mount",
            "--root",
            "--net",
            "--pid",
            *rights,
            "--",
        ]

    def execute(self, command):
        """Starts a command inside, as a probe is."""
        return subprocess.Popen(
            [*self._enter(), *command],
            env=self._environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,  # Linux shares the CPU out by session: a busy operator must not make a probe late
        )


def _rights(uid, gid):
    kinds = ["--unshare-pid", "--unshare-ipc", "--unshare-uts", "--as-pid-1"]
    if is_root():
        return [*kinds, "--cap-drop", "ALL"]  # a user namespace may be forbidden to root
    return ["--unshare-user", "--uid", str(uid), "--gid", str(gid), *kinds]
