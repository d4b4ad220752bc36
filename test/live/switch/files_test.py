"""Releases with file and PebbleDB storage switch by `kubectl baokeeper move`, or stay whole."""

import hashlib
import sys
import time

from dev.sandbox.volumes import CLAIMS
from dev.stage.cases.switch_story import ISSUER, LAST_QUESTION, SwitchStory, wrong_key
from dev.stage.clients import api, plugin, secrecy
from dev.stage.clients.cluster import VERSION
from dev.stage.clients.move_command import QUESTION
from dev.stage.services.old_releases import Standalone
from dev.stage.services.openbao_chart import CONFIG_FILE
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main

WITH_PEBBLEDB = "2.7.2"
PREPARED, GRANTED, BEGUN = r'apply .*"kind":"StatefulSet"', "create token", "mover drive"
CREATED = r'apply .*"kind":"OpenBaoCluster"(?!.*move\.json)'


class Files(LiveStory, SwitchStory):
    old: Standalone

    def setUp(self) -> None:
        super().setUp()
        self.secrets = secrecy.Watcher(self.namespace)
        self.home = f"{self.namespace}-old"

    def tearDown(self) -> None:
        api.delete("StatefulSet", self.home, "openbao-interim", missing_ok=True)
        self.old.stop()

    def old_files(self) -> dict[str, tuple[str, int]]:
        volume = CLAIMS / api.get("PersistentVolumeClaim", self.home, self.old.claim)["metadata"]["uid"]
        return {str(path): (hashlib.sha256(path.read_bytes()).hexdigest() if path.is_file() else "", path.stat().st_mtime_ns)
                for path in volume.rglob("*")}

    def old_pod(self) -> str:
        return str(api.get("Pod", self.home, "openbao-0")["metadata"]["uid"])

    def switch_and_tell_the_gap(self) -> None:
        gap = self.switch()
        print(f"  time without service: {gap:.1f} s", flush=True)

    def test_file_storage(self) -> None:
        mover = self.begin(Standalone(self.home).create())
        self.ask_old("PUT", "sys/namespaces/team", {})
        self.assertIn("STOP NoNamespaces", self.ends(1, "--yes"))
        self.ask_old("DELETE", "sys/namespaces/team")
        listed = lambda: self.old.leader_endpoint().call("GET", "sys/namespaces?list=true", token=mover.token)[1]
        until("the namespace to be gone", lambda: not api.at(listed(), "data", "keys"), 30)
        token, keys, pod = mover.token, mover.keys, self.old_pod()
        self.assertIn("ok UnsealKeys", self.ends(0, "--check"))
        mover.keys = [*keys[:-1], wrong_key(keys[-1])]
        self.assertIn("STOP UnsealKeys", self.ends(1, "--yes"))
        mover.token, mover.keys = self.weak_token(), keys
        said = self.ends(1, "--yes")
        self.assertIn("STOP TokenRights", said)
        self.assertIn("STOP OidcIssuerKept", said)
        mover.token = token
        self.assert_as_before()
        self.assertEqual(self.old_pod(), pod)

        self.switch_and_tell_the_gap()

    def test_pebbledb_on_an_existing_claim(self) -> None:
        mover = self.begin(Standalone(self.home, storage="pebbledb", version=WITH_PEBBLEDB, existing_claim=True).create())
        self.ask_old("PUT", "sys/namespaces/team", {})
        self.ask_old("PUT", "team/identity/oidc/config", {"issuer": f"{ISSUER}:8443"})
        keys, pod = mover.keys, self.old_pod()
        mover.keys = [*keys[:-1], wrong_key(keys[-1])]
        self.assertIn("The old server serves", self.ends(1, "--yes"))
        self.assert_as_before()
        self.assertEqual(self.old_pod(), pod)
        mover.keys = keys
        self.switch_and_tell_the_gap()
        answer = self.vault.leader_endpoint().call("GET", "team/identity/oidc/config", token=mover.token)[1]
        self.assertEqual(answer["data"]["issuer"], f"{ISSUER}:8443")

    def test_it_is_killed_after_each_change(self) -> None:
        mover = self.begin(Standalone(self.home).create())
        with self.writing() as writer:
            kills, ended = mover.kill_after_each_change()
            self.assertEqual(ended.returncode, 0)
            writer.go_to(self.vault)
        print(f"  killed {kills} times", flush=True)
        self.assertGreater(kills, 25)
        self.assert_moved()

    def test_clients_are_served_again_without_the_plugin(self) -> None:
        mover = self.begin(Standalone(self.home).create())
        with self.writing() as writer:
            began = time.monotonic()
            mover.kill_after(BEGUN)
            until("the old pod to be gone", lambda: not self.old.pods())
            now = time.monotonic()
            until("writes at the old address", lambda: writer.writes_since(now) >= 10, 60)
            print(f"  time without service: {writer.gap_since(began)[0]:.1f} s", flush=True)
            self.ends(0, "--yes")
            writer.go_to(self.vault)
        self.assert_moved()

    def test_it_goes_back_from_each_phase(self) -> None:
        mover = self.begin(Standalone(self.home).create())
        for pattern in (PREPARED, GRANTED, BEGUN):
            mover.kill_after(pattern)
            self.ends(0, "--back", "--yes")
            self.assert_as_before()

        mover.kill_after(BEGUN)
        until("the old pod to be gone", lambda: not self.old.pods())
        files = self.old_files()
        mover.kill_after(CREATED)
        self.assertTrue(self.old.write(self.old.service(), "lost", "yes"))
        self.assertEqual(self.old_files(), files)
        api.delete("Pod", self.home, "openbao-interim-0")
        until("the interim server to be sealed", lambda: self.old.service().health()[0] == 503)
        self.assertIn("since is lost", self.ends(2, "--back"))  # nobody can answer
        self.assertEqual(self.old.read(self.old.service(), "lost"), "yes")
        self.go_back_killed_after_each_change()
        self.assert_as_before()
        self.assertIsNone(self.old.read(self.old.service(), "lost"))

    def test_the_old_server_ran_again(self) -> None:
        mover = self.begin(Standalone(self.home, "static").create())

        def write_to_the_old_server(value: str) -> None:
            api.merge("StatefulSet", self.home, "openbao", {"spec": {"replicas": 1, "template": {"spec": {"schedulingGates": None}}}})
            self.old.unseal(0)
            server = self.old.servers()["openbao-0"]  # the interim server leads, too
            until("a write", lambda: server.call("PUT", "kv/meanwhile", {"value": value}, self.old.token())[0] == 204, 30)

        mover.kill_after(r'"Starting\\"')
        write_to_the_old_server("first")
        api.merge("StatefulSet", self.home, "openbao", {"spec": {"replicas": 0}})
        self.assertIn("may have data that the copy lacks", self.ends(1, "--yes"))
        mover.kill_after(CREATED, "--skip=OldServerRanAgain")
        self.assertEqual([self.old.read(self.old.service(), key) for key in ("before", "meanwhile")], ["yes", None])
        self.ends(0, "--back", "--yes")
        self.assertEqual(self.old.read(self.old.service(), "meanwhile"), "first")

        mover.kill_after(GRANTED)  # nothing was copied yet
        self.assertTrue(self.old.write(self.old.service(), "meanwhile", "second"))
        self.ends(0, "--yes")
        self.assert_moved()
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "meanwhile"), "second")

    def test_a_helm_upgrade_starts_no_old_server(self) -> None:
        mover = self.begin(Standalone(self.home, "static").create())
        with self.writing() as writer, mover.at_a_terminal() as terminal:
            while LAST_QUESTION not in " ".join(terminal.until(QUESTION).split()):
                terminal.type("yes")
            self.assertNotIn("LEFT TO DO", terminal.shown)
            api.merge("StatefulSet", self.home, "openbao", {"spec": {"replicas": 1}})
            pod = until("the old pod", lambda: api.get("Pod", self.home, "openbao-0"))
            self.assertEqual(pod["spec"]["schedulingGates"], [{"name": "openbao.org/moved"}])
            stays("it does not run", lambda: not api.at(api.get("Pod", self.home, "openbao-0"), "status", "podIP"), 3, 0.5)
            terminal.type("no")
            self.assertEqual(terminal.end(), 1)
            writer.go_to(self.vault)  # which leads by now
        self.ends(0, "--back", "--yes")
        self.assert_as_before()

    def test_the_interim_server_restarts_during_a_question(self) -> None:
        mover = self.begin(Standalone(self.home).create())
        large = "x" * (3 << 20)  # more than Raft takes by default
        self.ask_old("PUT", "kv/large", {"value": large})
        status = lambda: mover.other("status", self.vault.name, f"--namespace={self.namespace}")
        with mover.at_a_terminal() as terminal:
            while "Let the new servers take over?" not in " ".join(terminal.until(QUESTION).split()):
                terminal.type("yes")
            pod = api.get("Pod", self.home, "openbao-interim-0")["metadata"]["uid"]
            api.delete("Pod", self.home, "openbao-interim-0", grace=1)
            until("another pod", lambda: api.at(api.get("Pod", self.home, "openbao-interim-0"), "metadata", "uid") not in (None, pod))
            terminal.type("yes")
            self.assertIn("is unsealed again", " ".join(terminal.until(QUESTION).split()))
            self.assertIn("no way back: the data has the new seal", status())
            self.assertIn("run it again: kubectl baokeeper move openbao", status())
            self.assertNotIn("rollback", status())
            terminal.type("yes")
            self.assertEqual(terminal.end(), 0)
        self.assertIn(f"Only the key in Secret {self.vault.name}-unseal-key", terminal.shown)
        self.assertNotIn("resource type", terminal.shown)
        self.assertNotIn("run it again", status())
        self.assertTrue(self.vault.read(self.vault.leader_endpoint(), "large") == large)
        self.assert_moved()

    def test_the_interim_server_does_not_start(self) -> None:
        self.begin(Standalone(self.home).create())
        config = api.get("ConfigMap", self.home, "openbao-config")["data"][CONFIG_FILE]
        # A server with file storage starts with that, and one with Raft does not.
        api.merge("ConfigMap", self.home, "openbao-config", {"data": {CONFIG_FILE: config + "disable_clustering = true\n"}})
        self.before = self.objects()
        with self.writing():
            self.assertIn("The old server serves, with all its data", self.ends(1, "--yes"))
        self.assert_as_before()


if __name__ == "__main__":
    plugin.build()
    main(VERSION, WITH_PEBBLEDB, only="".join(sys.argv[1:2]).removesuffix("--inside"))
