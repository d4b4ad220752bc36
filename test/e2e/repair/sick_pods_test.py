"""What only a real node does to pods: memory limits and finalizers. Each is said by its name."""

import contextlib
import os
import unittest

from dev.stage import node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.waiting import stays, until

REVISION = "controller-revision-hash"
ENOUGH, TOO_LITTLE = "512Mi", "16Mi"
FOR_STANDBYS = "24Mi"  # a server runs, and ends when it leads
FINALIZER = "example.com/hold"


def limited(memory):
    return {"requests": {"memory": "16Mi"}, "limits": {"memory": memory}}


class SickPods(Story):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster().create(3, resources=limited(ENOUGH)).wait_running()
        self.vault.wait_voters(3)

    def changed(self):
        """Ordinals of the pods with the newest template."""
        newest = self.vault.stateful_set()["status"]["updateRevision"]
        return [
            int(pod["metadata"]["name"].rpartition("-")[2])
            for pod in self.vault.pods()
            if pod["metadata"]["labels"][REVISION] == newest
        ]

    def crash(self, ordinal):
        """Its server ends until the kubelet waits before it starts it again."""

        def waits():
            state = api.at(self.vault.pod(ordinal), "status", "containerStatuses", 0, "state")
            if "running" in state:
                with contextlib.suppress(AssertionError):  # it has ended since
                    node.kill(node.container_process(self.vault.pod(ordinal), "openbao"))
            return api.at(state, "waiting", "reason") == "CrashLoopBackOff"

        until(f"server {ordinal} to crash", waits, 60, 0.5)

    def test_a_template_that_crashes_a_server_reaches_no_second_one(self):
        self.vault.change(resources=limited(TOO_LITTLE))
        told = self.vault.wait_condition("Degraded", "OOMKilled", "True", 180)
        self.assertIn(f"limit of {TOO_LITTLE}: raise spec.resources.limits.memory", told["message"])
        self.assertEqual(self.changed(), [2])
        self.crash(0)
        # By these words an upgrade tells one accident from a server that keeps crashing.
        pause = api.at(self.vault.pod(0), "status", "containerStatuses", 0, "state", "waiting", "message")
        self.assertRegex(pause, "^back-off 10s ")
        stays("server 2 alone to have that template", lambda: self.changed() == [2], 60)
        until("server 0 to be back as it was", lambda: len(self.vault.servers()) >= 2, 60)
        self.vault.wait_running_pods(2)
        self.vault.change(resources=limited(ENOUGH))
        self.vault.wait_running(300)
        self.vault.wait_following()

    @unittest.skipIf("SANDBOX_API" in os.environ, "there a server that leads needs no more memory")
    def test_a_template_that_crashes_the_leader_does_not_reach_the_last_server(self):
        self.vault.change(resources=limited(FOR_STANDBYS))

        def told():
            message = self.vault.condition("Restarting").get("message", "")
            return message if "crashed with the new settings" in message else None

        message = until("the crash to be told", told, 240, last=self.vault.describe)
        self.assertIn(f"limit of {FOR_STANDBYS}: raise spec.resources.limits.memory", message)
        stays("server 0 to keep what works", lambda: self.changed() == [1, 2], 60)
        until("server 0 to lead", lambda: self.vault.leader() == "vault-0", 60)
        self.vault.change(resources=limited(ENOUGH))
        self.vault.wait_running(300)
        self.vault.wait_following()

    def test_a_pod_that_does_not_go_names_the_finalizer(self):
        held = {"metadata": {"finalizers": [FINALIZER]}}
        api.merge("Pod", self.namespace, "vault-1", held)
        api.delete("Pod", self.namespace, "vault-1")
        told = self.vault.wait_condition("Degraded", "Terminating", "True", 180)
        self.assertIn(f"finalizer {FINALIZER} holds it", told["message"])
        api.merge("Pod", self.namespace, "vault-1", {"metadata": {"finalizers": None}})
        self.vault.wait_running()

    def test_volumes_do_not_look_like_a_part_of_an_application(self):
        """The StatefulSet controller writes the label on them, and does so once."""

        def labelled():
            return [
                name
                for name, claim in self.vault.claims().items()
                if "app.kubernetes.io/instance" in claim["metadata"]["labels"]
            ]

        until("the label to be gone", lambda: not labelled(), 30, last=labelled)
        self.vault.change(replicas=5)
        self.vault.wait_running(300)
        until("the label to be gone", lambda: not labelled(), 30, last=labelled)
        stays("the label to be gone", lambda: not labelled(), 20)


if __name__ == "__main__":
    main()
