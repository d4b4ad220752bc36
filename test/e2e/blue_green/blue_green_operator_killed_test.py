"""A blue-green upgrade under which the operator is killed in each phase."""

from dev.stage import installation
from dev.stage.cases.blue_green_story import BlueGreenStory
from dev.stage.cases.story import main
from dev.stage.clients import blue_green

PHASES = ("DeployingGreen", "JoiningMesh", "Syncing", "Promoting", "DemotingBlue", "Cleanup")


class BlueGreenOperatorKilled(BlueGreenStory):
    def test_killed_in_each_phase(self):
        vault = self.ready_cluster()
        killed = []

        def kill_again_and_again():
            blue_green.wait_begun(vault)
            for number, phase in enumerate(PHASES):
                blue_green.wait_phase(vault, *PHASES[number:], "Idle")
                now = blue_green.phase(vault)
                if now == phase:
                    installation.kill()
                    killed.append(phase)
                    installation.wait_ready()

        self.upgrade(vault, "operator_killed", meanwhile=kill_again_and_again)
        print(f"  killed in {', '.join(killed)}", flush=True)
        self.assertGreaterEqual(len(killed), 4, killed)


if __name__ == "__main__":
    main()
