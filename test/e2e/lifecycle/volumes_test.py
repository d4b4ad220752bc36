"""Volumes are replaced with real PVCs, a real StatefulSet controller and real network policies."""

import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api, plugin, replacing
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class Volumes(Story):
    def serving_cluster(self, **spec):
        vault = self.cluster().create(3, **spec)
        vault.wait_running().wait_voters(3)
        vault.wait_following()
        return vault

    def test_another_class_after_most_was_deleted(self):
        vault = self.serving_cluster(deletionPolicy="DeletePVCs", upgrade={"blueGreen": {"retiredDataHold": "1s"}})
        replacing.delete_nine_tenths(vault, replacing.write_bulk(vault, 60 << 20))
        before = replacing.used_bytes(vault, vault.leader())
        with Writer(vault) as writer:
            began = time.monotonic()
            vault.change(storage={"storageClassName": "fast"})
            replacing.wait_replaced(vault)
            self.record(replaced_seconds=time.monotonic() - began, gap_seconds=writer.gap_since(began)[0])
        self.assertEqual(writer.lost(), [])
        for name, claim in replacing.serving_claims(vault).items():
            self.assertEqual(claim["spec"]["storageClassName"], "fast")
            self.assertLess(replacing.used_bytes(vault, name), before / 3)
        until("the old PVCs to go", lambda: len(vault.claims()) == 3)

    def test_one_server_keeps_its_persistent_volume(self):
        plugin.build()
        vault = self.serving_cluster()
        old = vault.claims()[f"data-{vault.name}-1"]["spec"]["volumeName"]
        self.addCleanup(api.merge, "PersistentVolume", None, old, {"spec": {"persistentVolumeReclaimPolicy": "Delete"}})
        with Writer(vault) as writer:
            ended = plugin.run("replace", vault.name, "1", "-n", vault.namespace, "--wait", "--timeout", "6m")
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        self.assertEqual(writer.lost(), [])
        self.assertNotEqual(vault.claims()[f"data-{vault.name}-1"]["spec"]["volumeName"], old)
        self.assertEqual(api.get("PersistentVolume", None, old)["spec"]["persistentVolumeReclaimPolicy"], "Retain")
        self.assertEqual(vault.peers(), dict.fromkeys(vault.servers(), True))


if __name__ == "__main__":
    main()
