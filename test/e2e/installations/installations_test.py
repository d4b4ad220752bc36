"""Ten installations as people have them. Each manifest runs as it is written, and does what it was written for.

The stories change labels and taints of the node, so they run alone.
"""

import contextlib
import http.client
import http.server
import json
import pathlib
import ssl
import subprocess
import tempfile
import threading

from dev import ROOT
from dev.stage import CLUSTER_CACHE, installation, node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api, backing_up
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.idle_pod import connects, idle_pod
from dev.stage.clients.openbao import Endpoint
from dev.stage.more_nodes import another_node
from dev.stage.services import certificates
from dev.stage.services.gitops import kubectl
from dev.stage.waiting import stays, until

MANIFESTS = pathlib.Path(__file__).with_name("manifests")
ZONE = "topology.kubernetes.io/zone"
PROVIDER = "203.0.113.7"
TLS_ROUTES = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "tlsroutes.gateway.networking.k8s.io", "annotations": {"api-approved.kubernetes.io": "unapproved"}},
    "spec": {
        "group": "gateway.networking.k8s.io",
        "scope": "Namespaced",
        "names": {"kind": "TLSRoute", "plural": "tlsroutes"},
        "versions": [{
            "name": "v1", "served": True, "storage": True,
            "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
        }],
    },
}


def issued(names):
    with tempfile.TemporaryDirectory() as made:
        return {path.name: path.read_bytes() for path in certificates.issue(made, names)}


def plain_status(address, port, path, headers=None):
    with contextlib.closing(http.client.HTTPConnection(address, port, timeout=5)) as connection:
        connection.request("GET", f"/v1/{path}", headers=headers or {})
        return connection.getresponse().status


class Discovery(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps({"issuer": f"https://{PROVIDER}", "jwks_uri": f"https://{PROVIDER}/keys"}).encode())


