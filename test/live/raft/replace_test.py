"""Volumes are replaced under real servers while a client writes: docs/operations/volumes.md."""

import os
import signal
import sys
import time

from dev.sandbox import volumes
from dev.stage import node
from dev.stage.clients import api, plugin, replacing
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

MEBIBYTE = 1 << 20


class Replacing(LiveStory):
    def start(self, replicas=3, **spec):
        self.vault.create(replicas, **spec).wait_running()
        self.vault.wait_voters(replicas)
        self.vault.wait_following()

    def replace(self, *words):
        ended = plugin.run("replace", "vault", *words, "-n", self.namespace, "--wait", "--timeout", "8m")
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        return " ".join(ended.stdout.split())

    def reasons(self):
        return [event["reason"] for event in api.items("Event", self.namespace)]

    def report(self, writer, began):
        gap, failed = writer.gap_since(began)
        print(f"\nreplaced in {time.monotonic() - began:.1f} s, longest gap {gap:.2f} s, {failed} writes failed")

    def compacts(self, **spec):
        self.start(**spec)
        count = replacing.write_bulk(self.vault, 100 * MEBIBYTE)
        self.vault.change(storage={"size": "100Mi"})
        self.assertIn("needs a volume of", replacing.wait_ended(self.vault)["message"])
        self.assertEqual(len(self.vault.claims()), 3)

        replacing.delete_nine_tenths(self.vault, count)
        self.assertGreater(replacing.used_bytes(self.vault, self.vault.leader()), 190 * MEBIBYTE)
        # A server that replayed the log would fill these.
        api.merge("Namespace", None, self.namespace, {"metadata": {"annotations": {volumes.SIZE_ANNOTATION: "100m"}}})
        with Writer(self.vault) as writer:
            began = time.monotonic()
            self.replace()
            self.report(writer, began)
        self.assertEqual(writer.lost(), [])
        self.assertIn("LogFilled", self.reasons())
        for name, server in self.vault.servers().items():
            self.assertLess(replacing.used_bytes(self.vault, name), 40 * MEBIBYTE)
            self.assertEqual(len(self.vault.read(server, "bulk-10")), replacing.VALUE_BYTES)


class AllVolumes(Replacing):
    def test_smaller_and_compact(self):
        self.compacts()

    def test_smaller_and_compact_where_a_timer_drops_the_log(self):
        self.compacts(version=NEWER_VERSION, configuration={"raft": {"snapshotInterval": "10s"}})

    def test_another_class_without_a_role_for_jobs(self):
        manifest = {"metadata": {"annotations": {"openbao.org/create-login": "false"}}}
        self.vault.create(1)
        api.merge("OpenBaoCluster", self.namespace, "vault", manifest)
        self.vault.wait_running()
        with Writer(self.vault) as writer:
            began = time.monotonic()
            self.vault.change(storage={"storageClassName": "fast"})
            replacing.wait_replaced(self.vault)
            self.report(writer, began)
        self.assertEqual(writer.lost(), [])
        self.assertEqual([claim["spec"]["storageClassName"] for claim in replacing.serving_claims(self.vault).values()], ["fast"])
        self.assertIn("data-vault-0", self.vault.claims())
        self.assertEqual(api.items("Job", self.namespace), [])

    def test_with_a_server_that_hangs(self):
        self.start()
        hung = next(name for name in self.vault.servers() if name != self.vault.leader())
        os.kill(node.server_process(api.get("Pod", self.namespace, hung)), signal.SIGSTOP)
        with Writer(self.vault) as writer:
            began = time.monotonic()
            self.replace()
            self.report(writer, began)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(sorted(self.vault.peers()), sorted(self.vault.servers()))
        self.assertNotIn("BlueGreenJobFailed", self.reasons())


class OneVolume(Replacing):
    def replaces_the_leader(self, version):
        self.start(version=version, deletionPolicy="DeletePVCs")
        leader, before = self.vault.leader(), self.vault.claims()
        with Writer(self.vault) as writer:
            began = time.monotonic()
            self.assertIn(f"{leader} has a new volume", self.replace(leader))
            self.report(writer, began)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(self.vault.peers(), dict.fromkeys(self.vault.servers(), True))
        after = until("the temporary PVC to go", lambda: len(found := self.vault.claims()) == 3 and found)
        changed = [name for name in before if before[name]["metadata"]["uid"] != after[name]["metadata"]["uid"]]
        self.assertEqual(changed, [f"data-{leader}"])

    def test_the_leader(self):
        self.replaces_the_leader(VERSION)

    def test_the_leader_of_the_newer_version(self):
        self.replaces_the_leader(NEWER_VERSION)


if __name__ == "__main__":
    plugin.build()
    main(VERSION, NEWER_VERSION, only=next((word for word in sys.argv[1:] if word != "--inside"), ""))
