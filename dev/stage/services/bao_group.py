"""Real OpenBao servers on loopback, one Raft group, as processes of their own.

    with bao_group.start("2.7.2", directory, servers=3) as group:
        group.call("GET", "sys/health"), group.root_token, group.ca_file

Server n listens with TLS on address(n), under the name "c-<n>.c.ns.svc", and without on plain(n).
For programs that run alone (alone.py): the port is OpenBao's own."""

import json
import os
import pathlib
import signal
import subprocess
import time
import urllib.error
import urllib.request

from dev.stage.services import certificates

CACHE = pathlib.Path(os.environ.get("CLUSTER_CACHE", pathlib.Path.home() / ".cache/cluster"))
NAMESPACE, CLUSTER = "ns", "c"
START_SECONDS = 60

CONFIG = """ui = false
cluster_name = "c"
api_addr = "https://{address}:8200"
cluster_addr = "https://{address}:8201"
listener "tcp" {{
  address = "{address}:8200"
  cluster_address = "{address}:8201"
  tls_cert_file = "{directory}/tls.crt"
  tls_key_file = "{directory}/tls.key"
}}
listener "tcp" {{
  address = "{plain}:8200"
  cluster_address = "{plain}:8201"
  tls_disable = true
  http_read_timeout = "3600s"
}}
seal "static" {{
  current_key = "file://{directory}/seal.key"
  current_key_id = "k1"
}}
storage "raft" {{
  path = "{directory}/data-{number}"
  node_id = "c-{number}"
  performance_multiplier = 1
{join}}}
"""


def program(version):
    return CACHE / f"openbao-{version}" / "bao"


def address(number):
    return f"127.0.2.{10 + number}"


def plain(number):
    return f"127.0.3.{10 + number}"


def names(servers, stateful_set=CLUSTER, at=address):
    """For alone.enter()."""
    return {f"{stateful_set}-{n}.{CLUSTER}.{NAMESPACE}.svc": at(n) for n in range(servers)}


class Group:
    def __init__(self, version, directory, servers, environment):
        self.version, self.directory, self.servers = version, pathlib.Path(directory), servers
        self.environment = environment
        self.processes, self.root_token = {}, ""

    def __enter__(self):
        try:
            self._begin()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for process in self.processes.values():
            process.send_signal(signal.SIGKILL)
            process.wait()

    def _begin(self):
        all_names = [f"DNS:{name}" for name in names(self.servers)]
        all_names += [f"IP:{address(n)}" for n in range(self.servers)]
        self.ca_file, _, _ = certificates.issue(self.directory, ",".join(all_names))
        (self.directory / "seal.key").write_bytes(os.urandom(32))
        self._start(0)
        self._until(501, 0)
        shares = {"recovery_shares": 1, "recovery_threshold": 1}
        status, made = self.call("PUT", "sys/init", shares, timeout=30)
        if status != 200:
            raise RuntimeError(f"sys/init: {status} {made}")
        self.root_token = made["root_token"]
        self._until(200, 0)
        for number in range(1, self.servers):
            self._start(number)
            self._until(429, number)

    def _start(self, number):
        join = "".join(
            f'  retry_join {{\n    leader_api_addr = "https://{address(other)}:8200"\n'
            f'    leader_ca_cert_file = "{self.directory}/ca.crt"\n  }}\n'
            for other in range(self.servers)
            if other != number
        )
        (self.directory / f"data-{number}").mkdir()
        config = self.directory / f"server-{number}.hcl"
        at, without_tls = address(number), plain(number)
        config.write_text(
            CONFIG.format(
                address=at, plain=without_tls, directory=self.directory, number=number, join=join
            )
        )
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.directory), "KUBECONFIG": "/dev/null"}
        environment |= self.environment
        with open(self.directory / f"server-{number}.log", "wb") as log:
            self.processes[number] = subprocess.Popen(
                [program(self.version), "server", f"-config={config}"],
                env=environment,
                stdout=log,
                stderr=subprocess.STDOUT,
            )

    def _until(self, wanted, number):
        end = time.monotonic() + START_SECONDS
        status = 0
        while time.monotonic() < end:
            status, _ = self.call("GET", "sys/health", number=number)
            if status == wanted:
                return
            time.sleep(0.05)
        log = (self.directory / f"server-{number}.log").read_text(errors="replace")
        raise RuntimeError(f"server {number} answers {status}, not {wanted}: {log[-3000:]}")

    def call(self, method, path, body=None, token=None, number=0, timeout=10):
        """(status, decoded answer or None); (0, None) without an answer."""
        request = urllib.request.Request(
            f"http://{plain(number)}:8200/v1/{path}",
            method=method,
            headers={"X-Vault-Token": token or self.root_token},
            data=None if body is None else json.dumps(body).encode(),
        )
        try:
            with urllib.request.urlopen(request, timeout=timeout) as answer:
                return answer.status, _parsed(answer.read())
        except urllib.error.HTTPError as error:
            return error.code, _parsed(error.read())
        except OSError:
            return 0, None

    def write(self, path, body):
        """A call that must succeed."""
        status, answer = self.call("POST", path, body, timeout=60)
        if status // 100 != 2:
            raise RuntimeError(f"{path}: {status} {answer}")
        return answer


def start(version, directory, servers=3, environment=None):
    """`environment`: variables that the servers get besides."""
    return Group(version, directory, servers, environment or {})


def _parsed(data):
    try:
        return json.loads(data)
    except ValueError:
        return None
