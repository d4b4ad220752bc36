"""The base of stories that disturb an upgrade: three servers that follow, and how it has to end."""

from dev.stage.cases.story import Story
from dev.stage.clients import upgrading
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.waiting import stays


class UpgradeStory(Story):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster().create(3, service={"type": "ClusterIP"}).wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()

    def ends_well(self, writer, version=NEWER_VERSION):
        upgrading.wait_at(self.vault, version)
        self.vault.wait_following()
        self.assertEqual(set(upgrading.versions(self.vault).values()), {version})
        self.assertEqual(upgrading.images(self.vault), {version})
        self.assertEqual(len(upgrading.revisions(self.vault)), 1)
        self.assertEqual(len(set(self.vault.cluster_ids().values())), 1)
        before = self.vault.identities()
        stays("no pod is made anew", lambda: self.vault.identities() == before, 3)
        self.assertGreater(writer.writes_since(0), 0)
