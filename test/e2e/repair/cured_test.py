"""A server that no node takes gets a changed template before its turn, and only that one does."""

from dev.stage import node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.waiting import until

REVISION = "controller-revision-hash"


class Cured(Story):
    def test_the_last_in_turn(self):
        vault = self.cluster().create(3).wait_running()
        vault.wait_voters(3)
        before = vault.identities()
        with node.cordoned():
            api.delete("Pod", self.namespace, "vault-0")
            vault.wait_condition("Degraded", "Unschedulable", "True")
            vault.change(resources={"requests": {"memory": "100Mi"}})

            def changed():
                """Whether server 0, which still has no node, is of the newest template."""
                newest = vault.stateful_set()["status"]["updateRevision"]
                pod = api.get("Pod", self.namespace, "vault-0")
                return pod and pod["metadata"]["labels"][REVISION] == newest

            until("server 0 to get the changed template", changed, 120)
            now = vault.identities()
            for name in ("vault-1", "vault-2"):
                self.assertEqual(now[name], before[name], f"{name} restarted without server 0")
        vault.wait_running()

        def settled():
            newest = vault.stateful_set()["status"]["updateRevision"]
            return all(pod["metadata"]["labels"][REVISION] == newest for pod in vault.pods())

        until("the others to follow in turn", settled, 300)
        vault.wait_running()
        vault.wait_following()
        strategy = vault.stateful_set()["spec"]["updateStrategy"]
        self.assertEqual(strategy["type"], "RollingUpdate")


    def test_the_first_in_turn(self):
        """Kubernetes 1.35.0 to 1.35.3 leaves it as it is, because it is unavailable."""
        vault = self.cluster().create(3).wait_running()
        vault.wait_voters(3)
        with node.cordoned():
            api.delete("Pod", self.namespace, "vault-2")
            vault.wait_condition("Degraded", "Unschedulable", "True")
            vault.change(resources={"requests": {"memory": "100Mi"}})

            def changed():
                pod = api.get("Pod", self.namespace, "vault-2")
                asked = api.at(pod, "spec", "containers", 0, "resources", "requests", "memory")
                return asked == "100Mi"

            until("server 2 to get the changed template", changed, 120)
        vault.wait_running(300)


if __name__ == "__main__":
    main()
