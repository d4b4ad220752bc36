"""A leader whose disk or audit file hangs is replaced in a real pod, too.

The sandbox has no seccomp profile, no network policy and no cluster DNS, and the pods' checks meet all three.
"""

import functools
import time

from dev.sandbox import volumes
from dev.stage.cases.story import Story, main
from dev.stage.clients import hanging
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

# After so long, the pod kills a leader even if it cannot tell what hangs.
IN_DOUBT_SECONDS = 60


class HungLeader(Story):
    def check_replaced(self, vault, hang, what, words):
        vault.wait_running().wait_voters(3)
        vault.wait_following()
        leader = vault.leader()

        def is_named():
            return words in vault.condition("Degraded").get("message", "")

        with Writer(vault) as writer:
            until("the first writes", lambda: writer.writes_since(0) > 3)
            began = time.monotonic()
            with hang(vault, leader):
                until("another leader", lambda: vault.leader() not in (None, leader), 120, last=vault.describe)
                elected = time.monotonic()
                until("writes to go on", lambda: writer.writes_since(elected))
                gap = writer.gap_since(began)[0]
                self.record(**{f"{what}_gap_seconds": gap})
                until(f"status to say '{words}'", is_named, 120, last=vault.describe)
            vault.wait_condition("Ready", "AsSpecified", seconds=180)
        self.assertEqual(writer.lost(), [])
        self.assertLess(gap, IN_DOUBT_SECONDS)
        self.assertIn("HungLeaderKilled", [event["reason"] for event in vault.events()])

    def test_audit_file_hangs(self):
        vault = self.cluster().create(3, audit=[hanging.AUDIT_DEVICE])
        self.check_replaced(vault, functools.partial(hanging.Collector, bytes_per_second=0), "audit", "audit device log")

    def test_disk_hangs(self):
        if not volumes.can_make_disks():
            self.skipTest("a disk that hangs takes a loop device")
        vault = self.cluster()
        storage_class = self.enterContext(hanging.disks_on_node(vault, 3))
        vault.create(3, storage={"size": "1Gi", "storageClassName": storage_class})
        self.check_replaced(vault, hanging.frozen_disk, "disk", "its data volume")


if __name__ == "__main__":
    main()
