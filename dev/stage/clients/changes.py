"""Tells writes that changed an object from writes that changed nothing.

The audit log says which writes were sent; a write that changes nothing leaves the object's version
alone. So the versions that the operator made are counted from watches, and what is missing are
no-op writes. A version is the operator's unless another manager's entry in managedFields changed.
"""

import collections
import threading

from dev.stage.clients import api, audit
from dev.stage.clients.watching import Watch

WATCHED = (
    "OpenBaoCluster",
    "StatefulSet",
    "Service",
    "ConfigMap",
    "Secret",
    "ServiceAccount",
    "Role",
    "RoleBinding",
    "NetworkPolicy",
    "PodDisruptionBudget",
    "Pod",
    "PersistentVolumeClaim",
    "Event",
)


def _version(found):
    return found["metadata"]["resourceVersion"]


def _entries(found, ours):
    return {
        (entry.get("manager"), entry.get("subresource"), entry.get("operation")): entry
        for entry in found["metadata"].get("managedFields", [])
        if entry.get("manager", "").startswith("baokeeper") == ours
    }


def _is_operators(before, found):
    """Whether this version is the operator's; in doubt yes, so that no write is blamed wrongly."""
    if before is None:
        return bool(_entries(found, True))
    by_others = _entries(before, False) != _entries(found, False)
    deleted_by_person = "deletionTimestamp" in found["metadata"] and not api.at(
        before, "metadata", "deletionTimestamp"
    )
    # Taking away a field of theirs changes their entry, too.
    by_us = _entries(before, True) != _entries(found, True)
    return bool(_entries(found, True)) and (by_us or not by_others) and not deleted_by_person


class Changes:
    """Follows a namespace from construction on."""

    def __init__(self, namespace):
        self._namespace = namespace
        self._since = audit.mark()
        self._lock = threading.Lock()
        self._before, self.made = {}, collections.Counter()
        for kind in WATCHED:
            for found in api.items(kind, namespace):
                self._before[self._key(kind, found)] = found
        self._watches = [
            Watch(kind, namespace, lambda t, o, _at, kind=kind: self._seen(kind, t, o))
            for kind in WATCHED
        ]

    @staticmethod
    def _key(kind, found):
        return api.KINDS[kind][1], found["metadata"]["name"]

    def _seen(self, kind, change, found):
        key = self._key(kind, found)
        with self._lock:
            before = self._before.get(key)
            if change == "DELETED":
                self._before.pop(key, None)
                self.made[key] += 1  # perhaps by the operator taking its finalizer off
            elif before is None or _version(before) != _version(found):
                self._before[key] = found
                self.made[key] += _is_operators(before, found)

    def no_ops(self):
        """(resource, name) -> how many of the operator's writes changed nothing."""
        for watch in self._watches:
            if watch.broken:
                raise AssertionError(f"the watch on {watch.kind} broke: {watch.broken}")
        sent = collections.Counter()
        for request in audit.writes(audit.requests(self._since)):
            if request.namespace == self._namespace and request.verb != "delete":
                sent[request.resource, request.name] += 1
        with self._lock:
            return {
                key: count - self.made[key] for key, count in sent.items() if count > self.made[key]
            }

    def __enter__(self):
        return self

    def __exit__(self, *error):
        for watch in self._watches:
            watch.__exit__(*error)
