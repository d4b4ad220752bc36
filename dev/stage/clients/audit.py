"""Counts the operator's API requests from the API server's audit log."""

import collections
import json
import os
import pathlib

from dev.stage import CLUSTER_DIR

OPERATOR = "system:serviceaccount:openbao-operator-system:openbao-operator-controller"
LOG = CLUSTER_DIR / "log/audit.log"

Request = collections.namedtuple(
    "Request", "verb resource subresource namespace name code received uri"
)


def mark():
    """Now, as a place in the log; survives the log's rotation. None where nobody keeps one."""
    if not LOG.exists():
        return None
    found = os.stat(LOG)
    return found.st_ino, found.st_size


def _parts(since):
    """(file, offset) from the mark on, oldest first."""
    inode, offset = since
    rotated = sorted(LOG.parent.glob("audit-*.log"), key=lambda path: path.stat().st_mtime)
    every = [*rotated, LOG]
    for index, path in enumerate(every):
        if path.stat().st_ino == inode:
            return [(path, offset), *((later, 0) for later in every[index + 1 :])]
    raise AssertionError("the audit log was removed")


def requests(since, user=OPERATOR):
    """Requests of `user` since the mark, lease traffic left out, each once."""
    found = []
    for path, offset in _parts(since) if since else []:
        with open(path, "rb") as log:
            log.seek(offset)
            for line in log:
                if user.encode() in line and line.endswith(b"\n"):
                    found += _request(json.loads(line), user)
    return found


def _request(entry, user):
    verb, target = entry["verb"], entry.get("objectRef", {})
    # A watch is logged when it opens and when it ends; every other request when it ends.
    counts = entry["stage"] == ("ResponseStarted" if verb == "watch" else "ResponseComplete")
    if not counts or entry["user"]["username"] != user or target.get("resource") == "leases":
        return []
    return [
        Request(
            verb,
            target.get("resource", ""),
            target.get("subresource", ""),
            target.get("namespace", ""),
            target.get("name", ""),
            entry.get("responseStatus", {}).get("code", 0),
            entry["requestReceivedTimestamp"],
            entry["requestURI"],
        )
    ]


def writes(found):
    """Those that changed something or would have; dry runs left out."""
    return [
        request
        for request in found
        if request.verb in ("create", "update", "patch", "delete")
        and request.code < 300
        and "dryRun" not in request.uri
        and request.resource not in ("tokenreviews", "subjectaccessreviews")
        and request.subresource != "token"
    ]


def table(found):
    """Lines "count verb resource", most frequent first."""
    counted = collections.Counter(
        f"{r.verb} {r.resource}{'/' + r.subresource if r.subresource else ''}"
        f"{' ' + str(r.code) if r.code >= 300 else ''}"
        for r in found
    )
    return [f"{count:5d} {what}" for what, count in counted.most_common()]


def log_path():
    return pathlib.Path(LOG)
