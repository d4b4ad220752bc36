"""What the person does when a cluster is Degraded: what the ways out of its problems say, and nothing else.

Approvals that give up data are not here. Only the operation that expects one gives it.
"""

import collections
import time

from dev.life.site import Site, say

TOKEN_SECRET = "admin"
AGAIN_SECONDS = 45  # status needs a moment to notice
MOST_ATTEMPTS = 3


class Person:
    """Has an administrator's token and the recovery keys, as the manual tells people to keep them."""

    def __init__(self, token: str, recovery_keys: list[str]) -> None:
        self.token, self._recovery_keys = token, recovery_keys
        self._attempts: dict[tuple[str, str], list[float]] = collections.defaultdict(list)
        self.followed: list[str] = []  # the reasons, in this step

    def begin_step(self) -> None:
        self._attempts.clear()
        self.followed = []

    def follow(self, site: Site, primary: Site) -> None:
        for problem in site.problems():
            reason, message = problem["reason"], problem["message"]
            way = problem.get("waysOut", [{}])[0]
            # A server waits for keys at each of its restarts, with the same words.
            if way.get("action") == "EnterKeys":
                self._unseal(site, way["subject"].removeprefix("pod/"), "-migrate" in way.get("value", ""))
                return
            attempts = self._attempts[site.name, message]
            is_too_early = bool(attempts) and time.monotonic() - attempts[-1] < AGAIN_SECONDS
            if len(attempts) < MOST_ATTEMPTS and not is_too_early and self._take(way, reason, site, primary):
                say(f"{site}: that followed {reason}: {message}")
                attempts.append(time.monotonic())
                self.followed.append(reason)
                return

    def _take(self, way: dict[str, str], reason: str, site: Site, primary: Site) -> bool:
        action, subject, value = (way.get(key, "") for key in ("action", "subject", "value"))
        if action == "RunBao" and value.startswith("auth disable "):
            say(f"{primary}: bao {value}")
            mount = value.removeprefix("auth disable ")
            primary.cluster.service("-active").call("DELETE", f"sys/auth/{mount}", None, self.token)
            site.cluster.touch()  # the manual says that the operator then reads its mounts again
        elif action == "Delete" and reason == "StaleCache":
            site.delete("Pod", subject.removeprefix("pod/"))
        elif subject == "spec.standby.tokenSecretRef":
            site.keep(TOKEN_SECRET, {"token": self.token.encode()})
            site.change(standby={"tokenSecretRef": {"name": TOKEN_SECRET}})
        elif action == "CreateLogin":
            site.try_plugin("create-login", token=self.token)
        else:
            return False
        return True

    def _unseal(self, site: Site, pod: str, migrate: bool) -> None:
        server = site.cluster.servers().get(pod)
        for key in self._recovery_keys if server else []:
            if not (server.call("GET", "sys/seal-status")[1] or {}).get("sealed"):
                return
            status, answer = server.call("PUT", "sys/unseal", {"key": key, "migrate": migrate}, timeout=30)
            say(f"{site}: bao operator unseal in {pod} -> {status} {(answer or {}).get('errors', '')}")
            self.followed.append("SealKeysAwaited")
