"""Blue-green upgrades in which servers die, a hook says no, or the way back needs a person."""

from dev.stage.cases.blue_green_story import BlueGreenStory
from dev.stage.cases.story import main
from dev.stage.clients import api, blue_green, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class BlueGreenTrouble(BlueGreenStory):
    def hook(self, *command):
        image = api.at(self.vault.pod(0), "spec", "initContainers", 0, "image")
        return {"prePromotionHook": {"image": image, "command": ["/baokeeper", *command]}}

    def killing(self, name):
        pod = api.get("Pod", self.namespace, name)
        if pod:
            self.vault.kill_pod(pod)

    def kill_one(self, phase, wanted):
        """Kills `wanted(leader, green pods)` in that phase of an upgrade; however it goes on, it
        ends with one whole set of servers, and nothing acknowledged is lost."""
        vault = self.vault = self.ready_cluster()
        with Writer(vault, "-public") as writer:
            vault.change(version=NEWER_VERSION)
            blue_green.wait_begun(vault)
            blue_green.wait_phase(vault, phase, "Cleanup", "Idle")
            found = blue_green.status(vault)
            green = [f"{vault.name}-{found['greenRevision']}-{n}" for n in range(3)]
            self.killing(wanted(vault.leader(), green))
            until("the upgrade to end", lambda: blue_green.is_over(vault) and vault.is_running(),
                  600, 0.1, last=lambda: blue_green.describe(vault))
            version = vault.status()["currentVersion"]
            vault.wait_following()
        self.assertIn(version, (VERSION, NEWER_VERSION))
        self.assertEqual(writer.lost(), [], "acknowledged writes are gone")
        print(f"  it ended at {version}", flush=True)
        self.is_whole(vault, 3, version)

    def test_green_killed_in_promoting(self):
        self.kill_one("Promoting", lambda _leader, green: green[1])

    def test_leader_killed_in_demoting(self):
        self.kill_one("DemotingBlue", lambda leader, green: leader or green[0])

    def break_glass_and_mend(self, reason):
        """A rollback that cannot go on asks for a person, and goes on at the nonce alone."""
        vault = self.vault
        blue_green.ask(vault, "rollback")
        glass = until("the glass to be broken", lambda: vault.status().get("breakGlass"), 300)
        self.assertEqual(glass["reason"], reason)
        self.assertTrue(any(f"{vault.name}-0" in step for step in glass["steps"]), glass["steps"])
        self.policy("PUT", {"policy": self.rights})
        vault.change(breakGlassAck=glass["nonce"][:-1])
        until("a wrong word to be refused",
              lambda: any(e["reason"] == "BreakGlassAckRefused" for e in vault.events()), 60)
        self.assertTrue(vault.status()["breakGlass"]["active"])
        vault.change(breakGlassAck=glass["nonce"])
        blue_green.wait_back(vault, VERSION)
        self.is_whole(vault, 3, VERSION)

    def test_break_glass_with_votes(self):
        """Somebody has given Green votes by hand, and they cannot be taken."""
        vault = self.stand_and_wait()
        green = f"{vault.name}-{blue_green.status(vault)['greenRevision']}"
        for ordinal in range(3):
            self.give_vote(f"{green}-{ordinal}")
        self.break_glass_and_mend("RollbackConsensusRepairFailed")

    def test_hook_says_no(self):
        vault = self.vault = self.ready_cluster()
        before = vault.identities()
        hook = self.hook("no-such-command")
        vault.change(version=NEWER_VERSION, upgrade={"blueGreen": {"verification": hook}})
        blue_green.wait_back(vault, VERSION)
        self.assertEqual(vault.identities(), before, "a server of Blue was touched")
        reason = blue_green.status(vault)["failedTarget"]["reason"]
        self.assertIn("Hook", reason)
        self.is_whole(vault, 3, VERSION)

    def test_hook_says_yes(self):
        vault = self.vault = self.ready_cluster()
        hook = self.hook("--version")
        seen = self.upgrade(
            vault, "with_a_hook", upgrade={"blueGreen": {"verification": hook}}
        )
        self.assertIn("Promoting", seen.phases())
        jobs = [job["metadata"]["name"] for job in api.items("Job", self.namespace)]
        self.assertLessEqual(sum("valid" in name for name in jobs), 1, jobs)
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})


if __name__ == "__main__":
    main()
