"""How real servers learn the keys that an API server signs tokens with: what is written into
the mount's configuration, and what provider "kubernetes" reads itself.

Everything runs in a network and mount namespace of its own, with a stand-in for the API server's
two documents. Exit code 77 (skipped) without server programs or namespaces.
"""

import contextlib
import http.server
import json
import os
import pathlib
import ssl
import subprocess
import sys
import tempfile
import threading
import unittest

from dev.stage import alone
from dev.stage.services import bao_group
from test.contract.job.issuer import Issuer, base64url

VERSIONS = ["2.6.2", "2.7.2"]
ACCOUNT = pathlib.Path("/var/run/secrets/kubernetes.io/serviceaccount")
PORT = 6443
READS_ITSELF = {"provider_config": {"provider": "kubernetes"}}


def output(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


class ApiServer:
    """Publishes `issuers`, at the address that it names itself, to whoever shows the pod's token."""

    def __init__(self, directory):
        self.issuers, self.keys_at = [], f"https://127.0.0.1:{PORT}/openid/v1/jwks"
        key, certificate = directory / "api.key", directory / "api.crt"
        subject = ["-subj", "/CN=api", "-addext", "subjectAltName=IP:127.0.0.1"]
        output("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2",
               "-keyout", str(key), "-out", str(certificate), *subject)  # fmt: skip
        self.ca = certificate.read_text()
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, key)
        api = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def log_message(self, *_):
                pass

            def do_GET(self):
                if self.headers.get("Authorization") != "Bearer of-the-pod":
                    self.send_error(401)
                    return
                body = json.dumps(api.document(self.path)).encode()
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", PORT), Handler)
        self.server.socket = context.wrap_socket(self.server.socket, server_side=True)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def document(self, path):
        if path == "/.well-known/openid-configuration":
            return {"issuer": "https://cluster", "jwks_uri": self.keys_at}
        return {"keys": [jwk(issuer) for issuer in self.issuers]}

    def close(self):
        self.server.shutdown()
        self.server.server_close()


def jwk(issuer):
    modulus = output("openssl", "rsa", "-in", str(issuer.key), "-noout", "-modulus")
    number = bytes.fromhex(modulus.strip().partition("=")[2])
    return {"kty": "RSA", "use": "sig", "n": base64url(number).decode(), "e": "AQAB"}


class SigningKeys(unittest.TestCase):
    def test_both_ways(self):
        for version in VERSIONS:
            with self.subTest(version), tempfile.TemporaryDirectory() as scratch:
                self.play(version, pathlib.Path(scratch))

    def play(self, version, directory):
        for name in ("old", "new", "bao"):
            (directory / name).mkdir()
        old, new = Issuer(directory / "old"), Issuer(directory / "new")
        api = ApiServer(directory)
        api.issuers = [old]
        (ACCOUNT / "token").write_text("of-the-pod")
        (ACCOUNT / "ca.crt").write_text(api.ca)
        where = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(PORT)}
        with (
            contextlib.closing(api),
            bao_group.start(version, directory / "bao", 1, where) as group,
        ):
            for mount in ("written", "read"):
                group.write(f"sys/auth/{mount}", {"type": "jwt"})
            self.check_configuration(group, old)
            for mount in ("written", "read"):
                role = {"role_type": "jwt", "user_claim": "sub", "bound_audiences": ["bao"]}
                group.write(f"auth/{mount}/role/a", role)
            self.check_logins(group, api, old, new)

    def check_configuration(self, group, old):
        keys = {"bound_issuer": "https://cluster", "jwt_validation_pubkeys": [old.public]}
        group.write("auth/written/config", keys)
        # The provider finds the API server itself, and takes no URL beside it.
        url = {"oidc_discovery_url": "https://kubernetes.default.svc.cluster.local"}
        status, answer = group.call("POST", "auth/read/config", READS_ITSELF | url)
        self.assertEqual(status, 400, answer)
        group.write("auth/read/config", READS_ITSELF)

    def check_logins(self, group, api, old, new):
        def login(mount, issuer):
            body = {"role": "a", "jwt": issuer.token("x", "bao")}
            status, answer = group.call("POST", f"auth/{mount}/login", body, timeout=60)
            return status, "" if status == 200 else answer["errors"][0]

        self.assertEqual(login("written", old)[0], 200)
        self.assertEqual(login("read", old)[0], 200)
        api.issuers = [new]
        self.assertEqual(login("read", new)[0], 200)
        status, why = login("written", new)
        self.assertEqual(status, 400)
        self.assertIn("no known key successfully validated the token signature", why)
        both = {"bound_issuer": "https://cluster"}
        both["jwt_validation_pubkeys"] = [old.public, new.public]
        group.write("auth/written/config", both)
        self.assertEqual([login("written", old)[0], login("written", new)[0]], [200, 200])
        # EKS names an address that no pod reaches: the configuration is taken, and no login works.
        api.keys_at = "https://127.0.0.1:1/openid/v1/jwks"
        group.write("auth/read/config", READS_ITSELF)
        status, why = login("read", new)
        self.assertEqual(status, 400)
        self.assertIn("fetching keys", why)


def main():
    lacking = [v for v in VERSIONS if not bao_group.program(v).exists()]
    if lacking or not alone.enter(bao_group.names(1)):
        why = f"OpenBao {', '.join(lacking)} is not here" if lacking else "no network namespace"
        print("skipped:", why)
        sys.exit(77)
    os.makedirs(ACCOUNT, exist_ok=True)
    output("mount", "-t", "tmpfs", "tmpfs", str(ACCOUNT))
    unittest.main(verbosity=1)


if __name__ == "__main__":
    main()
