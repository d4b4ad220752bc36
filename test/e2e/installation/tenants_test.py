"""OpenBaoTenants on a real node, with the rights that the chart gives: a cluster runs and is upgraded under the standard limits."""

from dev.stage import installation
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.waiting import stays, until

ENFORCE = "pod-security.kubernetes.io/enforce"


class Tenants(Story):
    def setUp(self):
        super().setUp()
        self.addCleanup(installation.install)
        installation.install(tenants__enabled="true")
        self.tenants = f"/apis/{api.GROUP}/v1alpha1/namespaces/{installation.NAMESPACE}/openbaotenants"
        self.tenant = f"{self.tenants}/{self.namespace}"
        self.ours = f"/api/v1/namespaces/{self.namespace}"

    def said(self):
        conditions = api.at(api.must("GET", self.tenant), "status", "conditions", default=[])
        return conditions[0] if conditions else {}

    def wait_reason(self, reason):
        until(f"the tenant to be {reason}", lambda: self.said().get("reason") == reason, 60, last=lambda: str(self.said()))

    def parts(self, kind):
        return api.must("GET", f"{self.ours}/{kind}")["items"]

    def test_a_cluster_lives_in_a_prepared_namespace(self):
        api.must("PATCH", self.ours, {"metadata": {"labels": {ENFORCE: "privileged"}}}, api.MERGE_PATCH)
        body = {"metadata": {"name": self.namespace}, "spec": {"targetNamespace": self.namespace}}
        api.must("POST", self.tenants, {"apiVersion": f"{api.GROUP}/v1alpha1", "kind": "OpenBaoTenant", **body})
        self.addCleanup(api.call, "DELETE", self.tenant)
        self.wait_reason("Provisioned")
        self.assertEqual(api.must("GET", self.ours)["metadata"]["labels"][ENFORCE], "restricted")

        vault = self.cluster().create().wait_running()
        self.assertEqual(vault.pods()[0]["spec"]["containers"][0]["resources"]["limits"]["memory"], "512Mi")
        vault.change(version=NEWER_VERSION, image=f"openbao/openbao:{NEWER_VERSION}")
        until("the upgrade", lambda: vault.status().get("currentVersion") == NEWER_VERSION, 300, last=vault.describe)

        api.must("PATCH", self.tenant, {"spec": {"quota": {"hard": {"podz": "5"}}}}, api.MERGE_PATCH)
        self.wait_reason("RefusedByKubernetes")
        self.assertIn("podz", self.said()["message"])
        # The API server stores amounts in another form than they are written in.
        api.must("PATCH", self.tenant, {"spec": {"quota": {"hard": {"podz": None, "pods": 20, "requests.cpu": 1.5}}}}, api.MERGE_PATCH)
        self.wait_reason("Provisioned")
        self.assertEqual(self.parts("resourcequotas")[0]["spec"]["hard"], {"pods": "20", "requests.cpu": "1500m"})

        servers = vault.identities()
        api.must("DELETE", self.tenant)
        self.assertEqual(api.call("GET", self.tenant)[0], 404)
        until("quota and limits to go", lambda: not self.parts("resourcequotas") + self.parts("limitranges"), 30)
        stays("no server restarts", lambda: vault.identities() == servers, 5)
        self.assertEqual(api.must("GET", self.ours)["metadata"]["labels"][ENFORCE], "restricted")

    def test_with_roles_the_operator_has_rights_in_tenants_only(self):
        installation.install(tenants__enabled="true", tenants__roles="true")
        early = self.cluster("early").create(1)
        told = until("the cluster to say why", lambda: early.condition("Degraded").get("status") == "True" and early.condition("Degraded"))
        self.assertIn("OpenBaoTenant", told["message"])
        early.delete()
        early.wait_gone(30)

        vault = self.cluster().create()
        body = {"metadata": {"name": self.namespace}, "spec": {"targetNamespace": self.namespace}}
        api.must("POST", self.tenants, {"apiVersion": f"{api.GROUP}/v1alpha1", "kind": "OpenBaoTenant", **body})
        self.addCleanup(api.call, "DELETE", self.tenant)
        self.wait_reason("Provisioned")
        vault.wait_running()
        api.must("DELETE", self.tenant)
        until("quota and limits to go", lambda: not self.parts("resourcequotas") + self.parts("limitranges"), 30)
        vault.change(version=NEWER_VERSION, image=f"openbao/openbao:{NEWER_VERSION}")
        until("the upgrade", lambda: vault.status().get("currentVersion") == NEWER_VERSION, 300, last=vault.describe)

        # A namespace that is deleted loses its RoleBindings before the operator has seen to its clusters.
        api.delete("RoleBinding", self.namespace, "baokeeper-tenant")
        api.must("DELETE", self.ours)
        until("the namespace to go", lambda: api.call("GET", self.ours)[0] == 404, 120, last=vault.describe)


if __name__ == "__main__":
    main()
