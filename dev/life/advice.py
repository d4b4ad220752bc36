"""What the person does when a cluster is Degraded: exactly what its message says, and nothing where it says nothing.

Approvals that give up data are not here. Only the operation that expects one gives it.
"""

import collections
import re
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
        reason, message = site.complaint()
        # A server waits for keys at each of its restarts, with the same words.
        if reason == "SealKeysAwaited" and (pod := re.search(r"exec -it (\S+) .* bao operator unseal", message)):
            self._unseal(site, pod[1], "-migrate" in message)
            return
        attempts = self._attempts[site.name, message]
        if len(attempts) == MOST_ATTEMPTS or (attempts and time.monotonic() - attempts[-1] < AGAIN_SECONDS):
            return
        if mounts := re.findall(r"bao auth disable ([\w-]+)", message):
            for mount in mounts:
                say(f"{primary}: bao auth disable {mount}")
                primary.cluster.service("-active").call("DELETE", f"sys/auth/{mount}", None, self.token)
            site.cluster.touch()  # the manual says that the operator then reads its mounts again
        elif (pod := re.search(r"With two voters .* delete pod (\S+)", message)) and site.spec()["replicas"] == 2:
            site.delete("Pod", pod[1])
        elif "spec.standby.tokenSecretRef" in message:
            site.keep(TOKEN_SECRET, {"token": self.token.encode()})
            site.change(standby={"tokenSecretRef": {"name": TOKEN_SECRET}})
        elif "kubectl baokeeper create-login" in message:
            site.try_plugin("create-login", token=self.token)
        else:
            return
        say(f"{site}: that followed {reason}: {message}")
        attempts.append(time.monotonic())
        self.followed.append(reason)

    def _unseal(self, site: Site, pod: str, migrate: bool) -> None:
        server = site.cluster.servers().get(pod)
        for key in self._recovery_keys if server else []:
            if not (server.call("GET", "sys/seal-status")[1] or {}).get("sealed"):
                return
            status, answer = server.call("PUT", "sys/unseal", {"key": key, "migrate": migrate}, timeout=30)
            say(f"{site}: bao operator unseal in {pod} -> {status} {(answer or {}).get('errors', '')}")
            self.followed.append("SealKeysAwaited")
