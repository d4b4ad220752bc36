"""Certificates that a person brings, after the cluster, under an intermediate CA, and once more."""

import time

from dev.stage.cases.story import Story, main
from dev.stage.services import certificates
from dev.stage.waiting import until

PATIENCE_SECONDS = 240  # of the kubelet with a changed Secret


class OwnCertificates(Story):
    def test_brought_late_and_replaced(self):
        vault = self.cluster().create(3, tls={"enabled": True, "mode": "External"})
        vault.wait_condition("TLSReady", "TLSSecretMissing", "False")
        began = time.monotonic()
        certificates.bring(self.namespace, vault.name)
        vault.wait_running()
        vault.wait_voters(3)
        self.record(seconds_to_running=time.monotonic() - began)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))

        before = vault.identities()
        first = {name: server.certificate() for name, server in vault.servers().items()}
        certificates.bring(self.namespace, vault.name)

        def all_new():
            try:
                now = {name: server.certificate() for name, server in vault.servers().items()}
            except OSError:
                return False
            return all(now[name] != old for name, old in first.items())

        until("every server to serve the new certificate", all_new, PATIENCE_SECONDS, 0.5)
        vault.touch()
        vault.wait_condition("TLSReady", "Ready", "True")
        self.assertEqual(vault.identities(), before, "a server restarted")
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "yes")
        vault.change(replicas=5)
        vault.wait_running()
        vault.wait_voters(5)


if __name__ == "__main__":
    main()
