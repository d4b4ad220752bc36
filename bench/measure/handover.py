"""handover: two operators; the one that leads ends, cleanly or killed, until the other has worked."""

import statistics
import time

from dev.stage import installation, node
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until

NAMESPACE = "bench-handover"
CLEAN_RUNS, KILLED_RUNS = 5, 3
# The kubelet ends a pod late, by up to a second, whose state it has looked at within the last one.
KUBELET_RESTS = 3


def once(damage):
    """Seconds until another pod leads, and until a Service deleted meanwhile is back."""
    installation.wait_ready(2)
    time.sleep(KUBELET_RESTS)
    leader = installation.leader_pod()
    name = leader["metadata"]["name"]
    service = api.get("Service", NAMESPACE, "vault-active")["metadata"]["uid"]
    began = time.monotonic()
    damage(leader)
    api.delete("Service", NAMESPACE, "vault-active")

    def other_leads():
        holder = api.at(installation.lease(), "spec", "holderIdentity") or ""
        return holder and not holder.startswith(name)

    def repaired():
        found = api.get("Service", NAMESPACE, "vault-active")
        return found and found["metadata"]["uid"] != service

    until("another operator to lead", other_leads, 60, 0.01)
    led = time.monotonic() - began
    until("the Service to be back", repaired, 60, 0.01)
    return led, time.monotonic() - began


def end_cleanly(pod):
    api.delete("Pod", installation.NAMESPACE, pod["metadata"]["name"])


def kill(pod):
    """Its container, and its pod, so that it does not come back under the same name."""
    node.kill(node.container_process(pod))
    api.delete("Pod", installation.NAMESPACE, pod["metadata"]["name"], grace=0, missing_ok=True)


def measure(table):
    installation.install(replicas=2)
    installation.ensure_namespace(NAMESPACE)
    cluster = Cluster(NAMESPACE, "vault")
    cluster.create(1, deletionPolicy="DeleteAll").wait_running()
    try:
        clean = [once(end_cleanly) for _ in range(CLEAN_RUNS)]
        killed = [once(kill) for _ in range(KILLED_RUNS)]
    finally:
        cluster.delete()
        cluster.wait_gone()
        api.delete("Namespace", None, NAMESPACE)
        installation.install()
    for name, runs, at_most in (("clean", clean, 1), ("killed", killed, 15)):
        led, worked = zip(*runs)
        words = f"median of {len(runs)}, worst {max(led):.2f} s"
        table.add(f"operator's leader change, {name}", statistics.median(led), "s", at_most, words)
        table.add("... until it has repaired something", statistics.median(worked), "s")
