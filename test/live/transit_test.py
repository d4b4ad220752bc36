"""Three servers unseal with the Transit engine of another OpenBao; the key is in no Secret."""

import time

from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.services.key_store import STATIC, KeyStore, wait_sealed_with
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main


class Transit(LiveStory):
    def setUp(self):
        super().setUp()
        self.keys = KeyStore(self.vault.namespace)

    def test_unseals_and_lives_without_a_key_of_its_own(self):
        # What a person gets wrong is said before any server is started with it.
        self.keys.keep(self.keys.token + "\n")
        self.vault.create(3, unseal=self.keys.unseal())
        said = self.vault.wait_condition("Degraded", "SealCredentialsInvalid")
        self.assertIn("ends with a line break", said["message"])
        self.assertNotIn(self.keys.token, said["message"])
        self.assertEqual(self.vault.pods(), [])

        self.keys.keep(self.keys.token)
        self.vault.wait_running().wait_voters(3)
        self.assertIsNone(self.vault.secret("-unseal-key"))
        self.assertNotIn(self.keys.token, self.vault.config())
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))
        self.vault.wait_following()
        for pod in self.vault.pods():
            self.vault.kill_pod(pod)
        self.vault.wait_running()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")

    def test_data_moves_there_and_back_under_a_writer(self):
        self.keys.keep(self.keys.token)
        self.vault.create(3).wait_running().wait_voters(3)
        with Writer(self.vault) as writer:
            began = time.monotonic()
            self.vault.change(unseal=self.keys.unseal())
            wait_sealed_with(self.vault, "transit")
            gap, _failed = writer.gap_since(began)
            self.assertLess(gap, 1.5)
            # The key in Kubernetes opens nothing any more, and nobody has to be there to unseal.
            for pod in self.vault.pods():
                self.vault.kill_pod(pod)
                self.vault.wait_running()
            self.vault.change(unseal=STATIC)
            wait_sealed_with(self.vault, "")
        self.assertEqual(writer.lost(), [])

    def test_a_server_with_only_the_old_seal_leads_after_the_data_has_moved(self):
        """It serves, but fails every health check. The change has to go on all the same."""
        self.keys.keep(self.keys.token)
        self.vault.create(3).wait_running().wait_voters(3)
        first, last = "vault-0", self.vault.pod(2)

        def leads(wanted):
            for name, server in self.vault.servers().items():
                if (server.call("GET", "sys/leader")[1] or {}).get("is_self"):
                    if name == wanted:
                        return True
                    server.call("PUT", "sys/step-down", token=self.vault.token())
            return False

        with Writer(self.vault) as writer:
            self.vault.change(unseal=self.keys.unseal())
            self.vault.wait_restarted(last)
            self.vault.change(paused=True)
            until("the server with both seals to lead", lambda: leads(last["metadata"]["name"]), 240, 6)
            until("a server with the old seal to lead", lambda: leads(first), 240, 6)
            leader = self.vault.servers()[first]
            self.assertEqual(leader.health()[0], 500)
            self.assertEqual(leader.call("PUT", "kv/kept", {"value": "yes"}, self.vault.token())[0], 204)
            self.vault.change(paused=False)
            wait_sealed_with(self.vault, "transit")
        self.assertEqual(writer.lost(), [])
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")

    def test_while_the_key_is_away_servers_that_run_go_on(self):
        self.keys.keep(self.keys.token)
        self.vault.create(3, unseal=self.keys.unseal()).wait_running().wait_voters(3)
        self.vault.write(self.vault.leader_endpoint(), "kept", "yes")
        self.vault.wait_following()
        self.keys.ask("POST", "auth/token/revoke", {"token": self.keys.token})
        leader = self.vault.leader()
        lost = next(pod for pod in self.vault.pods() if pod["metadata"]["name"] != leader)
        name = lost["metadata"]["name"]
        others = {k: v for k, v in self.vault.identities().items() if k != name}
        self.vault.kill_pod(lost)
        said = self.vault.wait_condition("Degraded", "SealUnavailable", seconds=180)
        self.assertIn("403", said["message"])

        # An edit that asks for restarts waits, and the cluster serves.
        self.vault.change(configuration={"logLevel": "warn"})
        time.sleep(10)
        now = self.vault.identities()
        self.assertEqual({k: v for k, v in now.items() if k != name}, others)
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "still"))

        self.keys.keep(self.keys.new_token())
        api.delete("Pod", self.vault.namespace, name, grace=0, missing_ok=True)
        self.vault.wait_running()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "still")


if __name__ == "__main__":
    main()
