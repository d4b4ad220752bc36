"""The CRDs are committed once, and the tools that cannot follow a link or record a large object still get them all.

install_crds_test.py installs them on a real API server.
"""

import base64
import gzip
import json
import unittest

import yaml

from dev import ROOT
from dev.releasing.manifests import kustomized_files

CHART = ROOT / "helm/baokeeper-crds"
NAMES = sorted(path.name for path in (ROOT / "config/schema").glob("openbao*.yaml"))
LARGEST_SECRET = 1024 * 1024


class Crds(unittest.TestCase):
    def test_the_chart_has_the_only_copy(self):
        self.assertEqual(sorted(path.name for path in CHART.glob("crds/*.yaml")), NAMES)
        for name in NAMES:
            self.assertEqual((ROOT / "config/crd" / name).resolve(), CHART / "crds" / name)

    def test_no_chart_has_a_link_which_flux_would_drop(self):
        self.assertEqual([path for path in (ROOT / "helm").rglob("*") if path.is_symlink()], [])

    def test_kustomize_reaches_them_without_a_link(self):
        """If Flux found no CRD in a folder that had them before, it would prune them, and every cluster with them."""
        for folder in ("config", "config/crd"):
            found = [file.name for file in kustomized_files(ROOT / folder) if file.parent == CHART / "crds"]
            self.assertEqual(found, NAMES, folder)
        for listing in (ROOT / "config/kustomization.yaml", ROOT / "config/crd/Kustomization"):
            for resource in yaml.safe_load(listing.read_text())["resources"]:
                self.assertFalse((listing.parent / resource).is_symlink(), resource)

    def test_argo_cd_applies_them_server_side_and_never_deletes_them(self):
        for name in NAMES:
            annotations = yaml.load((CHART / "crds" / name).read_text(), yaml.CSafeLoader)["metadata"]["annotations"]
            options = annotations["argocd.argoproj.io/sync-options"].split(",")
            self.assertEqual(sorted(options), ["Delete=false", "Prune=false", "ServerSideApply=true"], name)

    def test_the_chart_takes_at_most_half_of_the_secret_of_a_release(self):
        """Helm stores the chart's files as base64 in JSON, compresses that, and encodes it once more."""
        files = [base64.b64encode(path.read_bytes()).decode() for path in CHART.rglob("*") if path.is_file()]
        self.assertLess(len(base64.b64encode(gzip.compress(json.dumps(files).encode()))), LARGEST_SECRET / 2)


if __name__ == "__main__":
    unittest.main()
