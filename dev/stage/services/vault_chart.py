"""Vault as HashiCorp's Helm chart installs it: the objects that it makes of values, and Helm's record of them.

They have the names, labels, variables and volumes that people's releases have. Only the values that
vault_release.py sets are understood.
"""

import base64
import gzip
import json
from typing import Any

from dev.stage.clients import api
from dev.stage.services import certificates
from dev.stage.services.openbao_chart import CONFIG_FILE, GROUP, USER

Json = dict[str, Any]
RELEASE, CHART_VERSION = "vault", "0.30.0"
FIELDS = {
    "HOST_IP": "status.hostIP",
    "POD_IP": "status.podIP",
    "VAULT_K8S_POD_NAME": "metadata.name",
    "VAULT_K8S_NAMESPACE": "metadata.namespace",
    "HOSTNAME": "metadata.name",
}


def install(namespace: str, values: Json, revision: int = 1) -> None:
    """What `helm install` does, or `helm upgrade` with a later `revision`."""
    made = [{"apiVersion": api.KINDS[body["kind"]][0], **body} for body in objects(namespace, values)]
    for body in made:
        api.apply(body, "helm")
    record = {
        "name": RELEASE,
        "namespace": namespace,
        "version": revision,
        "info": {"status": "deployed"},
        "chart": {"metadata": {"apiVersion": "v2", "name": "vault", "version": CHART_VERSION, "appVersion": "1.19.0"}},
        "config": values,
        "manifest": "".join(f"---\n{json.dumps(body)}\n" for body in made),
    }
    name = f"sh.helm.release.v1.{RELEASE}.v"
    certificates.put(
        namespace, f"{name}{revision}", {"release": base64.b64encode(gzip.compress(json.dumps(record).encode()))}
    )
    labels = {"owner": "helm", "name": RELEASE, "status": "deployed", "version": str(revision)}
    api.merge("Secret", namespace, f"{name}{revision}", {"metadata": {"labels": labels}})
    if revision > 1:
        api.merge("Secret", namespace, f"{name}{revision - 1}", {"metadata": {"labels": {"status": "superseded"}}})


def objects(namespace: str, values: Json) -> list[Json]:
    server, plain = values["server"], values["global"]["tlsDisable"]
    raft = server["ha"]["enabled"]
    config = server["ha"]["raft"]["config"] if raft else server["standalone"]["config"]
    account = {"kind": "ServiceAccount", "name": RELEASE, "namespace": namespace}
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": f"{RELEASE}-discovery-role"}
    delegator = {**role, "kind": "ClusterRole", "name": "system:auth-delegator"}
    may_label = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "watch", "list", "update", "patch"]}
    budget = {"maxUnavailable": 1, "selector": {"matchLabels": _labels(component="server")}}
    reviews = _object("ClusterRoleBinding", None, "-server-binding", roleRef=delegator, subjects=[account])
    with_raft = [
        _object("PodDisruptionBudget", namespace, spec=budget),
        _object("Role", namespace, "-discovery-role", rules=[may_label]),
        _object("RoleBinding", namespace, "-discovery-rolebinding", roleRef=role, subjects=[account]),
        _service(namespace, plain, "-active", {"vault-active": "true"}),
        _service(namespace, plain, "-standby", {"vault-active": "false"}),
    ]
    return [
        *[reviews] * server["authDelegator"]["enabled"],
        _object("ServiceAccount", namespace),
        _object("ConfigMap", namespace, "-config", data={CONFIG_FILE: "disable_mlock = true\n" + config}),
        _service(namespace, plain),
        _service(namespace, plain, "-internal", clusterIP="None"),
        *with_raft * raft,
        _stateful_set(namespace, server, plain),
    ]


def _labels(**more: str) -> dict[str, str]:
    return {"app.kubernetes.io/name": "vault", "app.kubernetes.io/instance": RELEASE, **more}


def _object(kind: str, namespace: str, end: str = "", **content: Any) -> Json:
    labels = {**_labels(), "app.kubernetes.io/managed-by": "Helm", "helm.sh/chart": f"vault-{CHART_VERSION}"}
    metadata = {"name": RELEASE + end, "namespace": namespace, "labels": labels}
    if namespace:
        metadata["annotations"] = {"meta.helm.sh/release-name": RELEASE, "meta.helm.sh/release-namespace": namespace}
    return {"kind": kind, "metadata": metadata, **content}


