"""Starts real servers with the golden configuration files: each file is accepted, whole, by every
version that it is for.

Run by ctest (tier contract), or by hand: config_test.py [VERSION...]. Exit code 77 (skipped)
without any server program; they come with `BAO_ONLY=1 dev/cluster/openbao-image VERSION`. Traffic
stays on loopback: where the machine allows it the whole test runs in a network namespace of its
own, and files with cloud sinks are started only there.
"""

import base64
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import unittest

from test.contract.config.bao_server import Server, program
from test.contract.config.server_files import GOLDEN, oldest_server

VERSIONS = ["2.6.1", "2.6.2", "2.7.0", "2.7.1", "2.7.2"]
ISOLATED = "BAO_CONFIG_TEST_ISOLATED"
# Sinks that only a network namespace keeps on this machine, with what the server says where their
# service is missing (None: it starts).
CLOUD_SINKS = {
    "acme": None,
    "telemetry_circonus": None,
    "telemetry_stackdriver": "could not find default credentials",
}
# A server with such a seal starts only where its provider is played: test/live has a story for each.
NEEDS_PROVIDER = re.compile(r'^seal "(?!static")', re.MULTILINE)
# A server ends where it cannot download these plugins: settings_test.py plays their registry.
NEEDS_REGISTRY = {"plugins_downloaded"}
# Files with something that shows only in an active server.
INITIALISED = {
    "audit",
    "audit_raw_options",
    "flags",
    "metrics_only_listener",
    "strings",
    "tls_off_metrics",
}
PROBLEM = re.compile(
    r"unknown or unsupported field|plugin_download_behavior must|not a supported plugin type"
)


def number(version):
    return tuple(int(part) for part in version.split("."))


def read(path):
    directory, _, name = path.rpartition("/")
    return next((GOLDEN / directory).rglob(name)).read_text()


def cases(directory):
    return sorted((GOLDEN / directory).rglob("*.hcl"))


class ConfigTest(unittest.TestCase):
    def started(self, version, text, wanted):
        server = Server(version, text.replace("/etc/bao/acme-ca/", "/etc/bao/tls/"))  # any CA will do
        self.addCleanup(server.__exit__)
        server.__enter__()
        status = server.wait_for(wanted)
        self.assertEqual(status, wanted, f"\n{server.file.text}\n{server.log()[-3000:]}")
        self.assertIsNone(PROBLEM.search(server.log()), server.log()[-3000:])
        return server

    def initialised(self, server):
        shares = {"recovery_shares": 1, "recovery_threshold": 1}
        status, body = server.call("PUT", "sys/init", shares, timeout=60)
        self.assertEqual(status, 200, body)
        self.assertEqual(server.wait_for(200), 200, server.log()[-3000:])
        return body["root_token"]

    def test_every_file_is_accepted(self):
        for version in versions():
            for case in cases("config"):
                with self.subTest(version=version, case=case.stem):
                    if number(version) < number(oldest_server(case)):
                        continue
                    if NEEDS_PROVIDER.search(case.read_text()) or case.stem in NEEDS_REGISTRY:
                        continue
                    if case.stem in CLOUD_SINKS and not os.environ.get(ISOLATED):
                        print(f"not started: {case.stem}: no network namespace for its sink")
                    elif CLOUD_SINKS.get(case.stem):
                        self.fails_only_with(version, case, CLOUD_SINKS[case.stem])
                    else:
                        server = self.started(version, case.read_text(), 501)
                        if case.stem in INITIALISED:
                            self.becomes_active(server, case)
                        self.doCleanups()

    def fails_only_with(self, version, case, reason):
        with Server(version, case.read_text()) as server:
            server.wait_for(501)
            self.assertIn(reason, server.log())
            self.assertIsNone(PROBLEM.search(server.log()), server.log())

    def becomes_active(self, server, case):
        token = self.initialised(server)
        if case.stem == "strings":
            devices = server.call("GET", "sys/audit", token=token)[1]["data"]
            self.assertEqual(devices["quoted/"]["description"],
                             'a "quoted" \\ text,\n\ttwo lines, demo-0, ${other}, %{x}, héé')
        if case.stem == "audit_raw_options":
            devices = server.call("GET", "sys/audit", token=token)[1]["data"]
            self.assertEqual(devices["raw/"]["options"]["log_raw"], "true")
        if case.stem == "tls_off_metrics":
            status, body = server.call("GET", "sys/metrics?format=prometheus", port=8202)
            self.assertEqual((status, "go_gc_duration_seconds" in body), (200, True), body)
            self.assertEqual(server.call("GET", "sys/health", port=8202)[0], 404)

    def test_operator_signs_in_after_self_initialisation(self):
        for version in versions():
            with self.subTest(version=version):
                key = IssuerKey()
                golden = read("self_init/oidc.hcl")
                pem = read("issuer_key.pem").replace("\n", "\\n")
                self.assertIn(pem, golden)
                golden = golden.replace(pem, key.public.replace("\n", "\\n"))
                text = read("config/minimal.hcl") + golden
                server = self.started(version, text, 200)
                subject = "openbao-operator-system:openbao-operator-controller"
                jwt = key.token(
                    "https://kubernetes.default.svc",
                    "urn:baokeeper:operator:team:demo",
                    "system:serviceaccount:" + subject,
                )
                status, body = self.until_login(server, {"role": "openbao-operator", "jwt": jwt})
                self.assertEqual(status, 200, body)
                self.exercise_operator_policy(server, body["auth"]["client_token"])
                self.doCleanups()

    def until_login(self, server, body, path="auth/jwt-operator/login"):
        """Health answers 200 before the last requests have run."""
        answer = server.call("POST", path, body)
        deadline = time.monotonic() + 10
        while answer[0] != 200 and time.monotonic() < deadline:
            time.sleep(0.1)
            answer = server.call("POST", path, body)
        return answer

    def exercise_operator_policy(self, server, token):
        settings = "sys/storage/raft/autopilot/configuration"
        calls = [
            ("GET", "sys/storage/raft/configuration", None, 200),
            ("GET", "sys/storage/raft/autopilot/state", None, 200),
            ("GET", settings, None, 200),
            ("POST", settings, {"server_stabilization_time": "5s"}, 204),
            ("GET", "sys/mounts", None, 200),
            ("GET", "sys/auth", None, 200),
            ("POST", "sys/auth/another", {"type": "userpass"}, 403),
            # Of a server whose volume is gone; this one is not there.
            ("POST", "sys/storage/raft/remove-peer", {"server_id": "demo-9"}, 204),
            ("PUT", "sys/step-down", None, 204),
        ]
        for method, path, body, wanted in calls:
            status, answer = server.call(method, path, body, token)
            self.assertEqual(status, wanted, f"{method} {path}: {answer}")

    def test_requests_of_people_run_as_they_were_written(self):
        for version in versions():
            with self.subTest(version=version):
                text = read("config/flags.hcl") + read("self_init/requests.hcl")
                server = self.started(version, text, 200)
                password = {"password": 'correct "horse"\n${HOSTNAME}'}
                status, body = self.until_login(server, password, "auth/userpass/login/ann")
                self.assertEqual(status, 200, body)
                self.assertEqual(body["auth"]["lease_duration"], 3600)
                self.doCleanups()

    def test_self_initialisation_with_settings(self):
        for version in versions():
            with self.subTest(version=version):
                text = read("config/minimal.hcl") + read("self_init/oidc_settings.hcl")
                self.started(version, text, 200)
                self.doCleanups()


