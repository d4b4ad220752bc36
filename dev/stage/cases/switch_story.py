"""A release of OpenBao's chart switches by `kubectl baokeeper move`: in the sandbox, or on a node."""

import base64
import contextlib
import socket
import time
import unittest
from collections.abc import Iterator

from dev.stage.clients import api, move_command, secrecy
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.move_command import QUESTION, Mover
from dev.stage.clients.openbao import Endpoint
from dev.stage.clients.writer import Writer
from dev.stage.services.old_cluster import THRESHOLD, TLS_SECRET, OldCluster
from dev.stage.services.openbao_chart import RELEASE
from dev.stage.waiting import until

ISSUER = "https://issuer.example.com"
WRITE_SECONDS = 0.1
LAST_QUESTION = "Let the old servers go?"


def wrong_key(key: str) -> str:
    """A share as long as `key` and with its number, so that only the whole shows that it is wrong."""
    share = base64.b64decode(key)
    return base64.b64encode(bytes([share[0] ^ 1]) + share[1:]).decode()


class ByName(Endpoint):
    """A Service of the old release as a client has it who looks its name up for each connection, and trusts the old CA."""

    def __init__(self, old: OldCluster, suffix: str) -> None:
        first = old.service(suffix)
        super().__init__(first.address, old.ca(), first.server_name)
        self._namespace = old.namespace
        self._name = next(one["metadata"]["name"] for one in api.items("Service", old.namespace) if one["spec"].get("clusterIP") == first.address)

    def open(self, timeout: float) -> socket.socket:
        spec = api.get("Service", self._namespace, self._name)["spec"]
        if "externalName" in spec:
            name, namespace = spec["externalName"].split(".")[:2]
            spec = api.get("Service", namespace, name)["spec"]
        self.address = spec["clusterIP"]
        opened: socket.socket = super().open(timeout)
        return opened


class UnchangedWriter(Writer):
    def __init__(self, old: OldCluster, suffix: str) -> None:
        super().__init__(old, suffix, WRITE_SECONDS)
        self._endpoint = ByName(old, suffix)


