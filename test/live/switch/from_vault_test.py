"""`kubectl baokeeper move` brings a real Vault over with everything, and loses no acknowledged write."""

import base64
import json
import os
import subprocess
import sys
import tempfile
import unittest

from dev.sandbox import world
from dev.sandbox.volumes import CLAIMS
from dev.stage.clients import api, from_vault, move_command
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.clients.openbao import Endpoint
from dev.stage.services import postgres, vault_data, vault_program
from dev.stage.services.key_store import KeyStore
from dev.stage.services.vault_release import AUDIT_FILE, THRESHOLD, VaultRelease
from dev.stage.waiting import until
from test.live import live_story

PASSWORD = "of-the-database-owner"
CREATE_USER = """create role "{{name}}" login password '{{password}}'"""
QUOTAS = "sys/quotas/rate-limit"


class VaultStory(live_story.LiveStory):
    def setUp(self):
        super().setUp()
        self.vault = Cluster(self.namespace, "bao")
        self.enterContext(from_vault.enforced_policies())

    def release(self, beside=False, **how):
        """`beside`: in the new cluster's namespace, where its Services can be kept as they are."""
        self.old = VaultRelease(self.namespace if beside else f"{self.namespace}-old", **{"tls": True, **how}).create()
        self.addCleanup(self.old.stop)
        self.kept = vault_data.fill(self.old.leader_endpoint(), self.old.token())
        return self.old

    def person(self, *words, **how):
        mover = from_vault.person(self.old, self.vault, *words, **how)
        self.addCleanup(self.assert_no_secret, mover)
        return mover

    def assert_no_secret(self, mover):
        stored = str([api.items(kind, namespace) for kind in ("ConfigMap", "Pod", "OpenBaoCluster", "Event")
                      for namespace in (self.namespace, self.old.namespace)])
        for secret in (self.old.token(), *self.old.keys):
            self.assertNotIn(secret, mover.heard + stored)

    def assert_moved(self, ended):
        self.assertEqual(ended.returncode, 0)
        self.assertIn("Moved: OpenBaoCluster bao", ended.stdout)
        self.assert_new_serves()

    def assert_new_serves(self):
        self.assertEqual(self.kept.prove(self.vault.service("-active")), [])
        self.assertEqual(self.old.pods(), [])
        self.assertNotIn("restoreFrom", self.vault.object()["spec"])
        self.assertEqual([one["metadata"]["name"] for one in api.items("OpenBaoCluster", self.namespace)], ["bao"])
        self.assertFalse(self.vault.secret("-root-token"))
        self.assert_no_rights()

    def assert_no_rights(self):
        for namespace in {self.namespace, self.old.namespace}:
            self.assertEqual([kind for kind in ("ServiceAccount", "Role", "RoleBinding") if api.get(kind, namespace, "vault-mover")], [])

    def assert_vault_serves(self):
        self.assertEqual(self.kept.prove(self.old.leader_endpoint()), [])
        self.assertEqual([name for name in self.quotas(self.old) if "baokeeper" in name], [])

    def quotas(self, servers):
        leader, token = servers.leader_endpoint(), self.old.token()
        names = api.at(leader.call("GET", f"{QUOTAS}?list=true", None, token)[1], "data", "keys") or []
        return {name: leader.call("GET", f"{QUOTAS}/{name}", None, token)[1]["data"]["rate"] for name in names}

    def move_under_a_writer(self, mover):
        with from_vault.StubbornWriter(self.old, self.vault) as writer:
            ended = mover.run("--yes")
            self.assert_moved(ended)
            until("a write to the new cluster", lambda: writer.at_new)
        self.assertEqual(writer.lost(self.vault.leader_endpoint()), [])
        print(f"from the last old write to the first new one: {writer.gap():.1f} s; {len(writer.at_old)} writes before, none lost")
        return ended


