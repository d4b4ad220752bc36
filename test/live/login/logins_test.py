"""Logins reach as far as docs/security.md says: what real servers take from the operator's account, what its policy
reads, where the recovery login's salt is, and what a cluster says of mounts that trust somebody else."""

import json
import pathlib
import subprocess
import sys
import tempfile
import uuid

from dev import ROOT
from dev.sandbox import world
from dev.stage.cases.restore_story import OLD, RestoreStory
from dev.stage.clients import api, backing_up, plugin, recovering, restoring, self_init, two_sites
from dev.stage.services import sandbox
from dev.stage.waiting import until
from test.live.live_story import main

SHARED = "openbao-internal"
CONFIG = "auth/jwt-operator/config"
MOUNTS = ("jwt-operator", "jwt-operator-discovery")
KINDS = ("OpenBaoCluster", "Secret", "ConfigMap", "Job", "Pod", "PersistentVolumeClaim", "Event")


def audience_of(cluster):
    return f"urn:baokeeper:operator:{cluster.namespace}:{cluster.name}"


def workload(cluster, field):
    return api.at(cluster.status(), "workload", field)


def public_key():
    private = subprocess.run(["openssl", "ecparam", "-genkey", "-name", "prime256v1"], check=True, capture_output=True)
    return subprocess.run(["openssl", "ec", "-pubout"], input=private.stdout, check=True, capture_output=True).stdout.decode()


