"""An admission webhook that changes or refuses new pods, as platforms and policy engines have them."""

import base64
import http.server
import json
import ssl
import tempfile
import threading

from dev.stage import NODE_ADDRESS
from dev.stage.clients import api
from dev.stage.network import family_of, host_and_port
from dev.stage.services import certificates

WEBHOOKS = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"


class Refusal(Exception):
    """Raised by a rule; the words go to whoever made the pod."""


class PodWebhook(http.server.ThreadingHTTPServer):
    """In force in these namespaces for as long as the context lasts. `rule` gets a pod's spec, and
    gives a JSON patch."""

    address_family = family_of(NODE_ADDRESS)

    def __init__(self, rule, *namespaces):
        super().__init__((NODE_ADDRESS, 0), _Review)
        self.rule, self.namespaces, self.name = rule, namespaces, f"pods-{self.server_port}.example.org"
        with tempfile.TemporaryDirectory() as directory:
            ca, certificate, key = certificates.issue(directory, f"IP:{NODE_ADDRESS}")
            self.ca = base64.b64encode(ca.read_bytes()).decode()
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate, key)
        self.socket = context.wrap_socket(self.socket, server_side=True)

    def __enter__(self):
        threading.Thread(target=self.serve_forever, daemon=True).start()
        named = {"key": "kubernetes.io/metadata.name", "operator": "In", "values": self.namespaces}
        webhook = {
            "name": self.name,
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "namespaceSelector": {"matchExpressions": [named]},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}],
            "clientConfig": {"url": f"https://{host_and_port(NODE_ADDRESS, self.server_port)}", "caBundle": self.ca},
        }
        api.must("POST", WEBHOOKS, {"metadata": {"name": self.name}, "webhooks": [webhook]})
        return self

    def __exit__(self, *_error):
        api.must("DELETE", f"{WEBHOOKS}/{self.name}")
        self.shutdown()
        self.server_close()


class _Review(http.server.BaseHTTPRequestHandler):
    server: PodWebhook

    def log_message(self, *_words):
        pass

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        try:
            patch = json.dumps(self.server.rule(request["object"]["spec"]))
            answer = {"allowed": True, "patchType": "JSONPatch", "patch": base64.b64encode(patch.encode()).decode()}
        except Refusal as refusal:
            answer = {"allowed": False, "status": {"code": 403, "message": str(refusal)}}
        content = json.dumps(review | {"response": {"uid": request["uid"], **answer}}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)