class Switch(VaultStory):
    def test_shamir_keys_and_the_way_back(self):
        old = self.release(audit=True)
        old.ask("PUT", f"{QUOTAS}/everybody", {"rate": 5000})
        old.ask("PUT", f"{QUOTAS}/shop", {"rate": 700, "path": "secret/"})
        mover = self.person()
        before = move_command.objects(self.namespace, old.namespace)
        checked = mover.run("--check")
        self.assertEqual(checked.returncode, 0)
        self.assertIn("It can move. Nothing was changed.", checked.stdout)
        self.assertEqual(move_command.objects(self.namespace, old.namespace), before)

        self.move_under_a_writer(mover)
        self.assertEqual(self.quotas(self.vault), {"everybody": 5000, "shop": 700})
        new = self.vault.leader_endpoint()
        devices = new.call("GET", "sys/audit", None, old.token())[1]["data"]
        self.assertEqual(devices["file/"]["options"]["file_path"], AUDIT_FILE)
        self.assertIn("Moved:", mover.run().stdout)

        # The unseal keys are recovery keys now.
        status, begun = new.call("POST", "sys/rotate/recovery/init", {"secret_shares": 2, "secret_threshold": 2}, old.token())
        self.assertEqual(status, 200, begun)
        for key in old.keys[:THRESHOLD]:
            body = {"key": key, "nonce": begun.get("data", begun)["nonce"]}
            status, answer = new.call("POST", "sys/rotate/recovery/update", body, old.token())
        self.assertTrue(answer.get("data", answer)["complete"], answer)

        # The rotated keys would not open Vault.
        other = self.person()
        other.keys = [*answer.get("data", answer)["keys_base64"], old.keys[0]]
        self.assertIn("do not unseal the old servers", other.run("--back", "--yes").stdout)
        self.assert_new_serves()

        asked = mover.run("--back")
        self.assertEqual(asked.returncode, 2)
        self.assertTrue(asked.stdout.endswith("--back --yes"))
        self.assertEqual(mover.run("--back", "--yes").returncode, 0)
        self.assert_vault_serves()
        self.assertEqual(self.quotas(old), {"everybody": 5000, "shop": 700})
        self.assertEqual((self.vault.object(), self.vault.pods()), (None, []))
        self.assertIn("data-bao-0", self.vault.claims())  # it has what was written since
        self.assertIn("STOP NameFree", mover.run("--check").stdout)

    def test_three_servers_whose_data_an_older_vault_wrote(self):
        old = self.release(replicas=3, version=vault_program.OLDEST)
        old.upgrade(vault_program.NEWEST)
        self.move_under_a_writer(self.person(f"--to={NEWER_VERSION}"))
        self.vault.wait_voters(3)
        mounts = self.vault.leader_endpoint().call("GET", "sys/mounts", None, old.token())[1]["data"]
        self.assertNotIn("agent-registry/", mounts)
        leader = api.get("Pod", self.namespace, self.vault.leader())
        self.vault.kill_pod(leader)
        self.vault.wait_restarted(leader)
        self.vault.wait_running()
        self.assertEqual(self.kept.prove(self.vault.leader_endpoint()), [])

    def test_a_shared_auto_unseal(self):
        api.create({"kind": "Namespace", "metadata": {"name": f"{self.namespace}-keys"}})
        self.release(key_store=KeyStore(f"{self.namespace}-keys"))
        mover = self.person("--kms-cidrs=10.0.0.0/8")
        mover.kill_after("mover drive")
        self.assertEqual(mover.run("--back", "--yes").returncode, 0)
        self.assert_vault_serves()
        self.move_under_a_writer(mover)
        self.assertEqual(self.vault.object()["spec"]["unseal"]["type"], "transit")
        api.delete("PersistentVolumeClaim", self.old.namespace, "data-vault-0")
        until("the claim to be gone", lambda: not api.items("PersistentVolumeClaim", self.old.namespace))
        self.assertIn("there is nothing to go back to", mover.run("--back", "--yes").stdout)
        self.assert_new_serves()

    def test_a_busy_vault_and_a_slow_kubectl(self):
        old = self.release(beside=True, replicas=3)
        mover = self.person()
        with from_vault.BusyClients(old, token_seconds=30) as clients:
            mover.kill_after('"wait":true')
            status = mover.other("status", "bao", f"--namespace={self.namespace}")
            self.assertIn("run it again: kubectl baokeeper move vault", status)
            clients.await_expiry()
            self.assert_moved(mover.run("--yes", KUBECTL_SECONDS="0.5"))
            clients.await_service()
        self.assertEqual(clients.lost(), 0)
        print(f"without service at the old address: {clients.gap():.1f} s; {len(clients.logins)} logins")
        until("the end of RootTokenStored", lambda: "RootTokenStored" not in str(self.vault.status()), 20)
        self.assertIn("next: nothing to do.", mover.other("status", "bao", f"--namespace={self.namespace}"))

    def test_file_storage(self):
        self.release(storage="file")
        mover = self.person()
        self.move_under_a_writer(mover)
        self.assertEqual(mover.run("--back", "--yes").returncode, 0)
        self.assert_vault_serves()

    def test_an_address(self):
        old = self.release()
        old.ask("PUT", f"{QUOTAS}/everybody", {"rate": 5000})
        ca = self.enterContext(tempfile.NamedTemporaryFile("w"))
        print(old.ca(), file=ca, flush=True)
        mover = self.person(f"--ca-file={ca.name}", by_address=True)
        with from_vault.StubbornWriter(old, self.vault) as writer, mover.at_a_terminal() as terminal:
            terminal.agree()
            self.assertIn("turns its clients away", terminal.agree())
            terminal.until("Stop every Vault server now")
            # A write that gets through the freeze: the snapshot is taken again.
            old.ask("PUT", f"{QUOTAS}/baokeeper-move-late", {"rate": 9, "path": "kv/late"})
            old.ask("PUT", "kv/late", {"value": "after the first snapshot"})
            self.assertEqual(api.items("OpenBaoRestore", self.namespace), [])
            old.stop()
            self.assertIn("Are they all off?", terminal.agree())
            self.assertEqual(terminal.end(), 0)
            until("a write to the new cluster", lambda: writer.at_new)
        self.assert_new_serves()
        self.assertEqual(writer.lost(self.vault.leader_endpoint()), [])
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "late"), "after the first snapshot")
        self.assertEqual(self.quotas(self.vault), {"everybody": 5000})
        # A token of the new cluster could not take the freeze back.
        other = self.person(f"--ca-file={ca.name}", by_address=True)
        other.token = self.vault.leader_endpoint().call("POST", "auth/token/create", {}, old.token())[1]["auth"]["client_token"]
        self.assertIn("Vault does not know it", other.run("--back", "--yes").stdout)
        self.assert_new_serves()

    def test_a_busy_vault_at_an_address(self):
        old = self.release(replicas=3, tls=False)
        mover = self.person(by_address=True)
        with from_vault.BusyClients(old, token_seconds=20) as clients:
            clients.await_expiry()
            # Nobody can tell what a leader has written that stops with its standbys.
            with mover.at_a_terminal("--yes") as terminal:
                terminal.until("Stop its standbys now")
                old.halt(*old.servers())
                terminal.until("Start the Vault servers")
                old.start()
                self.assertEqual(terminal.end(), 1)
            self.assertIn("leave the leader running", " ".join(terminal.shown.split()))
            self.assert_vault_serves()
            clients.await_service()
            with mover.at_a_terminal("--yes") as terminal:
                terminal.until("Stop its standbys now")
                leader = old.leader()
                old.halt(*old.servers().keys() - {leader})
                terminal.until("Stop every Vault server now")
                # Standbys that come back let Vault write again.
                until("the leader to step down", lambda: not old.leader())
                old.start()
                self.assertIn("Do not stop the leader yet", terminal.until("Stop its standbys now"))
                old.halt(*old.servers().keys() - {until("a leader", old.leader)})
                terminal.until("Stop every Vault server now")
                old.stop()
                self.assertEqual(terminal.end(), 0)
        self.assert_new_serves()
        self.assertEqual(clients.lost(self.vault.leader_endpoint()), 0)


