"""Audit devices of each type. Every device keeps its path while its settings change."""

import base64

from dev.stage.clients import api
from dev.stage.waiting import until
from test.live.edits import collector
from test.live.edits.table import Edit, Group, line


def prepare(story):
    tokens = {key: base64.b64encode(f"Bearer {key}".encode()).decode() for key in ("one", "two")}
    metadata = {"name": "collector", "namespace": story.vault.namespace}
    api.create({"kind": "Secret", "metadata": metadata, "data": tokens})
    spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}
    metadata = {"name": "own-audit", "namespace": story.vault.namespace}
    api.create({"kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec})
    return collector.start(story)


def device(path, kind, **more):
    return {"audit": [{"path": path, "type": kind, **more}]}


def stored(story):
    leader = story.vault.leader_endpoint()
    return leader.call("GET", "sys/audit", token=story.vault.token())[1]["data"]


def only_declared_devices_are_stored(story, step):
    declared = story.group.spec(step).get("audit", [])
    story.assertEqual(len(stored(story)), len(declared), stored(story))
    if step == "first":
        story.assertEqual(set(stored(story)), {each["path"] + "/" for each in declared})


def header_arrives(path, first, second):
    def verify(story, step):
        if step != "removed":
            story.collector.requests.clear()
            stored(story)
            wanted = path, first if step == "first" else second
            until(f"{wanted} at the collector", lambda: wanted in story.collector.requests, 10)

    return verify


def with_secret(key):
    header = {"name": "Authorization", "secretKeyRef": {"name": "collector", "key": key}}
    options = {"uri": "http://<http>/secret", "headersFrom": [header]}
    return device("secret", "http", httpOptions=options)


def with_token(token, **more):
    options = {"uri": "http://<http>/inline", "headers": {"Authorization": [token]}}
    return device("inline", "http", httpOptions=options, **more)


def file_at(path, name, **more):
    return device(path, "file", fileOptions={"filePath": name, **more})


def socket_at(address, kind, timeout):
    options = {"address": address, "socketType": kind, "writeTimeout": timeout}
    return device("socket", "socket", socketOptions=options)


MANAGED = {"mode": "ManagedPVC", "size": "1Gi", "storageClassName": "standard"}
EXISTING = {"mode": "ExistingPVC", "existingClaimName": "own-audit", "mountPath": "/mnt/audit"}
PREFIXING = {"configuration": {"allowAuditLogPrefixing": True}}

EDITS = (
    Edit(
        file_at("log", "/var/log/openbao/audit.log", mode="0640"),
        file_at("log", "stderr"),
        ((line("mode", "0640"),), (line("file_path", "stdout"),)),
        only_declared_devices_are_stored,
    ),
    Edit(
        file_at("below", "/tmp/audit/deep/audit.log"),
        file_at("below", "/bao/data/audit/audit.log"),
    ),
    Edit(
        {"auditFileStorage": MANAGED, **file_at("shared", "/openbao/audit/a/log", mode="0000")},
        {"auditFileStorage": EXISTING, **file_at("shared", "/mnt/audit/audit.log")},
    ),
    Edit(
        with_token("one", description="first"),
        with_token("two", description="second"),
        ((line("description", "first"),), (line("description", "second"),)),
        header_arrives("/inline", "one", "two"),
    ),
    Edit(
        with_secret("one"),
        with_secret("two"),
        verify=header_arrives("/secret", "Bearer one", "Bearer two"),
    ),
    Edit(
        socket_at("<tcp>", "tcp", "2s"),
        socket_at("<udp>", "udp", "3s"),
        ((line("write_timeout", "2s"),), (line("socket_type", "udp"),)),
    ),
    Edit(
        {**PREFIXING, **device("raw", "file", options={"file_path": "discard", "prefix": "a"})},
        device("raw", "file", options={"file_path": "discard", "hmac_accessor": False}),
        ((line("prefix", "a"),), (line("hmac_accessor", "false"),)),
    ),
    Edit({"formerAuditFiles": ["/vault/audit/a.log"]}, {"formerAuditFiles": ["/srv/b.log"]}),
)

GROUP = Group("audit", EDITS, prepare=prepare)
