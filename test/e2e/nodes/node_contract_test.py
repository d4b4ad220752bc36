"""What the operator and the simulated nodes assume of a real Kubernetes whose nodes fail.

No OpenBao runs. The clauses share one failure of four workers, because Kubernetes needs most of a minute to notice it.
One worker is cut off and returns, one dies and boots, one gets the out-of-service taint, and one is deleted.
"""

import calendar
import subprocess
import time

from dev.cluster.cluster_api import STRATEGIC_PATCH
from dev.stage import KUBERNETES, workers
from dev.stage.cases.story import main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import api, spread
from dev.stage.clients.cluster import is_ready
from dev.stage.clients.idle_pod import idle_pod
from dev.stage.more_nodes import nodes
from dev.stage.waiting import stays, until

UNREACHABLE = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}
TOLERATED_SECONDS = 10
REASON = "UnreachableFromLeader"
RFC3339 = "%Y-%m-%dT%H:%M:%SZ"


class NodeContract(WorkersStory):
    def template(self, name, worker, impatient=False):
        pod = idle_pod(self.namespace, name)
        pod["metadata"]["labels"] |= {"served": "true", "active": "true"}
        pod["spec"] |= {"nodeSelector": {"kubernetes.io/hostname": worker.name}, "terminationGracePeriodSeconds": 1}
        if impatient:
            pod["spec"]["tolerations"] = [{**UNREACHABLE, "tolerationSeconds": TOLERATED_SECONDS}]
        return pod

    def create_job(self, name, worker, **spec):
        pod = self.template(name, worker, impatient=True)
        template = {"metadata": {"labels": {"app": name}}, "spec": {**pod["spec"], "restartPolicy": "Never"}}
        api.create({"kind": "Job", "metadata": pod["metadata"], "spec": {"backoffLimit": 0, "template": template, **spec}})

    def pod(self, name):
        return api.at(api.items("Pod", self.namespace, f"app={name}"), 0)

    def condition(self, name, kind):
        return next(one for one in self.pod(name)["status"]["conditions"] if one["type"] == kind)

    def job_conditions(self, name):
        return {one["type"] for one in api.get("Job", self.namespace, name)["status"].get("conditions", []) if one["status"] == "True"}

    def is_served(self, name):
        return name in spread.endpoints(self.namespace, "idle")

    def timed(self, what, condition, since=None):
        since = since or time.monotonic()
        until(what, condition, 240, 0.25)
        self.record(**{f"seconds_until_{what.replace(' ', '_')}": time.monotonic() - since})

    def mark(self, name):
        """As the watchdog of a leader does it."""
        ready = {"type": "Ready", "status": "False", "reason": REASON, "lastTransitionTime": time.strftime(RFC3339, time.gmtime())}
        patch = {"metadata": {"labels": {"active": "false"}}, "status": {"conditions": [ready]}}
        marked = api.must("PATCH", api.path("Pod", self.namespace, name, "status"), patch, STRATEGIC_PATCH)
        self.assertFalse(is_ready(marked))
        self.assertEqual(marked["metadata"]["labels"]["active"], "false")

    def wait_unmarked(self, what, name, since=None):
        self.timed(what, lambda: is_ready(self.pod(name)) and self.is_served(name), since)
        self.assertNotIn("reason", self.condition(name, "Ready"))
        self.assertEqual(self.pod(name)["metadata"]["labels"]["active"], "false")

    def a_living_kubelet_takes_the_mark_back(self, cut):
        for attempt in range(3):
            self.mark("cut")
            self.wait_unmarked(f"a living kubelet unmarks {attempt}", "cut")
        cut.cut_off()
        self.mark("cut")
        self.timed("a marked pod leaves its Service", lambda: not self.is_served("cut"))
        stays("the mark stays", lambda: not self.is_served("cut"), 12, 1)
        cut.bring_back()
        self.wait_unmarked("a kubelet unmarks after a short cut", "cut")

    def pods_stay_ready_until_the_node_is_missed(self, died):
        began = time.time()
        stays("the pod is Ready and served", lambda: is_ready(self.pod("patient")) and self.is_served("patient"), 10, 1)
        self.timed("the pod is not Ready", lambda: not is_ready(self.pod("patient")), died)
        ready = self.condition("patient", "Ready")
        self.assertEqual((ready["status"], ready.get("reason")), ("False", None))
        self.assertGreater(calendar.timegm(time.strptime(ready["lastTransitionTime"], RFC3339)), began)
        self.assertEqual(self.condition("patient", "ContainersReady")["status"], "True")
        status = self.pod("patient")["status"]
        self.assertEqual((status["phase"], status["containerStatuses"][0]["ready"]), ("Running", True))
        until("it to leave its Service", lambda: not self.is_served("patient"))

    def evicted_pods_never_end_and_their_jobs_never_fail(self, died):
        def are_ending():
            return all(api.at(self.pod(name), "metadata", "deletionTimestamp") for name in ("impatient", "job", "late-job"))

        self.timed("pods are evicted", are_ending, died)
        self.assertEqual(self.condition("impatient", "DisruptionTarget")["reason"], "DeletionByTaintManager")
        api.merge("Job", self.namespace, "late-job", {"spec": {"activeDeadlineSeconds": 1}})
        stays("they are Terminating", are_ending, 25, 1)  # longer than a round of the pods' garbage collector
        self.assertEqual(self.pod("job")["status"]["phase"], "Running")
        self.assertIn({**UNREACHABLE, "tolerationSeconds": 300}, self.pod("patient")["spec"]["tolerations"])
        self.assertNotIn("deletionTimestamp", self.pod("patient")["metadata"])
        for name in ("job", "late-job"):
            self.say(f"{name}: {api.get('Job', self.namespace, name)['status']}")
            # Before 1.31 a Job did not wait for its pods to end.
            self.assertEqual(self.job_conditions(name), {"FailureTarget"} if KUBERNETES >= "1.31" else {"Failed"})

    def a_returning_kubelet_takes_the_mark_back(self, name, worker):
        self.assertEqual(self.condition(name, "Ready")["reason"], REASON, "the node controller leaves the mark as it is")
        self.assertFalse(self.is_served(name))
        before, began = self.pod(name), time.monotonic()
        worker.bring_back()
        self.wait_unmarked(f"the {name} kubelet unmarks", name, began)
        after = self.pod(name)
        self.assertEqual(after["metadata"]["uid"], before["metadata"]["uid"])
        self.assertEqual(after["status"]["podIP"] == before["status"]["podIP"], name == "cut")

    def pods_go_with_the_taint_or_the_node(self, tainted, deleted):
        deleted.remove()
        began = time.monotonic()
        subprocess.run(["kubectl", "taint", "node", tainted.name, f"{workers.OUT_OF_SERVICE}=nodeshutdown:NoExecute"], check=True)
        self.timed("the taint removes an evicted pod", lambda: not self.pod("impatient"), began)
        self.timed("the taint removes any pod", lambda: not self.pod("patient"), began)
        self.timed("the pod of a deleted Node goes", lambda: not self.pod("orphan"), began)
        until("the Jobs to fail", lambda: all("Failed" in self.job_conditions(name) for name in ("job", "late-job")), every=1)

    def test_nodes_fail(self):
        cut, booted, tainted = nodes()[:3]
        deleted = workers.add("d")
        self.addCleanup(lambda: deleted.remove_with_pods() if deleted in nodes() else None)
        until("the namespace's account", lambda: api.get("ServiceAccount", self.namespace, "default"))
        spec = {"selector": {"served": "true"}, "ports": [{"port": 80}]}
        api.create({"kind": "Service", "metadata": {"name": "idle", "namespace": self.namespace}, "spec": spec})
        places = {"cut": cut, "booted": booted, "patient": tainted, "impatient": tainted, "orphan": deleted}
        for name, worker in places.items():
            api.create(self.template(name, worker, impatient=name == "impatient"))
        self.create_job("job", tainted)
        self.create_job("late-job", deleted, podReplacementPolicy="Failed")
        until("all pods to be Ready", lambda: sum(map(is_ready, api.items("Pod", self.namespace))) == len(places) + 2, every=1)
        self.a_living_kubelet_takes_the_mark_back(cut)

        cut.cut_off()
        booted.kill()
        deleted.kill()
        died = time.monotonic()
        tainted.kill()
        self.mark("cut")
        self.mark("booted")
        self.pods_stay_ready_until_the_node_is_missed(died)
        self.evicted_pods_never_end_and_their_jobs_never_fail(died)
        self.a_returning_kubelet_takes_the_mark_back("cut", cut)
        self.a_returning_kubelet_takes_the_mark_back("booted", booted)
        self.pods_go_with_the_taint_or_the_node(tainted, deleted)


if __name__ == "__main__":
    main()
