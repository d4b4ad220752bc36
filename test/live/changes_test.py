"""Certificates and labels change under running servers, and pods are evicted."""

import base64
import re
import ssl
import subprocess
import tempfile
import time
from pathlib import Path

from dev.stage.clients import api
from dev.stage.clients.cluster import secret_value
from dev.stage.clients.openbao import Endpoint
from dev.stage.services import certificates
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main


class Changes(LiveStory):
    def sync_volumes(self):
        """A node looks at a pod's Secrets again when an annotation of the pod changes."""
        note = {"metadata": {"annotations": {"sync": str(time.monotonic())}}}
        api.merge("Pod", self.vault.namespace, "vault-0", note)

    def test_a_key_that_comes_after_its_certificate_is_loaded(self):
        namespace = self.vault.namespace
        certificates.bring(namespace, "vault")
        first = self.vault.secret("-tls-server")
        certificates.bring(namespace, "vault")
        second = self.vault.secret("-tls-server")
        both = secret_value(first, "ca.crt") + secret_value(second, "ca.crt")
        certificates.put(namespace, "vault-tls-ca", {"ca.crt": both})
        certificates.put(namespace, "vault-tls-server", {"ca.crt": both})
        self.vault.create(1, tls={"enabled": True, "mode": "External"}).wait_running()
        before, served = self.vault.identities(), self.vault.server(0).certificate()

        chain = secret_value(first, "tls.crt")
        certificates.put(namespace, "vault-tls-server", {"tls.crt": chain})
        self.sync_volumes()
        self.vault.change(configuration={"logLevel": "debug"})
        self.vault.wait_condition("Degraded", "TLSSecretInvalid", "True")
        stays("the server to run on", lambda: self.vault.identities() == before, 10)
        self.assertEqual(self.vault.server(0).certificate(), served)

        self.vault.change(configuration=None)
        certificates.put(namespace, "vault-tls-server", {"tls.key": secret_value(first, "tls.key")})
        self.sync_volumes()
        leaf = chain.decode().partition(ssl.PEM_FOOTER)[0].partition(ssl.PEM_HEADER)[2]
        until(
            "the new certificate to be served",
            lambda: self.vault.server(0).certificate() == base64.b64decode(leaf),
            90,
        )
        self.assertEqual(self.vault.identities(), before)

    def test_an_intermediate_that_ends_is_announced(self):
        def openssl(words, *more):
            subprocess.run(["openssl", *words.split(), *more], cwd=made, check=True, capture_output=True)

        def issue(name, days, *more):
            key = f"-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout {name}.key"
            openssl(f"req -x509 {key} -subj /CN={name} -days {days} -out {name}.crt", *more)

        made = Path(self.enterContext(tempfile.TemporaryDirectory()))
        namespace = self.vault.namespace
        names = ["openbao-cluster-vault.local", f"*.vault.{namespace}.svc", f"*.{namespace}.svc"]
        issue("root", 365, "-addext", certificates.SIGNS)
        issue("between", 10, "-CA", "root.crt", "-CAkey", "root.key", "-addext", certificates.SIGNS)
        named = "subjectAltName=" + ",".join(f"DNS:{name}" for name in names)
        issue("server", 90, "-CA", "between.crt", "-CAkey", "between.key", "-addext", named)
        pem = {file.name: file.read_bytes() for file in made.iterdir()}
        trusted = {"ca.crt": pem["root.crt"]}
        pair = {"tls.crt": pem["server.crt"] + pem["between.crt"], "tls.key": pem["server.key"]}
        certificates.put(namespace, "vault-tls-ca", trusted)
        certificates.put(namespace, "vault-tls-server", trusted | pair)
        self.vault.create(1, tls={"enabled": True, "mode": "External"})
        said = self.vault.wait_condition("Degraded", "TLSAuthorityExpiring", "True")["message"]
        self.assertIn("CN=between", said)
        end = re.search(r"expires at (\S+Z)", said)[1]
        self.assertIn(end, self.vault.wait_condition("TLSReady", "Ready", "True")["message"])

    def test_label_clients_ca_and_evictions(self):
        self.vault.create(3).wait_running().wait_voters(3)
        offered = api.get("ConfigMap", self.vault.namespace, "vault-members")["data"]["ca.crt"]
        self.assertNotIn("PRIVATE KEY", offered)
        active = self.vault.service("-active")
        client = Endpoint(active.address, offered, active.server_name)

        leader = self.vault.leader()
        wrong = {"metadata": {"labels": {"openbao-active": "false"}}}
        api.merge("Pod", self.vault.namespace, leader, wrong)
        until(
            "the label to be corrected",
            lambda: any(event["reason"] == "ActiveLabelCorrected" for event in self.vault.events()),
            60,
        )
        until("clients to reach the leader", lambda: client.health()[0] == 200, 60)

        self.vault.wait_following()
        self.assertTrue(self.vault.evict("vault-2"))
        self.assertFalse(self.vault.evict("vault-1"), "the budget allows one at a time")
        until("the next eviction to be allowed", lambda: self.vault.evict("vault-1"), 120)


if __name__ == "__main__":
    main()
