"""What a new or edited cluster costs the API server: the operator's own requests, by a bare client.

They are made from a cluster that the operator has just worked on, so they are as many and as large.
"""

import json
import multiprocessing
import time

from dev.stage.clients import api
from dev.stage.clients.cluster import OWNED_KINDS, manifest

CLIENTS = 4
OPERATOR = "baokeeper-workload"
GIVEN_BY_SERVER = (
    "managedFields",
    "uid",
    "resourceVersion",
    "creationTimestamp",
    "generation",
    "ownerReferences",
)


def _posted(metadata):
    """Whether the operator made it by POST; everything else it applies."""
    return any(
        entry["manager"] == OPERATOR and entry["operation"] == "Update"
        for entry in metadata["managedFields"]
    )


def _object(kind, found):
    """(posted, body) of one object, as the operator sent it."""
    metadata = found["metadata"]
    posted = _posted(metadata)
    body = {"apiVersion": api.KINDS[kind][0], "kind": kind, **found}
    body["metadata"] = {k: v for k, v in metadata.items() if k not in GIVEN_BY_SERVER}
    body.pop("status", None)
    if kind == "Service":
        given = ("clusterIPs",) if body["spec"]["clusterIP"] == "None" else ("clusterIP", "clusterIPs")
        body["spec"] = {k: v for k, v in body["spec"].items() if k not in given}
    return posted, body


APPLY = "?fieldManager=bench&force=true&fieldValidation=Ignore"
HEAD = {"apiVersion": "openbao.org/v1alpha1", "kind": "OpenBaoCluster"}


def edited(namespace, name, edit, before):
    """The requests for `edit` of cluster `name`. `before`: those of its creation."""
    where = api.path("OpenBaoCluster", namespace, name)
    old = {json.dumps(body, sort_keys=True) for _method, _path, body, _type in before}
    requests = [("PATCH", where, edit, api.MERGE_PATCH)]
    for kind in ("ConfigMap", "StatefulSet"):
        for found in api.items(kind, namespace, f"openbao.org/cluster={name}"):
            body = _object(kind, found)[1]
            if json.dumps(body, sort_keys=True) not in old:
                place = api.path(kind, namespace, body["metadata"]["name"])
                requests.append(("PATCH", place + APPLY, body, api.APPLY))
    status = api.get("OpenBaoCluster", namespace, name)["status"]
    status.pop("release")
    requests.append(("PATCH", where + "/status" + APPLY, {**HEAD, "status": status}, api.APPLY))
    return requests


def recorded(namespace, name):
    """The requests for cluster `name` of `namespace`, whose status is the first that it got."""
    apply = APPLY
    where = api.path("OpenBaoCluster", namespace, name)
    cluster = manifest(namespace, name)
    head = HEAD
    status = api.get("OpenBaoCluster", namespace, name)["status"]
    release = {**head, "status": {"release": status.pop("release")}}
    # In the finalizer's place a label, which keeps nothing from being deleted.
    label = {"metadata": {"labels": {"example.org/bench": "as-long-as-a-finalizer"}}}
    requests = [("POST", api.path("OpenBaoCluster", namespace), {**head, **cluster}, api.JSON)]
    requests.append(("PATCH", where, label, api.MERGE_PATCH))
    requests.append(("PATCH", where + "/status" + apply, release, api.APPLY))
    for kind in (*OWNED_KINDS, "Secret"):
        for found in api.items(kind, namespace, f"openbao.org/cluster={name}"):
            posted, body = _object(kind, found)
            if posted:
                requests.append(("POST", api.path(kind, namespace), body, api.JSON))
            else:
                place = api.path(kind, namespace, body["metadata"]["name"])
                requests.append(("PATCH", place + apply, body, api.APPLY))
    requests.append(("PATCH", where + "/status" + apply, {**head, "status": status}, api.APPLY))
    return requests


def _send(requests, names, start, done):
    """`requests` for each of `names`; they name the cluster by NAME."""
    connection = api.connect()
    made = json.dumps(requests)
    share = [request for name in names for request in json.loads(made.replace("NAME", name))]
    start.wait()
    refused = [answer for request in share if (answer := connection.call(*request))[0] >= 300]
    done.put(refused[:1])


def seconds(requests, source, namespace, size):
    """Seconds for `size` clusters in `namespace`. `source`: (namespace, name) that was recorded."""
    text = json.dumps(requests).replace(source[0], namespace).replace(source[1], "NAME")
    names = [f"c{number:04d}" for number in range(size)]
    start, done = multiprocessing.Barrier(CLIENTS + 1), multiprocessing.Queue()
    for share in range(CLIENTS):
        arguments = (json.loads(text), names[share::CLIENTS], start, done)
        multiprocessing.Process(target=_send, args=arguments).start()
    start.wait()
    began = time.monotonic()
    refused = [answer for _ in range(CLIENTS) for answer in done.get()]
    took = time.monotonic() - began
    if refused:
        raise AssertionError(f"the API server refused: {refused[0]}")
    return took
