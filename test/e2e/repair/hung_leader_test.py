"""A leader whose audit file hangs is replaced in a real pod, too.

The sandbox has no seccomp profile, no network policy and no cluster DNS, and the pods' checks need all three.
"""

import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import hanging
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class HungLeader(Story):
    def test_audit_file_hangs(self):
        vault = self.cluster().create(3, audit=[hanging.AUDIT_DEVICE]).wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        leader = vault.leader()

        def degraded():
            return vault.condition("Degraded").get("message", "")

        with Writer(vault) as writer:
            until("the first writes", lambda: writer.writes_since(0) > 3)
            began = time.monotonic()
            with hanging.Collector(vault, leader, 0):
                until("another leader", lambda: vault.leader() not in (None, leader), 120, last=vault.describe)
                elected = time.monotonic()
                until("writes to go on", lambda: writer.writes_since(elected))
                self.record(hang_gap_seconds=writer.gap_since(began)[0])
                until("status to name the device", lambda: "audit device log" in degraded(), 120, last=vault.describe)
            vault.wait_condition("Ready", "AsSpecified", seconds=180)
        self.assertEqual(writer.lost(), [])
        self.assertIn("HungLeaderKilled", [event["reason"] for event in vault.events()])


if __name__ == "__main__":
    main()
