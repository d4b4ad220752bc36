"""Clients get a certificate from an ACME directory (Pebble, Let's Encrypt's own for tests); servers, operator and Jobs keep theirs."""

import json
import os
import socket
import ssl
import subprocess
import tempfile
import urllib.request
from pathlib import Path

from dev.stage import NODE_ADDRESS
from dev.stage.clients import api
from dev.stage.services import certificates
from dev.stage.waiting import until
from dev.testing import go_program
from test.live.live_story import LiveStory, main

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = ROOT / "build" / "pebble"
REFUSED = "refused.example"
PACKAGE = "github.com/letsencrypt/pebble/v2/cmd/pebble"


def lacks():
    """Builds Pebble, outside of the sandbox; why it cannot, or ""."""
    return go_program.build(Path(__file__).parent / "pebble", PROGRAM, PACKAGE)


class Directory:
    """Pebble at the node's address; `ca` signed its own certificate, `roots()` those that it issues."""

    PORT, MANAGEMENT = 14000, 15000

    def __init__(self):
        self._made = tempfile.TemporaryDirectory()
        ca, certificate, key = certificates.issue(self._made.name, f"IP:{NODE_ADDRESS}")
        self.ca = ca.read_bytes()
        settings = {
            "listenAddress": f"{NODE_ADDRESS}:{self.PORT}",
            "managementListenAddress": f"{NODE_ADDRESS}:{self.MANAGEMENT}",
            "certificate": str(certificate),
            "privateKey": str(key),
            "httpPort": 80,
            "tlsPort": 443,
            "retryAfter": {"authz": 1, "order": 1},
            "domainBlocklist": [REFUSED],
            "profiles": {"default": {"description": "the only one", "validityPeriod": 7776000}},
        }
        file = Path(self._made.name) / "pebble.json"
        file.write_text(json.dumps({"pebble": settings}))
        self._log = open(Path(self._made.name) / "log", "w+", encoding="utf-8")
        self._process = subprocess.Popen(
            [PROGRAM, "-config", file],
            env={**os.environ, "PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"},
            stdout=self._log,
            stderr=subprocess.STDOUT,
        )
        self.url = f"https://{NODE_ADDRESS}:{self.PORT}/dir"
        until("Pebble to answer", self.roots, 30)

    def roots(self):
        context = ssl.create_default_context(cadata=self.ca.decode())
        address = f"https://{NODE_ADDRESS}:{self.MANAGEMENT}/roots/0"
        try:
            with urllib.request.urlopen(address, context=context, timeout=5) as answer:
                return answer.read().decode()
        except OSError:
            return None

    def said(self):
        self._log.seek(0)
        return self._log.read()

    def close(self):
        self._process.kill()
        self._process.wait()
        self._log.close()
        self._made.cleanup()


class Acme(LiveStory):
    def setUp(self):
        super().setUp()
        self.directory = Directory()
        self.addCleanup(self.directory.close)

    def ask(self, name, port):
        """What a client gets who trusts the directory's CA alone."""
        context = ssl.create_default_context(cadata=self.directory.roots())
        try:
            with socket.create_connection((name, port), 5) as plain:
                with context.wrap_socket(plain, server_hostname=name) as secured:
                    names = {entry[1] for entry in secured.getpeercert()["subjectAltName"]}
                    secured.sendall(f"GET /v1/sys/health HTTP/1.0\r\nHost: {name}\r\n\r\n".encode())
                    return names, int(secured.recv(64).split()[1])
        except OSError:
            return None

    def test_clients_get_the_directory_s_certificate(self):
        certificates.put(self.vault.namespace, "company-ca", {"ca.crt": self.directory.ca})
        self.vault.create(3).wait_running()
        before = self.vault.identities()
        acme = {"directoryURL": self.directory.url, "caSecretRef": {"name": "company-ca"}}
        self.vault.change(tls={"enabled": True, "mode": "ACME", "acme": acme})
        self.vault.wait_running()

        name = f"vault-acme.{self.vault.namespace}.svc"
        got = until(f"a certificate for {name}", lambda: self.ask(name, 443), 90, last=self.directory.said)
        self.assertEqual(got, ({name}, 200))
        self.assertNotEqual(before, self.vault.identities())

        # Another leader proves the name anew, and the servers go on as ever among themselves.
        leader = self.vault.leader()
        self.vault.kill_pod(next(p for p in self.vault.pods() if p["metadata"]["name"] == leader))
        self.vault.wait_running()
        self.vault.wait_following()
        until("the next leader's certificate", lambda: self.ask(name, 443) == got, 90, last=self.directory.said)
        found = api.get("Service", self.vault.namespace, "vault-active")
        self.assertEqual(found["spec"]["ports"][0]["targetPort"], 8203)

    def test_says_that_there_is_no_certificate(self):
        certificates.put(self.vault.namespace, "company-ca", {"ca.crt": self.directory.ca})
        acme = {"directoryURL": self.directory.url, "caSecretRef": {"name": "company-ca"}}
        self.vault.create(1, tls={"enabled": True, "mode": "ACME", "acme": {**acme, "domains": [REFUSED]}})
        said = self.vault.wait_condition("Degraded", "ACMECertificateMissing", seconds=180)
        self.assertIn(f"no certificate for {REFUSED}", said["message"])
        name = f"vault-acme.{self.vault.namespace}.svc"
        self.vault.change(tls={"enabled": True, "mode": "ACME", "acme": {**acme, "domains": [name]}})
        until("a certificate", lambda: self.ask(name, 443) == ({name}, 200), 120, last=self.directory.said)
        self.vault.wait_condition("Degraded", "AsSpecified", "False", 60)


if __name__ == "__main__":
    main(lacks=lacks)
