"""The base of live tests about OpenBaoConfigurations: the tests of a class take turns on one cluster.

A server needs longer to start than a test to run. So each test has a configuration of its own, and afterwards its
mounts, policies, identities and Secrets are removed. No test may leave a value of a Secret where people look.
"""

import base64
import contextlib
import sys
import time
import urllib.parse
import uuid
from collections.abc import Callable, Iterator
from typing import Any

from dev.sandbox import world
from dev.stage import installation
from dev.stage.clients import accesses, api, secrecy
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.waiting import until
from dev.stage.witness.story import Witnessed
from test.live import live_story

Json = dict[str, Any]

PATIENCE_SECONDS = 30  # well below the minute after which the operator compares by itself
READER = {"name": "reader", "rules": 'path "secret/*" { capabilities = ["read"] }'}
ADMIN = {"name": "admin", "rules": 'path "*" { capabilities = ["read", "update", "sudo"] }'}
ROOT_CA = {"common_name": "Example Root", "key_type": "ec", "key_bits": 256}
SSH_CA = {"generate_signing_key": True, "key_type": "ed25519"}
REVOCATIONS = "openbao-operator-records/revocations"
# What a test may add to, in the order in which it can be deleted.
_FOLDERS = (
    "identity/mfa/login-enforcement", "identity/mfa/method/totp", "identity/oidc/provider", "identity/oidc/client",
    "identity/oidc/role", "identity/oidc/key", "auth/token/roles", "sys/quotas/rate-limit",
    "identity/oidc/assignment", "identity/group/name", "identity/entity/name", "sys/policies/acl",
)


def write(path: str, data: Json | None = None, **more: Any) -> Json:
    """An item of spec.writes."""
    return {"path": path, **({"data": data} if data else {}), **more}


