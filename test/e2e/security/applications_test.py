"""The manifests of the manual's first steps let a person and an application in, and nobody else.

The node enforces the network policies. The real External Secrets runs in the network of a pod of namespace
external-secrets, so it gets a value only if the operator has admitted that namespace.
"""

import pathlib
import tempfile
import uuid

from dev.stage import installation, node
from dev.stage.cases.story import SKIPPED, Story, main
from dev.stage.clients import accesses, api, plugin, samples, self_init
from dev.stage.clients.cluster import is_ready, secret_value
from dev.stage.clients.idle_pod import connects, idle_pod
from dev.stage.clients.openbao import PORT
from dev.stage.services import gitops
from dev.stage.waiting import stays, until

ACCOUNT = "shop"
CONTROLLERS = "external-secrets"  # the default of spec.management.access.externalSecretsNamespace


def remove_namespaces(*names):
    for name in names:
        api.delete("Namespace", None, name, missing_ok=True)
    until(f"namespaces {names} to be gone", lambda: not any(api.get("Namespace", None, name) for name in names), every=0.5)


def running_pod(namespace):
    api.create(idle_pod(namespace, "client"))
    ready = lambda: is_ready(pod := api.get("Pod", namespace, "client")) and pod
    return until(f"the pod in {namespace} to run", ready, 60)