class Installations(Story):
    def new_namespace(self, name):
        installation.ensure_namespace(name)
        self.addCleanup(api.delete, "Namespace", None, name, missing_ok=True)

    def prepare(self, name):
        """The cluster of a manifest, whose namespace has its name and lets nothing in or out."""
        self.new_namespace(name)
        installation.deny_all(name)
        vault = self.cluster(name, name)
        self.addCleanup(self.remove, vault)
        return vault

    def remove(self, vault):
        if self._has_failed():
            self._keep_evidence()
        if vault.object():
            vault.change(deletionPolicy="DeleteAll")
            vault.delete()
            vault.wait_gone()

    def run_manifest(self, vault, file):
        kubectl("apply", "-f", MANIFESTS / f"{file}.yaml")
        vault.wait_condition("Ready", "AsSpecified", seconds=240)
        self.assertEqual(vault.condition("Degraded")["status"], "False", vault.describe())

    def elect(self, vault):
        """Another server takes the lead, and takes a write."""
        vault.wait_voters(vault.object()["spec"]["replicas"])
        vault.wait_following()
        first = vault.leader()

        def another_leads():
            leader = vault.leader()
            if leader == first:  # it can win the next election too
                vault.servers()[first].call("PUT", "sys/step-down", {}, vault.token())
            return leader not in (None, first)

        until("another leader", another_leads, 90, 3, last=vault.describe)
        vault.enable_store()
        vault.write(vault.leader_endpoint(), "after", "election")

    def label_node(self, labels):
        api.merge("Node", None, "node", {"metadata": {"labels": labels}})
        self.addCleanup(api.merge, "Node", None, "node", {"metadata": {"labels": dict.fromkeys(labels)}})

    def client_pod(self, namespace):
        self.new_namespace(namespace)
        api.create(idle_pod(namespace, "client"))
        return until("the client", lambda: (pod := api.get("Pod", namespace, "client"))["status"]["phase"] == "Running" and pod, 60)

    def must(self, vault, path, body):
        status, answer = vault.leader_endpoint().call("POST", path, body, vault.token(), 20)
        self.assertIn(status, (200, 204), answer)
        return answer

    def test_kubernetes_auth(self):
        vault = self.prepare("larder")
        self.run_manifest(vault, "kubernetes-auth")
        self.must(vault, "sys/auth/kubernetes", {"type": "kubernetes"})
        self.must(vault, "auth/kubernetes/config", {"kubernetes_host": "https://kubernetes.default.svc"})
        self.must(vault, "auth/kubernetes/role/app", {"bound_service_account_names": "default", "bound_service_account_namespaces": "larder"})
        login = {"role": "app", "jwt": api.service_account_token("larder", "default")}
        logs_in = lambda: vault.service("-active").call("POST", "auth/kubernetes/login", login)[0] == 200
        self.assertTrue(logs_in())

        before = vault.identities()
        vault.change(serviceAccount=None)
        until("the login to fail", lambda: not logs_in(), 60)
        vault.touch()
        self.assertIn("auth/kubernetes/", vault.wait_condition("Degraded", "TokenReviewNotAllowed")["message"])
        vault.change(serviceAccount={"tokenReview": True})
        until("the login to work again", logs_in, 60)
        self.assertEqual(vault.identities(), before)

    def test_tainted_node_pool(self):
        vault = self.prepare("keep")
        self.label_node({"example.com/pool": "platform"})
        api.merge("Node", None, "node", {"spec": {"taints": [{"key": "example.com/pool", "value": "platform", "effect": "NoSchedule"}]}})
        self.addCleanup(api.merge, "Node", None, "node", {"spec": {"taints": None}})
        kubectl("create", "priorityclass", "platform-critical", "--value=100000")
        self.addCleanup(kubectl, "delete", "priorityclass", "platform-critical")
        certificates.put("keep", "keep-store", {"accessKeyId": b"a-key", "secretAccessKey": b"not-a-real-secret"})
        api.create(idle_pod("keep", "stranger"))
        self.run_manifest(vault, "tainted-node-pool")
        self.assertEqual({pod["spec"]["priority"] for pod in vault.pods()}, {100000})
        self.assertNotIn("nodeName", api.get("Pod", "keep", "stranger")["spec"])

        certificates.put("keep", "keep-backup-token", {"token": vault.token().encode()})
        backing_up.ask(vault, "now")
        jobs = lambda: api.items("Pod", "keep", "openbao.org/component=backup")
        until("the backup's pod to get the node", lambda: any(pod["spec"].get("nodeName") for pod in jobs()), 60, last=vault.describe)

    def test_never_two_on_a_node(self):
        images = [installation.image(), *[f"docker.io/openbao/openbao:{tag}" for tag in (VERSION, NEWER_VERSION)]]
        self.label_node({ZONE: "a"})
        self.enterContext(another_node("second", {ZONE: "b"}, images))
        self.enterContext(another_node("third", {ZONE: "c", "example.com/spot": "true"}, images))
        vault = self.prepare("tripod")
        kubectl("apply", "-f", MANIFESTS / "never-two-on-a-node.yaml")
        nodes = lambda: sorted(pod["spec"].get("nodeName", "") for pod in vault.pods())
        until("two servers to get a node", lambda: nodes() == ["", "node", "second"], 60, last=nodes)
        stays("the third waits", lambda: nodes() == ["", "node", "second"], 3)

        api.merge("Node", None, "third", {"metadata": {"labels": {"example.com/spot": None}}})
        vault.wait_condition("Ready", "AsSpecified", seconds=240)
        self.assertEqual(nodes(), ["node", "second", "third"])

        # Green starts beside Blue, and is spread in the same way.
        vault.change(upgrade={"strategy": "BlueGreen"}, version=NEWER_VERSION)
        until("both sets to have nodes", lambda: nodes() == sorted(["node", "second", "third"] * 2), 120, last=vault.describe)
        until("the new version", lambda: vault.status().get("currentVersion") == NEWER_VERSION, 300, last=vault.describe)

    def test_audit_volume_per_server(self):
        vault = self.prepare("ledger")
        self.run_manifest(vault, "audit-volume-per-server")
        self.elect(vault)
        name = vault.leader()
        log = pathlib.Path(node.volume_path(vault.claims()[f"audit-log-{name}"])) / "audit.log"
        self.assertIn("kv/after", log.read_text())
        vault.kill_pod(api.get("Pod", "ledger", name))
        vault.wait_running_pods(3)
        self.assertIn("kv/after", log.read_text())
        self.assertEqual(len(vault.claims()), 6)

    def test_public_certificate(self):
        vault = self.prepare("porch")
        kubectl("apply", "-f", "-", given=[TLS_ROUTES])
        self.addCleanup(kubectl, "delete", "-f", "-", given=[TLS_ROUTES])
        first, renewed = issued("DNS:bao.example.com"), issued("DNS:bao.example.com")
        certificates.put("porch", "porch-public-certificate", first)
        self.run_manifest(vault, "public-certificate")
        self.elect(vault)
        shows = lambda files: Endpoint(vault.service("-public").address, files["ca.crt"].decode(), "bao.example.com").call("GET", "sys/leader")[1]
        self.assertEqual(shows(first)["leader_address"], "https://bao.example.com")
        until("the leader's Service with the cluster's CA", lambda: vault.service("-active").health()[0] == 200, 30)

        before = vault.identities()
        certificates.put("porch", "porch-public-certificate", renewed)
        for name in before:  # the kubelet looks at a Secret at once when its pod changes
            api.merge("Pod", "porch", name, {"metadata": {"annotations": {"example.org/touched": "yes"}}})
        until("the renewed certificate", lambda: shows(renewed), 150)
        self.assertEqual(vault.identities(), before)

    def test_second_listener(self):
        vault = self.prepare("hatch")
        router, stranger = self.client_pod("openshift-ingress"), self.client_pod("hatch-stranger")
        self.run_manifest(vault, "second-listener")
        self.elect(vault)
        address = vault.service("-active").address
        until("the router to connect", lambda: connects(router, address, 8300), 60)
        until("plain HTTP from the leader", lambda: plain_status(address, 8300, "sys/health") == 200, 30)
        self.assertFalse(connects(stranger, address, 8300))
        self.assertFalse(connects(router, address, 8200))

    def test_fixed_load_balancer(self):
        vault = self.prepare("quay")
        self.run_manifest(vault, "fixed-load-balancer")
        service = api.get("Service", "quay", "quay-public")
        self.assertEqual(service["metadata"]["labels"]["example.com/address-pool"], "office")
        self.assertEqual((service["spec"]["loadBalancerIP"], service["spec"]["externalTrafficPolicy"]), ("192.0.2.20", "Local"))
        self.assertIn("198.51.100.0/24", api.dump(api.get("NetworkPolicy", "quay", "quay-network-policy")["spec"]["ingress"]))
        self.elect(vault)
        balanced = Endpoint(service["spec"]["clusterIP"], vault.ca(), "192.0.2.20", 443)
        until("only the leader to answer", lambda: {balanced.health()[0] for _ in range(10)} == {200}, 30)

    def test_behind_ingress(self):
        vault = self.prepare("foyer")
        self.run_manifest(vault, "behind-ingress")
        self.assertEqual(api.get("Ingress", "foyer", "foyer")["spec"]["tls"], [{"hosts": ["bao.example.com"]}])
        address = api.get("Pod", "foyer", vault.status()["activeLeader"])["status"]["podIP"]
        leader = Endpoint(address, None, "foyer")
        leader.call("POST", "auth/token/roles/office", {"token_bound_cidrs": "198.51.100.7/32"}, vault.token())
        token = leader.call("POST", "auth/token/create/office", {"policies": ["default"]}, vault.token())[1]["auth"]["client_token"]
        asks = lambda **more: plain_status(address, 8200, "auth/token/lookup-self", {"X-Vault-Token": token, **more})
        self.assertEqual(asks(**{"X-Forwarded-For": "198.51.100.7"}), 200)
        self.assertEqual(asks(), 403)

    def serve_provider(self, files):
        subprocess.run(["ip", "address", "add", f"{PROVIDER}/32", "dev", "node0"], check=True)
        self.addCleanup(subprocess.run, ["ip", "address", "del", f"{PROVIDER}/32", "dev", "node0"], check=True)
        chain = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "chain.pem"
        chain.write_bytes(files["tls.crt"] + files["tls.key"])
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(chain)
        server = self.enterContext(http.server.ThreadingHTTPServer((PROVIDER, 443), Discovery))
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)

    def test_company_ca(self):
        vault = self.prepare("lodge")
        files = issued(f"IP:{PROVIDER}")
        self.serve_provider(files)
        api.create({"kind": "ConfigMap", "metadata": {"name": "company-roots", "namespace": "lodge"}, "data": {"bundle.pem": files["ca.crt"].decode()}})
        self.run_manifest(vault, "company-ca")
        self.elect(vault)
        self.must(vault, "sys/auth/oidc", {"type": "oidc"})
        self.must(vault, "auth/oidc/config", {"oidc_discovery_url": f"https://{PROVIDER}"})  # it fetches the document
        self.must(vault, "sys/auth/ldap", {"type": "ldap"})
        self.must(vault, "auth/ldap/config", {"url": "ldaps://203.0.113.8"})
        self.must(vault, "sys/mounts/database", {"type": "database"})
        database = {"plugin_name": "postgresql-database-plugin", "connection_url": "postgresql://bao:hunter2@db.shop.svc/shop", "verify_connection": False}
        self.must(vault, "database/config/shop", database)
        vault.touch()
        message = vault.wait_condition("Degraded", "MountUnreachable")["message"]
        self.assertIn("reach db.shop.svc port 5432 for database/.", message)
        self.assertNotIn("hunter2", message)

        # The operator's own login may read the auth mounts, but no database connection.
        self.must(vault, "auth/token/revoke-self", {})
        vault.change(network=None)
        says = lambda: vault.condition("Degraded")["message"]
        until("both to be named", lambda: all(word in says() for word in (f"{PROVIDER} port 443", "203.0.113.8 port 636")), 60, last=says)
        until("the database to be left out", lambda: "db.shop.svc" not in says(), 60, last=says)
        vault.change(network={"policy": "IngressOnly"})
        vault.wait_condition("Degraded", "AsSpecified", "False")

    def test_own_image_env_files(self):
        vault = self.prepare("forge")
        with tempfile.TemporaryDirectory() as made:
            files = [f"{CLUSTER_CACHE}/openbao-{VERSION}/bao=/bin/bao", f"{CLUSTER_CACHE}/pause=/opt/plugins/queue-plugin"]
            image = [f"registry.example.com/platform/openbao:{VERSION}", f"{made}/image.tar", "--entrypoint", "/bin/bao", "--directory", "/tmp"]
            subprocess.run([ROOT / "dev/cluster/image", *image, *files], check=True)
            subprocess.run([ROOT / "dev/cluster/load", f"{made}/image.tar"], check=True, capture_output=True)
        api.create({"kind": "ConfigMap", "metadata": {"name": "queue-settings", "namespace": "forge"}, "data": {"settings.json": "{}"}})
        self.run_manifest(vault, "own-image-env-files")
        self.elect(vault)
        server = pathlib.Path(f"/proc/{node.server_process(vault.pod(0))}")
        self.assertIn(b"GOMEMLIMIT=900MiB\0", (server / "environ").read_bytes())
        self.assertEqual((server / "root/mnt/queue/settings.json").read_text(), "{}")
        self.assertEqual({claim["metadata"]["labels"]["example.com/grow-together"] for claim in vault.claims().values()}, {"forge"})
        # The server registers only what it finds in its directory.
        self.must(vault, "sys/plugins/catalog/secret/queue", {"command": "queue-plugin", "sha256": "0" * 64, "version": "v1.0.0"})


if __name__ == "__main__":
    main()
