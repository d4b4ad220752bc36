"""Rotate certificates: servers serve the new one, no container restarts, open connections live."""

import hashlib
import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.openbao import send
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

# The kubelet takes up to a minute or two to bring a changed Secret into a running pod.
PATIENCE_SECONDS = 240
HEALTH = "sys/health?standbyok=true"


class Rotation(Story):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster().create().wait_running()
        self.vault.wait_voters(3)

    def served(self):
        """Pod name -> fingerprint of the certificate that it serves; verified by the CA of now."""
        found = {}
        for name, server in self.vault.servers().items():
            try:
                found[name] = hashlib.sha256(server.certificate()).hexdigest()
            except OSError:
                found[name] = None
        return found

    def rotate(self, *suffixes):
        vault = self.vault
        before, identities = self.served(), vault.identities()
        self.assertNotIn(None, before.values())
        open_connection = vault.servers()["vault-0"].connect()
        with Writer(vault) as writer:
            began = time.monotonic()
            self.secrets.look()
            for suffix in suffixes:
                api.delete("Secret", self.namespace, "vault" + suffix)
            vault.touch()
            for suffix in suffixes:
                until(f"Secret vault{suffix} to be back", lambda s=suffix: vault.secret(s), 60)

            def all_new():
                self.assertEqual(send(open_connection, "GET", HEALTH)[0], 200)
                now = self.served()
                return all(now[name] and now[name] != old for name, old in before.items())

            until("every server to serve the new certificate", all_new, PATIENCE_SECONDS, 0.5)
            took = time.monotonic() - began
            self.assertGreater(writer.writes_since(began), 0)
        self.assertEqual(vault.identities(), identities, "a container restarted")
        vault.wait_running()
        vault.wait_following()
        return took

    def test_rotation(self):
        for change in (self.server_certificate, self.authority, self.unusable_authority):
            with self.subTest(change.__name__):
                change()

    def server_certificate(self):
        ca = self.vault.ca()
        took = self.rotate("-tls-server")
        self.assertEqual(self.vault.ca(), ca)
        self.record(seconds_until_served_everywhere=took)

    def authority(self):
        """A new CA reissues the server certificate, and the servers keep finding each other."""
        ca = self.vault.ca()
        took = self.rotate("-tls-ca")
        self.assertNotEqual(self.vault.ca(), ca)
        self.record(seconds_until_new_ca_served_everywhere=took)

    def unusable_authority(self):
        """It is said, and harms nothing."""
        identities = self.vault.identities()
        garbage = {"data": {"ca.key": "bm90IGEga2V5"}}  # "not a key"
        api.merge("Secret", self.namespace, "vault-tls-ca", garbage)
        self.vault.touch()
        found = self.vault.wait_condition("TLSReady", "TLSSecretInvalid", "False", 60)
        self.assertIn("vault-tls-ca", found["message"])
        self.assertEqual(self.vault.identities(), identities)
        self.assertEqual(len(self.vault.leaders()), 1)


if __name__ == "__main__":
    main()
