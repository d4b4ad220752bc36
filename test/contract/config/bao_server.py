"""A real OpenBao server on loopback, and requests to it."""

import json
import os
import pathlib
import shutil
import signal
import ssl
import subprocess
import tempfile
import time
import urllib.error
import urllib.request

from test.contract.config.server_files import ServerFile

CACHE = pathlib.Path(os.environ.get("CLUSTER_CACHE", pathlib.Path.home() / ".cache/cluster"))


def program(version):
    return CACHE / f"openbao-{version}" / "bao"


class Server:
    """Runs while the `with` block does, with certificates and a seal key of its own."""

    def __init__(self, version, text):
        self.scratch = pathlib.Path(tempfile.mkdtemp(prefix="bao-config-"))
        self.file = ServerFile(text, self.scratch)
        self.version = version
        self._material()

    def _material(self):
        tls = self.scratch / "etc/bao/tls"
        unseal = self.scratch / "etc/bao/unseal"
        tls.mkdir(parents=True, exist_ok=True)
        unseal.mkdir(parents=True, exist_ok=True)
        (unseal / "key").write_bytes(os.urandom(32))
        names = "DNS:localhost,DNS:openbao-cluster-demo.local,IP:127.0.0.1"
        request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2"
        subject = ["-subj", "/CN=localhost", "-addext", "subjectAltName=" + names]
        files = ["-keyout", tls / "tls.key", "-out", tls / "tls.crt"]
        command = ["openssl", *request.split(), *subject, *files]
        subprocess.run(command, check=True, stderr=subprocess.DEVNULL)
        shutil.copy(tls / "tls.crt", tls / "ca.crt")

    def __enter__(self):
        config = self.scratch / "config.hcl"
        config.write_text(self.file.text)
        # No Kubernetes and no cloud: auto-join must find nothing rather than somebody's cluster.
        env = {"PATH": os.environ["PATH"], "HOME": str(self.scratch), "KUBECONFIG": "/dev/null"}
        self._log = open(self.scratch / "log", "wb")
        command = [program(self.version), "server", f"-config={config}"]
        self._process = subprocess.Popen(
            command, env=env, stdout=self._log, stderr=subprocess.STDOUT
        )
        return self

    def __exit__(self, *_):
        if self._process.poll() is None:
            self._process.send_signal(signal.SIGTERM)
            try:
                self._process.wait(20)
            except subprocess.TimeoutExpired:
                self._process.kill()
                self._process.wait()
        self._log.close()
        shutil.rmtree(self.scratch)

    def log(self):
        return (self.scratch / "log").read_text(errors="replace")

    def call(self, method, path, body=None, token=None, port=8200, timeout=20):
        """(status, parsed body); (0, text) without an answer."""
        scheme = "https" if self.file.tls else "http"
        url = f"{scheme}://127.0.0.1:{self.file.ports[port]}/v1/{path}"
        request = urllib.request.Request(
            url,
            method=method,
            headers={"X-Vault-Token": token} if token else {},
            data=None if body is None else json.dumps(body).encode(),
        )
        context = ssl.create_default_context(cafile=self.scratch / "etc/bao/tls/ca.crt")
        try:
            with urllib.request.urlopen(request, timeout=timeout, context=context) as answer:
                return answer.status, _parsed(answer.read())
        except urllib.error.HTTPError as error:
            return error.code, _parsed(error.read())
        except OSError as error:
            return 0, str(error)

    def wait_for(self, wanted, limit=20):
        """The last health status: `wanted`, or what it was when the server died or time was up."""
        status, deadline = 0, time.monotonic() + limit
        while time.monotonic() < deadline and self._process.poll() is None:
            status, _ = self.call("GET", "sys/health", timeout=5)
            if status == wanted:
                break
            time.sleep(0.05)
        return status


def _parsed(data):
    try:
        return json.loads(data)
    except ValueError:
        return data.decode(errors="replace")