class WithTraps(VaultStory):
    @unittest.skipIf(postgres.lacks(), postgres.lacks())
    def test_a_database_and_a_mount_that_is_left_out(self):
        self.enterContext(postgres.running(PASSWORD))
        postgres.execute(PASSWORD, "create role app login")
        old = self.release()
        old.ask("POST", "sys/mounts/db", {"type": "database"})
        old.ask("POST", "db/config/shop", {"plugin_name": "postgresql-database-plugin", "allowed_roles": "*",
                "connection_url": postgres.CONNECTION_URL, "username": postgres.USER, "password": PASSWORD})
        old.ask("POST", "db/roles/reader", {"db_name": "shop", "creation_statements": CREATE_USER})
        role = {"db_name": "shop", "username": "app"}
        old.ask("POST", "db/static-roles/app", {**role, "rotation_schedule": "0 3 * * SAT"})
        old.ask("POST", "transit/keys/digests", {"type": "hmac", "key_size": 64})
        digest = old.ask("POST", "transit/hmac/digests", {"input": "AA=="})["data"]
        old.ask("POST", "sys/mounts/aws", {"type": "aws"})
        old.ask("POST", "aws/roles/deploy", {"credential_type": "assumed_role", "role_arns": "arn:aws:iam::1:role/x"})
        lease, password = old.ask("GET", "db/creds/reader"), old.ask("GET", "db/static-creds/app")["data"]["password"]
        mover = self.person("--skip=mount:aws/,NoRotationSchedule")
        refused = mover.run("--yes")
        self.assertEqual(refused.returncode, 1)
        self.assertIn("STOP NoRotationSchedule", refused.stdout)
        self.assertEqual(api.items("OpenBaoRestore", self.namespace), [])

        old.ask("POST", "db/static-roles/app", {**role, "rotation_period": "168h"})
        self.assert_moved(mover.run("--yes"))
        new, token = self.vault.leader_endpoint(), old.token()
        self.assertNotIn("aws/", new.call("GET", "sys/mounts", None, token)[1]["data"])
        self.assertEqual(new.call("POST", "transit/hmac/digests", {"input": "AA=="}, token)[1]["data"], digest)
        self.assertTrue(postgres.admits("app", password))
        self.assertTrue(postgres.admits(lease["data"]["username"], lease["data"]["password"]))
        self.assertEqual(new.call("PUT", "sys/leases/revoke", {"lease_id": lease["lease_id"], "sync": True}, token)[0], 204)
        self.assertFalse(postgres.admits(lease["data"]["username"], lease["data"]["password"]))


