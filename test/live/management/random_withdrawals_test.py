"""Random commits give and withdraw rights, while the operator is killed, status is lost and snapshots are restored.

The judges are logins, and every token that the test has ever got: once the configuration is Ready, none has more than Git
gives, and none that never had more has ended. BAOKEEPER_FAULT_SEED repeats a run, and BAOKEEPER_ROUNDS makes it longer.
"""

import collections
import dataclasses
import os
import random
import tempfile
import time
from pathlib import Path

from dev.sandbox import world
from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.oidc_provider import SigningKey
from test.live.management.shared_cluster import SharedCluster, main, write

SEED = os.environ.get("BAOKEEPER_FAULT_SEED") or str(time.time_ns() % 10**9)
ROUNDS = int(os.environ.get("BAOKEEPER_ROUNDS", "20"))
POLICIES = ["a", "b", "c"]
ROLES = [f"auth/{folder}/{name}" for folder in ("userpass/users", "approle/role", "jwt/role", "token/roles") for name in ("ci", "ci-2")]
JWT_ROLE = {"role_type": "jwt", "user_claim": "sub", "bound_audiences": ["openbao"]}


@dataclasses.dataclass
class Seen:
    role: str
    token: str
    policies: set[str]
    may_end: bool = False  # its role has lost something since, or a restore may have taken it


class RandomWithdrawals(SharedCluster):
    def setUp(self):
        super().setUp()
        print(f"\nseed={SEED}", flush=True)
        self.random = random.Random(f"{SEED} {self.id()}")
        self.key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.use("auth/userpass", "auth/approle", "auth/jwt")
        self.policies = [{"name": name, "rules": f'path "{name}/*" {{ capabilities = ["read"] }}'} for name in POLICIES]
        self.word, self.source = self.password("people")
        self.git = {role: self.some_policies() for role in ROLES}
        self.seen, self.secret_ids, self.snapshots, self.counts = [], {}, [], collections.Counter()

    def some_policies(self):
        return set(self.random.sample(POLICIES, self.random.randint(1, len(POLICIES))))

    def writes(self):
        def item(role, policies):
            data = {"allowed_policies" if "/token/" in role else "token_policies": sorted(policies), **(JWT_ROLE if "/jwt/" in role else {})}
            return write(role, data, **({"dataFrom": self.source} if "/users/" in role else {}))

        return [write("auth/jwt/config", {"jwt_validation_pubkeys": [self.key.public_pem()]}), *(item(*one) for one in self.git.items())]

    def try_login(self, role):
        """The token that it gives, if any."""
        mount, name = role.split("/")[1], role.split("/")[-1]
        if mount == "approle" and self.read(role):
            self.secret_ids[role] = {"role_id": self.read(f"{role}/role-id")["role_id"], "secret_id": self.ask("POST", f"{role}/secret-id", {})["secret_id"]}
        path, body, token = {
            "userpass": (f"login/{name}", {"password": self.word}, ""),
            "approle": ("login", self.secret_ids.get(role, {}), ""),
            "jwt": ("login", {"role": name, "jwt": self.key.token(sub="job", aud="openbao")}, ""),
            "token": (f"create/{name}", {}, None),
        }[mount]
        auth = api.at(self.call("POST", f"auth/{mount}/{path}", body, token)[1], "auth")
        if auth:
            self.seen.append(Seen(role, auth["client_token"], set(auth["policies"]) - {"default"}))
        return self.seen[-1] if auth else None

    def commit(self):
        for role in self.random.sample(ROLES, 3):
            before = self.git.pop(role, set())
            if not before or self.random.random() < 0.75:
                self.git[role] = self.some_policies()
            self.note_loss(role, before)

    def note_loss(self, role, before):
        for one in self.seen:
            # OpenBao shows of a user's lease only when it began.
            lost = before if "/users/" in role else one.policies
            one.may_end |= one.role == role and not lost <= self.git.get(role, set())

    def widen_by_hand(self):
        role = self.random.choice([one for one in self.git if "/token/" not in one] or [""])
        if role:
            with world.without_operator():
                self.ask("POST", role, {"token_policies": POLICIES, **(JWT_ROLE if "/jwt/" in role else {})})
                self.try_login(role)
            self.note_loss(role, set(POLICIES))

    def disturb(self):
        what = self.random.choice(["kill", "kill", "kill twice", "lose status", "snapshot", "restore", "nothing"])
        self.counts[what] += 1
        for _ in range(what.count("kill") + what.count("twice")):
            # In the middle of the comparison, of the revocation, or of a deletion after its ten seconds.
            moment = time.monotonic() + self.random.choice([0, 0, 0.3, 10]) + self.random.random() * 0.3
            while time.monotonic() < moment:
                late = self.try_login(self.random.choice(ROLES)) if moment - time.monotonic() < 0.5 else None
                if late:
                    late.may_end = True
                self.configuration.get()
            world.kill_operator()
        if what == "lose status":
            with self.status_lost():
                pass
        if what == "snapshot" or not self.snapshots:
            self.snapshots.append(self.server.snapshot(self.token))
        if what == "restore":
            self.restore(self.random.choice(self.snapshots))
            for one in self.seen:
                one.may_end = True

    def judge(self, where):
        for one in self.seen:
            works = self.works(one.token)
            self.counts["tokens at work" if works else "tokens ended"] += 1
            self.assertFalse(works and not one.policies <= self.git.get(one.role, set()), f"{where}: a token of {one.role} keeps {one.policies}")
            self.assertTrue(works or one.may_end, f"{where}: a token of {one.role} with {one.policies} has ended without a reason")
        for role in ROLES:
            got = self.try_login(role)
            self.assertEqual(got and got.policies, self.git.get(role), f"{where}: the login of {role}")
        self.assertEqual(self.reason(), "InSync", where)

    def test_no_token_has_more_than_git_gives(self):
        self.declare(*self.writes())
        self.judge(f"seed={SEED}, at first")
        for number in range(ROUNDS):
            if self.random.random() < 0.3:
                self.widen_by_hand()
            self.commit()
            self.apply(*self.writes())
            self.disturb()
            self.settle()
            self.judge(f"seed={SEED}, round {number}")
        print(dict(self.counts), flush=True)
        self.assertGreater(min(self.counts["tokens ended"], self.counts["tokens at work"]), ROUNDS)


class OnTheNewerVersion(RandomWithdrawals):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
