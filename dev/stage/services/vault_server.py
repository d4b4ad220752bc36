"""One Vault or OpenBao server with Shamir keys as a process on loopback, without Kubernetes and without TLS.

    with Server(vault_program.program(), directory) as vault:
        vault.ask("GET", "sys/mounts")

For programs that run alone (alone.py): each server has an address of its own and the usual port.
"""

import itertools
import os
import subprocess
from pathlib import Path

from dev.stage.clients.openbao import Endpoint
from dev.stage.services.vault_chart import Json
from dev.stage.waiting import until

CONFIG = """api_addr = "http://{host}:8200"
cluster_addr = "https://{host}:8201"
listener "tcp" {{
  address = "{host}:8200"
  tls_disable = true
}}
storage "{storage}" {{
  path = "{directory}/data"
{raft}}}
{more}
"""
_numbers = itertools.count(1)


class Server:
    """`more`: further configuration. `join`: the server whose Raft it joins, in place of being initialised.

    `multiplier`: of Raft's timeouts. Vault's own default is 5.
    """

    def __init__(
        self,
        program: Path,
        directory: str | Path,
        storage: str = "raft",
        more: str = "",
        join: "Server | None" = None,
        multiplier: int = 1,
    ) -> None:
        self.host = f"127.0.4.{next(_numbers)}"
        self.program, self.directory = Path(program), Path(directory) / self.host
        self.address, self.endpoint = f"http://{self.host}:8200", Endpoint(self.host, None, self.host)
        self.storage, self.more, self._join, self._multiplier = storage, more, join, multiplier
        self.token, self.keys, self._process = "", [], None

    def __enter__(self) -> "Server":
        try:
            (self.directory / "data").mkdir(parents=True)
            self.start()
            if self._join:
                self.token, self.keys = self._join.token, self._join.keys
                self.ask("POST", "sys/storage/raft/join", {"leader_api_addr": self._join.address})
            else:
                made = self.ask("PUT", "sys/init", {"secret_shares": 5, "secret_threshold": 3})
                self.token, self.keys = made["root_token"], made["keys_base64"]
            self.unseal()
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *_error: object) -> None:
        self.stop()

    def start(self) -> None:
        """Until it answers; it is sealed then."""
        more = self.more + "\ndisable_mlock = true" * (self.program.name == "vault")
        raft = f'  node_id = "{self.host}"\n  performance_multiplier = {self._multiplier}\n' * (self.storage == "raft")
        config = self.directory / "server.hcl"
        config.write_text(
            CONFIG.format(host=self.host, storage=self.storage, directory=self.directory, raft=raft, more=more)
        )
        with open(self.directory / "log", "ab") as log:
            command = [self.program, "server", f"-config={config}"]
            self._process = subprocess.Popen(
                command, env=self._environment(), cwd=self.directory, stdout=log, stderr=subprocess.STDOUT
            )
        until(f"{self.address} to answer", lambda: self.endpoint.health()[0], 60, last=self.log)

    def stop(self) -> None:
        if self._process:
            self._process.kill()
            self._process.wait()

    def unseal(self) -> None:
        for key in self.keys[:3]:
            self.ask("PUT", "sys/unseal", {"key": key})
        wanted = 429 if self._join else 200
        until(f"{self.address} to serve", lambda: self.endpoint.health()[0] == wanted, 60, last=self.log)

    def restore(self, snapshot: bytes, other: "Server") -> None:
        """Becomes a copy of the server `other`, whose snapshot this is."""
        status = self.endpoint.put_back(snapshot, self.token)
        if status != 204:
            raise AssertionError(f"the restore: {status} {self.log()}")
        until(f"{self.address} to seal itself", lambda: self.endpoint.health()[0] == 503, 60, last=self.log)
        self.token, self.keys = other.token, other.keys
        self.stop()
        self.start()
        self.unseal()

    def ask(self, method: str, path: str, body: Json | None = None) -> Json:
        """A request with the root token that has to succeed."""
        status, answer = self.endpoint.call(method, path, body, self.token, 60)
        if status // 100 != 2:
            raise AssertionError(f"{path}: {status} {answer}")
        return answer

    def shell(self, line: str) -> str:
        """Runs a line as its administrator would type it, and gives what it prints."""
        environment = {**self._environment(), "VAULT_ADDR": self.address, "VAULT_TOKEN": self.token}
        done = subprocess.run(
            ["sh", "-ec", line], env=environment, cwd=self.directory, capture_output=True, text=True, check=False
        )
        if done.returncode:
            raise AssertionError(f"{line}: {done.stdout}{done.stderr}")
        return done.stdout

    def log(self) -> str:
        return (self.directory / "log").read_text(errors="replace")[-3000:]

    def _environment(self) -> dict[str, str]:
        return {"PATH": f"{self.program.parent}:{os.environ['PATH']}", "HOME": str(self.directory)}
