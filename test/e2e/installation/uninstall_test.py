"""Uninstall the operator: the servers go on; a new installation finds everything in order."""

import time

from dev.stage import installation
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.changes import Changes
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

AWAY_SECONDS = 5


class Uninstall(Story):
    def tearDown(self):
        if not installation.is_installed():
            installation.install()
        super().tearDown()

    def test_servers_keep_serving(self):
        vault = self.cluster().create().wait_running()
        vault.wait_voters(3)
        before = vault.identities()
        with Writer(vault) as writer:
            began = time.monotonic()
            self.secrets.look()
            installation.uninstall()
            self.assertIsNotNone(vault.object(), "the cluster went with the operator")
            api.delete("Service", self.namespace, "vault")
            time.sleep(AWAY_SECONDS)
            gap, failed = writer.gap_since(began)
            self.assertGreater(writer.writes_since(time.monotonic() - 2), 0)
        self.assertEqual(vault.identities(), before)
        self.record(write_gap_seconds=gap, failed_writes=failed)

        with Changes(self.namespace) as changes:
            installation.install()
            until(
                "what was lost meanwhile to be back",
                lambda: api.get("Service", self.namespace, "vault"),
                60,
            )
            vault.wait_running()
            time.sleep(3)
            no_ops = changes.no_ops()
        self.assertEqual(no_ops, {})
        self.assertEqual(vault.identities(), before)

    def test_two_operators_hand_over(self):
        installation.install()
        vault = self.cluster().create(1).wait_running()
        first = installation.leader_pod()["metadata"]["name"]
        self.secrets.look()
        began = time.monotonic()
        api.delete("Pod", installation.NAMESPACE, first)

        def other_leads():
            leader = installation.leader_pod()
            return leader and leader["metadata"]["name"] != first

        until("the other operator to lead", other_leads, 60, 0.02)
        self.record(seconds_to_hand_over=time.monotonic() - began)
        api.delete("Service", self.namespace, "vault-active")
        until("it to work", lambda: api.get("Service", self.namespace, "vault-active"), 60)
        installation.wait_ready()
        vault.wait_running()


if __name__ == "__main__":
    main()