class IssuerKey:
    """Signs tokens as the Kubernetes API server does (ES256)."""

    def __init__(self):
        self._private = openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout")
        self.public = openssl("ec", "-pubout", input=self._private).decode()

    def token(self, issuer, audience, subject):
        now = int(time.time())
        header = {"alg": "ES256", "typ": "JWT"}
        claims = {"iss": issuer, "aud": [audience], "sub": subject, "iat": now, "exp": now + 600}
        signed = b".".join(_base64url(json.dumps(part).encode()) for part in (header, claims))
        return (signed + b"." + _base64url(self._signature(signed))).decode()

    def _signature(self, signed):
        with tempfile.NamedTemporaryFile(buffering=0) as key:
            key.write(self._private)
            der = openssl("dgst", "-sha256", "-sign", key.name, input=signed)
        raw, at = b"", 2  # SEQUENCE { INTEGER r, INTEGER s }
        for _ in range(2):
            length = der[at + 1]
            raw += der[at + 2:at + 2 + length].lstrip(b"\0").rjust(32, b"\0")
            at += 2 + length
        return raw


def openssl(*args, **more):
    return subprocess.run(["openssl", *args], check=True, capture_output=True, **more).stdout


def _base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=")


def versions():
    return [version for version in WANTED if program(version).exists()]


def isolate():
    """Starts this test anew in a network namespace with only loopback, where that is allowed."""
    script = 'ip link set lo up && exec "$@"'
    for unshare in (["unshare", "--net"], ["unshare", "--map-root-user", "--net"]):
        probe = [*unshare, "sh", "-c", "ip link set lo up"]
        allowed = subprocess.run(probe, capture_output=True)
        if allowed.returncode == 0:
            os.environ[ISOLATED] = "1"
            command = [*unshare, "sh", "-c", script, "sh", sys.executable, *sys.argv]
            os.execvp(command[0], command)


if __name__ == "__main__":
    WANTED = sys.argv[1:] or VERSIONS
    missing = [version for version in WANTED if not program(version).exists()]
    if missing:
        print(f"not tested: OpenBao {', '.join(missing)}")
        print("fetch them with BAO_ONLY=1 dev/cluster/openbao-image VERSION")
    if not versions():
        sys.exit(77)
    if not os.environ.get(ISOLATED):
        isolate()
    unittest.main(argv=sys.argv[:1], verbosity=1)
