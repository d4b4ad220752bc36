"""A person takes a blue-green upgrade back, in each phase in which there is a way back, and after."""

from dev.stage.cases.blue_green_story import BlueGreenStory
from dev.stage.cases.story import main
from dev.stage.clients import blue_green
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class BlueGreenRollback(BlueGreenStory):
    def test_in_each_phase(self):
        vault = self.ready_cluster()
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))
        for phase in ("DeployingGreen", "Syncing", "Promoting"):
            with self.subTest(phase), Writer(vault, "-public") as writer:
                before = vault.identities()
                # Syncing is over in a moment where nobody is waited for.
                manual = {"blueGreen": {"autoPromote": phase != "Syncing"}}
                vault.change(version=NEWER_VERSION, upgrade=manual)
                blue_green.wait_phase(vault, phase)
                blue_green.ask(vault, "rollback")
                blue_green.wait_back(vault, VERSION)
                self.assertEqual(vault.identities(), before, "a server of Blue was touched")
                self.is_whole(vault, 3, VERSION)
                vault.change(version=VERSION)  # the target that was taken back is asked for no more
                until("the target to be forgotten",
                      lambda: "failedTarget" not in blue_green.status(vault), 60)
            self.assertEqual(writer.lost(), [], "acknowledged writes are gone")
            self.assertLess(writer.gap_since(0)[0], 5)
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "yes")

    def test_after_the_point_of_no_return(self):
        """It is refused with what is left, and the upgrade goes on."""
        vault = self.ready_cluster()

        def ask_too_late():
            until("the way back to be closed",
                  lambda: blue_green.status(vault).get("wayBack") == "Closed", 300, 0.01,
                  last=lambda: blue_green.describe(vault))
            blue_green.ask(vault, "rollback")

        self.upgrade(vault, "too_late", meanwhile=ask_too_late)
        told = [event for event in vault.events() if event["reason"] == "RollbackRefused"]
        self.assertTrue(told, "nobody answered")
        print(f"  {told[-1]['note']}", flush=True)

    def test_by_changing_the_mind(self):
        """spec.version set back before Green leads."""
        vault = self.ready_cluster(blueGreen={"autoPromote": False})
        before = vault.identities()
        vault.change(version=NEWER_VERSION)
        blue_green.wait_waiting(vault, "AwaitingPromotion")
        vault.change(version=VERSION)
        blue_green.wait_at(vault, VERSION)
        self.assertEqual(vault.identities(), before)
        self.is_whole(vault, 3, VERSION)


if __name__ == "__main__":
    main()
