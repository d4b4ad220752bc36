"""Create with initialisation by the operator: time, API requests, no-op writes, what was made."""

import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api, audit
from dev.stage.clients.changes import Changes
from dev.stage.clients.cluster import VERSION

# Requests after this much quiet belong to something else.
QUIET_SECONDS = 3
RESOURCES = {"requests": {"cpu": "50m", "memory": "64Mi"}, "limits": {"memory": "512Mi"}}


class Create(Story):
    def test_operator_init(self):
        vault = self.cluster()
        since = audit.mark()
        began = time.monotonic()
        with Changes(self.namespace) as changes:
            vault.create(resources=RESOURCES).wait_running()
            running = time.monotonic() - began
            vault.wait_voters(3)
            voting = time.monotonic() - began
            time.sleep(QUIET_SECONDS)
            found = [r for r in audit.requests(since) if r.namespace in ("", self.namespace)]
            no_ops = changes.no_ops()
        print("\n".join(audit.table(found)))
        self.record(
            seconds_to_running=running,
            seconds_to_three_voters=voting,
            api_requests=len(found),
            writes=len(audit.writes(found)),
            no_op_writes=sum(no_ops.values()),
        )
        self.assertEqual(no_ops, {})
        self.check_status(vault)
        self.check_servers(vault)

    def check_status(self, vault):
        status = vault.status()
        self.assertTrue(status["initialized"])
        self.assertEqual(status["currentVersion"], VERSION)
        self.assertEqual(status["activeLeader"], vault.leader())
        for kind, reason in (
            ("Available", "AllReplicasReady"),
            ("OpenBaoInitialized", "Initialized"),
            ("OpenBaoSealed", "Unsealed"),
            ("OpenBaoLeader", "LeaderFound"),
            ("TLSReady", "Ready"),
        ):
            self.assertEqual(vault.condition(kind).get("reason"), reason, vault.condition(kind))
        self.assertEqual(vault.condition("Degraded").get("status"), "False")
        self.assertIn("Running", [event["reason"] for event in vault.events()])

    def check_servers(self, vault):
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)
        self.assertEqual(len(vault.leaders()), 1)
        # Asked for one recovery share: without it the seal key could never be rotated.
        self.assertGreater(len(vault.secret("-root-token")["data"]), 1)
        for pod in vault.pods():
            self.assertTrue(pod["spec"]["topologySpreadConstraints"])
            self.assertEqual(pod["spec"]["containers"][0]["resources"], RESOURCES)
            self.assertEqual(api.at(pod, "status", "containerStatuses", 0, "restartCount"), 0)


if __name__ == "__main__":
    main()
