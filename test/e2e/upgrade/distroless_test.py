"""Servers whose image has nothing but `bao` are upgraded, and our program stands in for the missing tools."""

import base64
import subprocess

from dev import ROOT
from dev.stage.cases.story import Story, main
from dev.stage.clients import upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION

IMAGE = "docker.io/openbao/openbao-distroless"


class Distroless(Story):
    def run_in_pod(self, *words, given=b""):
        command = ["kubectl", "-n", self.namespace, "exec", "-i", "vault-0", "-c", "openbao", "--", *words]
        return subprocess.run(command, input=given, capture_output=True, timeout=60, check=False)

    def test_upgrade_and_tools(self):
        subprocess.run([ROOT / "dev/cluster/openbao-image", "--distroless", VERSION, NEWER_VERSION], check=True)
        vault = self.cluster().create(3, image=f"{IMAGE}:{VERSION}")
        vault.wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        vault.change(version=NEWER_VERSION, image=f"{IMAGE}:{NEWER_VERSION}")
        upgrading.wait_at(vault, NEWER_VERSION)
        vault.wait_following()

        self.assertNotEqual(self.run_in_pod("sh", "-c", "true").returncode, 0, "the image has a shell")
        tool = ("/utils/baokeeper", "pod")
        key = base64.b64decode(vault.secret("-unseal-key")["data"]["key"])
        self.assertTrue(self.run_in_pod(*tool, "cat", "/etc/bao/unseal/key").stdout == key)
        self.run_in_pod(*tool, "copy", "--from=/dev/stdin", "--to=/tmp/peers.json", given=b"[]")
        self.assertEqual(self.run_in_pod(*tool, "cat", "/tmp/peers.json").stdout, b"[]")
        address = ("BAO_ADDR=https://127.0.0.1:8200", "BAO_CACERT=/etc/bao/tls/ca.crt")
        done = self.run_in_pod(*tool, "env", *address, "--from-stdin=BAO_TOKEN", "--",
                               "bao", "operator", "raft", "list-peers", given=f"{vault.token()}\n".encode())
        self.assertIn(b"vault-2", done.stdout, done.stderr)


if __name__ == "__main__":
    main()
