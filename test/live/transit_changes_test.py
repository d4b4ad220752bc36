"""The key, the mount, the OpenBao or the token of a Transit seal changes under running servers.

With an argument, only the test of that name runs. OPENBAO_VERSION chooses the servers' version."""

import gzip
import os
import sys

from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION, secret_value
from dev.stage.clients.writer import Writer
from dev.stage.services import certificates
from dev.stage.services.key_store import KEY, SECRET, KeyStore
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main

SERVERS = os.environ.get("OPENBAO_VERSION", VERSION)
ANY_KEY = 'path "+/encrypt/*" { capabilities = ["update"] }\npath "+/decrypt/*" { capabilities = ["update"] }'


class TransitChanges(LiveStory):
    def setUp(self):
        super().setUp()
        self.keys = KeyStore(self.vault.namespace)
        self.addCleanup(self.keys.cluster.delete)
        self.keys.ask("PUT", "sys/policies/acl/autounseal", {"policy": ANY_KEY})
        self.keys.keep(self.keys.token)

    def create(self, replicas, unseal=None):
        more = {"unseal": unseal} if unseal else {}
        self.vault.create(replicas, version=SERVERS, **more).wait_running().wait_voters(replicas)
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))

    def wait_moved(self, part_of_location):
        def is_over():
            notes = api.at(self.vault.status(), "workload", default={})
            return part_of_location in notes.get("sealKeyLocation", "") and "sealChange" not in notes

        until(f"the data to be at {part_of_location}", is_over, 400, last=self.vault.describe)
        self.vault.wait_running()

    def check_opens_alone(self):
        """Every server starts again, with nobody's help."""
        pods = self.vault.pods()
        for pod in pods:
            self.vault.kill_pod(pod)
        for pod in pods:
            self.vault.wait_restarted(pod)
        self.vault.wait_running()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")

    def test_another_key_under_a_writer(self):
        self.create(3, self.keys.unseal())
        self.keys.ask("POST", "transit/keys/second", {})
        with Writer(self.vault) as writer:
            self.vault.change(unseal={"transit": {"keyName": "second"}})
            self.wait_moved("key_name=second")
        self.assertEqual(writer.lost(), [])
        self.keys.ask("POST", f"transit/keys/{KEY}/config", {"deletion_allowed": True})
        self.keys.ask("DELETE", f"transit/keys/{KEY}", None)
        self.vault.wait_following()
        self.check_opens_alone()

    def test_another_field_is_edited_after_the_data_has_moved(self):
        """A pod then comes back with the template of before the move, which has only the old key."""
        self.create(3, self.keys.unseal())
        self.keys.ask("POST", "transit/keys/second", {})
        with Writer(self.vault) as writer:
            self.vault.change(unseal={"transit": {"keyName": "second"}})
            location = lambda: api.at(self.vault.status(), "workload", "sealKeyLocation", default="")
            until("the data to move", lambda: "key_name=second" in location(), 300, last=self.vault.describe)
            self.vault.change(configuration={"logLevel": "debug"})
            self.wait_moved("key_name=second")
        self.assertEqual(writer.lost(), [])
        self.vault.wait_following()
        self.check_opens_alone()

    def test_the_data_moves_after_the_move_was_taken_back(self):
        """The server that still has both seals is elected. Status names the seal that opens the data now."""
        self.create(3, self.keys.unseal())
        self.keys.ask("POST", "transit/keys/second", {})
        last = self.vault.pod(2)
        self.vault.change(unseal={"transit": {"keyName": "second"}})
        self.vault.wait_restarted(last)
        self.keys.ask("PUT", "sys/policies/acl/autounseal", {"policy": ANY_KEY.replace("*", KEY)})
        self.vault.wait_condition("Degraded", "SealUnavailable", "True", 120)
        self.vault.change(unseal={"transit": {"keyName": KEY}})
        until("the move to be dropped", lambda: api.at(self.vault.status(), "workload", "sealChange", "takenBack"), 60)
        self.vault.change(paused=True)
        self.keys.ask("PUT", "sys/policies/acl/autounseal", {"policy": ANY_KEY})

        def last_leads():
            leader = self.vault.leader()
            if leader not in (None, last["metadata"]["name"]):
                self.vault.servers()[leader].call("PUT", "sys/step-down", token=self.vault.token())
            return leader == last["metadata"]["name"]

        until("the server with both seals to lead", last_leads, 180, 6)
        self.vault.change(paused=False)
        said = self.vault.wait_condition("Degraded", "SealChanged", "True", 180)
        self.assertIn("other seal of the last change. Set spec.unseal to transit (key_name=second", said["message"])
        self.vault.change(unseal={"transit": {"keyName": "second"}})
        self.wait_moved("key_name=second")
        self.vault.wait_following()
        self.check_opens_alone()

    def test_another_mount_address_and_openbao_of_one_server(self):
        self.create(1, self.keys.unseal())
        self.keys.ask("POST", "sys/mounts/other", {"type": "transit"})
        self.keys.ask("POST", f"other/keys/{KEY}", {})
        self.vault.change(unseal={"transit": {"mountPath": "other"}})
        self.wait_moved("mount_path=other")
        self.keys.ask("DELETE", "sys/mounts/transit", None)

        # The same key under another name of its server.
        alias = f"https://keys.{self.vault.namespace}.svc:8200"
        self.vault.change(unseal={"transit": {"address": alias}})
        self.wait_moved(alias)

        elsewhere = f"{self.vault.namespace}-b"
        api.create({"kind": "Namespace", "metadata": {"name": elsewhere}})
        other = KeyStore(elsewhere)
        self.addCleanup(other.cluster.delete)
        login = {"token": other.token.encode(), "ca.crt": other.cluster.ca().encode()}
        certificates.put(self.vault.namespace, "other-token", login)
        self.vault.change(unseal={**other.unseal(), "credentialsSecretRef": {"name": "other-token"}})
        self.wait_moved(elsewhere)
        self.keys.ask("DELETE", "sys/mounts/other", None)
        self.check_opens_alone()

    def test_a_new_token_asks_for_a_restart(self):
        self.create(1, self.keys.unseal())
        before, token = self.vault.identities(), self.keys.new_token()
        stays("the server to run", lambda: self.vault.identities() == before, 2)
        certificates.put(self.vault.namespace, SECRET, {"token": token.encode()})
        self.vault.touch()
        self.vault.wait_condition("Degraded", "SecretChanged", "True")
        self.assertEqual(self.vault.ways_out("SecretChanged"), ["Restart"])
        self.assertNotIn(token, str(self.vault.status()))
        self.assertEqual(self.vault.identities(), before)

        pod = self.vault.pod(0)
        self.vault.change(runtime={"restartAt": "now"})
        self.vault.wait_restarted(pod)
        self.vault.wait_running().wait_condition("Degraded", "AsSpecified", "False")
        self.keys.ask("POST", "auth/token/revoke", {"token": self.keys.token})
        snapshot = self.vault.leader_endpoint().snapshot(self.vault.token())
        self.assertIn(b"SHA256SUMS.sealed", gzip.decompress(snapshot))

    def test_two_people_give_their_new_recovery_keys(self):
        self.create(1)
        shares = self.new_recovery_keys(self.vault)
        self.vault.change(unseal=self.keys.unseal())
        said = self.vault.wait_condition("Degraded", "SealKeysAwaited", "True", 120)
        self.assertIn("(0 of 2 given)", said["message"])
        for share in shares[:2]:
            status, answer = self.vault.server(0).call(
                "POST", "sys/unseal", {"key": share, "migrate": True}, timeout=30
            )
            self.assertNotEqual(status, 400, answer)
        self.wait_moved(f"key_name={KEY}")
        self.check_opens_alone()

    def new_recovery_keys(self, cluster):
        leader, token = cluster.leader_endpoint(), cluster.token()
        wish = {"secret_shares": 3, "secret_threshold": 2}
        status, answer = leader.call("POST", "sys/rotate/recovery/init", wish, token)
        self.assertEqual(status, 200, answer)
        old = secret_value(cluster.secret("-root-token"), "recovery-key").decode()
        given = {"key": old, "nonce": answer.get("data", answer)["nonce"]}
        status, answer = leader.call("POST", "sys/rotate/recovery/update", given, token)
        self.assertEqual(status, 200, answer)
        return answer.get("data", answer)["keys_base64"]


if __name__ == "__main__":
    NAMED = [f"TransitChanges.{word}" for word in sys.argv[1:] if word.startswith("test_")]
    main(*sorted({VERSION, SERVERS}), only="".join(NAMED[:1]))
