"""A real etcd and kube-apiserver on loopback, without a node, and what a user says to them.

Whoever is impersonated gets Kubernetes' own groups as with `kubectl --as`: a ServiceAccount those of
its namespace, a person the ones that are given.
"""

import http.client
import json
import os
import signal
import socket
import ssl
import subprocess
import tempfile
import time
from pathlib import Path

CACHE = Path(os.environ.get("CLUSTER_CACHE", Path.home() / ".cache/cluster"))
KUBERNETES = os.environ.get("CLUSTER_KUBERNETES", "1.34")
PROGRAMS = CACHE if KUBERNETES == "1.34" else CACHE / f"kube-{KUBERNETES}"
API_SERVER, KUBECTL = PROGRAMS / "kube-apiserver", PROGRAMS / "kubectl"
ETCD = Path("/usr/bin/etcd")
ENDS_WITH_US = ["setpriv", "--pdeathsig", "KILL"]
READY_SECONDS = 300
IDLE_SECONDS = 30  # after 90 the server closes a connection
ADMINISTRATORS = "system:masters"
PATCHES = {"merge": "application/merge-patch+json", "json": "application/json-patch+json", "apply": "application/apply-patch+yaml"}


def missing():
    """What this machine lacks, in a sentence; or nothing."""
    for program, maker in ((API_SERVER, "dev/cluster/build kube"), (ETCD, "dev/setup")):
        if not program.exists():
            return f"{program} is not there: run {maker}"
    return ""


def free_port():
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        return taken.getsockname()[1]


class Answer:
    """Of one request: the status, the object or refusal, and the warnings that kubectl would print."""

    def __init__(self, response):
        self.status = response.status
        text = response.read()
        self.body = json.loads(text) if text[:1] == b"{" else {}
        self.warnings = " ".join(response.headers.get_all("Warning") or [])

    @property
    def message(self):
        return "" if self.status < 300 else self.body.get("message", "")


class ApiServer:
    """Runs inside `with`."""

    def __init__(self):
        self.directory = tempfile.TemporaryDirectory(prefix="baokeeper-admission-")
        self.processes = []
        self.port = free_port()
        self.connection = None
        self.used = 0.0

    def start(self, name, command):
        with open(self.file(f"{name}.log"), "w") as log:
            self.processes.append(subprocess.Popen([*ENDS_WITH_US, *command], stdout=log, stderr=log, cwd=self.directory.name))

    def file(self, name):
        return Path(self.directory.name, name)

    def __enter__(self):
        try:
            self.start_both()
        except BaseException:
            self.__exit__()
            raise
        return self

    def start_both(self):
        store, peers = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        self.start(
            "etcd",
            [ETCD, "--data-dir=etcd", "--unsafe-no-fsync", f"--listen-client-urls={store}", f"--advertise-client-urls={store}"]
            + [f"--listen-peer-urls={peers}"],
        )
        subprocess.run(["openssl", "genrsa", "-out", self.file("accounts.key"), "2048"], check=True, capture_output=True)
        self.file("tokens.csv").write_text(f"admin-token,admin,admin,{ADMINISTRATORS}\n")
        self.start(
            "kube-apiserver",
            [API_SERVER, f"--etcd-servers={store}", "--bind-address=127.0.0.1", f"--secure-port={self.port}"]
            + ["--cert-dir=pki", "--token-auth-file=tokens.csv", "--authorization-mode=RBAC"]
            + ["--service-account-issuer=https://kubernetes.default.svc.cluster.local"]
            + ["--service-account-key-file=accounts.key", "--service-account-signing-key-file=accounts.key"]
            + ["--service-cluster-ip-range=10.96.0.0/16", "--disable-admission-plugins=ServiceAccount"],
        )
        deadline = time.monotonic() + READY_SECONDS
        while not self.is_ready():
            if time.monotonic() > deadline or any(process.poll() is not None for process in self.processes):
                raise RuntimeError("kube-apiserver is not ready:\n" + self.file("kube-apiserver.log").read_text()[-2000:])
            time.sleep(0.2)
        cluster = {"server": f"https://127.0.0.1:{self.port}", "certificate-authority": str(self.file("pki/apiserver.crt"))}
        named = {
            "clusters": [{"name": "c", "cluster": cluster}],
            "users": [{"name": "u", "user": {"token": "admin-token"}}],
            "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
        }
        self.file("kubeconfig").write_text(json.dumps({"apiVersion": "v1", "kind": "Config", "current-context": "x", **named}))

    def is_ready(self):
        try:
            return self.call("GET", "/readyz").status == 200
        except (OSError, http.client.HTTPException):
            self.connection = None
            return False

    def __exit__(self, *_):
        if self.connection:
            self.connection.close()
        for process in reversed(self.processes):
            process.send_signal(signal.SIGKILL)
            process.wait()
        self.directory.cleanup()

    def call(self, method, path, body=None, kind="application/json", user=None, groups=(), token="admin-token"):
        """As `user`, or as whoever has `token`: by default an administrator."""
        if self.connection and time.monotonic() - self.used > IDLE_SECONDS:
            self.connection.close()
            self.connection = None
        if self.connection is None:
            context = ssl.create_default_context(cafile=self.file("pki/apiserver.crt"))
            self.connection = http.client.HTTPSConnection("127.0.0.1", self.port, context=context, timeout=60)
        self.connection.putrequest(method, path)
        text = json.dumps(body).encode() if body is not None else b""
        headers = [("Authorization", f"Bearer {token}"), ("Content-Type", kind), ("Content-Length", str(len(text)))]
        if user:
            headers += [("Impersonate-User", user)] + [("Impersonate-Group", group) for group in groups]
        for name, value in headers:
            self.connection.putheader(name, value)
        self.connection.endheaders(text)
        answer = Answer(self.connection.getresponse())
        self.used = time.monotonic()
        return answer

    def must(self, *arguments, **named):
        answer = self.call(*arguments, **named)
        if answer.status >= 300:
            raise AssertionError(f"{arguments[0]} {arguments[1]}: {answer.status} {answer.message}")
        return answer.body

    def kubectl(self, *arguments, stdin=None):
        """One call of the real program: exit code, and all that it says."""
        command = [KUBECTL, f"--kubeconfig={self.file('kubeconfig')}", *arguments]
        done = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False, timeout=120)
        return done.returncode, done.stdout + done.stderr
