"""A client that logs in without end is named before any server is killed, and the printed commands stop it."""

import json
import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api, leases, plugin
from dev.stage.clients.one_secret import Person
from dev.stage.waiting import until

LIMIT = "256Mi"
MOUNT = "auth/apps/"


class LeaseFlood(Story):
    def test_the_client_is_named_before_a_server_is_killed(self):
        vault = self.cluster().create(3, resources={"limits": {"memory": LIMIT}}).wait_running()
        vault.wait_voters(3)
        pods, leader, token = vault.identities(), vault.leader_endpoint(), vault.token()
        pod = vault.pod(0)["spec"]
        self.assertIn({"name": "GOMEMLIMIT", "value": "205MiB"}, pod["containers"][0]["env"])
        self.assertEqual(pod["securityContext"]["fsGroupChangePolicy"], "OnRootMismatch")
        careless, careful = (leases.make_role(leader, token, "apps", role) for role in ("careless", "careful"))
        person = Person(vault, token)

        with leases.Flood(leader, f"{MOUNT}login", careless, connections=4) as flood:
            began = time.monotonic()
            said = until("the client to be named", lambda: leases.warnings(vault).get(("LeasesGrowing", MOUNT)), 300, 0.5,
                         last=lambda: (flood.made, vault.status().get("warnings"), vault.describe()))
            self.record(seconds_until_named=time.monotonic() - began, leases_by_then=flood.made)
            print(f"  {said}", flush=True)
            self.assertEqual(vault.identities(), pods, "a server was killed first")
            self.assertIn("role careless", said)

            asked = time.monotonic()
            shown = person.shell("kubectl baokeeper leases vault -o json")
            self.assertEqual(shown.returncode, 0, shown.stderr)
            census = json.loads(shown.stdout)
            self.assertEqual(census["holders"][0]["role"], "careless")
            commands = census["commands"][0]
            self.assertEqual(person.shell(commands["slow"]).returncode, 0)
            until("the client to be slowed", lambda: flood.refused > 10, 60)
            self.record(seconds_to_count_and_slow=time.monotonic() - asked, leases_at_the_end=flood.made)
            self.assertEqual(leader.call("POST", f"{MOUNT}login", careful)[0], 200, "another role is slowed too")

        self.assertEqual([vault.condition(kind)["status"] for kind in ("Warnings", "Ready", "Degraded")], ["True", "True", "False"])
        self.assertEqual(leases.told(vault, "LeasesGrowing"), 1)
        everything = api.dump([vault.object(), vault.events()]) + shown.stdout + person.calls
        for secret in (token, careless["secret_id"], flood.last["auth"]["client_token"], flood.last["auth"]["accessor"]):
            self.assertNotIn(secret, everything)
        self.assertEqual(person.shell(commands["revoke"]).returncode, 0)
        vault.wait_condition("Warnings", "NoWarnings", "False", 480)
        self.assertEqual(vault.identities(), pods, "a server was killed")


if __name__ == "__main__":
    plugin.build()
    main()
