"""Real servers where pods have IPv6 addresses, the cluster has a domain of its own, and the Internet is behind a proxy."""

import os
import socket
import threading

os.environ.update(SANDBOX_IPV6="1", CLUSTER_DOMAIN="corp.test")

from dev.stage import NODE_ADDRESS
from dev.stage.clients import api, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.openbao import Endpoint
from dev.stage.clients.writer import Writer
from test.live.live_story import LiveStory, main


class Proxy:
    """Notes what it is asked for, and refuses it."""

    def __init__(self):
        self.listener, self.asked = socket.create_server((NODE_ADDRESS, 0)), []
        self.url = f"http://{NODE_ADDRESS}:{self.listener.getsockname()[1]}"
        threading.Thread(target=self._serve, daemon=True).start()

    def _serve(self):
        while True:
            client, _address = self.listener.accept()
            with client:
                self.asked.append(client.recv(4096).decode().split(" HTTP/")[0])
                client.sendall(b"HTTP/1.1 403 Forbidden\r\n\r\n")


class OtherNetwork(LiveStory):
    def test_created_upgraded_and_reached(self):
        proxy = Proxy()
        vault = self.vault.create(3, network={"httpsProxy": proxy.url}).wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        self.assertTrue(all(":" in pod["status"]["podIP"] for pod in vault.pods()))

        address = api.get("Service", vault.namespace, "vault-active")["spec"]["clusterIP"]
        by_whole_name = Endpoint(address, vault.ca(), f"vault-active.{vault.namespace}.svc.corp.test")
        self.assertTrue(vault.write(by_whole_name, "kept", "yes"))

        with Writer(vault) as writer:
            vault.change(version=NEWER_VERSION)
            upgrading.wait_at(vault, NEWER_VERSION)
            vault.wait_following()
        self.assertEqual(writer.lost(), [])
        self.assertEqual(proxy.asked, [], "servers talked to each other, or to Kubernetes, through the proxy")

        leader = vault.leader_endpoint()
        leader.call("POST", "sys/auth/jwt", {"type": "jwt"}, vault.token())
        leader.call("POST", "auth/jwt/config", {"oidc_discovery_url": "https://issuer.example.test"}, vault.token())
        self.assertEqual(set(proxy.asked), {"CONNECT issuer.example.test:443"})


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
