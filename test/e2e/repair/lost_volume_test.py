"""Wipe the volume of server 0: it rejoins its peers and never starts a second cluster."""

import time

from dev.stage import node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api, self_init
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class LostVolume(Story):
    def wipe(self, vault):
        """Deletes claim and pod of server 0; its files are gone for certain."""
        claim, pod = vault.claims()["data-vault-0"], vault.pod(0)
        files = node.volume_path(claim)
        self.assertTrue(any(files.iterdir()), "the volume was empty before")
        self.secrets.look()
        api.delete("PersistentVolumeClaim", self.namespace, "data-vault-0")
        api.delete("Pod", self.namespace, "vault-0", grace=0, missing_ok=True)

        def replaced():
            found = vault.claims().get("data-vault-0")
            return found and found["metadata"]["uid"] != claim["metadata"]["uid"]

        until("a new volume for server 0", replaced, 120)
        new = until(
            "the new volume to be bound",
            lambda: vault.claims()["data-vault-0"]["spec"].get("volumeName"),
            60,
        )
        self.assertNotEqual(new, claim["spec"]["volumeName"])
        vault.wait_restarted(pod)

    def check_rejoined(self, vault, identity):
        vault.wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        self.assertEqual(set(vault.cluster_ids().values()), {identity})
        self.assertEqual(vault.read(vault.servers()["vault-0"], "kept"), "yes")
        self.assertEqual(len(vault.leaders()), 1)

    def test_operator_init(self):
        vault = self.cluster().create().wait_running()
        vault.wait_voters(3)
        vault.write(vault.leader_endpoint(), "kept", "yes")
        vault.wait_following()
        identity = vault.cluster_ids()["vault-0"]
        with Writer(vault) as writer:
            began = time.monotonic()
            self.wipe(vault)
            self.check_rejoined(vault, identity)
            back = time.monotonic() - began
            gap, _failed = writer.gap_since(began)
        self.record(seconds_until_rejoined=back, write_gap_seconds=gap)

    def test_self_init(self):
        """The dangerous one: with its block still there, server 0 would found a cluster again."""
        self_init.make_account(self.namespace)
        vault = self.cluster().create(selfInit=self_init.spec(self.namespace)).wait_running()
        vault.wait_voters(3)
        vault.write(vault.leader_endpoint(), "kept", "yes")
        vault.wait_following()
        identity = vault.cluster_ids()["vault-0"]
        self.wipe(vault)
        self.check_rejoined(vault, identity)


if __name__ == "__main__":
    main()
