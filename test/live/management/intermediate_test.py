"""An intermediate CA is one item, signed by another mount, and InSync only once it can issue."""

import ssl
import time

from dev.sandbox import world
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.shared_cluster import ROOT_CA, SharedCluster, main, write

PATH = "issuing/intermediate/generate/internal"
ROOT = write("pki/root/generate/internal", {**ROOT_CA, "ttl": "700h"})
ROLE = write("issuing/roles/web", {"allow_any_name": True, "key_type": "ec", "ttl": "1h"})


def intermediate(signing=None, data=None, **more):
    signed_by = {"mount": "pki", "data": {"ttl": "100h", **(signing or {})}}
    return write(PATH, {"common_name": "Example Issuing", "key_type": "ec", **(data or {})}, signedBy=signed_by, **more)


class Intermediate(SharedCluster):
    def setUp(self):
        super().setUp()
        self.use("pki", "issuing=pki")

    def chain(self):
        """The CAs of a new certificate, its issuer first."""
        return [one.strip() for one in self.ask("POST", "issuing/issue/web", {"common_name": "a.example"})["ca_chain"]]

    def certificate(self, issuer):
        return self.read(issuer)["certificate"].strip()

    def test_it_is_made_once_whatever_the_order_of_the_items(self):
        self.declare(ROLE, intermediate(data={"issuer_name": "first"}, toSecret={"name": "ca", "keys": ["certificate"]}), ROOT)
        self.assert_state(PATH, "InSync")
        chain = self.chain()
        self.assertEqual(chain, [self.certificate("issuing/issuer/first"), self.certificate("pki/issuer/default")])
        self.assertEqual(self.secret("ca")["certificate"].strip(), chain[0])
        self.assert_rests()
        with self.status_lost():
            pass
        self.assert_ready()
        self.assertEqual((self.chain(), len(self.keys("issuing/keys"))), (chain, 1))

    def test_it_waits_for_a_root_without_piling_up_keys(self):
        self.apply(intermediate(), ROLE)
        for _ in range(3):
            self.compare()
        self.assertNotEqual(self.reason(), "InSync")
        self.declare(ROOT, intermediate(), ROLE)
        self.assertEqual((len(self.chain()), len(self.keys("issuing/keys"))), (2, 1))

    def test_a_request_that_the_root_refuses_can_be_corrected(self):
        self.declare(ROOT, intermediate({"issuer_ref": "misspelt"}), ROLE, reason="ValueMissing")
        self.declare(ROOT, intermediate({"ip_sans": "no address"}), ROLE, reason="RefusedByOpenBao")
        self.compare()
        self.declare(ROOT, intermediate(), ROLE)
        self.assertEqual((len(self.chain()), len(self.keys("issuing/keys"))), (2, 1))

    def test_a_root_outside_of_openbao_signs_the_request_from_a_secret(self):
        request = write(PATH, {"common_name": "Example Issuing", "key_type": "ec"}, toSecret={"name": "request", "keys": ["csr"]})
        self.declare(ROOT, request, ROLE, reason="CannotIssue")
        signed = self.ask("POST", "pki/root/sign-intermediate", {"csr": self.secret("request")["csr"], "ttl": "100h"})["certificate"]
        self.declare(ROOT, request, ROLE, write("issuing/intermediate/set-signed", {"certificate": signed}))
        self.assertEqual((self.chain()[0], len(self.keys("issuing/keys"))), (signed.strip(), 1))
        self.assert_rests()
        root = self.read("pki/issuer/default")["certificate"].strip()
        self.declare(ROOT, request, ROLE, write("issuing/intermediate/set-signed", {"certificate": f"{signed}\n{root}\n"}))
        self.assertEqual(self.chain(), [signed.strip(), root])
        self.assert_rests()

    def test_a_misspelt_field_of_the_signature_is_told(self):
        self.declare(ROOT, intermediate({"permited_dns_domains": ["example.com"]}), reason="UnknownField")
        self.assertEqual(self.keys("issuing/issuers"), [])

    def test_a_new_revision_renews_it_under_the_same_name(self):
        named = {"issuer_name": "current"}
        role = {**ROLE, "data": {**ROLE["data"], "issuer_ref": "current"}}
        answer = {"name": "ca", "keys": ["certificate"]}
        self.declare(ROOT, intermediate(data=named, toSecret=answer), role)
        first, first_id = self.chain(), self.read("issuing/issuer/current")["issuer_id"]
        self.declare(ROOT, intermediate(data=named, toSecret=answer, revision="2"), role)
        second = self.chain()
        self.assertNotEqual(second[0], first[0])
        self.assertEqual((second[1], self.secret("ca")["certificate"].strip()), (first[1], second[0]))
        self.assertEqual(self.certificate(f"issuing/issuer/{first_id}"), first[0], "its CRL has to go on")
        self.assert_rests()

    def test_a_deleted_issuer_has_vanished(self):
        self.declare(ROOT, intermediate(), ROLE)
        self.ask("DELETE", "issuing/issuer/default")
        self.compare()
        self.assert_state(PATH, "Vanished")
        self.assertEqual(len(self.keys("issuing/keys")), 1)
        self.declare(ROOT, intermediate(revision="2"), ROLE)
        self.assertEqual(len(self.chain()), 2)

    def test_one_whose_root_went_with_its_mount_is_not_in_sync(self):
        """The mount comes back empty. If it gets a new root, clients trust a CA that has not signed the intermediate."""
        self.declare(ROOT, intermediate(), ROLE)
        self.ask("DELETE", "sys/mounts/pki")
        self.compare()
        roots = [self.certificate(f"pki/issuer/{one}") for one in self.keys("pki/issuers")]
        if self.chain()[-1] not in roots:
            self.assertNotEqual(self.reason(), "InSync", self.configuration.describe())

    def test_one_that_may_not_issue_is_told(self):
        self.declare(ROOT, intermediate(), ROLE)
        self.ask("POST", "issuing/issuer/default", {"usage": "read-only"})
        self.compare()
        self.assert_state(PATH, "CannotIssue")

    def test_one_that_the_root_has_revoked_is_told(self):
        self.declare(ROOT, intermediate(), ROLE)
        self.ask("POST", "pki/revoke", {"certificate": self.chain()[0]})
        self.compare()
        self.assert_state(PATH, "CannotIssue")

    def test_an_expired_one_is_told(self):
        self.apply(ROOT, intermediate({"ttl": "3s"}), ROLE)
        self.compare()
        self.assertEqual(len(self.keys("issuing/keys")), 1)
        expired = time.time() + 4
        self.wait("the certificate to expire", lambda: time.time() > expired)
        self.compare()
        self.assert_state(PATH, "CannotIssue")
        self.declare(ROOT, intermediate(revision="2"), ROLE)
        self.assertEqual(len(self.chain()), 2)

    def sign_by_hand(self):
        request = self.ask("POST", PATH, ROOT_CA)["csr"]
        signed = self.ask("POST", "pki/root/sign-intermediate", {"csr": request, "common_name": "By Hand", "ttl": "100h"})
        self.ask("POST", "issuing/intermediate/set-signed", {"certificate": signed["certificate"]})
        return signed["certificate"].strip()

    def test_one_that_is_there_is_taken_over(self):
        self.declare(ROOT, ROLE)
        by_hand = self.sign_by_hand()
        self.declare(ROOT, intermediate(), ROLE)
        self.assert_state(PATH, "Unverified")
        self.assertEqual((self.chain()[0], len(self.keys("issuing/keys"))), (by_hand, 1))

    def test_an_operator_that_is_killed_on_the_way_ends_with_one_issuer_in_each_mount(self):
        mounts = [f"issuing-{number}" for number in range(12)]
        self.use(*(f"{mount}=pki" for mount in mounts))
        self.declare(ROOT)
        self.apply(ROOT, *({**intermediate(), "path": PATH.replace("issuing", mount)} for mount in mounts))
        for mount in mounts[::3]:
            self.wait(f"a key in {mount}", lambda: self.keys(f"{mount}/keys") or self.reason())
            world.kill_operator()
        self.compare()
        for mount in mounts:
            if self.configuration.item(PATH.replace("issuing", mount))["state"] != "SentWithoutAnswer":
                issuers = [self.read(f"{mount}/issuer/{one}") for one in self.keys(f"{mount}/issuers")]
                self.assertEqual(len([one for one in issuers if one["key_id"]]), 1, self.configuration.describe())
                self.assertIn(b"Example Issuing", ssl.PEM_cert_to_DER_cert(self.certificate(f"{mount}/issuer/default")))


class OnTheNewerVersion(Intermediate):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