class Large(VaultStory):
    def test_a_gibibyte(self):
        old = self.release(tls=False)
        old.enable_store()
        leader, values = old.leader_endpoint(), {}
        for number in range(2048):
            value = base64.b64encode(os.urandom(384 * 1024)).decode()
            values[f"large-{number}"] = hash(value)
            self.assertEqual(leader.call("PUT", f"kv/large-{number}", {"value": value}, old.token(), 60)[0], 204)
        with from_vault.StubbornWriter(old, self.vault) as writer:
            self.assertEqual(self.person("--timeout=15m").run("--yes").returncode, 0)
            until("a write to the new cluster", lambda: writer.at_new)
        new = Endpoint(self.vault.pod(0)["status"]["podIP"], None, "")
        print(f"without service: {writer.gap():.1f} s")
        self.assertEqual((writer.lost(new), self.kept.prove(new)), ([], []))
        self.assertEqual({key: hash(self.vault.read(new, key)) for key in values}, values)


class Refusals(VaultStory):
    def test_a_wrong_key_and_a_token_without_rights(self):
        old = self.release()
        before = move_command.objects(self.namespace, old.namespace)
        mover = self.person()
        wrong = bytearray(base64.b64decode(mover.keys[0]))
        wrong[0] ^= 1
        for keys, words in (
            ([base64.b64encode(wrong).decode(), *mover.keys[1:]], "do not open the data"),
            ([mover.keys[1], *mover.keys[1:]], "the same as an earlier one"),
            (["nonsense", *mover.keys[1:]], "Unseal key 1 is no unseal key"),
            (mover.keys[1:], "Unseal key 3 of 3 is missing"),
        ):
            other = self.person()
            other.keys = keys
            ended = other.run("--yes")
            self.assertEqual(ended.returncode, 1)
            self.assertIn(words, ended.stdout)
        mover.token = self.kept.token
        ended = mover.run("--yes")
        self.assertEqual(ended.returncode, 1)
        self.assertIn("STOP Token", ended.stdout)
        self.assertEqual(move_command.objects(self.namespace, old.namespace), before)
        self.assert_vault_serves()

    def test_a_busy_single_server_at_an_address_is_not_frozen(self):
        old = self.release(tls=False)
        with from_vault.BusyClients(old, token_seconds=5) as clients:
            clients.await_expiry()
            ended = self.person(by_address=True).run("--yes")
        self.assertEqual(ended.returncode, 1)
        self.assertIn("tokens have ended within", ended.stdout)
        self.assertNotIn("turns its clients away", ended.stdout)
        self.assert_vault_serves()

    def test_no_restore_while_vault_answers(self):
        self.release(tls=False)
        mover = self.person(by_address=True)
        mover.kill_after('"wait":true')
        until("the empty server", lambda: api.at(self.vault.status(), "workload", "restoreFrom", "origin"))
        ended = mover.run("--yes", "--timeout=60s")
        self.assertEqual(ended.returncode, 1)
        self.assertIn("Vault still answers", ended.stdout)
        self.assertFalse(self.vault.status().get("initialized"))
        self.assertEqual(api.items("OpenBaoRestore", self.namespace), [])
        self.assert_vault_serves()
        self.assertEqual(mover.run("--back", "--yes").returncode, 0)
        self.assertEqual((self.vault.object(), self.vault.claims()), (None, {}))


