"""Flux and Helm are told the truth: their library kstatus reads a cluster while it is created, changed, upgraded and refused."""

import json
import subprocess
from pathlib import Path

from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.watching import Watch
from dev.stage.waiting import until
from dev.testing import go_program
from test.live.live_story import LiveStory, main

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = ROOT / "build" / "kstatus"


def lacks():
    """Builds kstatus, outside of the sandbox; why it cannot, or ""."""
    return go_program.build(Path(__file__).parent / "kstatus", PROGRAM)


def statuses(objects):
    """What kstatus makes of each, without repetitions."""
    lines = "".join(json.dumps(one) + "\n" for one in objects)
    said = subprocess.run([PROGRAM], input=lines, capture_output=True, text=True, check=True).stdout
    words = [line.split()[0] for line in said.splitlines()]
    return [word for place, word in enumerate(words) if place == 0 or words[place - 1] != word]


class Readiness(LiveStory):
    def follow(self, status, change=None):
        """What was said from an edit until the condition Ready has that status for it."""
        seen = []
        with Watch("OpenBaoCluster", self.vault.namespace, lambda _kind, one, _at: seen.append(one)):
            if change:
                change()
            until(f"Ready={status}", lambda: self.is_ready(status), last=self.vault.describe)
            last = self.vault.object()["metadata"]["resourceVersion"]
            told = lambda: any(one["metadata"]["resourceVersion"] == last for one in seen)
            until("the watch to tell of that, too", told, 30)
        return statuses(seen)

    def is_ready(self, status):
        found = self.vault.object()
        for one in found.get("status", {}).get("conditions", []):
            if one["type"] in ("Ready", "Stalled") and one["observedGeneration"] == found["metadata"]["generation"]:
                if one["type"] == status and one["status"] == "True":
                    return True
        return False

    def test_every_edit_is_in_progress_until_it_is_done(self):
        self.assertEqual(self.follow("Ready", lambda: self.vault.create(3)), ["InProgress", "Current"])
        self.vault.wait_following()
        before = {pod["metadata"]["uid"] for pod in self.vault.pods()}
        settings = {"logLevel": "debug"}
        told = self.follow("Ready", lambda: self.vault.change(configuration=settings))
        self.assertEqual(told, ["InProgress", "Current"])
        self.assertFalse(before & {pod["metadata"]["uid"] for pod in self.vault.pods()})
        told = self.follow("Ready", lambda: self.vault.change(version=NEWER_VERSION))
        self.assertEqual(told, ["InProgress", "Current"])
        self.assertEqual(self.vault.object()["status"]["currentVersion"], NEWER_VERSION)
        told = self.follow("Stalled", lambda: self.vault.change(version=VERSION))
        self.assertEqual(told, ["InProgress", "Failed"])


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION, lacks=lacks)
