"""Secrets of another namespace are refused; what may be elsewhere passes."""

from test.contract.admission.cases import Policies
from test.contract.admission.world import NAMESPACE, ROOT, cluster, restore

THERE = {"name": "a", "namespace": "elsewhere"}
HERE = {"name": "a"}
TRANSIT = {"type": "transit", "transit": {"address": "https://seal.example.org", "keyName": "k", "mountPath": "transit/"}}
TARGET = {"endpoint": "https://s3.example.org", "bucket": "b"}


class References(Policies):
    def cluster(self, secret, test=None, approver=None):
        """One that names this Secret everywhere; `test` is where its restore tests run."""
        template = {"version": "2.7.2", "storage": {"size": "1Gi"}, "tls": {"enabled": True}}
        template["unseal"] = {**TRANSIT, "credentialsSecretRef": secret}
        tests = {"schedule": "0 4 * * 0", "credentialsSecretRef": secret, "clusterTemplate": template, "namespace": test or "drill"}
        backup = {"schedule": "0 3 * * *", "target": {**TARGET, "credentialsSecretRef": secret}, "tokenSecretRef": secret}
        return cluster("a", unseal=template["unseal"], upgrade={"tokenSecretRef": secret}, backup={**backup, "restoreTest": tests})

    def restore(self, secret):
        return restore("a", tokenSecretRef=secret, source={"key": "a.snap", "target": {**TARGET, "credentialsSecretRef": secret}})

    def test_secrets_of_another_namespace_are_refused_all_at_once(self):
        fields = ("spec.unseal.credentialsSecretRef", "spec.upgrade.tokenSecretRef", "spec.backup.tokenSecretRef")
        fields += ("spec.backup.target.credentialsSecretRef", "spec.backup.restoreTest.credentialsSecretRef")
        fields += ("spec.backup.restoreTest.clusterTemplate.unseal.credentialsSecretRef",)
        named = [f"{field}.namespace" for field in fields]
        way_out = "Make the Secret in namespace team, and remove the field."
        self.refused(self.world.create("jane", self.cluster(THERE)), *named, way_out)
        named = ["spec.source.target.credentialsSecretRef.namespace", "spec.tokenSecretRef.namespace"]
        self.refused(self.world.create("jane", self.restore(THERE)), *named, way_out)

    def test_every_reference_to_a_secret_is_looked_at(self):
        text = (ROOT / "config/admission/references.yaml").read_text()
        for line in (ROOT / "test/crd/paths.txt").read_text().splitlines():
            field = line.split()[1]
            if field.endswith("SecretRef.namespace"):
                self.assertIn(f"'{field.removesuffix('.namespace')}':", text)

    def test_secrets_of_its_own_namespace_pass(self):
        for secret in (HERE, {**HERE, "namespace": ""}, {**HERE, "namespace": NAMESPACE}):
            self.passes(self.world.create("jane", self.cluster(secret)), secret)
            self.passes(self.world.create("jane", self.restore(secret)), secret)

    def test_what_may_be_elsewhere_passes(self):
        spec = {"gateway": {"enabled": True, "hostname": "a.example.org", "gatewayRef": THERE}}
        spec["network"] = {"trustedIngressPeers": [{"namespaceSelector": {"matchLabels": {"a": "b"}}}]}
        spec["unseal"] = {**TRANSIT, "transit": {**TRANSIT["transit"], "namespace": "of-openbao"}}
        self.passes(self.world.create("jane", cluster("a", **spec)))
        tests = self.cluster(HERE)
        tests["spec"]["backup"]["restoreTest"]["credentialsSecretRef"] = {"name": "a", "namespace": "drill"}
        self.passes(self.world.create("jane", tests))

    def test_what_was_there_before_keeps_nobody_from_another_change(self):
        """The operator is let through, and so brings a cluster of before the policies here."""
        old = cluster("old", unseal={**TRANSIT, "credentialsSecretRef": THERE})
        self.passes(self.world.create("operator", old, stored=True))
        self.passes(self.world.patch("jane", "OpenBaoCluster", "old", {"spec": {"replicas": 5}}))
        self.passes(self.world.patch("jane", "OpenBaoCluster", "old", {"metadata": {"finalizers": None}}))
        again = {"spec": {"unseal": {"credentialsSecretRef": {"namespace": "third"}}}}
        self.refused(self.world.patch("jane", "OpenBaoCluster", "old", again), "spec.unseal.credentialsSecretRef.namespace")

    def test_a_restore_cannot_change_by_its_definition(self):
        self.world.make(restore("once"))
        answer = self.world.patch("jane", "OpenBaoRestore", "once", {"spec": {"cluster": "other"}})
        self.assertIn("a restore runs once and cannot be changed; delete it and create another one", answer.message)
