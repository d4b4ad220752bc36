"""The commands of docs/takeover.md on a real node, while a client writes: take over, give back, take over for good.

The chart's Jobs run with the rights that the chart gives them, and the other operator's admission policy is in force.
"""

import time

from dev import ROOT
from dev.stage import NODE_ADDRESS, installation
from dev.stage.cases.delivery_story import main
from dev.stage.cases.story import Story
from dev.stage.clients import api, elections
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.installation import helm
from dev.stage.waiting import stays, until
from test.live import other_operator

THEIR_CONTROLLER = "openbao-operator-controller"
ADMISSION = "/apis/admissionregistration.k8s.io/v1"
POLICY = "openbao-operator-openbao-lock-managed-resource-mutations"


def take_over(program="helm"):
    repository, _, tag = installation.image().rpartition(":")
    values = f"takeOver=true,watchNamespaces=all,image.repository={repository},image.tag={tag}"
    return helm("install", "baokeeper", ROOT / "helm/baokeeper", "--set", values, "--wait", program=program)


def their_pods():
    return api.at(api.get("Deployment", installation.NAMESPACE, THEIR_CONTROLLER), "status", "readyReplicas", default=0)


class TakeOver(Story):
    def setUp(self):
        super().setUp()
        self.addCleanup(installation.install)
        installation.uninstall()
        self.addCleanup(api.delete, "ServiceAccount", installation.NAMESPACE, THEIR_CONTROLLER, missing_ok=True)
        self.addCleanup(helm, "uninstall", "openbao-operator", "--ignore-not-found")
        self.addCleanup(installation.uninstall)
        # Their policy names the API server by its Service, which this network does not see.
        to_the_api = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"to": [{"ipBlock": {"cidr": f"{NODE_ADDRESS}/32"}}]}]}
        api.apply({"kind": "NetworkPolicy", "metadata": {"name": "api-server", "namespace": self.namespace}, "spec": to_the_api})
        self.vault = other_operator.make("dev", self.namespace, VERSION, images_by=other_operator.load_images)
        self.clusters.append(self.vault)
        self.vault.wait_voters(3)
        self.lock_their_objects()
        helm("install", "openbao-operator", other_operator.HERE / "chart", "--wait")

    def lock_their_objects(self):
        """The policy that their chart binds: nobody deletes a Service of a cluster."""
        rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["services"]}
        here = {"matchLabels": {"kubernetes.io/metadata.name": self.namespace}}
        spec = {"matchConstraints": {"resourceRules": [rule], "namespaceSelector": here}, "validations": [{"expression": "false"}]}
        api.must("POST", f"{ADMISSION}/validatingadmissionpolicies", {"metadata": {"name": POLICY}, "spec": spec})
        self.addCleanup(api.must, "DELETE", f"{ADMISSION}/validatingadmissionpolicies/{POLICY}")

    def is_locked(self):
        return api.call("DELETE", api.path("Service", self.namespace, "dev") + "?dryRun=All")[0] >= 400

    def assert_looked_after(self):
        self.vault.wait_condition("Ready", "AsSpecified", "True", 120)
        until("their policy to be out of force", lambda: not self.is_locked(), 30)
        api.delete("Service", self.namespace, "dev-active")
        until("the Service to be back", lambda: api.get("Service", self.namespace, "dev-active"), 60)

    def test_there_and_back_and_there_again(self):
        servers = self.vault.identities()
        until("their policy to be in force", self.is_locked, 30)
        with Writer(self.vault) as writer:
            began = time.monotonic()
            self.assertIn("scaled from 2 to 0", take_over())
            self.assertEqual(their_pods(), 0)
            self.assert_looked_after()

            helm("uninstall", "baokeeper")
            until("their operator to run again", lambda: their_pods() == 2, 60)
            until("their policy to be in force again", self.is_locked, 30)
            # It does not force its writes of status.
            status = {"apiVersion": f"{api.GROUP}/v1alpha1", "kind": "OpenBaoCluster", "status": {"observedGeneration": 99}}
            where = api.path("OpenBaoCluster", self.namespace, "dev", "status")
            self.assertNotIn("conditions", self.vault.status())
            api.must("PATCH", f"{where}?fieldManager=theirs&dryRun=All", status, api.APPLY)

            take_over()
            helm("uninstall", "openbao-operator")
            # A new pod needs the ServiceAccount that their release made.
            installation.kill()
            installation.wait_ready()
            self.assert_looked_after()
            stays("no server restarts", lambda: self.vault.identities() == servers, 15)
            gap, failed = writer.gap_since(began)
            self.record(write_gap_seconds=gap, failed_writes=failed)
            self.assertEqual(failed, 0)

            # These servers still write their labels themselves.
            elections.wait_active_follows(self.vault)
            self.assertEqual(self.vault.identities(), servers)

            self.vault.change(version=NEWER_VERSION, image=f"openbao/openbao:{NEWER_VERSION}")
            upgraded = lambda: self.vault.status().get("currentVersion") == NEWER_VERSION
            until("the first upgrade", upgraded, 400, last=self.vault.describe)
            self.vault.wait_condition("Ready", "AsSpecified", "True", 120)
            elections.wait_active_follows(self.vault)
        self.assertEqual(writer.lost(), [])

    def test_with_helm_4(self):
        """Helm 3 installed the other operator, and Helm 4 forces no conflict."""
        take_over("helm4")
        helm("upgrade", "baokeeper", ROOT / "helm/baokeeper", "--reuse-values", "--wait", program="helm4")
        self.assert_looked_after()
        helm("uninstall", "baokeeper", program="helm4")
        until("their operator to run again", lambda: their_pods() == 2, 60)

        # Their release still keeps its ServiceAccount, so a later installation finds it.
        helm("uninstall", "openbao-operator")
        refusal = helm("install", "baokeeper", ROOT / "helm/baokeeper", "--set", "watchNamespaces=all", fails=True)
        self.assertIn(f"is gone and has left ServiceAccount {THEIR_CONTROLLER} behind", refusal)
        take_over("helm4")
        self.assert_looked_after()


if __name__ == "__main__":
    main("helm4")
