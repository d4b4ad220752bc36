"""The Secrets that servers cannot start without are deleted, and every server restarts."""

import base64
import time

from dev.stage.clients import api
from dev.stage.clients.cluster import CLUSTER_LABEL, secret_value
from dev.stage.clients.writer import Writer
from dev.stage.services.key_store import wait_key
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main, world

INSTANCE_LABEL = "app.kubernetes.io/instance"
BACK_SECONDS = 60  # a slow pass comes after five minutes


class Keys(LiveStory):
    def setUp(self):
        super().setUp()
        self.vault.create(3).wait_running()
        self.vault.wait_voters(3)
        self.vault.write(self.vault.leader_endpoint(), "kept", "yes")
        self.vault.wait_following()
        self.key = self.key_in("-unseal-key")

    def key_in(self, suffix):
        return secret_value(self.vault.secret(suffix), "key")

    def restart_all(self):
        for pod in self.vault.pods():
            self.vault.kill_pod(pod)

    def check_whole(self):
        self.vault.wait_running(BACK_SECONDS)
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")
        self.assertEqual(self.key_in("-unseal-key"), self.key)
        self.assertEqual(self.key_in("-unseal-key-copy"), self.key)

    def test_deleted_while_the_operator_runs(self):
        for suffix in ("-unseal-key", "-unseal-key-copy", "-tls-server"):
            api.delete("Secret", self.vault.namespace, self.vault.name + suffix)
        self.restart_all()
        self.check_whole()

    def test_deleted_while_no_operator_runs(self):
        with world.without_operator():
            api.delete("Secret", self.vault.namespace, f"{self.vault.name}-unseal-key")
            self.restart_all()
        self.check_whole()

    def unowned(self):
        """What stays without the cluster, by kind and name."""
        secrets = api.items("Secret", self.vault.namespace)
        return {
            (kind, found["metadata"]["name"]): found["metadata"]
            for kind, objects in (
                ("Secret", secrets),
                ("PersistentVolumeClaim", self.vault.claims().values()),
            )
            for found in objects
            if not found["metadata"].get("ownerReferences")
        }

    def give_next_key(self):
        self.vault.change(unseal={"static": {"currentKeyID": "next"}})
        wait_key(self.vault, "next")

    def test_a_snapshot_of_before_a_new_key(self):
        before = self.vault.leader_endpoint().snapshot(self.vault.token())
        before = self.vault.leader_endpoint().snapshot(self.vault.token())
        self.give_next_key()
        self.key = self.key_in("-unseal-key")
        self.vault.write(self.vault.leader_endpoint(), "kept", "no")
        self.assertEqual(self.vault.leader_endpoint().put_back(before, self.vault.token()), 204)
        until("the old data", lambda: self.kept() == "yes", 60, last=self.kept)
        self.vault.wait_following()
        self.restart_all()  # a server that does not know the key of its data stays sealed
        self.check_whole()

    def kept(self):
        return self.vault.read(self.vault.leader_endpoint(), "kept")

    def test_a_new_key_under_a_writer(self):
        with Writer(self.vault, "-active") as writer:
            began = time.monotonic()
            self.give_next_key()
            gap, _failed = writer.gap_since(began)
        self.assertEqual(writer.lost(), [])
        self.assertLess(gap, 1.5)
        self.assertIn(self.key, self.keys_in_copy())
        self.key = self.key_in("-unseal-key")
        self.vault.wait_following()
        self.restart_all()
        self.check_whole()

    def keys_in_copy(self):
        data = self.vault.secret("-unseal-key-copy")["data"]
        return [base64.b64decode(value) for name, value in data.items() if name != "key-id"]

    def test_nothing_without_an_owner_looks_like_a_part_of_an_application(self):
        def pruned():
            """What Argo CD would delete, were an Application named like the cluster."""
            return [
                what
                for what, metadata in self.unowned().items()
                if INSTANCE_LABEL in metadata.get("labels", {})
                or "Prune=false"
                not in metadata["annotations"].get("argocd.argoproj.io/sync-options", "")
            ]

        until("nothing to be pruned", lambda: not pruned(), 30, last=pruned)
        self.assertEqual(len(self.unowned()), 7, "four Secrets and three volumes")

        # As an earlier version left them: mended by a new operator, and no server restarts.
        before = self.vault.identities()
        with world.without_operator():
            labels = {INSTANCE_LABEL: "vault", CLUSTER_LABEL: "vault"}
            none = {"argocd.argoproj.io/sync-options": None}
            for kind, name in self.unowned():
                if not name.endswith("-copy"):
                    metadata = {"labels": labels, "annotations": none}
                    api.merge(kind, self.vault.namespace, name, {"metadata": metadata})
            self.assertEqual(len(pruned()), 6)
        until("nothing to be pruned again", lambda: not pruned(), 30, last=pruned)
        self.assertEqual(self.vault.identities(), before)


if __name__ == "__main__":
    main()
