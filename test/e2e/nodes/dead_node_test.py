"""The leader's node dies or is cut off, and comes back: clients leave it before Kubernetes has noticed, and status names it.

That holds with the operator on that node, and for clients also without any operator.
"""

from dev.stage import installation, workers
from dev.stage.cases.story import main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import api, plugin, spread
from dev.stage.clients.cluster import is_ready
from dev.stage.clients.outage import SERVICES, Outage
from dev.stage.clients.writer import Writer
from dev.stage.more_nodes import Node
from dev.stage.waiting import stays, until


class DeadNode(WorkersStory):
    def setUp(self):
        plugin.build()
        super().setUp()
        self.vault = self.cluster().create(**spread.SPEC)
        self.check_whole(self.vault)
        self.worker = workers.of_leader(self.vault)

    def node_is_ready(self):
        return is_ready(api.get("Node", None, self.worker.name))

    def plugin_status(self):
        said = plugin.run("status", self.vault.name, "-n", self.namespace).stdout
        self.say(said)
        return said

    def status_names_the_node(self):
        told = self.vault.wait_condition("Degraded", "NodeNotResponding", "True", 120)
        self.assertIn(self.worker.name, told["message"])
        self.assertEqual(self.vault.condition("Ready")["status"], "False")
        leader = self.vault.leader()
        until("status to name the new leader", lambda: self.vault.status().get("activeLeader") == leader, 60, 0.5)
        self.assertEqual(self.vault.status()["readyReplicas"], 2)
        said = self.plugin_status()
        self.assertIn(self.worker.name, said)
        self.assertNotIn("nothing to do", said.lower())

    def play(self, name, fail, meanwhile):
        before = self.vault.identities()
        with Outage(self.vault, self.worker, fail) as seen:
            self.say(f"{self.worker.name} has failed")
            seen.wait_served()
            self.record(**{f"{name}_last_failure_at_{suffix[1:]}_seconds": seen.last_failure(suffix) for suffix in SERVICES})
            self.assertTrue(self.node_is_ready(), "clients had to wait until Kubernetes noticed the node")
            meanwhile()
            stays("the server is in no Service", lambda: not seen.is_in_a_service(), 5, 0.5)
            workers.bring_back(self.worker)
            until("the server to serve again", lambda: seen.server in spread.endpoints(self.namespace, "vault-public"), every=0.5)
            until("only the leader to be active", lambda: spread.endpoints(self.namespace, "vault-active") == {self.vault.leader()}, every=1)
            self.vault.wait_following()
        self.assertEqual(seen.lost(), [])
        restarted = {pod for pod, identity in self.vault.identities().items() if identity != before[pod]}
        self.assertLessEqual(restarted, {seen.server})

    def test_cut_off_until_kubernetes_notices(self):
        def meanwhile():
            self.status_names_the_node()
            until("Kubernetes to notice", lambda: not self.node_is_ready(), every=1)
            self.status_names_the_node()

        workers.spare_operator(self.worker)
        self.play("cut_off", Node.cut_off, meanwhile)
        self.check_whole(self.vault)

    def test_dead_with_the_operator(self):
        workers.move_operator(self.worker)
        self.play("with_operator", Node.kill, self.status_names_the_node)
        self.check_whole(self.vault)

    def test_dead_before_its_server_is_ready(self):
        """Kubernetes changes nothing on a pod that was never Ready."""
        workers.spare_operator(self.worker)
        server = spread.server_on(self.vault, self.worker)
        before = api.get("Pod", self.namespace, server)["metadata"]["uid"]
        self.worker.kill()
        api.delete("Pod", self.namespace, server, grace=0)
        until("another pod on that node", lambda: [pod for pod in self.vault.pods() if workers.node_of(pod) == self.worker and pod["metadata"]["uid"] != before])
        until("Kubernetes to notice", lambda: not self.node_is_ready(), every=1)
        self.status_names_the_node()
        workers.bring_back(self.worker)
        self.check_whole(self.vault)

    def test_only_the_kubelet_of_the_leader_hangs(self):
        """Raft keeps that leader, and Kubernetes calls its pod not Ready."""
        workers.spare_operator(self.worker)
        before = self.vault.leader()
        with Writer(self.vault) as writer:
            with self.worker.kubelet_hangs():
                until("another server to lead", lambda: self.vault.leader() not in (None, before), 240, every=1)
                self.wait_writes(writer)
                self.status_names_the_node()
            self.check_whole(self.vault)
        self.assertEqual(writer.lost(), [])

    def test_rights_of_an_earlier_release(self):
        """Without the right to patch pods/status the operator cannot grant it, and says so."""
        rules = api.get("ClusterRole", None, installation.RELEASE)["rules"]
        api.merge("ClusterRole", None, installation.RELEASE, {"rules": [rule for rule in rules if "pods/status" not in rule.get("resources", [])]})
        self.addCleanup(api.merge, "ClusterRole", None, installation.RELEASE, {"rules": rules})
        other = self.cluster("other").create(1)
        other.wait_condition("Ready", "AsSpecified")
        self.assertIn("pods/status", api.dump(other.events()))

    def test_without_any_operator(self):
        def plugin_tells():
            self.assertIn("no operator", self.plugin_status().lower())

        with installation.away():
            self.play("dead_without_operator", Node.kill, plugin_tells)
            self.worker = workers.of_leader(self.vault)
            self.play("cut_off_without_operator", Node.cut_off, plugin_tells)
        self.check_whole(self.vault)


if __name__ == "__main__":
    main()
