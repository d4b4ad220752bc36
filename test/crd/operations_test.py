"""Edits of running clusters, written from the schema alone (explained.py).

usage: dev/python test/crd/operations_test.py DIRECTORY_WITH_THE_PROGRAMS [unittest arguments]

Each operation sets a field of a running cluster, or two fields at once, to a value that its
description offers, or to any value of its type. The cluster is Ready with it, or a condition says
what is wrong with which field. Then the edit is taken back: the cluster is Ready again, with the
same objects as before. Meanwhile a neighbour notices nothing, and afterwards all is quiet.

OPERATIONS: how many (default 2000). SEED: of the choice, by default BAOKEEPER_FAULT_SEED, so that
dev/test repeats a failure; the test prints it. A failure keeps the logs in build/test-logs/crd-operations/.
"""

import collections
import contextlib
import copy
import os
import pathlib
import queue
import random
import re
import shutil
import sys
import tempfile
import threading
import time
import unittest

from dev import ROOT
from dev.life.operations import FIELDS
from dev.stage.clients import api
from dev.stage.services import sandbox
from dev.stage.waiting import TimedOut, until
from test.crd import explained, fields_test

PROGRAMS = pathlib.Path("build/dev")
KEPT_LOGS = ROOT / "build/test-logs/crd-operations"
CLUSTERS = 12
# No new edit begins while one has waited for so long.
SLOW_SECONDS = 15
# Nobody can take these back: data moved, a volume grew, or they are read once.
FOR_GOOD = (
    "version",
    "image",
    "profile",
    "storage",
    "unseal",
    "tls",
    "selfInit",
    "recoveryKeys",
    "moveFrom",
    "restoreFrom",
    "controllerJWTMode",
)
# They begin something, which has stories of its own.
STARTS = (*FIELDS, "restore", "maintenance", "runtime", "paused", "breakGlassAck")
FOR_AUDIT = re.compile(r"logs(-\d+)?|BAOKEEPER_AUDIT_FILES")
KINDS = ("StatefulSet", "Service", "NetworkPolicy", "Ingress", "PodDisruptionBudget")


def difference(before, after):
    """The merge patch that makes `after` of `before`."""
    patch = {}
    for name in before.keys() | after.keys():
        old, new = before.get(name), after.get(name)
        if isinstance(old, dict) and isinstance(new, dict):
            inner = difference(old, new)
            if inner:
                patch[name] = inner
        elif old != new:
            patch[name] = new
    return patch


def merged(spec, patch):
    result = copy.deepcopy(spec)
    for name, value in patch.items():
        both = isinstance(value, dict) and isinstance(result.get(name), dict)
        result[name] = merged(result[name], value) if both else copy.deepcopy(value)
    return result


def operations(count, chooser):
    """(words, spec): single fields first, then pairs."""
    singles = [
        (f"{path}={value!r}", difference(explained.MINIMAL, spec))
        for path, value, _told, spec in explained.manifests(fields_test.block("OpenBaoCluster.spec"))
        if path.split(".")[0].removesuffix("[]") not in FOR_GOOD + STARTS
    ]
    chooser.shuffle(singles)
    chosen = singles[:count]
    while len(chosen) < count:
        (one, first), (other, second) = chooser.sample(singles, 2)
        chosen.append((f"{one} and {other}", merged(first, second)))
    return chosen


def conditions(cluster):
    listed = api.at(cluster, "status", "conditions", default=[])
    return {condition["type"]: condition for condition in listed}


def without_audit_directories(value):
    """The directory of a removed audit device stays, because older snapshots bring the device back."""
    if isinstance(value, dict):
        return {name: without_audit_directories(inner) for name, inner in value.items()}
    if isinstance(value, list):
        kept = [one for one in value if not (isinstance(one, dict) and FOR_AUDIT.fullmatch(one.get("name", "")))]
        return [without_audit_directories(one) for one in kept]
    return value


class Subject:
    """One running cluster that is edited."""

    def __init__(self, name):
        self.name = name

    def create(self):
        metadata = {"name": self.name, "namespace": sandbox.NAMESPACE}
        api.create({"kind": "OpenBaoCluster", "metadata": metadata, "spec": explained.MINIMAL})

    def get(self):
        return api.get("OpenBaoCluster", sandbox.NAMESPACE, self.name)

    def settled(self):
        """The cluster, once the operator has said what it makes of the last edit."""
        cluster = self.get()
        said = conditions(cluster)
        seen = api.at(cluster, "status", "observedGeneration") == cluster["metadata"]["generation"]
        done = said.get("Ready", {}).get("status") == "True"
        stalled = said.get("Stalled", {}).get("status") == "True"
        return cluster if seen and (done or stalled) else None

    def ready(self):
        cluster = self.settled()
        return cluster and conditions(cluster)["Ready"]["status"] == "True"

    def objects(self):
        """What is wanted of everything that the operator made."""
        found = {}
        for kind in KINDS:
            selector = f"openbao.org/cluster={self.name}"
            for one in api.items(kind, sandbox.NAMESPACE, selector):
                found[kind, one["metadata"]["name"]] = without_audit_directories(one["spec"])
        return found

    def servers(self):
        """Which pods there are, and how often their containers began."""
        pods = api.items("Pod", sandbox.NAMESPACE, f"openbao.org/cluster={self.name}")
        return {
            pod["metadata"]["uid"]: [
                one["restartCount"] for one in api.at(pod, "status", "containerStatuses", default=[])
            ]
            for pod in pods
        }

    def patch(self, spec):
        return api.merge("OpenBaoCluster", sandbox.NAMESPACE, self.name, {"spec": spec})

    def words(self):
        said = conditions(self.get())
        listed = (said.get(name, {}) for name in ("Ready", "Reconciling", "Degraded"))
        return "; ".join(f"{one.get('reason')}: {one.get('message')}" for one in listed)