class NotShutIn(live_story.LiveStory):
    def test_no_move_without_a_rehearsal(self):
        old = VaultRelease(f"{self.namespace}-old").create()
        self.addCleanup(old.stop)
        ended = from_vault.person(old, Cluster(self.namespace, "bao")).run("--yes")
        self.assertEqual(ended.returncode, 1)
        self.assertIn("a connection that its NetworkPolicy forbids", ended.stdout)
        self.assertNotIn("acceptRisk", ended.stdout)
        self.assertEqual(api.items("OpenBaoCluster", self.namespace), [])
        old.enable_store()


class WithoutThePlugin(VaultStory):
    """The command is killed as soon as the mover pod has its order. One side serves again by itself."""

    def busy_release(self, **how):
        old = self.release(beside=True, **how)
        self.mover = self.person()
        self.clients = self.enterContext(from_vault.BusyClients(old))
        return old

    def await_the_end(self):
        until("the mover pod to give up its rights", lambda: not api.get("RoleBinding", self.namespace, "vault-mover"), 150)
        self.clients.await_service()
        self.assertEqual(self.clients.lost(), 0)
        print(f"without service at the old address: {self.clients.gap():.1f} s")

    def test_the_new_cluster_serves(self):
        old = self.busy_release(replicas=3)
        self.mover.kill_after("mover drive")
        self.await_the_end()
        self.assertEqual(old.pods(), [])
        self.assert_moved(self.mover.run("--yes"))

    def test_vault_serves_by_a_majority_where_the_restore_does_not_begin(self):
        old = self.busy_release(replicas=3)
        self.mover.kill_after("mover drive")
        with world.without_operator():
            until("the restore to be released", lambda: not self.vault.object()["spec"]["restoreFrom"]["wait"])
            # Vault's first server cannot come back.
            claim = api.get("PersistentVolumeClaim", self.namespace, "data-vault-0")
            for entry in ("vault.db", "raft/raft.db"):
                (CLAIMS / claim["metadata"]["uid"] / entry).unlink()
            self.clients.await_service(120)
        self.await_the_end()
        self.assertFalse(self.vault.status().get("initialized"))
        self.assertEqual(self.kept.prove(old.leader_endpoint()), [])

    def test_vault_serves_where_the_new_cluster_is_deleted(self):
        old = self.busy_release()
        self.mover.kill_after("mover drive")
        until("Vault to be off", lambda: not old.pods(), every=0.05)
        self.vault.delete()
        self.await_the_end()
        self.assert_vault_serves()
        self.assertEqual(self.mover.run("--back", "--yes").returncode, 0)
        self.assert_no_rights()

    def test_each_call_of_kubectl_fails_in_turn(self):
        self.busy_release(storage="file")  # which has both outages
        failures, ended = self.mover.fail_each_call()
        self.assertGreater(failures, 80)
        self.assert_moved(ended)
        self.await_the_end()
        failures, ended = self.mover.fail_each_call("--back")
        self.assertEqual(ended.returncode, 0)
        self.assert_vault_serves()


