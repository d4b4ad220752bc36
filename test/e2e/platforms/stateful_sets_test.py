"""What the operator and the simulated controller assume of the real StatefulSet controller, on the node's version.

The contract tier has no kubelet and no controllers, so these clauses are played here. No OpenBao runs: a pod is Ready
when the test sets its readiness gate. The sets are Parallel and have a partition, as the operator's are.
"""

from dev.stage import KUBERNETES
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.clients.idle_pod import idle_pod
from dev.stage.waiting import stays, until

GATE = "example.org/ready"
REVISION = "controller-revision-hash"
ORDINALS = (0, 1, 2)
WATCHED_SECONDS = 3
# From 1.37 the controller allows one unavailable pod in the whole set, and replaces unavailable pods without limit.
COUNTS_UNAVAILABLE = KUBERNETES >= "1.37"


class StatefulSets(Story):
    def setUp(self):
        super().setUp()
        self.apply("old", partition=3)
        self.set_ready(True, *ORDINALS)
        self.old = self.status()["currentRevision"]
        self.uids = [self.pod(ordinal)["metadata"]["uid"] for ordinal in ORDINALS]

    def apply(self, template, partition=None):
        """OnDelete without a partition. Returns when the controller has acted on it."""
        pod = idle_pod(self.namespace, "idle")
        pod["spec"] |= {"readinessGates": [{"conditionType": GATE}], "terminationGracePeriodSeconds": 1}
        labels = pod["metadata"]["labels"]
        rolling = {"type": "RollingUpdate", "rollingUpdate": {"partition": partition}}
        spec = {
            "replicas": len(ORDINALS),
            "serviceName": "idle",
            "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": labels},
            "updateStrategy": {"type": "OnDelete"} if partition is None else rolling,
            "template": {"metadata": {"labels": labels, "annotations": {"template": template}}, "spec": pod["spec"]},
        }
        made = api.apply({"kind": "StatefulSet", "metadata": {"name": "idle", "namespace": self.namespace}, "spec": spec})
        until("the controller to act", lambda: self.status().get("observedGeneration") == made["metadata"]["generation"])
        return made

    def status(self):
        return api.get("StatefulSet", self.namespace, "idle")["status"]

    def pod(self, ordinal):
        return api.get("Pod", self.namespace, f"idle-{ordinal}") or {"metadata": {}}

    def set_ready(self, ready, *ordinals):
        for ordinal in ordinals:
            until(f"pod {ordinal} to run", lambda n=ordinal: api.at(self.pod(n), "status", "phase") == "Running")
            gate = {"status": {"conditions": [{"type": GATE, "status": str(ready)}]}}
            where = api.path("Pod", self.namespace, f"idle-{ordinal}", "status")
            api.must("PATCH", where, gate, "application/strategic-merge-patch+json")
        until("the kubelet to follow", lambda: all(is_ready(self.pod(ordinal)) == ready for ordinal in ordinals))
        count = sum(is_ready(self.pod(ordinal)) for ordinal in ORDINALS)
        until("the controller to follow", lambda: self.status().get("readyReplicas", 0) == count)

    def expect_replaced(self, *ordinals):
        """Since the start these pods were replaced, and no other."""

        def touched():
            now = [self.pod(ordinal)["metadata"] for ordinal in ORDINALS]
            return {n for n in ORDINALS if now[n].get("uid") != self.uids[n] or "deletionTimestamp" in now[n]}

        def are_back():
            return all(self.pod(n)["metadata"].get("uid") not in (None, self.uids[n]) for n in ordinals)

        until(f"pods {ordinals} to be replaced", are_back, last=touched)
        stays(f"only pods {ordinals} are replaced", lambda: touched() == set(ordinals), WATCHED_SECONDS)

    def template_of(self, ordinal):
        return self.pod(ordinal)["metadata"]["annotations"]["template"]

    def test_the_partition_holds_back_even_a_pod_that_is_not_ready_or_deleted(self):
        self.set_ready(False, 1)
        self.apply("new", partition=3)
        api.delete("Pod", self.namespace, "idle-0")
        self.expect_replaced(0)
        self.assertEqual(self.template_of(0), "old")

    def test_ready_pods_are_replaced_one_at_a_time_from_the_highest(self):
        self.apply("new", partition=1)
        self.expect_replaced(2)
        self.set_ready(True, 2)
        self.expect_replaced(2, 1)
        self.set_ready(True, 1)
        self.expect_replaced(2, 1)
        self.assertEqual([self.template_of(ordinal) for ordinal in ORDINALS], ["old", "new", "new"])
        self.assertEqual(self.status()["currentRevision"], self.old)

    def test_a_pod_that_is_labelled_in_place_counts_as_updated(self):
        self.apply("new", partition=3)
        new = self.status()["updateRevision"]
        for ordinal in ORDINALS:
            api.merge("Pod", self.namespace, f"idle-{ordinal}", {"metadata": {"labels": {REVISION: new}}})
        until("the controller to count them", lambda: self.status().get("updatedReplicas") == 3)
        self.apply("new", partition=0)
        until("the revision to be the current one", lambda: self.status()["currentRevision"] == new)
        self.expect_replaced()

    def test_on_delete_can_be_applied_and_gives_a_deleted_pod_the_newest_template(self):
        """From 1.37 the API server fills in maxUnavailable, which OnDelete forbids and the apply does not own."""
        filled_in = self.apply("new", partition=3)["spec"]["updateStrategy"]["rollingUpdate"]
        self.assertEqual(filled_in.get("maxUnavailable"), 1 if COUNTS_UNAVAILABLE else None)
        self.assertEqual(self.apply("new")["spec"]["updateStrategy"], {"type": "OnDelete"})
        api.delete("Pod", self.namespace, "idle-0")
        self.expect_replaced(0)
        self.assertEqual(self.template_of(0), "new")

    def test_a_ready_pod_above_one_that_is_not_ready(self):
        self.set_ready(False, 0)
        self.apply("new", partition=2)
        if COUNTS_UNAVAILABLE:
            self.expect_replaced()
            self.set_ready(True, 0)
        self.expect_replaced(2)

    def test_several_pods_that_are_not_ready(self):
        self.set_ready(False, *ORDINALS)
        self.apply("new", partition=1)
        self.expect_replaced(*((2, 1) if COUNTS_UNAVAILABLE else (2,)))


if __name__ == "__main__":
    main()
