"""Read replicas beside real voters: they have the data, never vote, and their Service goes on answering."""

import time

from dev.stage.cases.restore_story import NEW, OLD, RestoreStory
from dev.stage.cases.story import main
from dev.stage.clients import api, restoring, upgrading
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

TWO = {"replicas": 2, "service": {"enabled": True}}


class ReadReplicas(RestoreStory):
    def wait_as_asked(self, vault, generation, count, voters):
        """Until condition Ready is True for this edit; then Raft has to be as it says."""

        def ready():
            found = vault.condition("Ready")
            return found.get("status") == "True" and found["observedGeneration"] >= generation

        until(f"{vault} to be Ready", ready, 300, last=lambda: f"{vault.condition('Ready')} {vault.describe()}")
        wanted = {f"vault-{n}": True for n in range(voters)} | {f"vault-read-{n}": False for n in range(count)}
        until(f"the peers {wanted}", lambda: self.votes(vault) == wanted, 30, last=lambda: self.votes(vault))

    def votes(self, vault):
        _status, answer = vault.leader_endpoint().call("GET", "sys/storage/raft/configuration", token=vault.token())
        return {one["node_id"]: one["voter"] for one in api.at(answer, "data", "config", "servers", default=[])}

    def test_started_upgraded_and_removed(self):
        vault = self.cluster().create(3, readReplicas=TWO)
        self.wait_as_asked(vault, 1, 2, 3)
        self.assertEqual(vault.status()["readReplicas"]["healthyReplicas"], 2)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", OLD))
        until("a read by the Service", lambda: vault.read(vault.service("-read"), "kept") == OLD)

        with Writer(vault, "-read") as writer:
            began = time.monotonic()
            self.wait_as_asked(vault, vault.change(version=NEWER_VERSION), 2, 3)
            upgrade = time.monotonic() - began, *writer.gap_since(began)
            self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})

            voters = {name: life for name, life in vault.identities().items() if "-read-" not in name}
            began = time.monotonic()
            self.wait_as_asked(vault, vault.change(readReplicas={"replicas": 0}), 0, 3)
            removed = time.monotonic()
            until("the voters to answer at the Service", lambda: writer.resumed_after(removed))
            gap, failed = writer.gap_since(began)
        self.record(upgrade_seconds=upgrade[0], upgrade_gap_seconds=upgrade[1], upgrade_failed_writes=upgrade[2],
                    removal_gap_seconds=gap, removal_failed_writes=failed)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(vault.identities(), voters, "a voter restarted, or a read replica is left")
        until("their volumes to be gone", lambda: len(vault.claims()) == 3, last=vault.claims)

    def test_one_that_left_raft_gets_the_data_again(self):
        vault = self.cluster().create(1, readReplicas={"replicas": 1})
        self.wait_as_asked(vault, 1, 1, 1)
        leader = vault.leader_endpoint()
        status, _ = leader.call("PUT", "sys/storage/raft/remove-peer", {"server_id": "vault-read-0"}, vault.token())
        self.assertEqual(status, 204)
        self.assertTrue(vault.write(leader, "kept", NEW))
        vault.touch()
        until("it to be back in Raft", lambda: "vault-read-0" in self.votes(vault), 120, last=vault.describe)
        self.wait_as_asked(vault, 1, 1, 1)
        self.assertEqual(vault.read(vault.server("read-0"), "kept"), NEW)

    def test_a_snapshot_that_does_not_know_them_is_restored(self):
        """OpenBao keeps in its data who has no vote, and would give the others one."""
        vault = self.create()
        key = self.wait_backed_up(vault)
        self.wait_as_asked(vault, vault.change(readReplicas=TWO), 2, 3)
        self.spoil(vault)
        restoring.create(vault, "undo", self.store, key)
        restoring.wait_over(vault, "undo")
        vault.forget_login()
        until("them to be back", lambda: vault.condition("ReadReplicasReady")["status"] == "True", 180,
              last=vault.describe)
        self.wait_as_asked(vault, 1, 2, 3)
        self.assertEqual(vault.read(vault.server("read-1"), "kept"), OLD)
        self.assertIsNone(vault.read(vault.server("read-1"), "later"))
        # A new leader reads that list again.
        before = vault.leader()
        vault.leader_endpoint().call("PUT", "sys/step-down", token=vault.token())
        until("another leader", lambda: vault.leader() not in (None, before))
        vault.wait_following()
        _status, state = vault.leader_endpoint().call("GET", "sys/storage/raft/autopilot/state", token=vault.token())
        kinds = {name: one["node_type"] for name, one in state["data"]["servers"].items() if "-read-" in name}
        self.assertEqual(kinds, {"vault-read-0": "non-voter", "vault-read-1": "non-voter"})


if __name__ == "__main__":
    main()
