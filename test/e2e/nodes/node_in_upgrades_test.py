"""A node dies, and another time is drained, in the middle of both upgrades and of a replacement of volumes.

Clients go on meanwhile, and the operation ends by itself once the zone has another node. Each test has its own
failure, because two cores cannot carry the fifteen servers of all three operations.
"""

import contextlib

from dev.stage import workers
from dev.stage.cases.story import main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import blue_green, replacing, spread, upgrading
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class NodeInUpgrades(WorkersStory):
    @contextlib.contextmanager
    def changing(self, **spec):
        self.vault = self.cluster().create(**spread.SPEC)
        self.check_whole(self.vault)
        self.worker = workers.of_leader(self.vault)
        with Writer(self.vault) as self.writer:
            self.vault.change(**spec)
            yield
            self.check_whole(self.vault)
        self.assertEqual(self.writer.lost(), [])

    def die(self):
        self.worker.kill()
        self.say(f"{self.worker.name} is dead")
        self.wait_writes(self.writer)
        until("status to name it", lambda: self.worker.name in self.vault.condition("Degraded")["message"], 120, 1, self.vault.describe)
        self.say(f"{workers.replace(self.worker).name} has replaced it")

    def be_drained(self):
        """The budget lets the node's second server go only when its first runs again, which takes a node in that zone."""
        draining = self.drain(self.worker)
        workers.add(self.worker.labels[workers.ZONE])
        self.addCleanup(self.worker.remove_with_pods)
        self.assertEqual(draining.wait(), 0)
        self.wait_writes(self.writer)

    def rolling(self, fail):
        with self.changing(version=NEWER_VERSION):
            upgrading.wait_let_through(self.vault, 1)
            fail()
        self.assertEqual(list(upgrading.versions(self.vault).values()), [NEWER_VERSION] * 3)

    def blue_green(self, fail):
        with self.changing(version=NEWER_VERSION, upgrade=blue_green.SPEC):
            blue_green.wait_phase(self.vault, "Promoting")
            fail()
        self.assertEqual(list(upgrading.versions(self.vault).values()), [NEWER_VERSION] * 3)

    def replacement(self, fail):
        with self.changing(storage={"size": "900Mi"}):
            blue_green.wait_phase(self.vault, "DemotingBlue")
            fail()
            replacing.wait_replaced(self.vault)
        sizes = [claim["spec"]["resources"]["requests"]["storage"] for claim in replacing.serving_claims(self.vault).values()]
        self.assertEqual(sizes, ["900Mi"] * 3)

    def test_death_in_a_rolling_upgrade(self):
        self.rolling(self.die)

    def test_drain_in_a_rolling_upgrade(self):
        self.rolling(self.be_drained)

    def test_death_in_a_blue_green_upgrade(self):
        self.blue_green(self.die)

    def test_drain_in_a_blue_green_upgrade(self):
        self.blue_green(self.be_drained)

    def test_death_in_a_replacement(self):
        self.replacement(self.die)

    def test_drain_in_a_replacement(self):
        self.replacement(self.be_drained)


if __name__ == "__main__":
    main()
