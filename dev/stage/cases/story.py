"""The base of every end-to-end story: a namespace of its own, evidence, and a clean end.

A story file is a program: it enters the cluster's network, runs its tests and ends with 0, 1, or 77
when this machine cannot play it. The stage has to be up (dev/e2e, or ctest's fixture).
"""

import contextlib
import inspect
import os
import pathlib
import sys
import traceback
import unittest
import uuid

from dev import ROOT
from dev.stage import CLUSTER_DIR, installation, machine, network, results
from dev.stage.clients import api, secrecy
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until
from dev.stage.witness.story import Witnessed, require_witness

RESULTS = ROOT / "build" / "e2e-results.json"
EVIDENCE = ROOT / "build" / "test-logs" / "e2e"
SKIPPED = 77


class Story(Witnessed):
    maxDiff = None

    def setUp(self):
        self.story = pathlib.Path(inspect.getfile(type(self))).stem.removesuffix("_test")
        self.namespace = f"e2e-{self.story.replace('_', '-')[:30]}-{uuid.uuid4().hex[:5]}"
        installation.ensure_namespace(self.namespace)
        installation.deny_all(self.namespace)
        self.secrets = secrecy.Watcher(self.namespace)
        self.clusters = []
        self.addCleanup(self._end)  # also when a story's own setUp fails, unlike tearDown

    def cluster(self, name="vault", namespace=None):
        """A cluster to be created by the story; it is deleted at the end."""
        made = Cluster(namespace or self.namespace, name)
        self.clusters.append(made)
        return made

    def record(self, **values):
        """Prints numbers and keeps them."""
        for name, value in values.items():
            shown = f"{value:.2f}" if isinstance(value, float) else value
            print(f"  {self.story}: {name.replace('_', ' ')} = {shown}", flush=True)
        results.add(RESULTS, self.story, values)

    def _end(self):
        failed = self._has_failed()
        try:
            if not failed:
                self.secrets.check()
        finally:
            if failed or sys.exc_info()[0]:
                self._keep_evidence()
            if not (failed and os.environ.get("E2E_KEEP")):
                self._clean_up()

    def _has_failed(self):
        result = self._outcome.result  # type: ignore[attr-defined]  # of unittest
        tests = [test for test, _words in result.failures + result.errors]
        return any(self in (test, getattr(test, "test_case", None)) for test in tests)

    def _keep_evidence(self):
        EVIDENCE.mkdir(parents=True, exist_ok=True)
        path = EVIDENCE / f"{self.story}.{self._testMethodName}.txt"
        with open(path, "w", encoding="utf-8") as file:
            for cluster in self.clusters:
                file.write(f"{cluster.describe()}\n{api.dump(cluster.status())}\n")
            for pod in api.items("Pod", self.namespace):
                name = pod["metadata"]["name"]
                file.write(f"--- pod {name}\n{api.dump(pod['status'])}\n")
                for previous in (True, False):
                    file.write(api.pod_log(self.namespace, name, "openbao", previous)[-6000:])
            for claim in api.items("PersistentVolumeClaim", self.namespace):
                name, spec = claim["metadata"]["name"], api.dump(claim["spec"])
                file.write(f"--- claim {name}\n{spec}\n{api.dump(claim['status'])}\n")
            for event in api.items("Event", self.namespace):
                file.write(f"{event.get('reason')}: {event.get('note')}\n")
            file.write(f"--- operator\n{installation.log()[-20000:]}\n")
            with contextlib.suppress(OSError):
                words = (CLUSTER_DIR / "log/provisioner.log").read_text(errors="replace")
                file.write(f"--- provisioner of volumes\n{words[-5000:]}\n")
        print(f"  evidence: {path.relative_to(ROOT)}", flush=True)

    def _clean_up(self):
        for cluster in self.clusters:
            if cluster.object():
                with contextlib.suppress(api.Refused):  # a manifest that no change can mend
                    cluster.change(deletionPolicy="DeleteAll")
                cluster.delete()
        for cluster in self.clusters:
            until(f"{cluster} to be gone", lambda c=cluster: not c.object(), 120)
        api.delete("Namespace", None, self.namespace, missing_ok=True)


def prepare():
    """Ends the program unless stories can be played. It may start the program again, in the cluster's network."""
    require_witness(sys.modules["__main__"])
    lacking = machine.lacks()
    if lacking:
        print(f"SKIPPED: this machine lacks {'; '.join(lacking)}")
        raise SystemExit(SKIPPED)
    if not (CLUSTER_DIR / "ready").exists():
        raise SystemExit("the stage is not up: run dev/e2e, which brings it up")
    network.enter()
    if not installation.is_installed():
        installation.install()


def main():
    prepare()
    try:
        program = unittest.main(exit=False, verbosity=2, warnings="ignore")
    except Exception:  # a broken story file is a failure with its trace, not a skip
        traceback.print_exc()
        raise SystemExit(1) from None
    ran, ok = program.result.testsRun, program.result.wasSuccessful()
    raise SystemExit(0 if ok and ran > 0 else 1)
