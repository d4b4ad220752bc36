"""A cluster is deleted and applied again: after an upgrade, and before it was initialized."""

from dev.stage.clients import api, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

SELF_INIT = {"enabled": True, "oidc": {"enabled": True}}


class Return(LiveStory):
    def delete_cluster(self):
        self.vault.delete()
        self.vault.wait_gone()
        until("the pods to end", lambda: not self.vault.pods(), 120)

    def accept_loss(self):
        message = self.vault.wait_condition("Degraded", "DataLost", "True", 180)["message"]
        name = "openbao.org/acknowledge-data-loss"
        patch = {"metadata": {"annotations": {name: message.split(name + "=")[1][:8]}}}
        api.merge("OpenBaoCluster", self.vault.namespace, self.vault.name, patch)

    def test_before_the_initialization(self):
        vault = self.vault
        obstacle = {"name": "vault-root-token", "namespace": vault.namespace}
        api.create({"kind": "Secret", "metadata": obstacle})
        vault.create(3).wait_condition("Degraded", "RootTokenSecretExists", "True", 120)
        vault.change(paused=True, selfInit=SELF_INIT)  # so that the deletion keeps the volumes
        self.delete_cluster()
        api.delete("Secret", vault.namespace, obstacle["name"])

        vault.create(3, selfInit=SELF_INIT)
        self.accept_loss()
        vault.wait_running()

    def test_after_a_failed_self_initialization(self):
        bad = {"name": "bad", "operation": "update", "path": "sys/nothing", "data": {"a": "b"}}
        vault = self.vault.create(3, selfInit={**SELF_INIT, "requests": [bad]})
        until("a wait for the next try", lambda: "Correct spec" in vault.describe(), 180)
        self.delete_cluster()

        # The server refuses the volume and then hangs (2.6.2), until its liveness probe fails.
        vault.create(3, selfInit=SELF_INIT)
        advice = "delete PersistentVolumeClaim data-vault-0 and pod"
        until("the advice", lambda: advice in vault.describe(), 60, last=vault.describe)
        found = vault.wait_condition("Degraded", "SelfInitFailed", "True", 420)
        self.assertIn(advice, found["message"])
        api.delete("PersistentVolumeClaim", vault.namespace, "data-vault-0")
        api.delete("Pod", vault.namespace, "vault-0")
        self.accept_loss()
        vault.wait_running()

    def test_with_the_manifest_of_before_an_upgrade(self):
        vault = self.vault.create(3).wait_running()
        vault.wait_voters(3)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))
        vault.wait_following()
        vault.change(version=NEWER_VERSION)
        upgrading.wait_at(vault, NEWER_VERSION)
        self.delete_cluster()

        vault.create(3, version=VERSION)
        vault.wait_condition("Degraded", "DowngradeBlocked", "True", 240)
        vault.wait_condition("Available", "AllReplicasReady", "True", 120)
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "yes")

        before = vault.identities()
        vault.change(version=NEWER_VERSION)
        vault.wait_condition("Ready", "AsSpecified", "True", 120)
        self.assertEqual(vault.identities(), before)


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
