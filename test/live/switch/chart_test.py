"""Releases of OpenBao's chart with Raft switch by `kubectl baokeeper move`, or stay whole."""

import sys
import time

from dev.stage.cases.switch_story import SwitchStory, wrong_key
from dev.stage.clients import api, moving_in, plugin, secrecy
from dev.stage.services.old_cluster import OldCluster
from dev.stage.services.old_releases import PublicName
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

CREATED = r'apply .*"kind":"OpenBaoCluster"(?!.*move\.json)'
LED_TO_NEW = r'patch service openbao-active .*"type":"ExternalName"'


class Chart(LiveStory, SwitchStory):
    def setUp(self) -> None:
        super().setUp()
        self.secrets = secrecy.Watcher(self.namespace)
        self.home = f"{self.namespace}-old"

    def tearDown(self) -> None:
        self.old.stop()

    def shut_in(self) -> None:
        """The sandbox enforces no policy, but the command reads this one."""
        spec = {"podSelector": {}, "policyTypes": ["Ingress"]}
        api.create({"kind": "NetworkPolicy", "metadata": {"name": "nobody", "namespace": self.home}, "spec": spec})
        self.before = self.objects()

    def test_three_servers_that_people_unseal(self) -> None:
        mover = self.begin(OldCluster(self.home).create())
        token, keys = mover.token, mover.keys
        pods = [pod["metadata"]["uid"] for pod in self.old.pods()]
        self.assertIn("It can move", self.ends(0, "--check"))
        mover.keys = [*keys[:-1], wrong_key(keys[-1])]
        self.assertIn("STOP UnsealKeys", self.ends(1, "--yes"))
        mover.token, mover.keys = self.weak_token(), keys
        self.assertIn("STOP TokenRights: The token may not write to sys/storage/raft/promote", self.ends(1, "--yes"))
        mover.token = "unknown"
        said = self.ends(1, "--yes")
        self.assertIn("refuses the token: ", said)
        self.assertNotIn("-move-token", said)
        mover.token = token
        self.assert_as_before()
        self.assertEqual([pod["metadata"]["uid"] for pod in self.old.pods()], pods)

        print(f"  longest gap of the writer: {self.switch('-active'):.2f} s", flush=True)
        self.assertIn("This cannot be taken back", self.questions[-1])
        self.assertIn("cannot be taken back", self.ends(1, "--back", "--yes"))
        edited, lost = (mover.directory / "vault-manifests" / name for name in ("cluster.yaml", "kept.yaml"))
        edited.write_text(text := edited.read_text() + "# mine\n")
        lost.unlink()
        self.assertIn("Moved: ", self.ends(0))
        self.assertEqual(edited.read_text(), text)
        self.assertIn("type: ExternalName", lost.read_text())

    def test_it_is_killed_after_each_change(self) -> None:
        mover = self.begin(PublicName(self.home).create())
        self.shut_in()
        with self.writing("-active") as writer:
            kills, ended = mover.kill_after_each_change()
            self.assertEqual(ended.returncode, 0)
            writer.go_to(self.vault)
        print(f"  killed {kills} times", flush=True)
        self.assertGreater(kills, 12)
        self.assert_moved()

    def test_it_goes_back_from_each_phase(self) -> None:
        mover = self.begin(OldCluster(self.home, "static").create())
        self.shut_in()
        with self.writing("-active"):
            for pattern, phase in ((r"patch service", ""), (CREATED, ""), (CREATED, "AwaitingPromotion"), (LED_TO_NEW, "AwaitingRelease")):
                mover.kill_after(pattern)
                if not phase:
                    self.assertIn("run it again: kubectl baokeeper move openbao", mover.other("status", "-n", self.home))
                else:
                    moving_in.wait_word(self.vault, phase)
                if phase == "AwaitingRelease":
                    self.go_back_killed_after_each_change()
                else:
                    self.ends(0, "--back")
                self.assert_as_before()

    def test_somebody_else_takes_it_back(self) -> None:
        mover = self.begin(PublicName(self.home, "static").create())
        with self.writing("-active") as writer:
            mover.kill_after(LED_TO_NEW)
            self.vault.change(upgrade={"requests": {"rollback": "by-hand"}})
            self.ends(2)  # it leads the Services back, begins again, and finds nobody to answer
            self.ends(0, "--back")
            now = time.monotonic()
            until("the old address to serve", lambda: writer.writes_since(now) >= 10)
        self.assert_as_before()

    def test_what_the_checks_find(self) -> None:
        mover = self.begin(PublicName(self.home).create())
        self.ask_old("PUT", "sys/auth/kubernetes", {"type": "kubernetes"})
        self.ask_old("PUT", "auth/kubernetes/config", {"kubernetes_host": "https://kubernetes.default.svc"})
        keep = lambda wish: {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": wish}}}
        api.merge("StatefulSet", self.home, "openbao", keep("Delete"))
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        api.create({"kind": "PersistentVolumeClaim", "metadata": {"name": "data-vault-0", "namespace": self.namespace}, "spec": claim})
        (mover.directory / "vault-manifests").touch()
        said = self.ends(1, "--check")
        (mover.directory / "vault-manifests").unlink()
        for words in ("STOP Files", "STOP OldVolumesKept", "STOP GreenNamesFree", "STOP TokenReviewAllowed", "--skip TokenReviewAllowed"):
            self.assertIn(words, said)
        api.merge("StatefulSet", self.home, "openbao", keep("Retain"))
        api.delete("PersistentVolumeClaim", self.namespace, "data-vault-0")
        self.before = self.objects()

        # A second run skips the checks, and still stores no wrong key.
        mover.kill_after(CREATED, "--skip=TokenReviewAllowed")
        self.assertEqual(self.vault.object()["spec"]["upgrade"]["skipChecks"], ["TokenReviewAllowed"])
        stored, keys = api.get("Secret", self.namespace, "vault-move-keys")["data"], mover.keys
        mover.keys = [*keys[:-1], wrong_key(keys[-1])]
        self.ends(1, "--yes")
        self.assertEqual(api.get("Secret", self.namespace, "vault-move-keys")["data"], stored)
        mover.keys = keys
        self.assertIn("This cannot be taken back", self.ends(2))  # nobody can answer
        self.assertNotIn("promotionApprovedAt", moving_in.status(self.vault))
        self.ends(0, "--back")
        self.assert_as_before()


if __name__ == "__main__":
    plugin.build()
    main(only="".join(sys.argv[1:2]).removesuffix("--inside"))
