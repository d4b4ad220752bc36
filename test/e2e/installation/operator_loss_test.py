"""Kill the operator in the middle of a creation, again and again: the creation ends all the same."""

import time

from dev.stage import installation, node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.waiting import until

# sys/init takes one to two seconds; this is in the middle of it.
REQUEST_IS_OUT_SECONDS = 0.5


def moments(vault):
    """Name of a state of the creation -> whether it is reached."""
    return {
        "first object": lambda: vault.secret("-tls-ca") or vault.owned(("ConfigMap",)),
        "StatefulSet": vault.stateful_set,
        "first server runs": lambda: api.at(vault.pod(0), "status", "phase") == "Running",
        "root token kept": lambda: vault.secret("-root-token"),
        "initialized": lambda: vault.status().get("initialized"),
        "second server ready": lambda: sum(is_ready(pod) for pod in vault.pods()) >= 2,
    }


class OperatorLoss(Story):
    def setUp(self):
        super().setUp()
        self.started_over = set()

    def start_over_if_lost(self, vault):
        """A lost answer to sys/init is said, never papered over; does what the condition says."""
        found = vault.condition("Degraded")
        pod = vault.pod(0)
        if found.get("reason") != "RootTokenLost" or not pod:
            return
        if pod["metadata"]["uid"] in self.started_over:
            return
        self.assertIsNone(vault.secret("-root-token"))
        self.assertIn("data-vault-0", found["message"])
        self.started_over.add(pod["metadata"]["uid"])
        api.delete("PersistentVolumeClaim", self.namespace, "data-vault-0")
        api.delete("Pod", self.namespace, "vault-0", grace=0)

    def wait(self, vault, what, condition, every=0.05):
        def so():
            self.start_over_if_lost(vault)
            return condition()

        return until(what, so, 300, every, last=vault.describe)

    def test_killed_at_every_moment_of_one_creation(self):
        vault = self.cluster()
        installation.wait_ready()
        vault.create()
        began, killed = time.monotonic(), []
        for name, reached in moments(vault).items():
            self.wait(vault, f"the creation to reach: {name}", reached, 0.01)
            self.secrets.look()  # its words so far; a pod that is gone has no log
            installation.kill()
            killed.append(name)
            self.secrets.look()
            installation.wait_ready()
        self.wait(vault, "the cluster to be Running", vault.is_running)
        self.record(
            killed_at=", ".join(killed),
            seconds_to_running=time.monotonic() - began,
            answers_lost=len(self.started_over),
        )
        self.check(vault)

    def test_killed_while_the_cluster_is_initialized(self):
        """The answer to sys/init dies with the operator, if it was on its way."""
        vault = self.cluster()
        installation.wait_ready()
        process = node.container_process(installation.leader_pod())
        vault.create()
        until(
            "the operator to mean to initialize",
            lambda: api.at(vault.status(), "workload", "initialization", "startedAt"),
            120,
            0.002,
            last=vault.describe,
        )
        time.sleep(REQUEST_IS_OUT_SECONDS)
        node.kill(process)  # its container starts again in the same pod, which keeps its words
        installation.wait_ready()
        self.wait(vault, "the cluster to be Running", vault.is_running)
        self.record(answers_lost_while_initializing=len(self.started_over))
        self.check(vault)

    def check(self, vault):
        vault.wait_voters(3)
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)
        self.assertTrue(vault.write(vault.leader_endpoint(), "a", "1"), "the token does not work")


if __name__ == "__main__":
    main()
