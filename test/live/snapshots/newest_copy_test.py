"""Newer data is never given up unless a person says so: the standby's, the other site's snapshots, the cluster's own.

The two sites are two namespaces with one bucket. `newest_copy_test.py CLASS.TEST` plays one story.
"""

import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile

from dev.stage import installation, node
from dev.stage.cases.store_story import StoreStory
from dev.stage.clients import api, backing_up, drilling, plugin, recovering, two_sites
from dev.stage.services.key_store import wait_key
from dev.stage.waiting import stays, until
from test.live.live_story import main

PATIENCE = 400


class BucketStory(StoreStory):
    def setUp(self):
        super().setUp()
        self.files = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.backup = {"schedule": backing_up.NIGHTLY, "target": self.store.target()}

    def start(self, name, replicas=1, **spec):
        cluster = self.cluster(name).create(replicas, backup=self.backup, **spec).wait_running(PATIENCE)
        cluster.wait_voters(replicas)
        until("the operator's logins", lambda: api.at(cluster.status(), "workload", "loginKeysHash"), PATIENCE)
        cluster.enable_store()
        return cluster

    def plugin(self, cluster, command, *words, code=0):
        done = plugin.run(command, cluster.name, "-n", cluster.namespace, *words)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split())

    def write(self, cluster, value):
        until("a write", lambda: cluster.leader() and cluster.write(cluster.leader_endpoint(), "kept", value), PATIENCE)

    def wait_value(self, cluster, value):
        def values():
            return {cluster.read(server, "kept") for server in cluster.servers().values()}

        until(f"every server of {cluster} to have {value}", lambda: values() == {value}, PATIENCE,
              last=lambda: f"{values()}; {cluster.describe()}")

    def back_up(self, cluster):
        count = backing_up.wait_good(cluster, 0, PATIENCE).get("successfulBackups", 0) if backing_up.status(cluster) else 0
        backing_up.ask(cluster, f"number-{count}")
        return backing_up.wait_good(cluster, count + 1, PATIENCE)["lastBackupName"]

    def take_kit(self, cluster, *words):
        kit = self.files / f"kit-{len(list(self.files.iterdir()))}.yaml"
        self.plugin(cluster, "recovery-kit", "-o", str(kit), *words)
        return kit

    def apply(self, kit):
        subprocess.run(["kubectl", "apply", "--server-side", "--validate=false", "-f", kit], check=True)

    def lose(self, cluster):
        self.delete_with_volumes(cluster)
        recovering.lose_keys(cluster)

    def delete_with_volumes(self, cluster):
        cluster.change(deletionPolicy="DeleteAll")
        cluster.delete()
        cluster.wait_gone(PATIENCE)
        until("its pods and volumes to be gone", lambda: not cluster.pods() and not cluster.claims(), PATIENCE)

    def wait_stopped(self, cluster):
        """The message of a restore that waits for a person. The cluster must not come up instead."""

        def message():
            self.assertFalse(cluster.status().get("initialized"), "it came back with older data")
            found = cluster.condition("Degraded") or {}
            return found.get("reason") == "RestoreFromFailed" and found["message"]

        return until("the restore to stop", message, PATIENCE, last=cluster.describe)


