"""The chart with no setting, and a cluster's whole life, under OpenShift's rules for pods and owners."""

from pathlib import Path

from dev.stage import installation, node
from dev.stage.cases.story import main
from dev.stage.cases.whole_life import WholeLifeStory
from dev.stage.clients import api
from dev.stage.clients.cluster import OWNED_KINDS
from dev.stage.services import openshift
from dev.stage.waiting import until

# OpenShift's DNS server is in a namespace of its own, and this node's is not.
TO_THE_DNS_SERVER = {
    "to": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}}}],
    "ports": [{"port": 53, "protocol": "UDP"}, {"port": 53, "protocol": "TCP"}],
}


class OnOpenShift(WholeLifeStory):
    def setUp(self):
        super().setUp()
        spec = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [TO_THE_DNS_SERVER]}
        api.apply({"kind": "NetworkPolicy", "metadata": {"name": "dns", "namespace": self.namespace}, "spec": spec})
        installation.uninstall()
        self.addCleanup(installation.install)
        self.enterContext(openshift.played_in(installation.NAMESPACE, self.namespace))
        installation.install()

    def test_whole_life(self):
        vault = self.begin()
        self.live(vault)
        for process in [node.container_process(installation.leader_pod()), *map(node.server_process, vault.pods())]:
            self.assertEqual(Path(f"/proc/{process}").stat().st_uid, openshift.FIRST_ID)
        policy = api.get("NetworkPolicy", self.namespace, "vault-network-policy")
        self.assertIn("openshift-dns", api.dump(policy["spec"]))

    def test_objects_get_their_owner_back(self):
        """OpenShift lets only those change an object's owners who may delete the object."""
        vault = self.cluster().create(3).wait_running()
        owned = vault.owned(OWNED_KINDS)
        for kind, name in owned:
            api.merge(kind, self.namespace, name, {"metadata": {"ownerReferences": None}})
        vault.touch()
        without = lambda: [one for one in owned if "ownerReferences" not in api.get(one[0], self.namespace, one[1])["metadata"]]
        until("every object to have its owner", lambda: not without(), 60, last=lambda: f"{without()} {vault.describe()}")

    def test_a_fixed_user_is_refused_in_words(self):
        vault = self.cluster().create(1, securityContext={"runAsUser": 100})
        vault.wait_condition("Degraded", "PodMissing", "True", 120)
        self.assertIn("Repair statefulset/vault", vault.ways_out("PodMissing"))
        self.assertIn("runAsUser 100", api.dump(api.items("Event", self.namespace)))
        vault.change(securityContext=None)
        vault.wait_running()


if __name__ == "__main__":
    main()
