"""A damaged database, and full volumes that cannot grow: status says what is wrong, and its advice works."""

import os
import sys

from dev.sandbox import volumes
from dev.stage import node
from dev.stage.clients import api, recovering
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

PAGE = 4096


class SickVolumes(LiveStory):
    def directory(self, server):
        return volumes.CLAIMS / api.get("PersistentVolumeClaim", self.namespace, f"data-{server}")["metadata"]["uid"]

    def wait_told(self, words):
        def told():
            message = self.vault.condition("Degraded").get("message", "")
            return words in message and message

        message = until(f"status to say {words}", told, 240, 1, last=self.vault.describe)
        print(message, flush=True)
        return message

    def new_volumes_have(self, size):
        api.merge("Namespace", None, self.namespace, {"metadata": {"annotations": {volumes.SIZE_ANNOTATION: size}}})

    def test_a_damaged_database(self):
        self.vault.create(1).wait_running()
        server = node.server_process(self.vault.pods()[0])
        with (self.directory("vault-0") / "vault.db").open("r+b") as file:
            file.seek(2 * PAGE)  # behind the two pages whose checksums bbolt verifies
            file.write(bytes(200 * PAGE))
        node.kill(server)
        self.assertNotIn("goroutine", self.wait_told(": panic: "))

    def test_full_volumes_that_cannot_grow(self):
        self.new_volumes_have("96m")
        self.vault.create(3, storage={"size": "96Mi", "storageClassName": "fixed"}).wait_running()
        self.vault.wait_voters(3)
        leader = self.vault.leader_endpoint()
        self.assertTrue(self.vault.write(leader, "before", "kept"))
        self.vault.wait_following()
        for ordinal in range(3):
            directory = self.directory(f"vault-{ordinal}")
            room = os.statvfs(directory)
            (directory / "filler").write_bytes(bytes(room.f_bavail * room.f_frsize))
        until("writes to fail", lambda: not self.vault.write(leader, "large", "x" * 200_000))
        self.new_volumes_have("256m")
        self.vault.change(storage={"size": "256Mi"})
        advised = lambda: self.vault.ways_out("StorageResizeNotSupported")[:1] == ["Recover"]
        until("the advice to recover", advised, 240, 1, last=self.vault.describe)
        self.wait_told("No server leads")
        self.vault.change(storage={"replace": {"request": "in vain"}})
        self.vault.wait_condition("ReplacingVolumes", "ReplacementFailed", "False", 300)
        ways = [way for problem in self.vault.object()["status"]["problems"] for way in problem["waysOut"]]
        self.assertIn("Recover", [way["action"] for way in ways])
        recovering.survey(self.vault)
        recovering.approve(self.vault)
        until("the servers to have stopped", lambda: recovering.status(self.vault)["phase"] == "Saving")
        # Unlike a disk, the sandbox's tmpfs needs free pages to read the holes of a mapped file.
        (self.directory(recovering.status(self.vault)["survivor"]) / "filler").unlink()
        recovering.wait_over(self.vault)
        self.vault.wait_condition("Ready", "AsSpecified", "True")
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "before"), "kept")


if __name__ == "__main__":
    main(only=next((word for word in sys.argv[1:] if word.startswith("SickVolumes")), ""))
