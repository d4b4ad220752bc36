"""Create with self-initialisation and the OIDC login: no root token, the operator still gets in."""

import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api, audit, self_init
from dev.stage.waiting import until


class SelfInit(Story):
    def test_self_init_with_oidc(self):
        self_init.make_account(self.namespace)
        vault = self.cluster()
        since = audit.mark()
        began = time.monotonic()
        vault.create(selfInit=self_init.spec(self.namespace))
        vault.wait_running()
        self.record(
            seconds_to_running=time.monotonic() - began,
            api_requests=len(
                [r for r in audit.requests(since) if r.namespace in ("", self.namespace)]
            ),
        )
        self.assertTrue(vault.status()["selfInitialized"])
        self.assertIsNone(vault.secret("-root-token"))
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)
        self.check_block_is_gone(vault)

        vault.wait_voters(3)
        active, token = vault.service("-active"), vault.token()
        self.assertTrue(vault.write(active, "a", "1"))
        # The operator's own login works: it was let in to configure autopilot.
        status, answer = active.call("GET", "sys/storage/raft/autopilot/configuration", token=token)
        self.assertEqual(status, 200)
        self.assertEqual(answer["data"]["min_quorum"], 3)
        self.assertEqual(vault.condition("Degraded")["status"], "False")

    def check_block_is_gone(self, vault):
        """Left in the file, the block would make a wiped server 0 start a second cluster."""

        def gone():
            found = api.get("ConfigMap", self.namespace, "vault-config-init")
            return found is None or "initialize" not in str(found.get("data"))

        until("the initialize block to be gone", gone, 60)

    def test_request_that_fails_is_reported_and_started_over(self):
        vault = self.cluster()
        bad = {
            "name": "bad",
            "operation": "update",
            "path": "sys/no-such-thing",
            "data": {"a": "b"},
        }
        init = {"enabled": True, "oidc": {"enabled": True}, "requests": [bad]}
        vault.create(1, selfInit=init)
        found = vault.wait_condition("Degraded", "SelfInitFailed", "True", 120)
        self.assertIn("bad", found["message"])
        first = vault.claims()["data-vault-0"]["metadata"]["uid"]
        vault.change(selfInit=self_init.spec(self.namespace))
        vault.wait_running()
        self.assertNotEqual(vault.claims()["data-vault-0"]["metadata"]["uid"], first)
        self.assertEqual(vault.condition("Degraded")["status"], "False")


if __name__ == "__main__":
    main()
