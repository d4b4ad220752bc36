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

    def restore(self, namespace, replicas=3):
        api.create({"kind": "Namespace", "metadata": {"name": namespace}})
        for name in self.vault.claims():
            old, new = self.copy("PersistentVolumeClaim", name, namespace)
            subprocess.run(["cp", "-a", CLAIMS / old, CLAIMS / new], check=True)
        for suffix in ("-unseal-key", "-root-token", "-tls-ca"):
            self.copy("Secret", self.vault.name + suffix, namespace)
        restored = Cluster(namespace, self.vault.name)
        self.addCleanup(restored.change, deletionPolicy="DeleteAll")
        return restored.create(replicas)

    def test_raft_gets_the_new_names(self):
        self.vault.create(3).wait_running()
        self.vault.wait_voters(3)
        self.vault.write(self.vault.leader_endpoint(), "kept", "yes")
        self.vault.wait_following()
        self.vault.delete()
        self.vault.wait_gone()
        restored = self.restore(f"{self.vault.namespace}-b")

        found = restored.wait_condition("Degraded", "RaftKnowsOldNames", "True", 180)
        self.assertIn(f"vault.{self.vault.namespace}.svc", found["message"])
        self.assertEqual(restored.condition("Available")["status"], "False")

        self.assertIn("Recover", restored.ways_out("RaftKnowsOldNames"))
        recovering.survey(restored)
        recovering.approve(restored)
        recovering.wait_over(restored)
        restored.wait_running()
        restored.wait_voters(3)
        self.assertEqual(restored.read(restored.leader_endpoint(), "kept"), "yes")

    def test_single_server_takes_its_new_name_and_can_be_joined(self):
        self.vault.create(1).wait_running()
        self.vault.write(self.vault.leader_endpoint(), "kept", "yes")
        self.vault.delete()
        self.vault.wait_gone()
        restored = self.restore(f"{self.vault.namespace}-b", replicas=1)
        restored.wait_running()

        restored.change(replicas=3)
        restored.wait_voters(3)
        restored.kill_pod(restored.pod(0))  # the next leader has to call it by that name
        restored.wait_running_pods(3)
        restored.wait_following()
        self.assertEqual(restored.read(restored.leader_endpoint(), "kept"), "yes")


if __name__ == "__main__":
    main()