class SwitchStory(unittest.TestCase):
    """Whoever plays it has the new cluster, which is not made yet."""

    vault: Cluster
    secrets: secrecy.Watcher

    def begin(self, old: OldCluster) -> Mover:
        """Gives `old`, which runs, some data. Gives its administrator."""
        self.old = old
        self.assertTrue(old.write(old.leader_endpoint(), "before", "yes"))
        self.ask_old("PUT", "identity/oidc/config", {"issuer": ISSUER})
        keys = old.shares[:THRESHOLD] if old.seal == "shamir" else []
        self.mover = Mover(RELEASE, old.namespace, old.token(), keys, f"--name={self.vault.name}", f"--into={self.vault.namespace}")
        self.vault.sign_in(old.token())
        self.before = self.objects()
        return self.mover

    def ask_old(self, method: str, path: str, body: object = None) -> object:
        status, answer = self.old.leader_endpoint().call(method, path, body, self.old.token())
        self.assertIn(status, (200, 204), f"{path}: {answer}")
        return answer

    def objects(self) -> dict[str, object]:
        """But for the copies of certificate and seal key that the new cluster needs, which stay after --back."""
        found = move_command.objects(self.old.namespace, self.vault.namespace)
        for name in (TLS_SECRET, "old-key"):
            found.pop(f"Secret {self.vault.namespace}/{name}", None)
        return found

    def weak_token(self) -> str:
        """It may read everything, and change nothing."""
        self.ask_old("PUT", "sys/policies/acl/reader", {"policy": 'path "*" { capabilities = ["read", "list", "sudo"] }'})
        return str(api.at(self.ask_old("PUT", "auth/token/create", {"policies": ["reader"]}), "auth", "client_token"))

    def ends(self, code: int, *words: str) -> str:
        ended = self.mover.run(*words)
        self.assertEqual(ended.returncode, code, ended.stdout)
        return ended.stdout

    def go_back_killed_after_each_change(self) -> None:
        """Its last change deletes the record. The pod that it would delete next ends by itself, but only after a day."""
        kills, ended = self.mover.kill_after_each_change("--back")
        self.assertGreater(kills, 5)
        self.assertIn("No move has begun here", ended.stdout)
        api.delete("Pod", self.old.namespace, f"{RELEASE}-mover", missing_ok=True)

    @contextlib.contextmanager
    def writing(self, suffix: str = "") -> Iterator[Writer]:
        """A client at the old address. No write that it was told had succeeded is lost at the end."""
        with UnchangedWriter(self.old, suffix) as writer:
            until("the first writes", lambda: writer.succeeded)
            yield writer
        self.assertEqual(writer.lost(), [])

    def switch(self, suffix: str = "") -> float:
        """One command at a terminal, while a client writes. Gives the longest time without service."""
        with self.writing(suffix) as writer, self.mover.at_a_terminal() as terminal:
            began = time.monotonic()
            self.questions = []
            while LAST_QUESTION not in (asked := " ".join(terminal.until(QUESTION).split())):
                self.questions.append(asked)
                self.secrets.look()
                terminal.type("yes")
            self.assertNotIn("CHANGE THIS FIRST", asked)
            now = time.monotonic()
            until("the old address to serve while a new server leads", lambda: writer.writes_since(now) >= 10)
            terminal.type("yes")
            self.assertEqual(terminal.end(), 0)
            now = time.monotonic()
            until("the old address to serve without the old servers", lambda: writer.writes_since(now) >= 10)
            writer.go_to(self.vault)
            gap: float = writer.gap_since(began)[0]
        self.assert_moved()
        return gap

    def assert_moved(self) -> None:
        self.vault.wait_running()
        leader = self.vault.leader_endpoint()
        self.assertEqual(self.vault.read(leader, "before"), "yes")
        self.assertEqual(api.at(leader.call("GET", "identity/oidc/config", token=self.old.token())[1], "data", "issuer"), ISSUER)
        self.assertEqual({name.rpartition("-")[0] for name in self.vault.peers()}, {self.vault.name})
        self.assertEqual(self.old.pods(), [])
        after, stopped = self.objects(), f"StatefulSet {self.old.namespace}/{RELEASE}"
        services = [name for name in self.before if name.startswith(f"Service {self.old.namespace}/") and not name.endswith("-internal")]
        record = f"Secret {self.old.namespace}/sh.helm.release.v1.{RELEASE}.v1"
        self.assertEqual([name for name, was in self.before.items() if after.get(name) != was and name != record], [stopped, *services])
        self.assert_files_change_nothing()
        self.assertEqual([name for name in after if "-interim" in name or "-move-" in name or name.startswith("NetworkPolicy") and name.endswith("-move")], [])
        self.assert_secrecy()

    def assert_files_change_nothing(self) -> None:
        self.assertNotIn("moveFrom", self.vault.object()["spec"])
        for way in ([], ["--server-side"]):
            self.assertEqual(self.mover.kubectl("diff", *way, "-f", f"{self.vault.name}-manifests"), "")

    def assert_as_before(self) -> None:
        """Every object is as it was, and the old servers serve."""
        with contextlib.suppress(AssertionError):  # for the message below
            until("what the move made to be gone", lambda: self.objects() == self.before, 30, 0.2)
        now = self.objects()
        self.assertEqual([name for name in now | self.before if now.get(name) != self.before.get(name)], [])
        wanted = [f"{RELEASE}-{number}" for number in range(self.old.count)]
        names = lambda: sorted(pod["metadata"]["name"] for pod in api.items("Pod", self.old.namespace))
        until("only the old pods to be left", lambda: names() == wanted, 30, 0.2, last=names)
        self.assertEqual(self.old.read(self.old.leader_endpoint(), "before"), "yes")
        self.assertTrue(self.old.write(self.old.leader_endpoint(), "after", "yes"))
        if self.old.count > 1:
            self.old.wait_voters(self.old.count)
        self.assert_secrecy()

    def assert_secrecy(self) -> None:
        """Neither output, nor an argument of kubectl, nor a ConfigMap has the token or a key."""
        values = {"the token": self.old.token()} | {f"key {number}": key for number, key in enumerate(self.old.shares)}
        for what, value in values.items():
            self.secrets.know(what, value)
        self.secrets.hear("the command and its kubectl", self.mover.heard)
        self.secrets.hear("the files for Git", "".join(path.read_text() for path in self.mover.directory.glob("*/*")))
        self.secrets.hear("the old namespace's ConfigMaps", api.dump(api.items("ConfigMap", self.old.namespace)))
        self.secrets.check()
