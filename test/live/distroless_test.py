"""Servers whose image has nothing but `bao` start and are upgraded."""

from dev.sandbox.images import DISTROLESS
from dev.stage.clients import upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from test.live.live_story import LiveStory, main


class Distroless(LiveStory):
    def test_upgrade(self):
        vault = self.vault.create(1, image=f"{DISTROLESS}:{VERSION}").wait_running()
        vault.wait_following()
        vault.change(version=NEWER_VERSION, image=f"{DISTROLESS}:{NEWER_VERSION}")
        upgrading.wait_at(vault, NEWER_VERSION)
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
