"""Who may connect to the servers, and what they may connect to, where nothing is allowed by default."""

import socket

from dev.stage import NODE_ADDRESS, installation
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.clients.idle_pod import connects, idle_pod
from dev.stage.clients.openbao import PORT
from dev.stage.network import family_of
from dev.stage.waiting import stays, until


class Access(Story):
    def pod(self, name, namespace=None):
        """A pod that may connect to whatever lets it in."""
        namespace = namespace or self.namespace
        spec = {
            "podSelector": {"matchLabels": {"app": name}},
            "policyTypes": ["Egress"],
            "egress": [{}],
        }
        metadata = {"name": f"{name}-out", "namespace": namespace}
        api.apply({"kind": "NetworkPolicy", "metadata": metadata, "spec": spec})
        api.create(idle_pod(namespace, name))
        get = lambda: api.get("Pod", namespace, name)
        until(f"pod {name} to run", lambda: is_ready(get()), 60)
        return get()

    def wait_let_in(self, vault, *pods):
        address = vault.service("-active").address
        for pod in pods:
            name = pod["metadata"]["name"]
            until(f"{name} to get a connection", lambda p=pod: connects(p, address, PORT), 60)

    def assert_shut_out(self, vault, *pods):
        address = vault.service("-active").address
        for pod in pods:
            name = pod["metadata"]["name"]
            until(f"{name} to be shut out", lambda p=pod: not connects(p, address, PORT), 60)
            stays(f"{name} is shut out", lambda p=pod: not connects(p, address, PORT), 3)

    def test_who_may_connect(self):
        elsewhere = self.namespace + "-edge"
        installation.ensure_namespace(elsewhere)
        self.addCleanup(api.delete, "Namespace", None, elsewhere, missing_ok=True)
        client, stranger = self.pod("client"), self.pod("stranger")
        gateway = self.pod("gateway", elsewhere)
        named = {"trustedIngressPeers": [{"podSelector": {"matchLabels": {"app": "client"}}}]}

        vault = self.cluster().create(1, network=named).wait_running()
        self.wait_let_in(vault, client)
        self.assert_shut_out(vault, stranger, gateway)

        vault.change(gateway={
            "enabled": True,
            "hostname": "vault.example.org",
            "gatewayRef": {"name": "edge", "namespace": elsewhere},
        })
        self.wait_let_in(vault, client, gateway)
        self.assert_shut_out(vault, stranger)

        vault.change(gateway=None, network=None)
        self.assert_shut_out(vault, client, stranger, gateway)
        vault.change(ingress={"enabled": True, "host": "vault.example.org"})
        self.wait_let_in(vault, client, stranger, gateway)

    def test_what_servers_reach(self):
        """The API server, each other, and nothing else on its machine."""
        vault = self.cluster().create(3).wait_running()
        pod = vault.pod(0)
        service = api.get("Service", "default", "kubernetes")["spec"]["clusterIP"]
        self.assertTrue(connects(pod, service, 443), "the API server, by its Service")
        self.assertTrue(connects(pod, vault.pod(1)["status"]["podIP"], PORT), "another server")
        with socket.create_server((NODE_ADDRESS, 0), family=family_of(NODE_ADDRESS)) as other:
            port = other.getsockname()[1]
            self.assertFalse(connects(pod, NODE_ADDRESS, port), "another program beside it")

    def test_an_api_server_more(self):
        """Where API servers listen changes: the policies follow, and no server restarts."""
        vault = self.cluster().create(1).wait_running()
        before = vault.identities()
        slice_path = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes"
        found = api.must("GET", slice_path)
        more = {"addresses": ["192.0.2.7"], "conditions": {"ready": True}}
        api.must("PATCH", slice_path, {"endpoints": [*found["endpoints"], more]}, api.MERGE_PATCH)

        def follows():
            policy = api.get("NetworkPolicy", self.namespace, "vault-network-policy")
            return "192.0.2.7/32" in api.dump(policy["spec"]["egress"])

        # The API server puts its own list back within ten seconds.
        until("the policy to name the new API server", follows, 60)
        self.assertEqual(vault.identities(), before)


if __name__ == "__main__":
    main()
