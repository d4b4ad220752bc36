"""What OpenShift does to a workload, played on the plain node: its API group, and an admission webhook
with the rules of the SecurityContextConstraints restricted-v2.

In a namespace that has a range of user ids, a pod that names another user or fsGroup is refused, and one
that names none gets the first of the range. SELinux is not played.
"""

import base64
import http.server
import json
import ssl
import tempfile
import threading

from . import NODE_ADDRESS, api, certificates
from .network import family_of, host_and_port
from .waiting import until

FIRST_ID, IDS = 1000680000, 10000
PLAYED = "example.org/openshift"  # a label of the namespaces that the webhook is for
VOLUMES = {"configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret"}
GROUP = "security.openshift.io"
CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
WEBHOOKS = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"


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


def with_ids(pod):
    """A JSON patch: the group for the pod, the user for each container."""
    own = pod.get("securityContext", {})
    patch = [{"op": "add", "path": "/spec/securityContext", "value": {"fsGroup": FIRST_ID, **own}}]
    for kind in ("initContainers", "containers"):
        for index, container in enumerate(pod.get(kind, [])):
            context = {"runAsUser": own.get("runAsUser", FIRST_ID), **container.get("securityContext", {})}
            patch.append({"op": "add", "path": f"/spec/{kind}/{index}/securityContext", "value": context})
    return patch


class _Review(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_words):
        pass

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        pod = request["object"]["spec"]
        faults = faults_of(pod)
        answer = {"uid": request["uid"], "allowed": not faults}
        if faults:
            answer["status"] = {"code": 403, "message": "restricted-v2: " + "; ".join(faults)}
        else:
            answer |= {"patchType": "JSONPatch", "patch": base64.b64encode(json.dumps(with_ids(pod)).encode()).decode()}
        content = json.dumps(review | {"response": answer}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)


class OpenShift(http.server.ThreadingHTTPServer):
    """Plays it in these namespaces, for as long as the context lasts."""

    address_family = family_of(NODE_ADDRESS)

    def __init__(self, *namespaces):
        super().__init__((NODE_ADDRESS, 0), _Review)
        self.namespaces = namespaces
        with tempfile.TemporaryDirectory() as directory:
            ca, certificate, key = certificates.issue(directory, f"IP:{NODE_ADDRESS}")
            self.ca = base64.b64encode(ca.read_bytes()).decode()
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate, key)
        self.socket = context.wrap_socket(self.socket, server_side=True)

    def __enter__(self):
        threading.Thread(target=self.serve_forever, daemon=True).start()
        names = {"plural": "securitycontextconstraints", "kind": "SecurityContextConstraints"}
        version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        spec = {"group": GROUP, "scope": "Cluster", "names": names, "versions": [version]}
        api.must("POST", CRDS, {"metadata": {"name": f"securitycontextconstraints.{GROUP}"}, "spec": spec})
        webhook = {
            "name": "restricted-v2.example.org",
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "namespaceSelector": {"matchLabels": {PLAYED: "yes"}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}],
            "clientConfig": {"url": f"https://{host_and_port(NODE_ADDRESS, self.server_port)}", "caBundle": self.ca},
        }
        api.must("POST", WEBHOOKS, {"metadata": {"name": "openshift"}, "webhooks": [webhook]})
        self._label("yes")
        until("the API group to be there", lambda: GROUP in api.dump(api.must("GET", "/apis")))
        return self

    def __exit__(self, *_error):
        self._label(None)
        api.must("DELETE", f"{WEBHOOKS}/openshift")
        api.must("DELETE", f"{CRDS}/securitycontextconstraints.{GROUP}")
        until("the API group to be gone", lambda: GROUP not in api.dump(api.must("GET", "/apis")))
        self.shutdown()
        self.server_close()

    def _label(self, value):
        for namespace in self.namespaces:
            api.merge("Namespace", None, namespace, {"metadata": {"labels": {PLAYED: value}}})
