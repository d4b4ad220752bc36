"""A cluster's whole life in a namespace whose quota or limits every pod has to meet."""

from dev.stage.cases.story import main
from dev.stage.cases.whole_life import WholeLifeStory
from dev.stage.clients import api, backing_up, samples
from dev.stage.waiting import until

# It refuses every container that lacks one of the four.
QUOTA = {"requests.cpu": "8", "requests.memory": "16Gi", "limits.cpu": "40", "limits.memory": "32Gi"}
RESOURCES = {"requests": {"cpu": "50m", "memory": "128Mi"}, "limits": {"cpu": "1", "memory": "512Mi"}}


class Quota(WholeLifeStory):
    def place(self, kind, spec):
        api.create({"kind": kind, "metadata": {"name": "rules", "namespace": self.namespace}, "spec": spec})

    def setUp(self):
        super().setUp()
        self.place("ResourceQuota", {"hard": QUOTA})
        counts = lambda: api.at(api.get("ResourceQuota", self.namespace, "rules"), "status", "used")
        until("the quota to be counted", counts)

    def test_a_quota_alone(self):
        self.live(self.begin({"resources": RESOURCES}, resources=RESOURCES))

    def test_limits_fill_in_what_the_cluster_leaves_out(self):
        limits = {
            "type": "Container",
            "defaultRequest": RESOURCES["requests"],
            "default": RESOURCES["limits"],
            "max": RESOURCES["limits"],
        }
        self.place("LimitRange", {"limits": [limits]})
        self.live(self.begin())

    def test_limits_that_refuse_the_jobs(self):
        self.place("LimitRange", {"limits": [{"type": "Container", "min": {"cpu": "200m"}, "max": {"cpu": "400m"}}]})
        cpu = {"requests": {"cpu": "200m"}, "limits": {"cpu": "400m"}}
        fitting = {"resources": samples.merged(RESOURCES, cpu), "jobResources": cpu}
        alone = self.cluster("alone").create(1, resources=fitting["resources"], **backing_up.spec(self.namespace, self.store))
        alone.wait_running()
        backing_up.ask(alone, "now")
        until("the way out", lambda: "spec.jobResources" in api.dump(alone.events()), 120, last=alone.events)
        alone.change(deletionPolicy="DeleteAll")
        alone.delete()
        self.live(self.begin(fitting, **fitting))


if __name__ == "__main__":
    main()