class TwoSites(BucketStory):
    def pair(self, replicas=1, **spec):
        self.east = self.start("east", replicas)
        other = f"{self.namespace}-west"
        installation.ensure_namespace(other)
        self.store.credentials(other)
        self.west = two_sites.add_standby(self.east, self.cluster("west", other), replicas=1, backup=self.backup)
        two_sites.wait_role(self.east, "Leading")
        self.write(self.east, "in the snapshot")
        self.back_up(self.east)
        self.promote = f"kubectl baokeeper recover west -n {other}"
        if spec:
            self.east.change(**spec)

    def check_standby_waits(self):
        """The primary leads with older data."""
        self.wait_value(self.east, "in the snapshot")

        def waits():
            self.assertEqual(list(self.west.claims()), ["data-west-0"], "the standby gave its data up")
            return two_sites.role(self.west).get("waitingReason") == "SitesDiverged"

        until("the standby to ask", waits, PATIENCE, last=self.west.describe)
        stays("the standby keeps its data", waits, 15)
        self.assertIn(self.promote, self.west.wait_condition("Ready", "SitesDiverged", "False")["message"])
        self.assertIn("Backups and restores go to the primary", self.plugin(self.west, "backup", code=1))
        self.assertIn("but does not follow it", self.plugin(self.west, "status"))

    def test_primary_comes_back_from_its_bucket(self):
        self.pair(restoreFrom={"cluster": "east"})
        self.write(self.east, "newest")
        self.wait_value(self.west, "newest")
        recovering.lose_volumes(self.east, "east-0")
        message = self.east.wait_condition("Degraded", "DataLost", "True", PATIENCE)["message"]
        self.east.annotate("openbao.org/acknowledge-data-loss", message.rpartition("=")[2])
        self.check_standby_waits()
        self.assertLess(message.index(self.promote), message.index("restore a snapshot"))

        self.plugin(self.west, "recover", "--nonce", recovering.survey(self.west)["nonce"])
        two_sites.wait_role(self.east, "SitesDiverged")
        self.plugin(self.east, "rejoin", "--yes")
        for site in (self.west, self.east):
            self.wait_value(site, "newest")

    def test_primary_comes_back_from_its_kit(self):
        self.pair()
        kit = self.take_kit(self.east)
        self.write(self.east, "newest")
        self.wait_value(self.west, "newest")
        self.lose(self.east)
        self.apply(kit)
        self.east.wait_running(PATIENCE)
        self.check_standby_waits()
        self.assertTrue(any(self.promote in str(event) for event in self.east.events()))
        self.plugin(self.west, "recover", "--nonce", recovering.survey(self.west)["nonce"])
        self.wait_value(self.west, "newest")

    def test_primary_goes_on_from_a_survivor_that_was_behind(self):
        self.pair(3)
        self.east.wait_following()
        leader = self.east.leader()
        survivor, other = sorted(set(self.east.servers()) - {leader})
        hanging = api.get("Pod", self.namespace, survivor)
        os.kill(node.server_process(hanging), signal.SIGSTOP)
        self.assertTrue(self.east.write(self.east.servers()[leader], "kept", "newest"))
        self.wait_value(self.west, "newest")
        recovering.lose_volumes(self.east, leader, other)
        self.east.kill_pod(hanging)
        message = self.east.wait_condition("Degraded", "QuorumLost", "True", PATIENCE)["message"]
        nonce = recovering.survey(self.east)["nonce"]
        shown = self.plugin(self.east, "recover", "--nonce", nonce)
        self.check_standby_waits()
        self.assertLess(message.index(self.promote), message.index("recover east"))
        self.assertIn(self.promote, shown)

        self.plugin(self.west, "rejoin", "--yes")
        self.wait_value(self.west, "in the snapshot")
        self.assertIn("data-west-0", self.west.claims())

    def test_kit_of_the_first_site_after_a_switch_over(self):
        self.pair()
        first = backing_up.status(self.east)["lastBackupName"]
        self.plugin(self.west, "switch-over")
        backing_up.wait_good(self.west, 1, PATIENCE)
        self.write(self.west, "newest")
        newest = self.back_up(self.west)
        kit = self.take_kit(self.east)
        listed = [one["key"] for one in json.loads(self.plugin(self.west, "backups", "-o", "json"))]
        for site in (self.east, self.west):
            self.lose(site)

        self.apply(kit)
        self.east.wait_running(PATIENCE)
        self.assertEqual(self.east.read(self.east.leader_endpoint(), "kept"), "newest")
        self.assertEqual((listed[0], listed[-1]), (newest, first))
        self.assertIn(self.promote, kit.read_text())
        self.assertEqual(self.store.manifest(newest)["peer"], f"{self.namespace}/east")

    def test_restore_to_a_time_before_the_switch_over(self):
        self.pair()
        taken = self.store.manifest(backing_up.status(self.east)["lastBackupName"])["takenAt"]
        self.write(self.east, "a mistake")
        self.plugin(self.west, "switch-over")
        backing_up.wait_good(self.west, 1, PATIENCE)
        self.plugin(self.west, "restore", "--at", taken, "--yes", "--wait")
        self.wait_value(self.west, "in the snapshot")


