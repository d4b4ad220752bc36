"""Small volumes with an audit log on them: a leader without room hands over before clients notice."""

import contextlib
import os

from dev.sandbox import volumes
from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

LOG = "/bao/data/audit.log"
DEVICE = {"type": "file", "path": "log", "fileOptions": {"filePath": LOG}}


class VolumeFull(LiveStory):
    def setUp(self):
        super().setUp()
        small = {"annotations": {volumes.SIZE_ANNOTATION: "128m"}}
        api.merge("Namespace", None, self.vault.namespace, {"metadata": small})
        self.vault.create(3, audit=[DEVICE]).wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()
        self.before = self.vault.identities()

    def fill(self, name, leave):
        """Takes all but `leave` percent of the volume of pod `name`; gives the file that does."""
        claim = api.get("PersistentVolumeClaim", self.vault.namespace, f"data-{name}")
        directory = volumes.CLAIMS / claim["metadata"]["uid"]
        room = os.statvfs(directory)
        size = (room.f_bavail - room.f_blocks * leave // 100) * room.f_frsize
        filler = directory / "filler"
        with contextlib.suppress(OSError):  # the server may take the last block first
            filler.write_bytes(bytes(size))
        return filler

    def wait_healed(self):
        healed = lambda: self.vault.condition("Degraded").get("status") == "False"
        until("Degraded to be over", healed, 120, last=self.vault.describe)
        self.vault.wait_running()

    def test_the_leader_hands_over(self):
        full = self.vault.leader()
        with Writer(self.vault) as writer:
            filler = self.fill(full, 4)
            until("another leader", lambda: self.vault.leader() not in (None, full), 60)
            until("writes to go on", lambda: writer.resumed_after(0))
        found = self.vault.wait_condition("Degraded", "VolumeFull", "True")
        self.assertIn(f"data-{full}", found["message"])
        self.assertEqual(writer.lost(), [])
        self.assertEqual(self.vault.identities(), self.before)  # nobody was restarted
        filler.unlink()
        self.wait_healed()

    def test_full_at_once(self):
        """Too late to be asked: it fails every request, so its pod kills it."""
        full = self.vault.leader()
        filler = self.fill(full, 0)
        until("another leader", lambda: self.vault.leader() not in (None, full), 120)
        named = lambda: f"data-{full}" in self.vault.condition("Degraded")["message"]
        until("status to name the volume", named, last=self.vault.describe)
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "again", "yes"))
        filler.unlink()
        self.wait_healed()


if __name__ == "__main__":
    main()
