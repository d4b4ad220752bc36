"""A backup tool restores a namespace under another name: Raft knows the servers by their old ones."""

import subprocess

from dev.sandbox.volumes import CLAIMS
from dev.stage.clients import api, recovering
from dev.stage.clients.cluster import Cluster
from test.live.live_story import LiveStory, main

KEPT = ("name", "labels", "annotations")


class Renamed(LiveStory):
    def copy(self, kind, name, namespace):
        """What a backup tool makes of an object: the same without uid, owner and status."""
        found = api.get(kind, self.vault.namespace, name)
        metadata = {key: found["metadata"][key] for key in KEPT if key in found["metadata"]}
        kept = {key: found[key] for key in ("data", "type", "immutable") if key in found}
        if "spec" in found:
            kept["spec"] = {k: v for k, v in found["spec"].items() if k != "volumeName"}
        made = api.create({"kind": kind, "metadata": {**metadata, "namespace": namespace}, **kept})
        return found["metadata"]["uid"], made["metadata"]["uid"]

    def restore(self, namespace):
        api.create({"kind": "Namespace", "metadata": {"name": namespace}})
        for name in self.vault.claims():
            old, new = self.copy("PersistentVolumeClaim", name, namespace)
            subprocess.run(["cp", "-a", CLAIMS / old, CLAIMS / new], check=True)
        for suffix in ("-unseal-key", "-root-token", "-tls-ca"):
            self.copy("Secret", self.vault.name + suffix, namespace)
        restored = Cluster(namespace, self.vault.name)
        self.addCleanup(restored.change, deletionPolicy="DeleteAll")
        return restored.create(3)

    def test_raft_gets_the_new_names(self):
        self.vault.create(3).wait_running()
        self.vault.wait_voters(3)
        self.vault.write(self.vault.leader_endpoint(), "kept", "yes")
        self.vault.wait_following()
        self.vault.delete()
        self.vault.wait_gone()
        restored = self.restore(f"{self.vault.namespace}-b")

        found = restored.wait_condition("Degraded", "RaftKnowsOldNames", "True", 180)
        self.assertIn(f"POD.vault.{self.vault.namespace}.svc", found["message"])
        self.assertEqual(restored.condition("Available")["status"], "False")

        self.assertIn(f"kubectl baokeeper recover vault -n {restored.namespace}", found["message"])
        recovering.survey(restored)
        recovering.approve(restored)
        recovering.wait_over(restored)
        restored.wait_running()
        restored.wait_voters(3)
        self.assertEqual(restored.read(restored.leader_endpoint(), "kept"), "yes")


if __name__ == "__main__":
    main()