class OneSite(BucketStory):
    def test_manifest_that_stayed_in_git(self):
        old = self.start("old")
        self.write(old, "of the old cluster")
        self.back_up(old)
        kit = self.take_kit(old, "--name", "new")
        self.lose(old)
        new = self.cluster("new")
        self.apply(kit)
        new.wait_running(PATIENCE)
        backing_up.wait_good(new, 1, PATIENCE)
        self.write(new, "newest")
        newest = self.back_up(new)
        findings = " ".join(plugin.run("doctor", "new", "-n", self.namespace).stdout.split())
        self.lose(new)

        self.apply(kit)
        message = self.wait_stopped(new)
        self.assertIn(f"spec.restoreFrom.ignoreNewer to {newest}", message)
        self.assertIn("set spec.restoreFrom to {cluster: new}", findings)
        self.assertIn("--own lists them", self.plugin(new, "backups"))
        self.assertIn(newest, self.plugin(new, "backups", "--own"))
        new.change(restoreFrom={"cluster": "new"})
        new.wait_running(PATIENCE)
        self.assertEqual(new.read(new.leader_endpoint(), "kept"), "newest")

    def test_kit_from_before_another_prefix(self):
        vault = self.start("vault")
        vault.wait_condition("RecoveryKitReady", "RecoveryKitMissing", "False")
        self.write(vault, "old")
        first = self.back_up(vault)
        old_kit = self.take_kit(vault)
        vault.wait_condition("RecoveryKitReady", "RecoveryKitCurrent", "True")
        vault.change(backup={"target": {"pathPrefix": "elsewhere"}})
        self.assertIn("spec.backup.target", vault.wait_condition("RecoveryKitReady", "RecoveryKitOutdated", "False")["message"])
        # The new store gets a backup first.
        until("status to ask for a kit", lambda: "next: take a recovery kit" in self.plugin(vault, "status"), PATIENCE, 1)
        self.write(vault, "newest")
        self.back_up(vault)
        new_kit = self.take_kit(vault)
        vault.wait_condition("RecoveryKitReady", "RecoveryKitCurrent", "True")
        self.lose(vault)

        self.apply(old_kit)
        vault.wait_running(PATIENCE)
        self.assertIn(first, vault.wait_condition("RecoveryKitReady", "RecoveryKitUsed", "False")["message"])
        self.delete_with_volumes(vault)
        self.assertTrue(vault.secret("-unseal-key"), "the key of the backups went with the volumes")
        self.apply(new_kit)
        vault.wait_running(PATIENCE)
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "newest")

    def rotate(self, cluster, name):
        cluster.change(unseal={"static": {"currentKeyID": name}})
        wait_key(cluster, name)
        cluster.wait_running(PATIENCE)

    def test_restore_test_after_two_rotations(self):
        vault = self.start("vault")
        first_key = vault.status()["workload"]["sealKeyID"]
        self.write(vault, "of the first key")
        first = self.back_up(vault)
        for name in ("second", "third"):
            self.rotate(vault, name)
        vault.change(backup={"restoreTest": {**drilling.spec(self.namespace), "everySuccessfulBackups": 1}})
        last = drilling.wait_over(vault)["last"]
        self.assertEqual((last["outcome"], last["key"]), ("Passed", first), last)
        self.assertEqual(self.store.manifest(first)["sealKeyID"], first_key)

        vault.change(backup={"restoreTest": None})
        newest = self.back_up(vault)
        refused = self.plugin(vault, "restore", "--key", first, "--yes", "--wait", code=1)
        self.assertIn(f"Name a Secret with key {first_key}", refused)
        self.assertIn(newest, refused)
        earlier = vault.secret("-unseal-key-copy")["data"][f"earlier-key-id.{first_key}"]
        self.assertIn(earlier, self.take_kit(vault).read_text())
        self.assertNotIn(earlier, refused)

    def test_kit_from_before_a_rotation(self):
        vault = self.start("vault")
        self.write(vault, "of the first key")
        first = self.back_up(vault)
        kit = self.take_kit(vault)
        self.rotate(vault, "second")
        self.write(vault, "of the second key")
        self.back_up(vault)
        self.lose(vault)

        self.apply(kit)
        message = self.wait_stopped(vault)
        self.assertIn("needs the seal key second", message)
        self.assertIn(f'EditSpec spec.restoreFrom.snapshot "{first}"', vault.ways_out("RestoreFromFailed"))
        self.assertRegex(self.plugin(vault, "backups"), rf"second {re.escape(self.namespace)}/vault/")
        vault.change(restoreFrom={"snapshot": first})
        vault.wait_running(PATIENCE)
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "of the first key")


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main(only=next((word for word in sys.argv[1:] if word != "--inside"), ""), store=True)