class SharedCluster(Witnessed):
    version = VERSION
    audit: list[Json] = []
    vault: Cluster
    maxDiff = None

    @classmethod
    def more_spec(cls) -> Json:
        return {"audit": cls.audit} if cls.audit else {}

    @classmethod
    def setUpClass(cls) -> None:
        cls.namespace = cls.namespace or f"live-{uuid.uuid4().hex[:6]}"
        installation.ensure_namespace(cls.namespace)
        cls.vault = Cluster(cls.namespace, "vault")
        more = cls.more_spec()
        cls.vault.create(1, version=cls.version, management={"enabled": True}, deletionPolicy="DeleteAll", **more)
        cls.addClassCleanup(cls.vault.wait_gone)
        cls.addClassCleanup(cls.vault.delete)
        cls.vault.wait_running()
        # The first configuration brings the operator's own mounts and policy, which no test may remove.
        first = accesses.Configuration(cls.vault, "first")
        first.apply(writes=[write("identity/oidc/scope/first", {"description": "Of no test"})])
        first.wait_ready()
        first.remove()

    def setUp(self) -> None:
        self.server, self.token = self.vault.leader_endpoint(), self.vault.token()
        self.configuration = accesses.Configuration(self.vault, f"test-{uuid.uuid4().hex[:6]}")
        self.mounts: list[Json] = []
        self.policies: list[Json] = []
        self.secrecy = secrecy.Watcher(self.namespace)
        self.addCleanup(self._remove_all_but, self._contents(), self._secret_names())
        self.addCleanup(self._check_secrecy)

    # --- the manifest -----------------------------------------------------------------------

    def use(self, *mounts: str) -> None:
        """Declares mounts from now on. PATH=TYPE, or a path that ends with the type."""
        for mount in mounts:
            path, _, kind = mount.partition("=")
            self.mounts.append({"path": path, "type": kind or path.split("/")[-1]})

    def use_ldap(self, *mounts: str) -> None:
        if self.version == NEWER_VERSION:
            self.skipTest("from 2.7, LDAP is a plugin that OpenBao does not bring along")
        self.use(*mounts)

    def apply(self, *writes: Json, **spec: Any) -> None:
        self.configuration.apply(**{"policies": self.policies, "mounts": self.mounts, "writes": list(writes), **spec})

    def declare(self, *writes: Json, reason: str = "", **spec: Any) -> None:
        """Applies the manifest, and waits until it is Ready, or until that condition has `reason`."""
        self.apply(*writes, **spec)
        if reason:
            self.configuration.wait_reason(reason, PATIENCE_SECONDS)
        else:
            self.configuration.wait_ready(PATIENCE_SECONDS)
        self._remember_words()

    def compare(self) -> None:
        """Returns after a whole comparison that began after the call. They go by name, so `zz-last` shows its end."""
        self.configuration.merge(metadata={"annotations": {"example.org/compare": str(time.time_ns())}})
        last = accesses.Configuration(self.vault, "zz-last")
        last.apply(writes=[write("nowhere/at-all")])
        last.wait_reason("MountMissing")
        # An edit may pass a long comparison. A change of status waits for its turn.
        api.must("PATCH", api.path(last.kind, self.namespace, last.name, "status"), {"status": {"conditions": None}}, api.MERGE_PATCH)
        last.wait_reason("MountMissing")
        last.remove()
        self.wait("the revocations that it has begun", lambda: self.reason() != "Revoking")
        self._remember_words()

    @contextlib.contextmanager
    def status_lost(self, **edited: Any) -> Iterator[None]:
        """As when the object comes back from a backup without status, under an operator that remembers nothing."""
        spec = api.at(self.configuration.get(), "spec")
        with world.without_operator():
            self.configuration.merge(metadata={"finalizers": None})
            self.configuration.remove()
            yield
            self.configuration.apply(**{**spec, **edited})
        self.compare()

    # --- what the operator says -------------------------------------------------------------

    def reason(self) -> str | None:
        return accesses.readiness(self.configuration.get()).get("reason")

    def assert_ready(self) -> None:
        self.assertEqual(accesses.readiness(self.configuration.get()).get("status"), "True", self.configuration.describe())

    def assert_state(self, name: str, state: str) -> str:
        """Gives the item's message. Ready has to agree with the state."""
        found = self.configuration.get()
        items = {one["name"]: one for one in api.at(found, "status", "items", default=[])}
        self.assertEqual(api.at(items, name, "state"), state, f"{name}: {self.configuration.describe()}")
        if state not in ("InSync", "Unverified", "LeftBehind", "NotRevocable"):
            self.assertEqual(accesses.readiness(found).get("status"), "False")
        return str(items[name].get("message", ""))

    def events(self, reason: str) -> list[str]:
        about = lambda event: event["regarding"]["name"] == self.configuration.name and event["reason"] == reason
        return [event["note"] for event in api.items("Event", self.namespace) if about(event)]

    def wait(self, what: str, condition: Callable[[], Any], seconds: int = PATIENCE_SECONDS) -> Any:
        return until(what, condition, seconds, 0.1, last=self.configuration.describe)

    def wait_event(self, reason: str, about: str) -> None:
        self.wait(f"Event {reason} about {about}", lambda: any(about in note for note in self.events(reason)))

    # --- OpenBao and Secrets, by hand -------------------------------------------------------

    def call(self, method: str, path: str, body: Json | None = None, token: str | None = None) -> tuple[int, Any]:
        escaped = urllib.parse.quote(path, safe="/?=")
        answer: tuple[int, Any] = self.server.call(method, escaped, body, self.token if token is None else token, timeout=30)
        return answer

    def ask(self, method: str, path: str, body: Json | None = None) -> Any:
        """`data` of the answer. OpenBao has to agree."""
        status, answer = self.call(method, path, body)
        self.assertIn(status, (200, 204), f"{method} {path}: {answer}")
        return api.at(answer, "data")

    def read(self, path: str) -> Any:
        """None where nothing is."""
        status, answer = self.call("GET", path)
        self.assertIn(status, (200, 204, 404), f"GET {path}: {answer}")
        return api.at(answer, "data") if status == 200 else None

    def keys(self, path: str) -> list[str]:
        return list(api.at(self.read(f"{path}?list=true"), "keys") or [])

    def log_in(self, path: str, **body: Any) -> list[str] | None:
        """The token's policies without `default`, or None if the login fails."""
        auth = api.at(self.call("POST", f"auth/{path}", body, token="")[1], "auth")
        return sorted(set(auth["policies"]) - {"default"}) if auth and auth["client_token"] else None

    def token_from(self, path: str, **body: Any) -> str:
        """The login has to succeed."""
        status, answer = self.call("POST", f"auth/{path}", body, token="")
        self.assertEqual(status, 200, answer)
        return str(answer["auth"]["client_token"])

    def works(self, token: str, namespace: str = "") -> bool:
        status, answer = self.call("GET", f"{namespace}auth/token/lookup-self", token=token)
        self.assertIn(status, (200, 403), answer)
        return status == 200

    def raft_index(self) -> int:
        return int(self.call("GET", "sys/leader")[1]["raft_committed_index"])

    def assert_rests(self) -> None:
        """A comparison writes nothing, and the configuration is Ready."""
        before = self.raft_index()
        self.compare()
        self.assert_ready()
        self.assertEqual(self.raft_index(), before, f"a comparison has written: {self.configuration.describe()}")

    def restore(self, snapshot: bytes) -> None:
        """By hand, so that the operator hears nothing of it."""
        self.ask("POST", "cubbyhole/later", {"than": "the snapshot"})
        with world.without_operator():
            self.assertEqual(self.server.put_back(snapshot, self.token), 204)
            self.wait("the snapshot's data to be served", lambda: self.call("GET", "cubbyhole/later")[0] == 404, 120)
        self.compare()

    def settle(self) -> None:
        """After a change that no edit has made: waits for a comparison, and for the deletions and revocations that it begins."""
        self.compare()
        self.configuration.wait_ready(PATIENCE_SECONDS)

    def password(self, secret: str, value: str = "") -> tuple[str, Json]:
        """Puts a password into a Secret. Gives it, and the dataFrom that takes it from there."""
        value = value or uuid.uuid4().hex
        return value, accesses.keep_password(self.namespace, secret, value)

    def secret(self, name: str) -> dict[str, str]:
        """Empty where there is none. Its values count for the check of secrecy, also if it is deleted later."""
        data = api.at(api.get("Secret", self.namespace, name), "data") or {}
        values = {key: base64.b64decode(value).decode() for key, value in data.items()}
        for key, value in values.items():
            self.secrecy.know(f"{name}/{key}/{uuid.uuid4()}", value)
        return values

    # --- the end of a test ------------------------------------------------------------------

    def _remember_words(self) -> None:
        self.secrecy.hear("the status of the configuration", self.configuration.describe())
        # The next operator starts a new log.
        self.secrecy.hear("the log of the operator", installation.log())

    def _check_secrecy(self) -> None:
        self._remember_words()
        self.secrecy.check()

    def _contents(self) -> list[str]:
        mounts = [f"{table}/{path.rstrip('/')}" for table in ("sys/auth", "sys/mounts") for path in self.read(table)]
        return [f"{folder}/{key}" for folder in _FOLDERS for key in self.keys(folder)] + mounts

    def _secret_names(self) -> set[str]:
        return {secret["metadata"]["name"] for secret in api.items("Secret", self.namespace)}

    def _remove_all_but(self, contents: list[str], secrets: set[str]) -> None:
        for found in api.items("OpenBaoConfiguration", self.namespace):
            configuration = accesses.Configuration(self.vault, found["metadata"]["name"])
            configuration.delete()
            # A deletion that waits for a snapshot would keep it for ever.
            with contextlib.suppress(api.Refused):
                configuration.merge(metadata={"finalizers": None})
            configuration.remove()
        self.server = self.vault.leader_endpoint()
        for path in self._contents():
            if path not in contents:
                self.call("DELETE", path)
        notes = self.keys(REVOCATIONS)  # of what cannot be revoked; the next test may use the same paths
        for name in notes:
            self.call("DELETE", f"{REVOCATIONS}/{name}")
        if notes:
            self.vault.touch()
        for name in self._secret_names() - secrets:
            api.delete("Secret", self.namespace, name, missing_ok=True)


def main(**more: Any) -> None:
    """The only argument names a class or one test of it: Class.test."""
    only = [word for word in sys.argv[1:] if word != "--inside"]
    live_story.main(VERSION, NEWER_VERSION, only=only[0] if only else "", **more)