class Logins(RestoreStory):
    def must(self, cluster, method, path, body=None):
        status, answer = cluster.leader_endpoint().call(method, path, body, cluster.token(), 30)
        self.assertIn(status, (200, 204), answer)
        return answer

    def plugin(self, cluster, *words, **environment):
        done = plugin.run(*words, "-n", cluster.namespace, **environment)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def start(self, name="vault", **spec):
        cluster = self.cluster(name).create(1, **spec).wait_running(300)
        until("the operator's logins", lambda: workload(cluster, "loginKeysHash"), 120)
        return cluster

    def takes(self, cluster, audience, mount="jwt-operator"):
        """Whether the operator's role takes a token of the operator's account with that audience."""
        jwt = api.service_account_token(sandbox.OPERATOR_NAMESPACE, "openbao-operator-controller", audience)
        body = {"role": "openbao-operator", "jwt": jwt}
        status, answer = cluster.leader_endpoint().call("POST", f"auth/{mount}/login", body, None, 30)
        self.assertIn(status, (200, 400), answer)
        return status == 200

    def audiences(self, cluster):
        """Of both roles. Nobody can log in at the discovery mount here, because servers do not reach the issuer."""
        roles = [self.must(cluster, "GET", f"auth/{mount}/role/openbao-operator")["data"] for mount in MOUNTS]
        return {audience for role in roles for audience in role["bound_audiences"]}

    def wait_said(self, cluster, kind, reason):
        """The operator reads its mounts at the resync, or when an annotation changes."""

        def so():
            cluster.touch()
            return cluster.condition(kind).get("reason") == reason and cluster.condition(kind)

        return until(f"{cluster} to say {reason}", so, 180, 2, last=lambda: cluster.condition(kind))

    def give_earlier_policies(self, cluster):
        for file in (ROOT / "test" / "golden" / "earlier_policies").iterdir():
            self.must(cluster, "PUT", f"sys/policies/acl/{file.stem}", {"policy": file.read_text().strip()})

    def back_up(self, cluster, count):
        backing_up.ask(cluster, f"number-{count}")
        return backing_up.wait_good(cluster, count, 300)["lastBackupName"]

    def come_back_elsewhere(self, vault):
        """From a kit, in a Kubernetes with another signing key and another account of the operator."""
        kit = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "kit.yaml"
        self.plugin(vault, "recovery-kit", "vault", "-o", str(kit))
        vault.change(deletionPolicy="DeleteAll")
        vault.delete()
        vault.wait_gone()
        until("its pods and volumes to be gone", lambda: not vault.pods() and not vault.claims(), 120)
        recovering.lose_keys(vault)
        api.delete("Secret", self.namespace, backing_up.CREDENTIALS)
        world.become_another_kubernetes(f"operator-{uuid.uuid4().hex[:5]}")
        self.addCleanup(world.become_another_kubernetes, "openbao-operator-controller")
        subprocess.run(["kubectl", "apply", "--server-side", "--validate=false", "-f", kit], check=True)
        backing_up.wait_good(vault, 1, 400)
        vault.forget_login()

    def test_the_operators_token_opens_one_cluster(self):
        vault = self.start(selfInit=self_init.spec(self.namespace))
        other = self.start("other")
        for cluster, neighbour in ((vault, other), (other, vault)):
            self.assertFalse(self.takes(cluster, SHARED))
            self.assertFalse(self.takes(cluster, audience_of(neighbour)))
            self.assertTrue(self.takes(cluster, audience_of(cluster)))
            self.assertEqual(self.audiences(cluster), {audience_of(cluster)})

    def test_a_shared_audience_is_rebound_also_after_a_restore(self):
        vault = self.start(controllerJWTMode="Shared", **backing_up.spec(self.namespace, self.store))
        self.give_earlier_policies(vault)
        self.wait_said(vault, "SecurityRisk", "RecoveryLoginSaltPublic")
        key = self.back_up(vault, 1)
        self.assertTrue(self.takes(vault, SHARED))

        def is_rebound():
            vault.touch()
            return self.audiences(vault) == {audience_of(vault)}

        pods = vault.identities()
        vault.change(controllerJWTMode=None)
        until("the roles to be rebound", lambda: workload(vault, "loginAudience") == audience_of(vault), 120)
        vault.wait_running()
        self.assertTrue(is_rebound())
        self.assertTrue(self.takes(vault, audience_of(vault)))
        self.assertEqual(vault.identities(), pods)

        restoring.create(vault, "back", self.store, key)
        restoring.wait_over(vault, "back", seconds=300)
        vault.forget_login()
        until("the restored roles to be rebound", is_rebound, 180, 2)
        self.back_up(vault, 2)
        self.assertNotIn("OperatorLoginRefused", [event["reason"] for event in vault.events()])

    def test_only_the_bucket_has_the_salt(self):
        vault = self.start(**backing_up.spec(self.namespace, self.store))
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", OLD))

        def salt_of(key):
            salt = json.loads(self.store.manifest(key)["recoveryLogin"])["salt"]
            for kind in KINDS:
                self.assertNotIn(salt, json.dumps(api.items(kind, self.namespace)), kind)
            self.assertEqual(len(salt), 64)
            return salt

        salt = salt_of(self.back_up(vault, 1))
        self.assertEqual(vault.condition("SecurityRisk")["status"], "False")
        self.must(vault, "DELETE", "auth/jwt-operator-discovery/role/openbao-operator")
        self.back_up(vault, 2)
        self.come_back_elsewhere(vault)
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), OLD)
        # The OpenBaoRestore shows the snapshot's salt, which the cluster no longer trusts.
        self.assertNotIn(salt, json.dumps(self.must(vault, "GET", CONFIG)))
        self.secrets.know("the salt", salt_of(backing_up.status(vault)["lastBackupName"]))

    def test_logins_of_an_earlier_release_come_back_and_say_what_is_left(self):
        """As on EKS, no discovery works. So the login of spec.management goes on trusting the lost Kubernetes."""
        wanted = backing_up.spec(self.namespace, self.store)
        vault = self.start(selfInit=wanted["selfInit"], controllerJWTMode="Shared", management={"enabled": True})
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", OLD))
        self.give_earlier_policies(vault)
        self.must(vault, "DELETE", "sys/auth/jwt-operator-discovery")
        self.assertEqual(self.wait_said(vault, "SecurityRisk", "LoginKeysUnknown")["status"], "Unknown")
        self.assertEqual(vault.condition("Ready")["status"], "True")
        vault.change(backup=wanted["backup"])
        self.wait_said(vault, "SecurityRisk", "RecoveryLoginSaltPublic")
        token = self.must(vault, "POST", "auth/token/create-orphan", {"policies": ["admin"], "ttl": "1h"})["auth"]["client_token"]
        self.back_up(vault, 1)

        self.come_back_elsewhere(vault)
        vault.sign_in(token)
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), OLD)
        said = vault.wait_condition("Degraded", "LoginTrustsStranger", "True", 180)["message"]
        self.assertIn("auth/jwt-operator-configuration trusts", said)
        self.plugin(vault, "create-login", "vault", BAO_TOKEN=token)
        vault.wait_condition("Degraded", "AsSpecified", "False", 120)
        vault.wait_condition("SecurityRisk", "DevelopmentProfile", "False")

    def test_a_key_that_somebody_added_is_reported(self):
        vault = self.start(**backing_up.spec(self.namespace, self.store))
        ours = self.must(vault, "GET", CONFIG)["data"]
        keys = [*ours["jwt_validation_pubkeys"], public_key()]
        self.must(vault, "POST", CONFIG, {"bound_issuer": ours["bound_issuer"], "jwt_validation_pubkeys": keys})
        self.assertIn("auth/jwt-operator trusts 1 signing key", self.wait_said(vault, "Degraded", "LoginTrustsStranger")["message"])
        self.assertEqual(vault.condition("Ready")["status"], "True")
        until("an Event", lambda: "LoginTrustsStranger" in [event["reason"] for event in vault.events()])
        self.plugin(vault, "create-login", "vault", BAO_TOKEN=vault.token())
        vault.wait_condition("Degraded", "AsSpecified", "False")
        self.assertEqual(len(self.must(vault, "GET", CONFIG)["data"]["jwt_validation_pubkeys"]), len(keys) - 1)

    def test_the_mounts_of_a_removed_standby_are_reported(self):
        vault = self.start()
        west = self.cluster("west", self.namespace + "-west")
        two_sites.add_standby(vault, west, replicas=1, management={"enabled": True})
        self.plugin(west, "create-login", "west", BAO_TOKEN=vault.token())
        self.assertTrue(self.takes(vault, audience_of(west), "jwt-site-west"))
        self.assertFalse(self.takes(vault, audience_of(vault), "jwt-site-west"))
        self.wait_said(vault, "Degraded", "AsSpecified")

        west.change(deletionPolicy="DeleteAll")
        west.delete()
        west.wait_gone()
        vault.change(standby=None)
        self.wait_said(vault, "Degraded", "LoginTrustsStranger")
        ways = vault.ways_out("LoginTrustsStranger")
        for mount in ("jwt-site-west", "jwt-site-west-configuration"):
            self.assertIn(f"RunBao auth disable {mount}", ways)
            self.must(vault, "DELETE", f"sys/auth/{mount}")
        self.wait_said(vault, "Degraded", "AsSpecified")

    def test_what_the_operators_policy_reads(self):
        vault = self.start()
        self.must(vault, "POST", "sys/mounts/database", {"type": "database"})
        connection = {"plugin_name": "mysql-database-plugin", "verify_connection": False}
        self.must(vault, "POST", "database/config/shop", {**connection, "connection_url": "bao:in-the-dsn@tcp(db.invalid)/"})
        self.must(vault, "POST", "sys/mounts/secret", {"type": "kv"})
        for name in ("team/password", "team/sys/auth", "team/config/crl"):
            self.must(vault, "PUT", f"secret/{name}", {"value": "some"})
        token = self.must(vault, "POST", "auth/token/create-orphan", {"policies": ["openbao-operator"]})["auth"]["client_token"]
        expected = {
            "database/config/shop": 403,
            "secret/team/password": 403,
            "secret/team/sys/auth": 200,  # the manual names this exception
            "sys/storage/raft/snapshot": 403,
            "secret/team/config/crl": 200,  # and this one
            "sys/metrics": 200,
            CONFIG: 200,
        }
        leader = vault.leader_endpoint()
        self.assertEqual({path: leader.call("GET", path, None, token)[0] for path in expected}, expected)


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main(store=True, only=next((word for word in sys.argv[1:] if word.startswith("Logins")), ""))
