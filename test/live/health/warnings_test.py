"""Warnings at real servers, with the operator's own login and with the root token; the commands that they print work.

    warnings_test.py [OpenBao version] [Warnings.test_NAME]
"""

import contextlib
import json
import os
import re
import signal
import sys

from dev import ROOT
from dev.sandbox import world
from dev.stage import node
from dev.stage.clients import leases, plugin, self_init
from dev.stage.clients.cluster import VERSION as USUAL
from dev.stage.clients.cluster import identity
from dev.stage.clients.one_secret import Person
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

VERSION = next((word for word in sys.argv[1:] if word[0].isdigit()), USUAL)


class Warnings(LiveStory):
    def start(self, servers=1, own_login=True, **spec):
        if own_login:
            self_init.make_account(self.namespace)
            spec["selfInit"] = self_init.spec(self.namespace)
        self.vault.create(servers, version=VERSION, **spec).wait_running(300)
        self.leader = self.vault.leader_endpoint()
        self.token = until("a token", self.vault.token, 60)
        self.person = Person(self.vault, self.token)

    def must(self, method, path, body=None):
        return leases.must(self.leader, self.token, method, path, body)

    def shell(self, script):
        done = self.person.shell(script)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def wait_for(self, *wanted, kind="active", seconds=120):
        """Until status has exactly these, as (reason, subject). Gives their messages."""
        until(f"{kind} warnings {wanted}", lambda: set(leases.warnings(self.vault, kind)) == set(wanted), seconds, 1,
              last=lambda: self.vault.status().get("warnings"))
        found = leases.warnings(self.vault, kind)
        print(*found.values(), sep="\n", flush=True)
        return found

    def make_ca(self, mount, ttl, namespace="", **crl):
        self.must("POST", f"{namespace}sys/mounts/{mount}", {"type": "pki", "config": {"max_lease_ttl": "87600h"}})
        if crl:
            self.must("POST", f"{namespace}{mount}/config/crl", crl)
        self.must("POST", f"{namespace}{mount}/root/generate/internal", {"common_name": mount, "key_type": "ec", "ttl": ttl})

    def test_a_flood_in_a_namespace(self):
        self.start(3, resources={"limits": {"memory": "256Mi"}})
        self.must("POST", "sys/namespaces/shop", {})
        role = leases.make_role(self.leader, self.token, "apps", "web", "shop/")
        with leases.Flood(self.leader, "shop/auth/apps/login", role, per_second=60) as flood:
            self.wait_for(("LeasesGrowing", "shop/auth/apps/"), seconds=240)
            page = self.shell("kubectl baokeeper leases vault")
            print(page, flush=True)
            self.assertRegex(page, r"shop/auth/apps/login +role web")
            slow, undo, revoke = re.findall(r"^  (.*kubectl .*)$", page, re.MULTILINE)[:3]
            self.shell(slow)
            until("the client to be slowed", lambda: flood.refused > 10, 60)
        self.assertNotIn(flood.last["auth"]["accessor"], page + self.person.calls)
        self.assertIn("kubectl baokeeper leases vault", self.shell("kubectl baokeeper status vault").split("next:")[1])

        found = self.vault.status()["warnings"]
        world.kill_operator()
        self.must("PUT", "sys/step-down")
        until("another leader", lambda: self.vault.leader_endpoint().address != self.leader.address, 60)
        self.leader = self.vault.leader_endpoint()
        self.vault.change(warnings={"leases": 500})
        until("too many", lambda: len(leases.warnings(self.vault)) == 2, 120, 1)
        self.assertEqual(self.vault.status()["warnings"]["active"][0], found["active"][0])
        self.assertEqual(leases.told(self.vault, "LeasesGrowing"), 1)

        self.shell(f"{undo}\n{revoke}")
        self.wait_for(seconds=420)
        self.assertEqual([self.leader.call("POST", "shop/auth/apps/login", role)[0] for _ in range(3)], [200] * 3)
        self.vault.wait_condition("Warnings", "NoWarnings", "False")

    def test_leases_of_an_engine_and_unused_space(self):
        self.start(own_login=False, warnings={"leases": 100, "reclaimableMiB": 8})
        self.make_ca("pki", "8760h")
        self.must("POST", "sys/mounts/big", {"type": "kv"})
        for method, body in (("PUT", {"value": "x" * 400_000}), ("DELETE", None)):
            for number in range(40):
                self.must(method, f"big/{number}", body)
        for role in ("shop", "shop-admin"):
            self.must("POST", f"pki/roles/{role}", {"allow_any_name": True, "generate_lease": True, "key_type": "ec", "ttl": "24h"})
        self.must("POST", "pki/issue/shop-admin", {"common_name": "admin"})

        def is_named():
            for _ in range(10):
                self.must("POST", "pki/issue/shop", {"common_name": "web"})
            return ("TooManyLeases", "pki/") in leases.warnings(self.vault)

        until("the mount to be named", is_named, 120, 1)
        self.assertIn("kubectl baokeeper replace vault", leases.warnings(self.vault)["SpaceReclaimable", "vault-0"])
        census = json.loads(Person(self.vault, "").shell("kubectl baokeeper leases vault -o json").stdout)
        self.assertEqual([group["path"] for group in census["paths"]], ["pki/issue/shop", "pki/issue/shop-admin"])
        self.shell(census["commands"][0]["slow"])
        asked = [self.leader.call("POST", f"pki/issue/{role}", {"common_name": "web"}, self.token)[0] for role in ("shop", "shop", "shop-admin")]
        self.assertEqual(asked, [200, 429, 200])
        self.shell(census["commands"][0]["revoke"])
        left = lambda: self.must("GET", "sys/leases/lookup/pki/issue?list=true")["keys"]
        until("only the other role's leases to be left", lambda: left() == ["shop-admin/"], 120, 1, last=left)

        weak = self.leader.call("POST", "auth/token/create", {"policies": ["default"]}, self.token)[1]["auth"]["client_token"]
        refused = Person(self.vault, weak).shell("kubectl baokeeper leases vault")
        self.assertEqual((refused.returncode, refused.stdout), (1, ""))
        self.assertIn("sys/leases/lookup", refused.stderr)

    def make_intermediate(self, mount, days_left, age="30s", **role):
        """Below mount `top`, with a role `web`. Gives the status with which it answers a request for a certificate."""
        self.must("POST", f"sys/mounts/{mount}", {"type": "pki", "config": {"max_lease_ttl": "87600h"}})
        request = self.must("POST", f"{mount}/intermediate/generate/internal", {"common_name": mount, "key_type": "ec"})
        wanted = {"csr": request["csr"], "ttl": f"{days_left * 24}h", "not_before_duration": age}
        signed = self.must("POST", "top/root/sign-intermediate", wanted)
        self.must("POST", f"{mount}/intermediate/set-signed", {"certificate": signed["certificate"]})
        self.must("POST", f"{mount}/roles/web", {"allow_any_name": True, "key_type": "ec", **role})
        return self.leader.call("POST", f"{mount}/issue/web", {"common_name": "web"}, self.token)[0]

    def test_cas_that_stop_issuing(self):
        self.start()
        self.make_ca("top", "87000h")
        self.assertEqual(self.make_intermediate("usual", 31, "8000h"), 400)
        self.assertEqual(self.make_intermediate("soon", 100, "8000h", ttl="2160h"), 200)
        self.assertEqual(self.make_intermediate("young", 45, ttl="2160h"), 400)
        self.assertEqual(self.make_intermediate("hourly", 45, "8000h", max_ttl="1h"), 200)
        self.vault.touch()
        self.wait_for(*(("IssuerExpiring", mount) for mount in ("usual/", "soon/", "hourly/")))
        self.assertEqual(leases.warnings(self.vault, "unchecked"), {})

        policy = self.must("GET", "sys/policies/acl/openbao-operator")["policy"]
        roles = 'path "+/roles/*" { capabilities = ["list", "read"] }'
        self.must("PUT", "sys/policies/acl/openbao-operator", {"policy": f"{policy}\n{roles}"})
        self.vault.touch()
        said = self.wait_for(*(("IssuerExpiring", mount) for mount in ("usual/", "soon/", "young/")))
        self.assertIn("90 days (role web)", said["IssuerExpiring", "young/"])

    def test_cas_and_crls(self):
        self.start(warnings={"issuerDays": 30})
        self.must("POST", "sys/namespaces/team", {})
        self.must("POST", "sys/mounts/empty", {"type": "pki"})
        self.make_ca("fine", "8760h", auto_rebuild=True)
        self.make_ca("ending", "240h", "team/")
        self.make_ca("stale", "8760h", expiry="20s")
        self.make_ca("disabled", "8760h", expiry="20s", disable=True)
        self.must("POST", "sys/mounts/below", {"type": "pki"})
        request = self.must("POST", "below/intermediate/generate/internal", {"common_name": "below", "key_type": "ec"})
        self.must("POST", "team/ending/issuer/default", {"leaf_not_after_behavior": "permit"})
        self.must("POST", "team/sys/mounts/ending/tune", {"max_lease_ttl": "87600h"})
        signed = self.must("POST", "team/ending/root/sign-intermediate", {"csr": request["csr"], "ttl": "8760h", "format": "pem_bundle"})
        self.must("POST", "below/intermediate/set-signed", {"certificate": "\n".join(signed["ca_chain"])})
        self.vault.touch()
        below = ("IssuerExpiring", "below/")
        said = self.wait_for(("IssuerExpiring", "team/ending/"), below, ("CRLExpired", "stale/"))
        self.assertIn("CN=ending above", said[below])
        self.assertEqual([self.vault.condition(kind)["status"] for kind in ("Ready", "Degraded")], ["True", "False"])

        self.must("POST", "stale/config/crl", {"expiry": "72h"})
        self.shell(said["CRLExpired", "stale/"].partition("rebuild it now: ")[2].replace("bao ", "kubectl baokeeper exec vault -- bao "))
        made = self.must("POST", "team/ending/root/rotate/internal", {"common_name": "next", "key_type": "ec", "ttl": "8760h"})
        self.must("POST", "team/ending/config/issuers", {"default": made["issuer_id"]})
        self.vault.change(warnings={"ignore": [{"check": "Issuers", "mount": "below"}]})
        self.wait_for()
        self.assertEqual(leases.warnings(self.vault, "unchecked"), {})

        earlier = (ROOT / "test/golden/operator_policy_without_crls.hcl").read_text()
        self.must("PUT", "sys/policies/acl/openbao-operator", {"policy": earlier})
        self.vault.touch()
        self.wait_for(("InspectionNotPermitted", "CRLs"), kind="unchecked")
        self.assertEqual(self.vault.condition("Ready")["status"], "True")
        self.shell("kubectl baokeeper create-login vault")
        self.wait_for(kind="unchecked")
        self.wait_for()
        self.assertEqual(leases.told(self.vault, "InspectionNotPermitted"), 1)

    def test_a_slow_start(self):
        self.start(own_login=False, warnings={"startPercent": 10})
        before = self.vault.pod(0)
        first = node.container_process(before, "openbao")
        node.kill(first)

        def next_server():
            with contextlib.suppress(AssertionError, KeyError, OSError, StopIteration):
                pod = self.vault.pod(0)
                return identity(pod) != identity(before) and node.server_process(pod)
            return None

        server = until("the next server", next_server, 120, 0.01)
        os.kill(server, signal.SIGSTOP)
        try:
            self.wait_for(("SlowStart", "vault-0"))
        finally:
            os.kill(server, signal.SIGCONT)
        self.vault.wait_running_pods(1)
        self.assertEqual(list(leases.warnings(self.vault)), [("SlowStart", "vault-0")])
        self.vault.change(probes={"startup": {"failureThreshold": 120}})
        self.wait_for()
        self.vault.wait_running()


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main(VERSION, only=next((word for word in sys.argv[1:] if word.startswith("Warnings")), ""))
