"""The sandbox enforces no network policy, and the copy's own pod finds that out before it gets a snapshot."""

import subprocess

from dev.stage.cases.drill_story import DrillStory
from dev.stage.clients import api, backing_up, drilling
from test.live.live_story import main

# What a network plugin does for the copy's policy, as far as the check sees it.
BLOCK = ["ipproto", "tcp", "dport", "8299", "prohibit"]


class Isolation(DrillStory):
    def test_refused_until_the_connection_fails(self):
        self.store.credentials(self.elsewhere)
        self.create(self.elsewhere, isolation={"acceptRisk": False})
        backing_up.ask(self.vault, "open")
        last = drilling.wait_over(self.vault)["last"]
        self.assertEqual(last["reason"], "NetworkPolicyNotEnforced", last)
        self.assertIn("spec.backup.restoreTest.isolation.acceptRisk", last["message"])
        self.assertNotIn("RestoreJobCreated", [event["reason"] for event in api.items("Event", self.elsewhere)])

        subprocess.run(["ip", "rule", "add", *BLOCK], check=True)  # in the sandbox's own network
        self.addCleanup(subprocess.run, ["ip", "rule", "del", *BLOCK], check=True)
        backing_up.ask(self.vault, "blocked")
        last = drilling.wait_over(self.vault, 2)["last"]
        self.assertEqual(last["outcome"], "Passed", last)


if __name__ == "__main__":
    main(store=True)
