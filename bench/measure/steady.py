"""steady: API requests of clusters that nobody touches, ready and not."""

import time

from dev.stage import installation
from dev.stage.clients import api, audit
from dev.stage.clients.changes import Changes
from dev.stage.clients.cluster import Cluster
from dev.stage.waiting import until

NAMESPACE = "bench-steady"
READY, NOT_READY = 3, 5
SETTLE_SECONDS, WATCHED_MINUTES = 60, 5
MISSING_IMAGE = "docker.io/openbao/openbao:no-such-tag"


def watch(minutes):
    """Requests and no-op writes of the next minutes."""
    since = audit.mark()
    with Changes(NAMESPACE) as changes:
        time.sleep(minutes * 60)
        # All of the operator's account, tokens in its own namespace included: nothing else is there
        # to cause any. Lease renewals are left out by audit.requests.
        return audit.requests(since), sum(changes.no_ops().values())


def report(table, name, clusters, found, no_ops):
    # Watches are renewed about once an hour, however many clusters there are, so five minutes see all of that or none.
    renewals = sum(request.verb in ("list", "watch") and request.namespace != NAMESPACE for request in found)
    per_minute = (len(found) - renewals) / clusters / WATCHED_MINUTES
    words = f"{len(found) - renewals} requests, {clusters} clusters, {WATCHED_MINUTES} min; {renewals} more renewed watches"
    table.add(f"requests per cluster and minute, {name}", per_minute, "", 1, words)
    table.add(f"writes that changed nothing, {name}", no_ops, "", 0)
    table.detail(**{name: audit.table(found)})


def remove(clusters):
    for cluster in clusters:
        cluster.delete()
    for cluster in clusters:
        cluster.wait_gone()
    until("pods to be gone", lambda: not api.items("Pod", NAMESPACE))


def measure(table):
    installation.ensure_namespace(NAMESPACE)
    ready = [Cluster(NAMESPACE, f"ready-{number}") for number in range(READY)]
    for cluster in ready:
        cluster.create(1, deletionPolicy="DeleteAll")
    for cluster in ready:
        cluster.wait_running()
    time.sleep(SETTLE_SECONDS)
    report(table, "ready", READY, *watch(WATCHED_MINUTES))
    remove(ready)
    stuck = [Cluster(NAMESPACE, f"stuck-{number}") for number in range(NOT_READY)]
    for cluster in stuck:
        cluster.create(1, deletionPolicy="DeleteAll", image=MISSING_IMAGE)
    for cluster in stuck:
        until(f"the pod of {cluster}", cluster.pods)
    time.sleep(SETTLE_SECONDS)
    report(table, "not ready", NOT_READY, *watch(WATCHED_MINUTES))
    remove(stuck)
    api.delete("Namespace", None, NAMESPACE)
