"""A majority of volumes is gone for good, and the cluster goes on from a survivor:
docs/recovery/from-a-survivor.md."""

import os
import signal
import time

from dev.stage import node
from dev.stage.cases.backup_story import BackupStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, plugin, recovering
from dev.stage.clients.writer import Writer
from dev.stage.waiting import stays, until


class QuorumLost(BackupStory):
    def recover(self, *words):
        return plugin.run("recover", "vault", "-n", self.namespace, *words)

    def read(self, key):
        return self.vault.read(self.vault.leader_endpoint(), key)

    def test_one_command_brings_every_write_back(self):
        self.create()
        identity = set(self.vault.cluster_ids().values())
        with Writer(self.vault) as writer:
            until("some writes", lambda: writer.newest() > 20)
            leader = self.vault.leader()
            survivor, other = sorted(set(self.vault.servers()) - {leader})
            volume = self.vault.claims()[f"data-{survivor}"]["metadata"]["uid"]
            recovering.lose_volumes(self.vault, leader, other)
            self.vault.wait_condition("Degraded", "QuorumLost", "True", 180)
            self.assertIn("Recover", self.vault.ways_out("QuorumLost"))

            shown = self.recover()
            print(shown.stdout, shown.stderr, flush=True)
            nonce = recovering.status(self.vault)["nonce"]
            self.assertRegex(shown.stdout, rf"{survivor} +\d+ +\d+ .*proposed")
            self.assertIn(f"--from {survivor} --nonce {nonce}", shown.stderr)
            self.assertNotEqual(self.recover("--nonce", "12345678").returncode, 0)
            began = time.monotonic()
            done = self.recover("--nonce", nonce)
            print(done.stdout, done.stderr, flush=True)
            self.assertEqual(done.returncode, 0)
            to_writes = min(at for at in writer.succeeded if at > began) - began
            self.record(seconds_to_writes=to_writes, seconds_to_the_end=time.monotonic() - began)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(self.vault.peers(), {f"vault-r1-{ordinal}": True for ordinal in range(3)})
        self.assertEqual(set(self.vault.cluster_ids().values()), identity)
        self.assertEqual(self.vault.claims()[f"data-{survivor}"]["metadata"]["uid"], volume)
        backing_up.wait_good(self.vault, 1)  # nobody asked for it

        leader = self.vault.leader()
        self.vault.kill_pod(api.get("Pod", self.namespace, leader))
        until("another leader", lambda: self.vault.leader() not in (None, leader), last=self.vault.describe)
        self.assertEqual(writer.lost(), [])

    def test_a_read_replica_is_the_survivor(self):
        self.create()
        self.vault.change(readReplicas={"replicas": 1})
        until("the read replica", lambda: "vault-read-0" in self.vault.peers(), last=self.vault.describe)
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))
        self.vault.wait_following()
        recovering.lose_volumes(self.vault, "vault-0", "vault-1", "vault-2")
        self.assertEqual(recovering.survey(self.vault)["proposed"], "vault-read-0")
        recovering.approve(self.vault)
        recovering.wait_over(self.vault)
        wanted = {"vault-r1-0": True, "vault-r1-1": True, "vault-r1-2": True, "vault-read1-0": False}
        until("voters and a read replica", lambda: self.vault.peers() == wanted, last=self.vault.peers)
        self.assertEqual(self.read("kept"), "yes")

    def bring_back(self, found):
        """As a backup tool does."""
        metadata = {key: found["metadata"][key] for key in ("name", "namespace", "labels")}
        if not api.get(found["kind"], self.namespace, metadata["name"]):
            api.create({**found, "metadata": metadata} | ({"status": {"replicas": 0}} if "status" in found else {}))

    def test_the_old_majority_comes_back(self):
        self.create()
        old = [{**found, "kind": kind} for kind in ("ConfigMap", "StatefulSet")
               for found in api.items(kind, self.namespace, "openbao.org/cluster=vault")]
        for ordinal in (1, 2):  # as on nodes that hang
            os.kill(node.server_process(self.vault.pod(ordinal)), signal.SIGSTOP)
        until("nobody to lead", lambda: self.vault.server(0).health()[0] != 200)
        self.vault.wait_condition("Available", "NoLeader", "False")
        self.assertEqual(len(recovering.survey(self.vault)["volumes"]), 3)
        recovering.approve(self.vault)
        recovering.wait_over(self.vault)

        leader = self.vault.leader()
        with Writer(self.vault) as writer:
            self.vault.change(paused=True)  # so that the operator leaves them running
            until("the pause", lambda: self.vault.condition("Paused").get("status") == "True")
            for found in old:
                self.bring_back(found)
            is_unsealed = lambda server: server and server.health()[0] in (200, 429)
            until("the old servers to run", lambda: all(is_unsealed(self.vault.server(n)) for n in range(3)))
            stays("the new leader leads", lambda: self.vault.servers()[leader].health()[0] == 200, 20)
            self.vault.change(paused=False)
            until("the old servers to be stopped", lambda: len(self.vault.pods()) == 3, last=self.vault.describe)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(len(self.vault.claims()), 6)


if __name__ == "__main__":
    plugin.build()
    main()
