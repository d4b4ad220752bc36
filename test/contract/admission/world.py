"""An API server with all of config/, the policies in force, and a cluster's objects as the operator renders them.

`jane` may do everything, as people may who make mistakes. Argo CD, Velero, cert-manager and External
Secrets are ServiceAccounts that may do everything, too.
"""

import copy
import json
import re
import time
from typing import Any

from dev import ROOT
from test import manifests_test as manifests
from test.contract.admission.api_server import ADMINISTRATORS, PATCHES, ApiServer

NAMESPACE, CLUSTER = "team", "demo"  # of the golden files
OPERATOR = "system:serviceaccount:openbao-operator-system:openbao-operator-controller"
ROBOTS = {
    "argocd": "system:serviceaccount:argocd:argocd-application-controller",
    "velero": "system:serviceaccount:velero:velero",
    "cert-manager": "system:serviceaccount:cert-manager:cert-manager",
    "external-secrets": "system:serviceaccount:external-secrets:external-secrets",
}
LABELS = {
    "app.kubernetes.io/name": "openbao",
    "app.kubernetes.io/instance": CLUSTER,
    "app.kubernetes.io/managed-by": "openbao-operator",
    "openbao.org/cluster": CLUSTER,
}
# kind -> group and version, plural
KINDS = {
    "BackendTLSPolicy": ("gateway.networking.k8s.io/v1", "backendtlspolicies"),
    "ConfigMap": ("v1", "configmaps"),
    "Event": ("events.k8s.io/v1", "events"),
    "HTTPRoute": ("gateway.networking.k8s.io/v1", "httproutes"),
    "Ingress": ("networking.k8s.io/v1", "ingresses"),
    "Job": ("batch/v1", "jobs"),
    "Lease": ("coordination.k8s.io/v1", "leases"),
    "NetworkPolicy": ("networking.k8s.io/v1", "networkpolicies"),
    "OpenBaoCluster": ("openbao.org/v1alpha1", "openbaoclusters"),
    "OpenBaoRestore": ("openbao.org/v1alpha1", "openbaorestores"),
    "OpenBaoTenant": ("openbao.org/v1alpha1", "openbaotenants"),
    "PersistentVolumeClaim": ("v1", "persistentvolumeclaims"),
    "Pod": ("v1", "pods"),
    "PodDisruptionBudget": ("policy/v1", "poddisruptionbudgets"),
    "Role": ("rbac.authorization.k8s.io/v1", "roles"),
    "RoleBinding": ("rbac.authorization.k8s.io/v1", "rolebindings"),
    "Secret": ("v1", "secrets"),
    "Service": ("v1", "services"),
    "ServiceAccount": ("v1", "serviceaccounts"),
    "StatefulSet": ("apps/v1", "statefulsets"),
    "TLSRoute": ("gateway.networking.k8s.io/v1", "tlsroutes"),
}
ROUTES = [kind for kind, (version, _) in KINDS.items() if version.startswith("gateway.")]
BINDINGS = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings"
# The one of this run; run.py starts it.
running: Any = None
CONTAINER = {"name": "a", "image": "a"}


def path(kind, name="", part="", namespace=NAMESPACE):
    version, plural = KINDS[kind]
    start = f"/apis/{version}" if "/" in version else f"/api/{version}"
    return "/".join(word for word in (start, "namespaces", namespace, plural, name, part) if word)


def made(kind, name, labels=None, annotations=None, **rest):
    metadata = {"name": name, "namespace": NAMESPACE, "labels": LABELS if labels is None else labels}
    return {"apiVersion": KINDS[kind][0], "kind": kind, "metadata": {**metadata, "annotations": annotations or {}}, **rest}


def cluster(name, **spec):
    base = {"version": "2.7.2", "profile": "Development", "replicas": 3, "storage": {"size": "1Gi"}, "tls": {"enabled": True}}
    return made("OpenBaoCluster", name, labels={}, spec={**base, **spec})


def restore(name, **spec):
    target = {"endpoint": "https://s3.example.org", "bucket": "snapshots"}
    return made("OpenBaoRestore", name, labels={}, spec={"cluster": CLUSTER, "source": {"target": target, "key": "a.snap"}, **spec})


def managed_objects():
    """Those of a golden file, and what else the operator or Kubernetes makes beside them."""
    found = json.loads((ROOT / "test/golden/resources/default.json").read_text())["objects"]
    servers = next(item for item in found if item["kind"] == "StatefulSet")
    template = copy.deepcopy(servers["spec"]["template"])
    claim = servers["spec"]["volumeClaimTemplates"][0]["spec"]
    for number in range(3):
        pod = made("Pod", f"{CLUSTER}-{number}", template["metadata"]["labels"], spec=copy.deepcopy(template["spec"]))
        pod["spec"]["volumes"] = pod["spec"].get("volumes", []) + [{"name": "data", "emptyDir": {}}]
        found += [pod, made("PersistentVolumeClaim", f"data-{CLUSTER}-{number}", spec=claim)]
    pool = {**LABELS, "openbao.org/workload-pool": "read-replica"}
    found.append(made("Pod", f"{CLUSTER}-read-0", pool, spec=copy.deepcopy(pod["spec"])))
    found.append(made("PersistentVolumeClaim", f"data-{CLUSTER}-read-0", pool, spec=claim))
    data = {"data": {"key": "a2V5"}}
    for name in ("unseal-key", "root-token", "tls-ca", "tls-server", "unseal-key-previous"):
        found.append(made("Secret", f"{CLUSTER}-{name}", **data))
    found.append(made("Secret", f"{CLUSTER}-unseal-key-copy", {}, {"openbao.org/cluster": CLUSTER}, **data))
    backend = {"service": {"name": f"{CLUSTER}-public", "port": {"number": 8200}}}
    found.append(made("Ingress", CLUSTER, spec={"defaultBackend": backend}))
    found += [made(kind, CLUSTER, spec={"hostnames": ["a.example.org"]}) for kind in ROUTES]
    found.append(made("Job", "backup", spec={"template": {"spec": {"restartPolicy": "Never", "containers": [CONTAINER]}}}))
    return found


