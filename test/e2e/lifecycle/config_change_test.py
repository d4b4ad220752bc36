"""A changed configuration restarts the servers one by one; a client never loses the quorum."""

import threading
import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import CLUSTER_LABEL, is_ready
from dev.stage.clients.watching import Watch
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

# For an answer that is on its way; one that is cut off from the leader stays so for ten seconds.
PATIENCE_SECONDS = 2


class Availability:
    """How few servers were Ready at once, and whether each followed again before the next was taken.

    Ready is not enough: for ten seconds after a restart nothing may be replicated to a server, and
    whoever takes the next one meanwhile takes the quorum.
    """

    def __init__(self, vault):
        self._vault = vault
        self._ready = {pod["metadata"]["name"]: is_ready(pod) for pod in vault.pods()}
        self.fewest, self.restarts = sum(self._ready.values()), []
        self.taken_too_early, self.proofs = [], 0
        self._target, self._leaving = {}, set()  # restarted server -> index that it has to reach
        self._lock = threading.Lock()
        selector = f"{CLUSTER_LABEL}={vault.name}"
        self.watch = Watch("Pod", vault.namespace, self._seen, selector)

    def _seen(self, change, pod, _at):
        name = pod["metadata"]["name"]
        with self._lock:
            if change == "ADDED":
                self.restarts.append(name)
            self._follow(change, pod)
            self._ready[name] = change != "DELETED" and is_ready(pod)
            self.fewest = min(self.fewest, sum(self._ready.values()))


    def _follow(self, change, pod):
        name, uid = pod["metadata"]["name"], pod["metadata"]["uid"]
        if is_ready(pod) and name in self.restarts and name not in self._target:
            self._target[name] = max(self._applied().values())
        if change != "DELETED" and "deletionTimestamp" in pod["metadata"]:
            if uid not in self._leaving:
                self._leaving.add(uid)
                self._check_others(name)

    def _check_others(self, leaving):
        """Every server that was restarted before follows; the others were never away."""
        end = time.monotonic() + PATIENCE_SECONDS
        while True:
            applied = self._applied()
            behind = [
                name
                for name in set(self.restarts) - {leaving}
                if applied.get(name, 0) < self._target.get(name, float("inf"))
            ]
            if not behind:
                self.proofs += 1
                return
            if time.monotonic() > end:
                self.taken_too_early.append(f"{leaving} was taken while {behind} did not follow")
                return

    def _applied(self):
        """Server -> the last entry of the log that it has applied; 0 where it gives no answer."""
        answers = {
            name: server.call("GET", "sys/leader", timeout=1)[1]
            for name, server in self._vault.servers().items()
        }
        return {name: (said or {}).get("raft_applied_index", 0) for name, said in answers.items()}


class ConfigChange(Story):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster().create(service={"type": "ClusterIP"}).wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()

    def restart_by(self, name, **change):
        vault = self.vault
        self.secrets.look()
        before = vault.identities()
        availability = Availability(vault)
        with availability.watch, Writer(vault) as writer, Writer(vault, "-public") as public:
            began = time.monotonic()
            vault.change(**change)
            self.wait_restarted(before)
            vault.wait_running()
            vault.wait_following()
            took = time.monotonic() - began
            gap, failed = writer.gap_since(began)
            public_gap, public_failed = public.gap_since(began)
        self.record(
            **{
                f"{name}_seconds": took,
                f"{name}_write_gap_seconds": gap,
                f"{name}_failed_writes": failed,
                f"{name}_write_gap_seconds_at_public": public_gap,
                f"{name}_failed_writes_at_public": public_failed,
            }
        )
        self.assertIsNone(availability.watch.broken)
        self.assertGreaterEqual(availability.fewest, 2, "two servers were away at once")
        self.assertEqual(availability.taken_too_early, [], "the quorum was at risk")
        self.assertEqual(availability.proofs, 3)
        self.assertEqual(sorted(availability.restarts), ["vault-0", "vault-1", "vault-2"])
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)

    def wait_restarted(self, before):
        def all_new():
            now = self.vault.identities()
            return len(now) == 3 and all(now[name][0] != uid for name, (uid, _) in before.items())

        until("every server to have restarted", all_new, 300, 0.25, last=self.vault.describe)

    def test_configuration(self):
        self.restart_by("configuration", configuration={"logLevel": "debug"})
        for pod in self.vault.pods():
            self.assertIn("debug", api.pod_log(self.namespace, pod["metadata"]["name"]).lower())

    def test_restart_on_request(self):
        self.restart_by("restart", maintenance={"restartAt": "2026-01-02T03:04:05Z"})


if __name__ == "__main__":
    main()
