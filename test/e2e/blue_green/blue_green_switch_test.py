"""The strategy of a cluster that runs is switched, there and back; no second cluster appears."""

from dev.stage.cases.blue_green_story import BlueGreenStory
from dev.stage.cases.story import main
from dev.stage.clients import blue_green, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import stays


class BlueGreenSwitch(BlueGreenStory):
    def test_there_and_back(self):
        vault = self.ready_cluster(strategy="RollingUpdate", version=OLDER_VERSION)
        before, ids = vault.identities(), set(vault.cluster_ids().values())
        vault.change(upgrade={"strategy": "BlueGreen"})
        stays("nothing is touched", lambda: vault.identities() == before, 5)
        self.upgrade(vault, "there", VERSION)
        before = vault.identities()
        vault.change(upgrade={"strategy": "RollingUpdate"})
        stays("nothing is touched", lambda: vault.identities() == before, 5)
        self.assertEqual(set(vault.cluster_ids().values()), ids)
        # A rolling restart and a rolling upgrade find the servers of a revision, too.
        with Writer(vault, "-public") as writer:
            pods = vault.pods()
            vault.change(configuration={"logLevel": "warn"})
            for pod in pods:
                vault.wait_restarted(pod)
            vault.wait_running()
            vault.wait_following()
        self.assertEqual(writer.lost(), [])
        vault.change(version=NEWER_VERSION)
        upgrading.wait_at(vault, NEWER_VERSION)
        self.is_whole(vault, 3, NEWER_VERSION)
        self.assertEqual(blue_green.phase(vault), "Idle")


if __name__ == "__main__":
    main()
