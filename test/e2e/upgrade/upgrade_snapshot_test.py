"""An upgrade that takes a snapshot first: it is in the store before a server changes."""

import hashlib
import time

from dev.stage.cases.store_story import StoreStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.watching import Watch
from dev.stage.waiting import until


class FirstChange:
    """What lay in the store when the first server's pod was another one or had another image."""

    def __init__(self, vault, store):
        self._known = {uid: VERSION for uid, _restarts in vault.identities().values()}
        self._store, self.stored = store, None
        self.watch = Watch("Pod", vault.namespace, self._pod, f"openbao.org/cluster={vault.name}")

    def _pod(self, change, pod, _at):
        image = api.at(pod, "spec", "containers", 0, "image") or ""
        if pod["metadata"]["uid"] not in self._known:
            return  # of a Job
        if self.stored is None and (change == "DELETED" or not image.endswith(":" + VERSION)):
            self.stored = self._store.keys()


class UpgradeSnapshot(StoreStory):
    def test_snapshot_first(self):
        vault = self.cluster()
        vault.create(
            upgrade={"preUpgradeSnapshot": True}, **backing_up.spec(self.namespace, self.store)
        )
        vault.wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        first = FirstChange(vault, self.store)
        with first.watch, upgrading.Upgrading(vault) as seen:
            began = time.monotonic()
            vault.change(version=NEWER_VERSION)
            snapshot = until(
                "the snapshot to be stored",
                lambda: self.stored(upgrading.upgrade(vault).get("snapshot", {})),
                120,
                0.01,
                last=lambda: upgrading.upgrade(vault),
            )
            upgrading.wait_at(vault, NEWER_VERSION)
            took = time.monotonic() - began
        self.record(seconds=took, **{f"in_{k}": spent for k, spent in seen.split().items()})
        self.assertIsNone(first.watch.broken or seen.broken())
        key = snapshot["key"]
        self.assertIn(key, first.stored, "a server changed before the snapshot was stored")
        self.assertIn("pre-upgrade", key)
        content = self.store.path(key).read_bytes()
        digest = "sha256:" + hashlib.sha256(content).hexdigest()
        manifest = self.store.manifest(key)
        self.assertEqual({digest}, {snapshot["digest"], manifest["digest"]})
        self.assertEqual((len(content), manifest["version"]), (snapshot["size"], VERSION))
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})
        reasons = [event["reason"] for event in vault.events()]
        for reason in ("PreUpgradeSnapshotCompleted", "UpgradeComplete"):
            self.assertIn(reason, reasons)

    def stored(self, snapshot):
        return snapshot if snapshot.get("completedAt") else None


if __name__ == "__main__":
    main()