class Traffic:
    """Lets a slow edit have the operator to itself.

    The clusters keep the operator and the API server busy all the time, so each reconcile queues behind those of all
    other clusters. An edit that needs many in a row, as a shrink does, would otherwise take longer the slower the machine is,
    twelve times over.
    """

    def __init__(self):
        self._since = {}

    @contextlib.contextmanager
    def edit(self, name):
        while any(time.monotonic() - since > SLOW_SECONDS for since in list(self._since.values())):
            time.sleep(0.2)
        self._since[name] = time.monotonic()
        try:
            yield
        finally:
            del self._since[name]


class Campaign:
    def __init__(self, wanted):
        self.traffic = Traffic()
        self.left, self.wrong, self.answers = queue.Queue(), [], collections.Counter()
        for one in wanted:
            self.left.put(one)

    def work(self, subject):
        before = subject.objects()
        while True:
            try:
                words, patch = self.left.get_nowait()
            except queue.Empty:
                break
            try:
                with self.traffic.edit(subject.name):
                    answer = self.perform(subject, patch, before)
                self.answers[answer] += 1
            except (TimedOut, AssertionError) as problem:
                self.answers["WRONG"] += 1
                self.wrong.append(f"{subject.name}, {words}: {problem}")
                subject = Subject(subject.name + "-x")  # the old one is of no use any more
                subject.create()
                until(f"{subject.name} to run", subject.ready, 180, 0.5, subject.words)
                before = subject.objects()
        api.disconnect()

    def perform(self, subject, patch, before):
        try:
            subject.patch(patch)
        except api.Refused as refused:
            if "spec" not in refused.message:
                raise AssertionError(f"refused without a field: {refused.message}") from refused
            return "refused by the API server"
        cluster = until("an answer to the edit", subject.settled, 90, 0.2, subject.words)
        said = conditions(cluster)
        ready = said["Ready"]["status"] == "True"
        if not ready and "spec." not in said["Ready"]["message"]:
            raise AssertionError(f"stalls without a field: {said['Ready']['message']}")
        subject.patch(difference(cluster["spec"], explained.MINIMAL))
        until("the edit to be taken back", subject.ready, 90, 0.2, subject.words)
        until("the same objects", lambda: subject.objects() == before, 30, 0.5,
              lambda: str(difference(before, subject.objects())))
        return "works" if ready else said["Ready"]["reason"]


class Operations(unittest.TestCase):
    maxDiff = None

    def test_every_edit_ends_well(self):
        seed = int(os.environ.get("SEED") or os.environ.get("BAOKEEPER_FAULT_SEED") or time.time_ns() % 1_000_000)
        count = int(os.environ.get("OPERATIONS", "2000"))
        print(f"SEED={seed} OPERATIONS={count}", flush=True)
        began = time.monotonic()
        campaign = Campaign(operations(count, random.Random(seed)))
        neighbour = Subject("neighbour")
        subjects = [Subject(f"edited-{number}") for number in range(min(CLUSTERS, count))]
        with tempfile.TemporaryDirectory(prefix="baokeeper-") as name:
            directory = pathlib.Path(name)
            with sandbox.api_server(directory, PROGRAMS) as kubeconfig:
                with sandbox.operator(directory, kubeconfig, PROGRAMS):
                    for subject in [neighbour, *subjects]:
                        subject.create()
                    for subject in [neighbour, *subjects]:
                        until(f"{subject.name} to run", subject.ready, 180, 0.5, subject.words)
                    untouched = neighbour.objects(), neighbour.servers()
                    workers = [
                        threading.Thread(target=campaign.work, args=(subject,))
                        for subject in subjects
                    ]
                    for worker in workers:
                        worker.start()
                    for worker in workers:
                        worker.join()
                    afterwards = neighbour.objects(), neighbour.servers()
            api.disconnect()
            if campaign.wrong:
                shutil.copytree(directory, KEPT_LOGS, dirs_exist_ok=True)
        for answer, times in campaign.answers.most_common():
            print(f"{times:6} {answer}")
        print(f"{time.monotonic() - began:.0f} s")
        self.assertEqual(campaign.wrong, [])
        self.assertEqual(afterwards, untouched)
        self.assertEqual(sum(campaign.answers.values()), count)


if __name__ == "__main__":
    if len(sys.argv) > 1 and not sys.argv[1].startswith("-"):
        PROGRAMS = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
