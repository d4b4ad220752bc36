"""A cluster moves from openbao.org to kubebao.org under a writer: no server restarts, and it is looked after there."""

import os
import subprocess
import time

import yaml

from dev.stage.clients import api
from dev.stage.clients.cluster import identity, is_ready
from dev.stage.clients.writer import Writer
from dev.stage.services import sandbox
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main, world

THERE = "kubebao.org"


class Group(LiveStory):
    def identities(self):
        return {pod["metadata"]["name"]: identity(pod) for pod in self.vault.pods()}

    def bring_definitions(self):
        command = [sandbox.PROGRAMS / "baokeeper", "crds", "print", f"--api-group={THERE}"]
        printed = subprocess.run(command, capture_output=True, check=True).stdout
        for definition in yaml.load_all(printed, yaml.CSafeLoader):
            api.must("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)

    def make_anew(self):
        """As `kubectl baokeeper convert` prints it. Gives the path of the old object."""
        old = self.vault.object()
        where = api.path("OpenBaoCluster", self.vault.namespace, self.vault.name)
        _version, plural, namespaced = api.KINDS["OpenBaoCluster"]
        api.KINDS["OpenBaoCluster"] = (f"{THERE}/v1alpha1", plural, namespaced)
        metadata = {
            "name": self.vault.name,
            "namespace": self.vault.namespace,
            "annotations": {"migration.kubebao.org/source-uid": old["metadata"]["uid"]},
        }
        api.create({"kind": "OpenBaoCluster", "metadata": metadata, "spec": old["spec"]})
        return where

    def test_a_cluster_moves_and_no_server_restarts(self):
        vault = self.vault.create(3).wait_running()
        vault.wait_voters(3)
        vault.wait_following()
        before = self.identities()
        with Writer(vault) as writer:
            began = time.monotonic()
            with world.without_operator():
                self.bring_definitions()
                former = self.make_anew()
                os.environ["OPENBAO_API_GROUP"] = THERE
            vault.wait_running()
            api.must("PATCH", former, {"metadata": {"finalizers": None}}, api.MERGE_PATCH)
            api.must("DELETE", former, {"propagationPolicy": "Background"})
            until("the old object to be gone", lambda: api.call("GET", former)[0] == 404, 30)
            # It is looked after: what somebody takes away comes back.
            budget = ("PodDisruptionBudget", vault.namespace, f"{vault.name}-pdb")
            api.delete(*budget)
            until("the budget to be back", lambda: api.get(*budget), 30)
            gap, failed = writer.gap_since(began)
        print(f"longest time without a write: {gap:.2f} s", flush=True)
        self.assertEqual(failed, 0)
        self.assertEqual(self.identities(), before)
        self.assertTrue(all(is_ready(pod) for pod in vault.pods()))
        self.assertEqual(writer.lost(), [])


if __name__ == "__main__":
    main()
