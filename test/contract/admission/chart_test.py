"""Which policies a release has: real Helm installs it and upgrades it."""

import os
import subprocess
import unittest

from test.contract.admission import world
from test.contract.admission.world import BINDINGS, manifests

RELEASE, NAMESPACE = "second", "ops"


class Release(unittest.TestCase):
    def setUp(self):
        self.program = manifests.tool("helm")
        self.environment = {**os.environ, "KUBECONFIG": str(world.running.file("kubeconfig"))}
        self.addCleanup(self.helm, "uninstall", RELEASE, "--no-hooks")

    def helm(self, *arguments):
        command = [self.program, *arguments, "--namespace", NAMESPACE]
        done = subprocess.run(command, capture_output=True, text=True, check=False, env=self.environment)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def actions(self, mode=None):
        """Of the release's bindings, after an installation or upgrade with this mode; and Helm's notes."""
        values = ["--set", f"admissionPolicies.mode={mode}"] if mode else []
        values += ["--set", f"serviceAccount.name={RELEASE},watchNamespaces=all", "--reset-values", "--create-namespace", "--no-hooks"]
        notes = self.helm("upgrade", "--install", RELEASE, manifests.CHART, *values)
        items = world.running.must("GET", f"{BINDINGS}?labelSelector=app.kubernetes.io/instance={RELEASE}")["items"]
        return [item["spec"]["validationActions"] for item in items], " ".join(notes.split())

    def test_volumes_and_keys_are_guarded_unless_a_mode_says_otherwise(self):
        warn = ["Warn", "Audit"]
        usual = [["Deny"], warn, warn, ["Deny"], warn]
        found, notes = self.actions()
        self.assertEqual(found, usual)
        self.assertIn("refuses to delete a cluster's volumes and keys", notes)
        self.assertEqual(self.actions("Off")[0], [])
        self.assertEqual(self.actions()[0], usual, "an upgrade of a release that had none")
        self.assertEqual(self.actions("Deny")[0], [["Deny"]] * 5)
        self.assertEqual(self.actions("Warn")[0], [["Deny"], *[warn] * 4])
