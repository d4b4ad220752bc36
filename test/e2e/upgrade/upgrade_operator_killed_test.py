"""An upgrade under which the operator is killed, again and again."""

from dev.stage import installation
from dev.stage.cases.story import main
from dev.stage.cases.upgrade_story import UpgradeStory
from dev.stage.clients import upgrading
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class UpgradeOperatorKilled(UpgradeStory):
    def test_operator_killed_three_times(self):
        with Writer(self.vault) as writer:
            self.vault.change(version=NEWER_VERSION, upgrade={"podUpdate": "Replace"})
            killed = 0
            for servers in (0, 1, 2):
                until("the upgrade to run", lambda: upgrading.upgrade(self.vault), 120, 0.02)
                upgrading.wait_let_through(self.vault, servers)
                installation.kill()
                killed += 1
                installation.wait_ready()
            self.ends_well(writer)
        self.assertEqual(killed, 3)
        self.assertEqual(writer.lost(), [])


if __name__ == "__main__":
    main()