class Applications(Story):
    def setUp(self):
        super().setUp()
        # The cluster allows the first two.
        self.shop, self.bank, self.stranger = tenants = [f"{self.namespace}-{end}" for end in ("shop", "bank", "stranger")]
        # With accesses in them: no finalizer may hold a namespace.
        self.addCleanup(remove_namespaces, *tenants)
        for namespace in tenants:
            accesses.make_tenant(namespace, ACCOUNT)
        self.passwords = {name: uuid.uuid4().hex for name in ("alice", "shop-db")}
        for name, password in self.passwords.items():
            accesses.keep_password(self.namespace, name, password)
        self.vault = self.cluster()
        self.management = accesses.management(namespaces=[self.shop, self.bank])
        self.configuration = accesses.Configuration(self.vault)
        self.access = accesses.Access(self.vault, self.shop, "shop")

    def take_first_steps(self):
        """Gives Alice's token, with which she has left a secret of the other tenant."""
        samples.apply_across("first-steps", {"vault": self.namespace, "shop": self.shop})
        self.configuration.wait_ready()
        self.access.wait_ready()
        self.secrets.hear("status", self.configuration.describe() + self.access.describe())
        alice = accesses.log_in_person(self.vault, "alice", self.passwords["alice"])
        self.put(alice, self.bank, "of the bank")
        return alice

    def put(self, token, namespace, password):
        accesses.must(self.vault, token, "POST", f"secret/data/{namespace}/db", {"data": {"password": password}})

    def reaches(self, pod):
        return connects(pod, self.vault.service("-active").address, PORT)

    def assert_shut_out(self, *pods):
        for pod in pods:
            stays(f"no connection from {pod['metadata']['namespace']}", lambda p=pod: not self.reaches(p), 3)

    def test_first_steps(self):
        """On the cluster of the quickstart, which has a root token and gets spec.management later."""
        self.vault.create(3).wait_running().wait_voters(3)
        shop, bank, stranger = map(running_pod, (self.shop, self.bank, self.stranger))
        self.vault.change(management=self.management)
        self.vault.wait_running()
        self.assert_shut_out(shop)

        unwanted = accesses.Access(self.vault, self.stranger, "shop")
        unwanted.apply(ACCOUNT, read=["db"])
        alice = self.take_first_steps()
        unwanted.wait_reason("NamespaceNotAllowed")
        self.assertIsNone(unwanted.settings())
        until("a connection from the application", lambda: self.reaches(shop), 60)
        self.assert_shut_out(bank, stranger)

        application = self.access.application()
        self.assertEqual(application.log_in_as(self.bank, ACCOUNT), 400)
        self.assertEqual(application.log_in_as(self.shop, ACCOUNT), 200)
        self.assertEqual(application.read("db"), (200, self.passwords["shop-db"]))
        self.assertEqual(application.read("db", f"secret/{self.bank}/"), (403, None))
        self.assertEqual(application.read("not-asked-for"), (403, None))

        tested = plugin.run("access", "test", self.access.name, "-n", self.shop)
        self.assertEqual(tested.returncode, 0, tested.stdout + tested.stderr)
        self.secrets.hear("the plugin", tested.stdout + tested.stderr)

        self.access.remove()
        until("the token to be worthless", lambda: application.read("db")[0] == 403, 60)
        until("the role to be gone", lambda: application.log_in_as(self.shop, ACCOUNT) == 400, 60)
        until("the ConfigMap to be gone", lambda: not self.access.settings(), 60)
        until("the application to be shut out", lambda: not self.reaches(shop), 60)
        self.assert_shut_out(shop, bank, stranger)
        kept = accesses.must(self.vault, alice, "GET", f"secret/data/{self.shop}/db")
        self.assertEqual(kept["data"]["data"], {"password": self.passwords["shop-db"]})

    def start_external_secrets(self):
        """Gives the pod whose network it has."""
        remove_namespaces(CONTROLLERS)  # that of another story may still be going
        installation.ensure_namespace(CONTROLLERS)
        self.addCleanup(remove_namespaces, CONTROLLERS)
        pod = running_pod(CONTROLLERS)
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.log = lambda: (directory / "external-secrets.log").read_text()
        controller = gitops.ExternalSecrets(directory)
        self.addCleanup(controller.close)
        controller.start(node.container_process(pod))
        return pod

    def ask_for(self, name, key):
        spec = {
            "secretStoreRef": {"kind": "SecretStore", "name": self.access.name},
            "refreshInterval": "2s",
            "data": [{"secretKey": "password", "remoteRef": {"key": key, "property": "password"}}],
        }
        api.apply({"kind": "ExternalSecret", "metadata": {"name": name, "namespace": self.shop}, "spec": spec})

    def wait_synced(self, name, password):
        so = lambda: (found := api.get("Secret", self.shop, name)) and secret_value(found, "password").decode() == password
        until(f"Secret {name} to have the value", so, 120, last=lambda: self.log()[-3000:])

    def push_and_delete(self, token):
        self.access.merge(spec={"push": ["tls/*"]})
        self.access.wait_ready()
        spec = {
            "secretStoreRefs": [{"name": self.access.name}],
            "selector": {"secret": {"name": "shop-tls"}},
            "deletionPolicy": "Delete",
            "refreshInterval": "2s",
            "data": [{"match": {"remoteRef": {"remoteKey": f"{self.shop}/tls/web"}}}],
        }
        read = lambda part: self.vault.leader_endpoint().call("GET", f"secret/{part}/{self.shop}/tls/web", None, token)
        log = lambda: self.log()[-3000:]
        accesses.keep_password(self.shop, "shop-tls", "first")
        push = {"apiVersion": "external-secrets.io/v1alpha1", "kind": "PushSecret", "metadata": {"name": "tls", "namespace": self.shop}}
        gitops.kubectl("apply", "-f", "-", given=[{**push, "spec": spec}])
        until("the secret to be pushed", lambda: api.at(read("data")[1], "data", "data") == {"password": "first"}, 60, last=log)
        accesses.keep_password(self.shop, "shop-tls", "second")
        until("the change to be pushed", lambda: api.at(read("data")[1], "data", "data") == {"password": "second"}, 60, last=log)
        gitops.kubectl("delete", "-n", self.shop, "pushsecret", "tls", "--timeout=60s")
        self.assertEqual(read("metadata")[0], 404)

    def test_external_secrets(self):
        """On a cluster that never had a root token. External Secrets is installed after the operator has started."""
        controller = self.start_external_secrets()
        self_init.make_account(self.namespace)
        self.vault.create(3, selfInit=self_init.spec(self.namespace), management=self.management).wait_running()
        alice = self.take_first_steps()
        self.assert_shut_out(controller)

        self.access.merge(spec={"secretStore": True})
        self.access.wait_ready()
        store = lambda: api.get("SecretStore", self.shop, self.access.name)
        usable = lambda: gitops.condition(store(), "Ready").get("status") == "True"
        until("External Secrets to log in", usable, 120, last=lambda: self.log()[-3000:])
        self.ask_for("db", f"{self.shop}/db")
        self.wait_synced("db", self.passwords["shop-db"])
        self.assertNotIn("permission denied", self.log())

        self.ask_for("foreign", f"{self.bank}/db")
        refused = lambda: any(f"{self.bank}/db" in line and "permission denied" in line for line in self.log().splitlines())
        until("the other tenant's secret to be refused", refused, 60, last=lambda: self.log()[-3000:])
        self.assertIsNone(api.get("Secret", self.shop, "foreign"))

        self.push_and_delete(alice)

        self.access.remove()
        until("the SecretStore to be gone", lambda: not store(), 60)
        until("External Secrets to be shut out", lambda: not self.reaches(controller), 60)
        failed = lambda: gitops.condition(api.get("ExternalSecret", self.shop, "db"), "Ready").get("status") == "False"
        until("the ExternalSecret to say so", failed, 120)
        accesses.must(self.vault, alice, "GET", f"secret/data/{self.shop}/db")


if __name__ == "__main__":
    if lacking := gitops.build("external-secrets"):
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    plugin.build()
    main()
