"""The base of stories about tools that deliver a manifest and wait for it: kubectl, Helm, Flux and Argo CD.

All of them have to tell the same truth. When a tool reports success, the servers already run what it delivered.
"""

import json
import re
import tempfile
from pathlib import Path

import yaml

from dev import ROOT
from dev.stage import installation, network
from dev.stage.cases import story
from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, is_ready, manifest
from dev.stage.services import gitops
from dev.stage.services.git_server import GitServer

CHART = "apiVersion: v2\nname: platform\nversion: 1.0.0\n"


class DeliveryStory(story.Story):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster()
        kept = tempfile.TemporaryDirectory()
        self.addCleanup(kept.cleanup)
        self.directory = Path(kept.name)
        self.git = GitServer(self.directory)
        self.addCleanup(self.git.close)

    def start(self, tool):
        started = tool(self.directory)
        self.addCleanup(started.close)
        started.start()
        return started

    def manifest(self, **spec):
        made = manifest(self.namespace, self.vault.name, **spec)
        return json.dumps({"apiVersion": f"{api.GROUP}/v1alpha1", **made})

    def from_the_manual(self, heading):
        """The first block of YAML below that heading of docs/install.md, for this repository and this image."""
        page = (ROOT / "docs/install.md").read_text()
        block = re.search(r"```yaml\n(.*?)```", page[page.index(f"\n## {heading}\n") :], re.DOTALL)
        assert block
        repository, _, tag = installation.image().rpartition(":")
        text = block[1].replace("GIT", self.git.url).replace("newTag: 0.1.0", f"newTag: {tag}")
        text = text.replace("repository: REGISTRY", f"tag: {tag}, repository: REGISTRY")
        text = text.replace("watchNamespaces: [vault]", f"watchNamespaces: [{self.namespace}]")
        for part in ("helm", "config"):
            self.git.copy(ROOT / part, part)
        self.git.commit(tag="v0.1.0")
        return list(yaml.safe_load_all(text.replace("REGISTRY/baokeeper", repository)))

    def without_the_operator(self):
        """For a story in which the tool installs it. Call it before the tool starts."""
        self.addCleanup(installation.install)
        installation.uninstall()

    def assert_all_run(self, version):
        """At once: there is no waiting here."""
        pods = self.vault.pods()
        self.assertEqual([is_ready(pod) for pod in pods], [True] * 3, self.vault.describe())
        runs = [server.call("GET", "sys/seal-status")[1]["version"] for server in self.vault.servers().values()]
        self.assertEqual(runs, [version] * 3)

    def assert_tells_the_truth(self, deliver):
        """`deliver(text)` hands a manifest to the tool and waits for its verdict: (it went well, its words)."""

        def succeeds(**spec):
            well, words = deliver(self.manifest(**spec))
            self.assertTrue(well, words)
            self.assert_all_run(spec["version"])

        succeeds(version=VERSION)
        before = {pod["metadata"]["uid"] for pod in self.vault.pods()}
        settings = {"logLevel": "debug"}
        succeeds(version=VERSION, configuration=settings)
        self.assertFalse(before & {pod["metadata"]["uid"] for pod in self.vault.pods()}, "a server has the old settings")
        succeeds(version=NEWER_VERSION, configuration=settings)

        servers = self.vault.identities()
        well, words = deliver(self.manifest(version=VERSION, configuration=settings))
        print(f"  about a downgrade it says: {words}", flush=True)
        self.assertFalse(well, words)
        self.assertEqual(self.vault.condition("Stalled")["status"], "True")
        succeeds(version=NEWER_VERSION, configuration=settings)
        self.assertEqual(self.vault.identities(), servers, "a server restarted")


def main(part):
    """Builds the tool first: inside the cluster's network there is no module proxy."""
    if not network.inside() and (why := gitops.build(part)):
        print(f"SKIPPED: {why}")
        raise SystemExit(story.SKIPPED)
    story.main()