def definition(kind):
    """Of one kind of the Gateway API, as far as this needs it."""
    version, plural = KINDS[kind]
    group = version.split("/")[0]
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    approved = {"api-approved.kubernetes.io": "https://github.com/kubernetes-sigs/gateway-api/pull/2997"}
    return {
        "metadata": {"name": f"{plural}.{group}", "annotations": approved},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"plural": plural, "singular": kind.lower(), "kind": kind, "listKind": f"{kind}List"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
        },
    }


class World(ApiServer):
    def __enter__(self):
        super().__enter__()
        try:
            self.fill()
        except BaseException:
            self.__exit__()
            raise
        return self

    def fill(self):
        code, text = self.kubectl("apply", "--server-side", "-k", str(ROOT / "config"))
        if code:
            raise AssertionError(text)
        for kind in ROUTES:
            self.must("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition(kind))
        self.must("POST", "/api/v1/namespaces", {"metadata": {"name": NAMESPACE}})
        subjects = [dict(zip(("kind", "namespace", "name"), ["ServiceAccount", *user.split(":")[2:]])) for user in ROBOTS.values()]
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"}
        binding = {"metadata": {"name": "robots"}, "roleRef": role, "subjects": subjects}
        self.must("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", binding)
        for kind in (*ROUTES, "OpenBaoRestore"):
            self.wait(lambda kind=kind: self.call("GET", path(kind)).status == 200, f"{kind} is not served")
        for item in managed_objects():
            self.make(item)
        self.make(cluster(CLUSTER))
        self.enforce(["Deny"])

    def make(self, item, **who):
        return self.must("POST", path(item["kind"]), item, **who)

    def enforce(self, actions):
        """Returns when every policy does so."""
        for item in manifests.of_kind(manifests.config_files(), "ValidatingAdmissionPolicyBinding"):
            where = f"{BINDINGS}/{item['metadata']['name']}"
            self.must("PATCH", where, {"spec": {"validationActions": actions}}, PATCHES["merge"])
        probes = [
            lambda: self.patch("jane", "Service", CLUSTER, {"spec": {"sessionAffinity": "ClientIP"}}),
            lambda: self.delete("jane", "PersistentVolumeClaim", f"data-{CLUSTER}-0"),
            lambda: self.create("jane", restore("probe", tokenSecretRef={"name": "a", "namespace": "b"})),
        ]
        for probe in probes:
            seen = lambda answer: "baokeeper-" in (answer.message if "Deny" in actions else answer.warnings)
            self.wait(lambda probe=probe: seen(probe()), f"the policies do not {actions}; the last answer: {probe().message}")

    def forget_reasons(self):
        """Those that a test or a page gave; returns when the policies refuse again."""
        note = {"metadata": {"annotations": {"openbao.org/by-hand": None}}}
        self.must("PATCH", f"/api/v1/namespaces/{NAMESPACE}", note, PATCHES["merge"])
        for item in managed_objects():
            self.patch("jane", item["kind"], item["metadata"]["name"], note, stored=True)
        self.wait(lambda: self.delete("jane", "StatefulSet", CLUSTER).status == 403, "a reason is still there")

    def wait(self, done, what):
        deadline = time.monotonic() + 60
        while not done():
            if time.monotonic() > deadline:
                raise AssertionError(what)
            time.sleep(0.2)

    # What users do. Nothing of it is stored, so that every test finds the same objects.

    def send(self, who, method, where, body=None, kind="application/json", stored=False):
        user = {"jane": "jane", "operator": OPERATOR, **ROBOTS}.get(who, who)
        groups = [ADMINISTRATORS, "system:authenticated"] if not user.startswith("system:") else []
        if user == "system:admin":
            groups = [ADMINISTRATORS]
        where += "" if stored else "?dryRun=All"
        return self.call(method, where, body, kind, user=user, groups=groups)

    def create(self, who, item, stored=False):
        return self.send(who, "POST", path(item["kind"]), item, stored=stored)

    def patch(self, who, kind, name, body, part="", stored=False):
        return self.send(who, "PATCH", path(kind, name, part), body, PATCHES["merge"], stored)

    def delete(self, who, kind, name, stored=False):
        return self.send(who, "DELETE", path(kind, name), stored=stored)


def advice(message):
    """The command in a refusal that lets the request pass."""
    return re.search(r'kubectl (.*openbao.org/by-hand=)"your reason"', message)[1].split() if "by-hand" in message else []
