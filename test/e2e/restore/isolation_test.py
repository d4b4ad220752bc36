"""A restore test gets its snapshot only where its pod cannot get out. The node's kube-router enforces policies."""

from dev.stage.cases.drill_story import DrillStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, drilling
from dev.stage.waiting import until


class Isolation(DrillStory):
    def drill(self, count):
        backing_up.ask(self.vault, f"number-{count}")
        last = drilling.wait_over(self.vault, count)["last"]
        until("nothing to be left", lambda: not drilling.left(self.elsewhere), 60,
              last=lambda: drilling.left(self.elsewhere))
        return last

    def test_another_policy_lets_the_copy_out(self):
        self.store.credentials(self.elsewhere)
        spec = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{}]}
        api.apply({"kind": "NetworkPolicy", "metadata": {"name": "all-out", "namespace": self.elsewhere}, "spec": spec})
        self.create(self.elsewhere)
        last = self.drill(1)
        self.assertEqual(last["reason"], "OtherPolicyAllowsEgress", last)
        self.assertIn("all-out", last["message"])
        self.assertNotIn("RestoreJobCreated", [event["reason"] for event in api.items("Event", self.elsewhere)])

        api.delete("NetworkPolicy", self.elsewhere, "all-out")
        last = self.drill(2)
        self.assertEqual(last["outcome"], "Passed", last)

    def test_its_own_policy_is_enough(self):
        """Without a policy that denies everything; what the pod found is read from the pod itself."""
        self.store.credentials(self.elsewhere)
        api.delete("NetworkPolicy", self.elsewhere, "deny-all")
        self.create(self.elsewhere, cleanupAfterSeconds=600)
        backing_up.ask(self.vault, "now")
        name = drilling.wait_active(self.vault)["name"]
        drilling.wait_said(self.vault, "Restored", 300)
        checks = api.get("Pod", self.elsewhere, f"{name}-0")["status"]["initContainerStatuses"]
        found = {one["name"]: one["state"]["terminated"].get("message") for one in checks}
        self.assertEqual(found["check-isolation"], "egress=blocked")


if __name__ == "__main__":
    main()
