"""What OpenShift does to a workload, played on the plain node: its API group, and an admission webhook
with the rules of the SecurityContextConstraints restricted-v2.

Each namespace has a range of user ids. A pod that names another user or fsGroup is refused, and one
that names none gets the first of the range. SELinux is not played.
"""

import contextlib

from dev.stage.clients import api
from dev.stage.services.pod_webhook import PodWebhook, Refusal
from dev.stage.waiting import until

FIRST_ID, IDS = 1000680000, 10000
VOLUMES = {"configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret"}
GROUP = "security.openshift.io"
CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


def faults_of(pod):
    """Why restricted-v2 refuses a pod's spec. What Pod Security `restricted` refuses, too, is left to that."""
    own = pod.get("securityContext", {})
    containers = pod.get("initContainers", []) + pod["containers"]
    found = []
    for context in [own, *(one.get("securityContext", {}) for one in containers)]:
        if not FIRST_ID <= context.get("runAsUser", FIRST_ID) < FIRST_ID + IDS:
            found.append(f"runAsUser {context['runAsUser']} is not in the namespace's range")
    if own.get("fsGroup", FIRST_ID) != FIRST_ID:
        found.append(f"fsGroup {own['fsGroup']} is not an allowed group")
    found += [f"volume {one['name']} is not allowed" for one in pod.get("volumes", []) if not VOLUMES & set(one)]
    return found


def restricted_v2(pod):
    """A JSON patch: the group for the pod, the user for each container."""
    if faults := faults_of(pod):
        raise Refusal("restricted-v2: " + "; ".join(faults))
    own = pod.get("securityContext", {})
    patch = [{"op": "add", "path": "/spec/securityContext", "value": {"fsGroup": FIRST_ID, **own}}]
    for kind in ("initContainers", "containers"):
        for index, container in enumerate(pod.get(kind, [])):
            context = {"runAsUser": own.get("runAsUser", FIRST_ID), **container.get("securityContext", {})}
            patch.append({"op": "add", "path": f"/spec/{kind}/{index}/securityContext", "value": context})
    return patch


@contextlib.contextmanager
def played_in(*namespaces):
    names = {"plural": "securitycontextconstraints", "kind": "SecurityContextConstraints"}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": GROUP, "scope": "Cluster", "names": names, "versions": [version]}
    is_known = lambda: GROUP in api.dump(api.must("GET", "/apis"))
    api.must("POST", CRDS, {"metadata": {"name": f"securitycontextconstraints.{GROUP}"}, "spec": spec})
    try:
        with PodWebhook(restricted_v2, *namespaces):
            until("the API group to be there", is_known)
            yield
    finally:
        api.must("DELETE", f"{CRDS}/securitycontextconstraints.{GROUP}")
        until("the API group to be gone", lambda: not is_known())