class Interruptions(VaultStory):
    # After these calls of kubectl: in the rehearsal, with the empty server, with the reader, with the rights.
    BEFORE_OUTAGE = ('"kind":"OpenBaoRestore"', '"wait":true', "RAFT_STORE", "create token")

    def test_each_is_taken_back(self):
        old = self.release()
        before = move_command.objects(self.namespace, old.namespace)
        mover = self.person()
        for moment in (*self.BEFORE_OUTAGE, "mover drive", "mover compare(?!.*rehearsal.:true)"):
            with self.subTest(moment):
                mover.kill_after(moment)
                self.assertEqual(mover.run("--back", "--yes").returncode, 0)
                self.assert_vault_serves()
                self.assert_no_rights()
                self.assertEqual(api.items("OpenBaoCluster", self.namespace), [])
                after = move_command.objects(old.namespace)
                self.assertEqual(after, {name: one for name, one in before.items() if old.namespace in name})

    def test_each_goes_on(self):
        old = self.release()
        mover = self.person()
        with from_vault.StubbornWriter(old, self.vault) as writer:
            for moment in (*self.BEFORE_OUTAGE, "mover drive", "mover compare", '"restoreFrom":null'):
                mover.kill_after(moment)
            self.assert_moved(mover.run("--yes"))
        self.assertEqual(writer.lost(self.vault.leader_endpoint()), [])

    def test_a_freeze_that_outlives_the_command_is_called_off(self):
        old = self.release(tls=False)
        mover = self.person(by_address=True)
        with mover.at_a_terminal("--yes") as terminal:
            terminal.until("Stop every Vault server now")
        self.assertEqual(mover.run("--back", "--yes").returncode, 0)
        self.assertEqual(subprocess.run(["pgrep", "-f", "mover drive"]).returncode, 1)
        self.assert_vault_serves()
        self.assertEqual(old.leader_endpoint().health()[0], 200)

    def test_a_release_that_an_earlier_plugin_froze_and_stopped_goes_on(self):
        old = self.release()
        mover = self.person()
        mover.kill_after('"wait":true')
        record = json.loads(api.get("ConfigMap", old.namespace, "vault-move")["data"]["move.json"])
        record["progress"] = {name: record["progress"][name] for name in ("threshold", "keysDigest", "vault")}
        record["progress"]["vault"] |= {"frozen": True, "quotas": {}}
        api.merge("ConfigMap", old.namespace, "vault-move", {"data": {"move.json": json.dumps(record)}})
        old.ask("PUT", f"{QUOTAS}/baokeeper-move-quotas", {"rate": 1000, "path": "sys/quotas/*"})
        old.ask("PUT", f"{QUOTAS}/baokeeper-move-health", {"rate": 1000, "path": "sys/health"})
        old.ask("PUT", f"{QUOTAS}/baokeeper-move", {"rate": 1, "interval": "24h"})
        old.stop()
        self.assert_moved(mover.run("--yes"))
        self.assertEqual(self.quotas(self.vault), {})

    def test_the_mover_pod_is_lost_while_vault_is_off(self):
        old = self.release()
        with from_vault.StubbornWriter(old, self.vault) as writer, self.person().at_a_terminal("--yes") as terminal:
            terminal.until("does the rest")
            with world.without_operator():
                until("Vault to be off", lambda: not old.pods(), every=0.05)
                api.delete("Pod", old.namespace, "vault-mover", grace=0)
            self.assertEqual(terminal.end(), 1)
        self.assertIn("The switch did not happen", " ".join(terminal.shown.split()))
        self.assert_vault_serves()
        self.assertEqual(writer.lost(old.leader_endpoint()), [])

    def test_a_second_run_takes_over(self):
        self.release()
        with self.person().at_a_terminal() as first:
            first.agree()
            self.assertIn("Next, Vault is stopped", first.until(move_command.QUESTION))
            self.assert_moved(self.person().run("--yes"))
            first.type("yes")
            self.assertNotEqual(first.end(), 0)
        self.assertIn("Another run of this command", first.shown)
        self.assert_new_serves()

    def test_vault_is_started_while_the_restore_waits(self):
        old = self.release()
        mover = self.person()
        mover.kill_after("mover drive")
        with world.without_operator():
            until("the restore to be released", lambda: not self.vault.object()["spec"]["restoreFrom"]["wait"])
            old.start()
            old.ask("PUT", "sys/mounts/kv", {"type": "kv"})
            old.ask("PUT", "kv/later", {"value": "than the snapshot"})
            until("the mover pod to give up", lambda: not api.get("RoleBinding", old.namespace, "vault-mover"))
        self.assertFalse(self.vault.status().get("initialized"))
        self.assert_moved(mover.run("--yes"))
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "later"), "than the snapshot")


if __name__ == "__main__":
    only = next((word for word in sys.argv[1:] if word != "--inside"), "")
    live_story.main(VERSION, NEWER_VERSION, only=only, lacks=lambda: from_vault.lacks(*vault_program.VERSIONS))
