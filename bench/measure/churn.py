"""churn: the operator's memory while clusters with simulated servers come, change and go for an hour."""

import collections
import os
import random
import shutil
import statistics
import tempfile
import time
from pathlib import Path

from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION, manifest
from dev.stage.services import sandbox

from . import scale
from .crowd import Operator

MINUTES = int(os.environ.get("CHURN_MINUTES", "60"))
CLUSTERS = 40
TURN_SECONDS = 3  # so a cluster lives for two minutes
SEED = 1
# Taken in turn, so that every minute has the same work. With a random choice, the two minutes that are compared differ in their load.
CHANGES = (
    {"version": NEWER_VERSION},
    {"configuration": {"logLevel": "warn"}},
    {"replicas": 5},
    {"service": {"type": "ClusterIP"}},
    {"paused": True},
)


def measure(table):
    operator_at, server_at = scale.programs()
    directory = Path(tempfile.mkdtemp(prefix="baokeeper-churn-"))
    by_minute, living, chance = collections.defaultdict(list), collections.deque(), random.Random(SEED)
    resident = collections.defaultdict(list)
    turns, ran = MINUTES * 60 // TURN_SECONDS, 0
    with (
        sandbox.api_server(directory, server_at) as kubeconfig,
        Operator(directory, kubeconfig, operator_at) as operator,
    ):
        for turn in range(turns):
            living.append(f"c{turn}")  # never the same name: what is kept by name must go, too
            api.create(manifest(sandbox.NAMESPACE, living[-1], deletionPolicy="DeleteAll"))
            if len(living) > CLUSTERS:
                ran += remove(living.popleft())
                change = {"spec": CHANGES[turn % len(CHANGES)]}
                api.merge("OpenBaoCluster", sandbox.NAMESPACE, living[CLUSTERS * 3 // 4], change)
                api.delete("Service", sandbox.NAMESPACE, f"{chance.choice(living)}-active", missing_ok=True)
            time.sleep(max(0.0, operator.started + (turn + 1) * TURN_SECONDS - time.monotonic()))
            if turn % 10 == 0:
                operator.scrape()
            minute = turn * TURN_SECONDS // 60 + 1
            by_minute[minute].append(operator.mib("RssAnon"))
            resident[minute].append(operator.mib("VmRSS"))
            if (turn + 1) * TURN_SECONDS % 300 == 0:
                print(f"  minute {minute}: {statistics.median(by_minute[minute]):.2f} MiB", flush=True)
    medians = {minute: statistics.median(values) for minute, values in by_minute.items()}
    table.add(f"churn: clusters that came, ran and went in {MINUTES} minutes", ran, "", note=f"of {turns - CLUSTERS}")
    table.add("... the operator's own memory in minute five", medians[5], "MiB")
    table.add("... in the last minute, times that", medians[MINUTES] / medians[5], "", 1.1)
    first, last = (statistics.median(resident[minute]) for minute in (5, MINUTES))
    table.add("... all its resident memory, with the program's code, in minute five", first, "MiB")
    table.add("... that in the last minute, times minute five", last / first, "", 1.1)
    table.detail(mib_by_minute=medians)
    shutil.rmtree(directory)


def remove(name):
    """Whether it had been initialized."""
    found = api.get("OpenBaoCluster", sandbox.NAMESPACE, name)
    api.delete("OpenBaoCluster", sandbox.NAMESPACE, name)
    return api.at(found, "status", "initialized", default=False)
