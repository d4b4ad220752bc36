"""Three servers of OpenBao's own Helm chart become a Baokeeper cluster while a client writes: in the sandbox, or on a node.

The client uses the old address until a new server leads, then the new one.
"""

import time
import unittest

from dev.stage.clients import moving_in, secrecy
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import Writer
from dev.stage.services.key_store import KeyStore
from dev.stage.services.old_cluster import OldCluster
from dev.stage.waiting import until


class MoveStory(unittest.TestCase):
    """Whoever plays it has the new cluster, which is not made yet, and knows how to kill the operator."""

    vault: Cluster
    secrets: secrecy.Watcher

    def kill_operator(self):
        raise NotImplementedError

    def begin(self, seal, tls=True):
        """Old servers, and a cluster that is to take their data over."""
        keys = KeyStore(self.vault.namespace) if seal == "transit" else None
        old = OldCluster(f"{self.vault.namespace}-old", seal, tls, keys).create()
        old.write(old.leader_endpoint(), "before", "yes")
        return old

    def ask_to_move(self, old):
        self.vault.create(3, **moving_in.spec(self.vault, old))
        self.vault.sign_in(old.token())

    def promote(self, reason):
        moving_in.wait_word(self.vault, reason)
        moving_in.ask(self.vault, "promote")

    def finish(self, old):
        """The old servers go, as their owner lets them. Nobody has repeated what the Secrets hold."""
        self.secrets.look()
        moving_in.wait_over(self.vault)
        self.vault.wait_voters(3)
        self.assertEqual(set(self.vault.peers()), {f"{self.vault.name}-{n}" for n in range(3)})
        old.stop()
        self.vault.wait_following()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "before"), "yes")
        self.secrets.check()

    def move(self, seal, tls=True):
        old = self.begin(seal, tls)
        with Writer(old, "") as writer:
            began = time.monotonic()
            self.ask_to_move(old)
            self.promote("AwaitingPromotion")
            moving_in.wait_word(self.vault, "AwaitingRelease")
            writer.go_to(self.vault)
            moving_in.ask(self.vault, "promote")
            self.finish(old)
            gap, _failed = writer.gap_since(began)
        self.assertEqual(writer.lost(), [])
        print(f"  longest gap of the writer: {gap:.2f} s", flush=True)
        # From now on it is a cluster as any other.
        self.vault.kill_pod(self.vault.pods()[0])
        self.vault.wait_running().wait_voters(3)

    def kill_in_each_phase(self, seal):
        old = self.begin(seal)
        killed = []

        def kill_in(*phases):
            for name in phases:
                moving_in.wait_phase(self.vault, *moving_in.PHASES[moving_in.PHASES.index(name):])
                if moving_in.phase(self.vault) == name:
                    self.kill_operator()
                    killed.append(name)

        with Writer(old, "") as writer:
            self.ask_to_move(old)
            kill_in("Preflight", "DeployingGreen", "JoiningMesh", "Syncing")
            self.promote("AwaitingPromotion")
            kill_in("Promoting", "DemotingBlue")
            moving_in.wait_word(self.vault, "AwaitingRelease")
            writer.go_to(self.vault)
            moving_in.ask(self.vault, "promote")
            kill_in("Cleanup")
            self.finish(old)
        self.assertEqual(writer.lost(), [])
        self.assertGreaterEqual(set(killed), {"DeployingGreen", "Syncing", "DemotingBlue"})

    def go_back_from(self, reason, seal):
        old = self.begin(seal)
        before = set(old.peers())
        with Writer(old, "") as writer:
            began = time.monotonic()
            self.ask_to_move(old)
            if reason == "AwaitingRelease":
                self.promote("AwaitingPromotion")
            moving_in.wait_word(self.vault, reason)
            moving_in.ask(self.vault, "rollback")
            moving_in.wait_back(self.vault)
            until("writes to go on", lambda: writer.resumed_after(began))
            old.wait_voters(3)
            gap, _failed = writer.gap_since(began)
        self.assertEqual(set(old.peers()), before)
        self.assertEqual(writer.lost(), [])
        print(f"  longest gap of the writer: {gap:.2f} s", flush=True)
        return old
