"""Takes away what a benchmark left that failed, so that the next one measures an empty cluster."""

import contextlib

from dev.stage import installation
from dev.stage.clients import api
from dev.stage.waiting import until

PREFIX = "bench-"
BARE_SERVERS = "floor"  # the namespace of dev/cluster/floor


def remove():
    for cluster in api.items("OpenBaoCluster"):
        namespace, name = cluster["metadata"]["namespace"], cluster["metadata"]["name"]
        if not namespace.startswith(PREFIX):
            continue
        with contextlib.suppress(api.Refused):
            api.merge("OpenBaoCluster", namespace, name, {"spec": {"deletionPolicy": "DeleteAll"}})
        api.delete("OpenBaoCluster", namespace, name, missing_ok=True)
    for namespace in _namespaces():
        api.delete("Namespace", None, namespace, missing_ok=True)
    until("the failed benchmark's namespaces to be gone", lambda: not _namespaces(), 1800, 1)
    installation.install()


def _namespaces():
    names = [namespace["metadata"]["name"] for namespace in api.items("Namespace")]
    return [name for name in names if name.startswith(PREFIX) or name == BARE_SERVERS]
