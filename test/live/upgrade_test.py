"""Three servers go from one version to the next while a client writes, whatever comes in between."""

from dev.stage.clients import api, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

MISSING_VERSION = "2.7.99"


class Upgrade(LiveStory):
    def begin(self):
        vault = self.vault.create(3).wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        return vault

    def finish(self, vault, writer):
        upgrading.wait_at(vault, NEWER_VERSION)
        vault.wait_following()
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})
        until("writes to go on", lambda: writer.resumed_after(0))

    def test_the_leader_is_killed_midway(self):
        vault = self.begin()
        with Writer(vault) as writer:
            vault.change(version=NEWER_VERSION)
            upgrading.wait_let_through(vault, 1)
            leader = until("a leader", vault.leader)
            vault.kill_pod(api.get("Pod", vault.namespace, leader))
            self.finish(vault, writer)
        self.assertEqual(writer.lost(), [])

    def test_a_version_that_does_not_exist(self):
        vault = self.begin()
        before = vault.identities()
        with Writer(vault) as writer:
            vault.change(version=MISSING_VERSION)
            failure = upgrading.wait_failed(vault, "ImagePullFailed")
            self.assertIn(MISSING_VERSION, failure["message"])
            first = upgrading.upgrade(vault)["operationId"]
            upgrading.retry(vault)
            begun = lambda: upgrading.upgrade(vault).get("operationId", first) != first
            until("the retry to begin", begun, last=lambda: upgrading.upgrade(vault))
            upgrading.wait_failed(vault, "ImagePullFailed")
            self.assertEqual(vault.identities(), before)
            vault.change(version=NEWER_VERSION)
            self.finish(vault, writer)
        self.assertEqual(writer.lost(), [])


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
