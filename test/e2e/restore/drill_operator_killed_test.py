"""A restore test under which the operator is killed, and one that is taken back."""

from dev.stage import installation
from dev.stage.cases.drill_story import DrillStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, drilling
from dev.stage.waiting import until


class DrillOperatorKilled(DrillStory):
    def test_operator_killed_and_restore_test_removed(self):
        """In the cluster's own namespace."""
        self.create(self.namespace)
        backing_up.ask(self.vault, "now")
        first = drilling.wait_active(self.vault)
        installation.kill()
        found = drilling.wait_over(self.vault)
        self.assertEqual(found["last"]["name"], first["name"])
        self.assertEqual(found["last"]["outcome"], "Passed", found["last"])
        backing_up.ask(self.vault, "again")
        second = drilling.wait_active(self.vault)
        api.merge("OpenBaoCluster", self.namespace, self.vault.name,
                  {"spec": {"backup": {"restoreTest": None}}})
        # A restore that has not seen its cluster yet waits two minutes for a request that may still create it.
        until("the test to be cleared away",
              lambda: "active" not in drilling.status(self.vault), 300,
              last=lambda: drilling.status(self.vault))
        for kind in ("OpenBaoRestore", "OpenBaoCluster"):
            self.assertIsNone(api.get(kind, self.namespace, second["name"]))
        self.assertIsNone(api.get("Secret", self.namespace, second["name"] + "-unseal-key"))
        self.assertIn("RestoreTestWithdrawn", self.reasons())

if __name__ == "__main__":
    main()
