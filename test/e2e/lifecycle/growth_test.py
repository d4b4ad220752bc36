"""Servers come and go while a client writes."""

import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class Growth(Story):
    def test_one_to_three(self):
        vault = self.cluster().create(1).wait_running()
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))
        self.assertIsNone(api.get("PodDisruptionBudget", self.namespace, "vault-pdb"))
        first = vault.identities()["vault-0"]
        identity = vault.cluster_ids()["vault-0"]
        with Writer(vault) as writer:
            began = time.monotonic()
            vault.change(replicas=3)
            vault.wait_running()
            vault.wait_voters(3)
            took = time.monotonic() - began
            gap, failed = writer.gap_since(began)
        self.record(seconds_to_three_voters=took, write_gap_seconds=gap, failed_writes=failed)
        self.assertEqual(vault.identities()["vault-0"], first, "the first server restarted")
        vault.wait_following()
        self.assertEqual(set(vault.cluster_ids().values()), {identity})
        for server in vault.servers().values():
            self.assertEqual(vault.read(server, "kept"), "yes")
        self.assertIsNotNone(api.get("PodDisruptionBudget", self.namespace, "vault-pdb"))

    def test_five_to_three_to_one(self):
        """Under a writer, and with a leader that has to go; then two new servers join."""
        vault = self.cluster().create(5, service={"type": "ClusterIP"}).wait_running()
        vault.wait_voters(5)
        vault.wait_following()
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))
        first, identity = vault.identities()["vault-0"], vault.cluster_ids()["vault-0"]
        with Writer(vault, "-public") as writer:
            for wanted in (3, 1):
                began = time.monotonic()
                vault.change(replicas=wanted)
                self.wait_shrunk(vault, wanted)
                gap, failed = writer.gap_since(began)
                self.record(
                    **{
                        f"to_{wanted}_seconds": time.monotonic() - began,
                        f"to_{wanted}_write_gap_seconds": gap,
                        f"to_{wanted}_failed_writes": failed,
                    }
                )
        self.assertEqual(writer.lost(), [], "acknowledged writes are gone")
        self.assertEqual(vault.identities(), {"vault-0": first}, "the first server restarted")
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "yes")
        vault.change(replicas=3)
        vault.wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        self.assertEqual(set(vault.cluster_ids().values()), {identity})
        for server in vault.servers().values():
            self.assertEqual(vault.read(server, "kept"), "yes")

    def wait_shrunk(self, vault, wanted):
        names = {f"vault-{ordinal}" for ordinal in range(wanted)}

        def done():
            return set(vault.identities()) == names and len(vault.claims()) == wanted

        until(f"{vault} to have {wanted} servers", done, 120, 0.2, last=vault.describe)
        vault.wait_voters(wanted)
        self.assertEqual(set(vault.peers()), names)


if __name__ == "__main__":
    main()
