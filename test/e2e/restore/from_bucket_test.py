"""Kubernetes is lost: a recovery kit and the bucket bring the cluster back in one that signs with another key.

The former clusters have no role at mount jwt-operator-discovery, as on EKS, so that only the way in that a test
is about can work. In the sandbox the issuer and the operator's ServiceAccount change too.
"""

import base64
import json
import pathlib
import stat
import subprocess
import tempfile
import time
import uuid

import yaml

from dev import ROOT
from dev.sandbox import world
from dev.stage.cases.restore_story import OLD, RestoreStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, one_secret, plugin, recovering, self_init
from dev.stage.clients.cluster import NEWER_VERSION, manifest
from dev.stage.services import key_store
from dev.stage.waiting import until
from test.docs import pages

AUDIT = [{"path": "file", "type": "file", "fileOptions": {"filePath": "/var/log/openbao/audit.log"}}]
MANUAL = "docs/operations/from-a-bucket.md"


class FromBucket(RestoreStory):
    def setUp(self):
        super().setUp()
        self.kit = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "kit.yaml"

    def plugin(self, *words, **environment):
        done = plugin.run(*words, "-n", self.namespace, **environment)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def must(self, cluster, method, path, body=None):
        status, answer = cluster.leader_endpoint().call(method, path, body, cluster.token())
        self.assertIn(status, (200, 204), answer)
        return answer

    def prepare(self, vault):
        """The cluster runs and has a secret. Gives an administrator's token that every later snapshot knows."""
        vault.wait_running()
        vault.wait_following()
        until("the operator's logins", lambda: api.at(vault.status(), "workload", "loginKeysHash"), 60)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", OLD))
        self.must(vault, "DELETE", "auth/jwt-operator-discovery/role/openbao-operator")
        self.must(vault, "PUT", "sys/policies/acl/admin", {"policy": self_init.POLICY})
        made = self.must(vault, "POST", "auth/token/create-orphan", {"policies": ["admin"], "ttl": "1h"})
        return made["auth"]["client_token"]

    def back_up(self, vault, count=1):
        backing_up.ask(vault, f"number-{count}")
        return backing_up.wait_good(vault, count)["lastBackupName"]

    def lose(self, vault):
        """Nothing of the cluster is left but its bucket, and tokens are signed with a key that it never saw."""
        self.secrets.look()
        vault.change(deletionPolicy="DeleteAll")
        vault.delete()
        vault.wait_gone()
        until("its pods and volumes to be gone", lambda: not vault.pods() and not vault.claims(), 120)
        recovering.lose_keys(vault)
        api.delete("Secret", self.namespace, backing_up.CREDENTIALS)
        vault.forget_login()
        if world.is_running():
            world.become_another_kubernetes(f"operator-{uuid.uuid4().hex[:5]}")
        else:
            subprocess.run([ROOT / "dev" / "cluster" / "signing-key", "sign"], check=True)
            until("the API server", lambda: api.get("Namespace", None, self.namespace), 60)

    def apply_kit(self):
        unchecked = ["--validate=false"] if world.is_running() else []  # the sandbox has no OpenAPI
        subprocess.run(["kubectl", "apply", "--server-side", *unchecked, "-f", self.kit], check=True)

    def wait_data(self, cluster):
        """Until it is initialized. Before that it is neither Ready nor Available, and has no backup."""

        def is_initialized():
            status = cluster.status()
            true = {one["type"] for one in status.get("conditions", []) if one["status"] == "True"}
            if not status.get("initialized"):
                self.assertFalse(true & {"Ready", "Available"})
                self.assertNotIn("active", status.get("backup", {}))
            return status.get("initialized")

        until(f"{cluster} to have its data", is_initialized, 300, 0.1, last=cluster.describe)

    def check_whole(self, cluster, replicas):
        cluster.wait_running().wait_voters(replicas)
        self.assertEqual(cluster.read(cluster.leader_endpoint(), "kept"), OLD)
        backing_up.wait_good(cluster, 1)
        self.assertEqual(cluster.condition("Degraded")["status"], "False")
        self.assertFalse(cluster.secret("-interim-token"))

    def test_kit_of_a_cluster_without_root_token(self):
        wanted = backing_up.spec(self.namespace, self.store, retention={"maxCount": 1})
        vault = self.cluster().create(3, audit=AUDIT, **wanted)
        self.prepare(vault)
        key, identity, authority = self.back_up(vault), vault.cluster_ids(), vault.ca()
        self.assertIn("Nobody has taken a recovery kit", plugin.run("doctor", "vault", "-n", self.namespace).stdout)
        said = self.plugin("recovery-kit", "vault", "-o", str(self.kit))
        vault.wait_condition("RecoveryKitReady", "RecoveryKitCurrent", "True")
        self.assertNotIn("recovery kit", plugin.run("doctor", "vault", "-n", self.namespace).stdout)
        self.assertEqual(stat.S_IMODE(self.kit.stat().st_mode), 0o600)
        seal_key = vault.secret("-unseal-key")["data"]["key"]
        self.assertIn(seal_key, self.kit.read_text())
        self.assertNotIn(seal_key, said)
        trusted = self.must(vault, "GET", "auth/jwt-operator/config")["data"]["jwt_validation_pubkeys"]
        former_token = api.service_account_token(self.namespace, self_init.ACCOUNT, self_init.AUDIENCE)
        self.lose(vault)

        began = time.monotonic()
        self.apply_kit()
        self.wait_data(vault)
        self.record(from_bucket_data_seconds=time.monotonic() - began)
        backing_up.wait_good(vault, 1)
        vault.wait_voters(3)
        self.record(from_bucket_seconds=time.monotonic() - began)
        self.check_whole(vault, 3)
        self.assertEqual((vault.cluster_ids(), vault.ca()), (identity, authority))
        self.assertIn("file/", self.must(vault, "GET", "sys/audit")["data"])
        now_trusted = self.must(vault, "GET", "auth/jwt-operator/config")["data"]["jwt_validation_pubkeys"]
        self.assertNotIn(trusted[-1], now_trusted, "the former recovery login lives")
        if world.is_running():  # the node goes on publishing its earlier key
            login = {"role": "admin", "jwt": former_token}
            self.assertEqual(vault.leader_endpoint().call("POST", "auth/jwt-operator/login", login)[0], 400)

        newest = self.back_up(vault, 2)
        self.assertEqual([one["key"] for one in json.loads(self.plugin("backups", "vault", "-o", "json"))], [newest, key])
        print(self.plugin("backups", "vault", "--former"), flush=True)
        self.assertIn(key, vault.wait_condition("RecoveryKitReady", "RecoveryKitUsed", "False")["message"])

    def test_operator_may_not_change_what_a_role_grants(self):
        vault = self.create(replicas=1)
        self.prepare(vault)
        made = self.must(vault, "POST", "auth/token/create-orphan", {"policies": ["openbao-operator"]})
        role, token = "auth/jwt-operator/role/openbao-operator-backup", made["auth"]["client_token"]
        binding = {"role_type": "jwt", "user_claim": "sub", "bound_subject": "system:serviceaccount:a:b"}
        leader = vault.leader_endpoint()
        self.assertEqual(leader.call("POST", role, {**binding, "token_policies": ["admin"]}, token)[0], 403)
        self.assertEqual(leader.call("POST", role + "-new", binding, token)[0], 403)
        self.assertIn(leader.call("POST", role, binding, token)[0], (200, 204))
        self.assertEqual(self.must(vault, "GET", role)["data"]["token_policies"], ["openbao-operator-backup"])

    def test_other_name_after_the_wrong_key(self):
        backup = {"schedule": backing_up.NIGHTLY, "target": self.store.target()}
        old = self.cluster("old").create(1, version=NEWER_VERSION, backup=backup)
        token = self.prepare(old)
        self.must(old, "POST", "auth/token/revoke-self")
        self.back_up(old)
        self.plugin("recovery-kit", "old", "--name", "new", "-o", str(self.kit))
        right, whole = old.secret("-unseal-key")["data"]["key"], self.kit.read_text()
        self.lose(old)

        new = self.cluster("new")
        new.sign_in(token)
        self.kit.write_text(whole.replace(right, base64.b64encode(b"0123456789abcdef" * 2).decode()))
        self.apply_kit()
        found = new.wait_condition("Degraded", "RestoreFromFailed", "True", 180)
        self.assertIn("seal key", found["message"])
        self.assertIn(f"{self.namespace}/old/", self.plugin("backups", "new"))
        self.kit.write_text(whole)
        self.apply_kit()
        self.wait_data(new)
        self.check_whole(new, 1)

    def test_transit_seal(self):
        with key_store.KeyStore(self.namespace) as keys:
            keys.keep(keys.token)
            vault = self.cluster().create(1, unseal=keys.unseal(), **backing_up.spec(self.namespace, self.store))
            self.prepare(vault)
            self.back_up(vault)
            self.assertIn("vault-recovery-login", self.plugin("recovery-kit", "vault", "-o", str(self.kit)))
            self.lose(vault)
            api.delete("Secret", self.namespace, key_store.SECRET)
            self.apply_kit()
            self.wait_data(vault)
            self.check_whole(vault, 1)

    def test_nothing_but_the_recovery_key(self):
        """As with a snapshot of an earlier release. The listener and the commands are the manual's."""
        body = manifest(self.namespace, "vault", 1, backup={"schedule": backing_up.NIGHTLY, "target": self.store.target()})
        body["metadata"]["annotations"] = {"openbao.org/recovery-login": "false"}
        vault = self.cluster()
        api.create(body)
        token = self.prepare(vault)
        self.must(vault, "POST", "auth/token/revoke-self")
        self.back_up(vault)
        self.assertIn("no recovery login", self.plugin("recovery-kit", "vault", "-o", str(self.kit)))
        self.lose(vault)

        vault.sign_in(token)
        self.apply_kit()
        vault.wait_condition("Degraded", "RestoredLoginMissing", "True", 180)
        self.assertIn("CreateLogin", vault.ways_out("RestoredLoginMissing"))
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), OLD)

        [listener] = [block for block in pages.yaml_blocks(MANUAL) if "allowGenerateRoot" in block]
        before = vault.pod(0)
        vault.change(**yaml.safe_load(listener)["spec"])
        vault.wait_restarted(before)
        until("the leader's label", lambda: vault.pod(0)["metadata"]["labels"].get("openbao-active") == "true")
        person = one_secret.Person(vault, "")
        wrong = person.shell("echo AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA= | kubectl baokeeper generate-root vault --shares")
        self.assertEqual((wrong.returncode, wrong.stdout), (1, ""), wrong.stderr)
        self.assertIn("did not accept the recovery key", wrong.stderr)
        [commands] = [block for block in pages.text(MANUAL).split("\n\n") if "baokeeper generate-root" in block]
        done = person.shell(commands + '\necho "$BAO_TOKEN"')
        self.assertEqual(done.returncode, 0, done.stderr)
        root = done.stdout.split()[-1]
        self.assertEqual(vault.leader_endpoint().call("GET", "auth/token/lookup-self", token=root)[0], 403)
        self.secrets.hear("the plugin and kubectl's arguments", done.stderr + person.calls)
        self.check_whole(vault, 1)


if __name__ == "__main__":
    plugin.build()
    main()
