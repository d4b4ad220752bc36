"""Real servers do what rendered settings are for: listeners, the size of entries, plugins.

config_test.py only shows that each file is accepted. By hand: settings_test.py [VERSION...].
"""

import json
import os
import socket
import ssl
import sys
import unittest

from test.contract.config.bao_server import Server, program
from test.contract.config.config_test import ISOLATED, isolate, read
from test.live.plugin_registry import CHECKSUM, PROGRAM, Registry

VERSIONS = sys.argv[1:] or ["2.6.2", "2.7.2"]
PROXY_HEADER = b"PROXY TCP4 192.0.2.7 192.0.2.1 40000 8200\r\n"
GOLDEN_CHECKSUM = "9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c"


def handshake(port, header=b"", newest=ssl.TLSVersion.TLSv1_3, host="127.0.0.1"):
    """ "" where it succeeds, else the alert or the error."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.maximum_version = newest
    with socket.create_connection((host, port), 10) as plain:
        plain.sendall(header)
        try:
            context.wrap_socket(plain, server_hostname="nobody.example.com").close()
        except ssl.SSLError as error:
            return error.reason
    return ""


class Settings(unittest.TestCase):
    def each_version(self, act):
        for version in VERSIONS:
            with self.subTest(version=version):
                act(version)
                self.doCleanups()

    def started(self, version, text):
        server = self.enterContext(Server(version, text))
        self.assertEqual(server.wait_for(501, 60), 501, server.log()[-3000:])
        return server

    def leading(self, server):
        status, body = server.call("PUT", "sys/init", {"recovery_shares": 0}, timeout=90)
        self.assertEqual(status, 200, body)
        self.assertEqual(server.wait_for(200, 60), 200, server.log()[-3000:])
        return body["root_token"]

    def test_the_acme_listener_has_the_settings_of_the_first(self):
        def act(version):
            text = read("config/acme.hcl").replace("/etc/bao/acme-ca/", "/etc/bao/tls/")
            server = self.started(version, text)
            for port in (8200, 8203):
                refusal = handshake(server.file.ports[port], newest=ssl.TLSVersion.TLSv1_2)
                self.assertEqual(refusal, "TLSV1_ALERT_PROTOCOL_VERSION", port)
            # It has no certificate, and says so only after it has read the header and the hello.
            for header in (b"", PROXY_HEADER):
                said = handshake(server.file.ports[8203], header)
                self.assertEqual(said, "TLSV1_ALERT_INTERNAL_ERROR", header)

        self.each_version(act)

    def test_use_always_takes_a_header_from_everybody_and_needs_none(self):
        def act(version):
            server = Server(version, read("config/acme.hcl").replace("/etc/bao/acme-ca/", "/etc/bao/tls/"))
            port = server.file.ports[8200]
            server.file.text = server.file.text.replace(f'"127.0.0.1:{port}"', f'"[::]:{port}"')
            self.enterContext(server)
            self.assertEqual(server.wait_for(501, 60), 501, server.log()[-3000:])
            for host in ("127.0.0.1", "::1"):
                for header in (b"", PROXY_HEADER):
                    self.assertEqual(handshake(port, header, host=host), "", (host, header))

        self.each_version(act)

    def test_a_value_may_be_as_large_as_max_entry_size_says(self):
        def act(version):
            for case, wanted in (("minimal", 500), ("raft", 200)):
                server = self.started(version, read(f"config/{case}.hcl"))
                token = self.leading(server)
                server.call("POST", "sys/mounts/kv", {"type": "kv-v2"}, token)
                # Larger than the default of a transaction, too, which this write is.
                value = {"data": {"value": "x" * (9 << 20)}}
                status, body = server.call("POST", "kv/data/large", value, token, timeout=60)
                self.assertEqual(status, wanted, body)
                self.assertEqual("too large" in json.dumps(body), wanted == 500, body)
                self.doCleanups()

        self.each_version(act)

    def test_deadlock_detection_names_the_locks(self):
        def act(version):
            server = self.started(version, read("config/flags.hcl").replace('ui ', 'log_level = "debug"\nui ', 1))
            self.leading(server)
            self.assertIn("enabling deadlock detection", server.log())

        self.each_version(act)

    def with_registry(self, case):
        registry = self.enterContext(Registry("127.0.0.1"))
        text = read(f"config/{case}.hcl").replace("registry.example.com", registry.host)
        return text.replace(GOLDEN_CHECKSUM, CHECKSUM).replace("openbao-plugin-secrets-nomad", PROGRAM)

    def test_two_versions_are_downloaded_and_registered(self):
        def act(version):
            server = self.started(version, self.with_registry("plugins_downloaded"))
            catalog = server.call("GET", "sys/plugins/catalog", token=self.leading(server))[1]
            own = [entry["version"] for entry in catalog["data"]["detailed"] if not entry["builtin"]]
            self.assertEqual(own, ["v0.1.4", "v0.2.0"])

        self.each_version(act)

    def test_entries_that_the_operator_refuses_end_a_server(self):
        def act(version):
            text = self.with_registry("plugins_downloaded")
            if version.startswith("2.6."):
                text = text.replace('plugin-secrets-nomad"', 'plugin-secrets-nomad:v0.1.4"')
            else:
                text = text.replace(CHECKSUM, "")
            server = self.enterContext(Server(version, text))
            self.assertEqual(server.wait_for(501, 60), 0)
            self.assertIn("config not valid", server.log())

        self.each_version(act)

    def test_a_version_that_is_none_keeps_a_server_from_leading(self):
        def act(version):
            server = self.started(version, self.with_registry("plugins_downloaded").replace("v0.2.0", "stable"))
            server.call("PUT", "sys/init", {"recovery_shares": 0}, timeout=90)
            self.assertNotEqual(server.wait_for(200, 3), 200)
            self.assertIn("unexpected error parsing version from plugin catalog", server.log())

        self.each_version(act)


if __name__ == "__main__":
    if not all(program(version).exists() for version in VERSIONS):
        print("fetch the servers with BAO_ONLY=1 dev/cluster/openbao-image VERSION")
        sys.exit(77)
    if not os.environ.get(ISOLATED):
        isolate()
        print("skipped: the ACME listener is started only in a network namespace")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1], verbosity=2)