def _service(namespace: str, plain: bool, end: str = "", selected: dict[str, str] | None = None, **spec: Any) -> Json:
    ports = [
        {"name": "http" if plain else "https", "port": 8200, "targetPort": 8200},
        {"name": "https-internal", "port": 8201, "targetPort": 8201},
    ]
    spec |= {
        "publishNotReadyAddresses": True,
        "ports": ports,
        "selector": _labels(component="server", **selected or {}),
    }
    return _object("Service", namespace, end, spec=spec)


def _stateful_set(namespace: str, server: Json, plain: bool) -> Json:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": server["dataStorage"]["size"]}}}
    claims = ["data", *["audit"] * server["auditStorage"]["enabled"]]
    volumes = [{"name": "config", "configMap": {"name": f"{RELEASE}-config"}}]
    pod = {
        "serviceAccountName": RELEASE,
        "terminationGracePeriodSeconds": 10,
        "securityContext": {"runAsNonRoot": True, "runAsUser": USER, "runAsGroup": GROUP, "fsGroup": GROUP},
        "volumes": [*volumes, *server["volumes"], {"name": "home", "emptyDir": {}}],
        "containers": [_container(server, plain, claims)],
    }
    labels = _labels(component="server")
    spec = {
        "serviceName": f"{RELEASE}-internal",
        "podManagementPolicy": "Parallel",
        "updateStrategy": {"type": "OnDelete"},
        "replicas": server["ha"]["replicas"] if server["ha"]["enabled"] else 1,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": {**labels, "helm.sh/chart": f"vault-{CHART_VERSION}"}}, "spec": pod},
        "volumeClaimTemplates": [{"metadata": {"name": name}, "spec": claim} for name in claims],
    }
    return _object("StatefulSet", namespace, spec=spec)


def _container(server: Json, plain: bool, claims: list[str]) -> Json:
    scheme = "http" if plain else "https"
    given = {
        "VAULT_ADDR": f"{scheme}://127.0.0.1:8200",
        "VAULT_API_ADDR": f"{scheme}://$(POD_IP):8200",
        "SKIP_CHOWN": "true",
        "SKIP_SETCAP": "true",
        "VAULT_CLUSTER_ADDR": f"https://$(HOSTNAME).{RELEASE}-internal:8201",
        "HOME": "/home/vault",
        **server["extraEnvironmentVars"],
    }
    variables = [{"name": name, "valueFrom": {"fieldRef": {"fieldPath": path}}} for name, path in FIELDS.items()]
    variables += [{"name": name, "value": value} for name, value in given.items()]
    for secret in server["extraSecretEnvironmentVars"]:
        source = {"name": secret["secretName"], "key": secret["secretKey"]}
        variables.append({"name": secret["envName"], "valueFrom": {"secretKeyRef": source}})
    ready = {name: value for name, value in server["readinessProbe"].items() if name != "enabled"}
    ready["exec"] = {"command": ["/bin/sh", "-ec", "vault status -tls-skip-verify"]}
    farewell = f"sleep {server['preStopSleepSeconds']} && kill -TERM $(pidof vault)"
    return {
        "name": "vault",
        "image": f"{server['image']['repository']}:{server['image']['tag']}",
        "command": ["/bin/sh", "-ec"],
        "args": [f"/usr/local/bin/docker-entrypoint.sh vault server -config=/vault/config/{CONFIG_FILE}\n"],
        "env": variables,
        "securityContext": {"allowPrivilegeEscalation": False},
        "volumeMounts": [
            *[{"name": name, "mountPath": f"/vault/{name}"} for name in (*claims, "config")],
            *server["volumeMounts"],
            {"name": "home", "mountPath": "/home/vault"},
        ],
        "ports": [{"name": scheme, "containerPort": 8200}, {"name": "https-internal", "containerPort": 8201}],
        "readinessProbe": ready,
        "lifecycle": {"preStop": {"exec": {"command": ["/bin/sh", "-c", farewell]}}},
    }
