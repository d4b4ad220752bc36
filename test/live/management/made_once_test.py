"""No key is made twice by itself, and a CA that a person renews takes the place of the former one."""

from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.shared_cluster import ROOT_CA, SSH_CA, SharedCluster, main, write

ROOT, ISSUING = "pki/root/generate/internal", "issuing/intermediate/generate/internal"
NAMED = {"common_name": "Example Issuing", "key_type": "ec", "issuer_name": "current", "key_name": "issuing"}


def root(**more):
    data = {**ROOT_CA, "ttl": "700h", "issuer_name": "root", "key_name": "root"}
    return write(ROOT, data, toSecret={"name": "root", "keys": ["certificate"]}, **more)


def intermediate(ttl="100h", **more):
    return write(ISSUING, NAMED, signedBy={"mount": "pki", "data": {"ttl": ttl}}, **more)


class MadeOnce(SharedCluster):
    def issuer(self, mount, name="default"):
        return self.read(f"{mount}/issuer/{name}")

    def keys_of_all_kinds(self, **more):
        return [
            root(**more),
            write("ssh/config/ca", SSH_CA, **more),
            write("transit/keys/k", {"deletion_allowed": True}, **more),
            write("transit/keys/once", once=True, **more),
            write("kv/app", dataFrom={"password": {"generate": {}}}, **more),
        ]

    def assert_none_is_made_again(self, certificate):
        for item in self.keys_of_all_kinds():
            self.assert_state(item["path"], "Vanished")
        self.assertEqual([self.keys(folder) for folder in ("pki/issuers", "ssh/issuers", "transit/keys", "kv")], [[]] * 4)
        self.assertEqual(self.secret("root"), certificate)
        self.declare(*self.keys_of_all_kinds(revision="2"))
        self.assertNotEqual(self.secret("root"), certificate)

    def test_a_mount_that_was_deleted_comes_back_without_new_keys(self):
        self.use("pki", "ssh", "transit", "kv")
        self.declare(*self.keys_of_all_kinds())
        certificate = self.secret("root")
        for mount in self.mounts:
            self.ask("DELETE", f"sys/mounts/{mount['path']}")
        self.compare()
        with self.status_lost():
            pass
        self.assert_none_is_made_again(certificate)

    def test_an_older_snapshot_gets_no_new_keys(self):
        self.use("pki", "ssh", "transit", "kv")
        self.declare()
        snapshot = self.server.snapshot(self.token)
        self.declare(*self.keys_of_all_kinds())
        certificate = self.secret("root")
        self.restore(snapshot)
        self.assert_none_is_made_again(certificate)

    def test_after_a_restore_without_status_the_secret_tells_that_there_was_a_ca(self):
        self.use("pki", "issuing=pki", "ssh")
        self.declare()
        snapshot = self.server.snapshot(self.token)
        items = [root(), intermediate(toSecret={"name": "issuing", "keys": ["certificate"]}),
                 write("ssh/config/ca", SSH_CA, toSecret={"name": "ssh", "keys": ["public_key"]})]
        self.declare(*items)
        secrets = lambda: [self.secret(name) for name in ("root", "issuing", "ssh")]
        before = secrets()
        self.restore(snapshot)
        with self.status_lost():
            pass
        for item in items:
            self.assert_state(item["path"], "Vanished")
        self.assertEqual(secrets(), before)
        self.declare(*({**item, "revision": "2"} for item in items))
        self.assert_rests()

    def test_a_transit_key_that_was_deleted_is_not_made_again(self):
        self.use("transit")
        self.declare(write("transit/keys/k", {"deletion_allowed": True}))
        self.ask("DELETE", "transit/keys/k")
        with self.status_lost():
            pass
        self.assert_state("transit/keys/k", "Vanished")
        self.assertEqual(self.keys("transit/keys"), [])

    def test_another_key_under_the_same_name_is_told(self):
        self.use("pki", "ssh", "transit")
        key = write("transit/keys/k", {"type": "ed25519", "deletion_allowed": True})
        items = [root(), write("ssh/config/ca", SSH_CA), key]
        self.declare(*items)
        self.ask("POST", "transit/keys/k/rotate", {})
        self.declare(*items, write("transit/keys/k/config", {"min_decryption_version": 2}))
        self.assert_rests()
        snapshot = self.server.snapshot(self.token)
        self.declare()
        for mount in self.mounts:
            self.ask("DELETE", f"sys/mounts/{mount['path']}")
        api.delete("Secret", self.namespace, "root")
        self.declare(*items)
        certificate = self.secret("root")
        self.restore(snapshot)
        for item in items[:2]:
            self.assertIn("another key", self.assert_state(item["path"], "Vanished"))
        self.assertEqual(self.secret("root"), certificate)

        self.declare(key, write("transit/keys/k/config", {"min_decryption_version": 2}))
        self.ask("DELETE", "transit/keys/k")
        self.ask("POST", "transit/encrypt/k", {"plaintext": "YQ=="})
        self.compare()
        self.assertIn("another key", self.assert_state(key["path"], "Vanished"))
        self.declare(write(key["path"], revision="2"))

    def test_a_transit_key_that_cannot_decrypt_what_it_could_is_told(self):
        self.use("transit")
        key = write("transit/keys/k", {"type": "ed25519", "deletion_allowed": True})
        self.declare(key, write("transit/keys/hmac", {"type": "hmac", "key_size": 32}))
        snapshot = self.server.snapshot(self.token)
        for name in ("k", "hmac"):
            self.ask("POST", f"transit/keys/{name}/rotate", {})
        self.compare()
        self.assert_ready()
        self.restore(snapshot)
        self.assert_state("transit/keys/hmac", "Vanished")
        for _ in range(2):
            self.ask("POST", "transit/keys/k/rotate", {})
        self.ask("POST", "transit/keys/k/config", {"min_decryption_version": 3})
        self.compare()
        self.assert_state(key["path"], "Vanished")
        self.declare({**key, "revision": "2"})
        self.ask("DELETE", "transit/keys/k/soft-delete")
        self.compare()
        self.assertIn("soft-delete-restore", self.assert_state(key["path"], "Vanished"))
        self.ask("POST", "transit/keys/k/soft-delete-restore", {})
        self.assert_rests()

    def test_an_ssh_issuer_that_is_gone_is_told(self):
        self.use("ssh")
        self.declare(write("ssh/issuers/import/b", SSH_CA, toSecret={"name": "b", "keys": ["public_key"]}))
        self.assert_state("ssh/issuers/import/b", "InSync")
        self.ask("DELETE", "ssh/issuer/b")
        self.compare()
        self.assert_state("ssh/issuers/import/b", "Vanished")

    def test_a_renewal_leaves_the_default_that_the_manifest_has_chosen(self):
        self.use("pki")
        others = [write("pki/root/rotate/internal", {**ROOT_CA, "issuer_name": "second"}), write("pki/config/issuers", {"default": "second"})]
        self.declare(root(), *others)
        self.declare(root(revision="2"), *others)
        self.assertEqual(self.issuer("pki")["issuer_name"], "second")

    def test_a_ca_that_ends_sooner_than_declared_says_so(self):
        self.use("pki")
        self.declare(write(ROOT, {**ROOT_CA, "ttl": "3650d"}))
        self.assertIn("max_lease_ttl", self.assert_state(ROOT, "Unverified"))

    def test_a_label_makes_a_further_ca_and_another_spelling_does_not(self):
        self.use("pki", "issuing=pki")
        further = {**intermediate(), "path": f"{ISSUING}#second", "data": {"common_name": "Second", "key_type": "ec", "issuer_name": "second"}}
        other_root = write(f"{ROOT}#second", {**ROOT_CA, "issuer_name": "second"})
        keys = set()
        for more in ({}, {"revision": "2"}):
            self.declare({**other_root, **more}, {**further, **more}, root(), intermediate())
            self.assertEqual([self.issuer(mount)["issuer_name"] for mount in ("pki", "issuing")], ["root", "current"])
            keys |= {self.issuer(mount, name)["key_id"] for mount in ("pki", "issuing") for name in ("default", "second")}
            self.assert_state(further["path"], "InSync")
        self.assertEqual(len(keys), 6)
        self.assert_rests()
        self.declare(root(), intermediate(), {**further, "path": "issuing/issuers/generate/intermediate/internal"}, reason="ItemDeclaredTwice")

    def test_a_second_root_is_renewed_and_does_not_become_the_default(self):
        self.use("pki")
        keys = set()
        for revision in ("1", "2"):
            self.declare(root(), write("pki/root/rotate/internal", {**ROOT_CA, "issuer_name": "second"}, revision=revision))
            keys.add(self.issuer("pki", "second")["key_id"])
            self.assertEqual(self.issuer("pki")["issuer_name"], "root")
        self.assertEqual(len(keys), 2)
        self.assert_rests()

    def test_a_renewed_root_signs_and_its_intermediate_asks_to_follow(self):
        self.use("pki", "issuing=pki")
        self.declare(root(), intermediate())
        self.declare(root(revision="2"), intermediate(), reason="Vanished")
        self.assert_state(ROOT, "InSync")
        self.declare(root(revision="2"), intermediate(revision="2"))
        trusted = self.secret("root")["certificate"].strip()
        self.assertEqual(self.issuer("pki", "root")["certificate"].strip(), trusted)
        self.assertEqual(self.issuer("issuing")["ca_chain"][-1].strip(), trusted)
        self.assert_rests()

    def test_each_renewal_has_a_new_key_also_when_the_revision_is_taken_back(self):
        self.use("pki", "issuing=pki")
        keys = set()
        for more in ({}, {"revision": "2"}, {}):
            self.declare(root(), intermediate(**more))
            self.assertEqual(self.issuer("issuing"), self.issuer("issuing", "current"))
            keys.add(self.issuer("issuing")["key_id"])
        self.assertEqual(len(keys), 3)
        self.declare(root(), intermediate(ttl="200h"))
        self.assertIn("signedBy", self.assert_state(ISSUING, "Unverified"))

    def test_a_renewal_under_an_outside_root_issues_once_it_is_signed(self):
        self.use("pki", "issuing=pki")
        imported = []
        for revision in ("1", "2"):
            request = write(ISSUING, {"common_name": "Example Issuing", "key_type": "ec"}, revision=revision,
                            toSecret={"name": "request", "keys": ["csr"]})
            self.declare(root(), request, *imported, reason="CannotIssue")
            signed = self.ask("POST", "pki/root/sign-intermediate", {"csr": self.secret("request")["csr"], "ttl": "100h"})["certificate"]
            imported = [write("issuing/intermediate/set-signed", {"certificate": signed})]
            self.declare(root(), request, *imported)
            self.assertEqual(self.issuer("issuing")["certificate"].strip(), signed.strip())

    def test_an_imported_root_comes_back_and_is_still_the_signer(self):
        self.use("pki", "issuing=pki")
        self.declare()
        made = self.ask("POST", "pki/root/generate/exported", {**ROOT_CA, "ttl": "700h"})
        _, source = self.password("bundle", f"{made['private_key']}\n{made['certificate']}")
        self.ask("DELETE", "pki/root")
        self.declare(write("pki/config/ca", dataFrom={"pem_bundle": source["password"]}), intermediate())
        for path in ("pki/root", "sys/mounts/pki"):
            self.ask("DELETE", path)
            self.compare()
            self.assertEqual(self.issuer("pki")["certificate"].strip(), made["certificate"].strip())
            self.assert_state("pki/config/ca", "InSync")
            self.assert_rests()

    def test_a_ca_keeps_its_secret_when_its_mount_is_moved(self):
        self.use("pki")
        self.declare(root())
        former = self.secret("root")
        self.ask("POST", "sys/remount", {"from": "pki", "to": "moved"})
        self.wait("the mount to be moved", lambda: "moved/" in self.read("sys/mounts") and self.keys("moved/issuers"))
        self.mounts = [{"path": "moved", "type": "pki"}]
        for more in ({}, {"revision": "2"}):
            self.declare({**root(**more), "path": "moved/root/generate/internal"})
        self.assertNotEqual(self.secret("root"), former)

    def test_a_ca_is_deleted_only_after_a_snapshot(self):
        self.use("pki")
        self.declare(root(deletionPolicy="Delete"))
        self.declare(reason="SnapshotImpossible")
        self.assertEqual(len(self.keys("pki/issuers")), 1)
        self.declare(root())

    def test_a_certificate_that_has_expired_is_told(self):
        self.use("pki")
        role = write("pki/roles/web", {"allow_any_name": True, "key_type": "ec"})
        answer = {"name": "web", "keys": ["certificate", "private_key"]}
        self.apply(root(), role, write("pki/issue/web", {"common_name": "a.example", "ttl": "2s"}, toSecret=answer))

        def is_told():
            self.compare()
            return self.reason() == "Vanished"

        self.wait("the certificate to expire", is_told)


class OnTheNewerVersion(MadeOnce):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
