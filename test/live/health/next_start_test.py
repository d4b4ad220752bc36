"""What would end a server's next start is told while it still runs: a seal that fails, and too little memory."""

import resource
import time

from dev.stage import node
from dev.stage.clients import api, hanging
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.services.key_store import KeyStore
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main


class Seal(LiveStory):
    def create(self, **spec):
        self.keys = KeyStore(self.vault.namespace)
        self.keys.keep(self.keys.token)
        self.vault.create(3, unseal=self.keys.unseal(), **spec).wait_running().wait_voters(3)
        self.vault.wait_following()
        self.before = self.vault.identities()
        self.keys.ask("POST", "auth/token/revoke", {"token": self.keys.token})
        self.revoked = time.monotonic()

    def wait_told(self):
        said = self.vault.wait_condition("Degraded", "SealNotAnswering", seconds=240)
        print(f"  told after {time.monotonic() - self.revoked:.0f} s: {said['message']}", flush=True)
        told = api.dump([self.vault.status(), self.vault.events(), self.vault.pods()])
        self.assertNotIn(self.keys.token, told)

    def renew(self):
        self.keys.keep(self.keys.new_token())
        self.vault.change(runtime={"restartAt": "2027-01-01T00:00:00Z"})
        self.vault.touch()
        for pod in self.vault.pods():
            self.vault.wait_restarted(pod, 300)
        over = lambda: self.vault.condition("Degraded")["status"] == "False"
        until("the report to end", over, last=self.vault.describe)
        self.vault.wait_condition("Ready", "AsSpecified", seconds=180)

    def test_a_revoked_token_is_told_and_no_leader_is_killed(self):
        self.create(version=NEWER_VERSION, audit=[hanging.AUDIT_DEVICE], configuration={"logLevel": "err"})
        self.wait_told()
        with hanging.Collector(self.vault, self.vault.leader(), 0):
            for _ in range(100):  # until the pipe is full
                if self.vault.leader_endpoint().call("GET", "sys/internal/ui/mounts", timeout=2)[0] == 0:
                    break
            said = lambda: "the seal does not answer" in self.vault.condition("Degraded")["message"]
            until("the reason for not killing", said, last=self.vault.describe)
        self.vault.wait_running_pods(3)
        self.assertEqual(self.vault.identities(), self.before)
        self.renew()

    def test_an_edit_right_after_it_restarts_nobody(self):
        self.create()
        self.vault.change(configuration={"logLevel": "debug"})
        self.wait_told()
        self.assertIn("The seal does not answer", self.vault.condition("Restarting")["message"])
        stays("no server to restart", lambda: self.vault.identities() == self.before, 15)
        self.renew()


class Memory(LiveStory):
    def test_a_kill_stays_in_status_with_the_leases(self):
        resources = {"requests": {"memory": "16Mi"}, "limits": {"memory": "2Gi"}}
        self.vault.create(3, resources=resources).wait_running().wait_voters(3)
        name, leader, token = self.vault.leader(), self.vault.leader_endpoint(), self.vault.token()
        for _ in range(200):
            self.assertEqual(leader.call("POST", "auth/token/create", {"ttl": "1h"}, token)[0], 200)
        # Reaching the limit by tokens alone takes minutes.
        pod = api.get("Pod", self.vault.namespace, name)
        resource.prlimit(node.server_process(pod), resource.RLIMIT_DATA, (1 << 20, 1 << 20))
        until("it to end", lambda: leader.call("PUT", "sys/tools/hash", {"input": "A" * 4000000}, token)[0] == 0)
        said = self.vault.wait_condition("Degraded", "ServerRanOutOfMemory", seconds=120)
        self.assertRegex(said["message"], f"{name} was killed .* limit of 2Gi. OpenBao has 20[0-9] leases")
        self.vault.wait_condition("Ready", "AsSpecified", seconds=120)
        self.assertEqual(self.vault.condition("Degraded")["reason"], "ServerRanOutOfMemory")
        self.assertIn("ServerRanOutOfMemory", [event["reason"] for event in self.vault.events()])


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
