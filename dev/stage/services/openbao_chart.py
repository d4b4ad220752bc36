"""OpenBao as its own Helm chart installs it: the objects that chart openbao 0.29.2 makes of values.

They have the names, labels, addresses, volumes and configuration that people's clusters have, and
nothing of an operator. With OPENBAO_CHART (what `helm template` takes: a directory, an archive or
openbao/openbao) the chart itself makes them of the same values.
"""

import base64
import gzip
import json
import os
import pathlib
import subprocess
import tempfile
from typing import Any

from dev.stage.clients import api

RELEASE = "openbao"
CONFIG_FILE = "extraconfig-from-values.hcl"
USER, GROUP = 100, 1000
FIELDS = {
    "HOST_IP": "status.hostIP",
    "POD_IP": "status.podIP",
    "HOSTNAME": "metadata.name",
    "BAO_K8S_POD_NAME": "metadata.name",
    "BAO_K8S_NAMESPACE": "metadata.namespace",
}


def objects(namespace, values):
    """What has to be applied, in this order."""
    chart = os.environ.get("OPENBAO_CHART")
    return _rendered(chart, namespace, values) if chart else _written(namespace, values["server"],
                                                                     values["global"]["tlsDisable"])


def install(helm, namespace, values):
    """As a release of Helm: of OPENBAO_CHART, or of a chart of that name that holds these objects."""
    with tempfile.TemporaryDirectory() as made:
        chart = pathlib.Path(os.environ.get("OPENBAO_CHART") or made)
        if chart == pathlib.Path(made):
            (chart / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": "openbao", "version": "0.29.2"}))
            (chart / "templates").mkdir()
            for number, body in enumerate(objects(namespace, values)):
                whole = {"apiVersion": api.KINDS[body["kind"]][0], **body}
                (chart / f"templates/{number}.yaml").write_text(json.dumps(whole))
        command = [helm, "install", RELEASE, chart, "-n", namespace, "-f", "-"]
        done = subprocess.run(command, input=json.dumps(values), capture_output=True, text=True, check=False)
    if done.returncode:
        raise AssertionError(f"helm install: {done.stderr}")


def record(namespace: str, values: dict[str, Any]) -> None:
    """What `helm install` keeps of the release, for objects that were applied without it."""
    chart = {"metadata": {"apiVersion": "v2", "name": "openbao", "version": "0.29.2"}}
    kept = {"name": RELEASE, "namespace": namespace, "version": 1, "info": {"status": "deployed"}, "chart": chart, "config": values}
    packed = base64.b64encode(base64.b64encode(gzip.compress(json.dumps(kept).encode()))).decode()
    labels = {"owner": "helm", "name": RELEASE, "status": "deployed", "version": "1"}
    metadata = {"name": f"sh.helm.release.v1.{RELEASE}.v1", "namespace": namespace, "labels": labels}
    api.create({"kind": "Secret", "metadata": metadata, "data": {"release": packed}})


def _rendered(chart, namespace, values):
    import yaml  # only here: everything else of this package does without packages

    command = ["helm", "template", RELEASE, chart, "-n", namespace, "--skip-tests", "-f", "-"]
    made = subprocess.run(command, input=json.dumps(values), capture_output=True, text=True, check=False)
    if made.returncode:
        raise AssertionError(f"OPENBAO_CHART={chart}: {made.stderr}")
    return [found for found in yaml.safe_load_all(made.stdout) if found]


def _labels(**more):
    return {"app.kubernetes.io/name": "openbao", "app.kubernetes.io/instance": RELEASE, **more}


def _object(kind, namespace, end="", **content):
    metadata = {"name": RELEASE + end, "namespace": namespace, "labels": _labels()}
    metadata["labels"]["app.kubernetes.io/managed-by"] = "Helm"
    return {"kind": kind, "metadata": metadata, **content}


def _written(namespace, server, plain):
    raft = server["ha"]["enabled"]
    config = server["ha"]["raft"]["config"] if raft else server["standalone"]["config"]
    may_label = {"apiGroups": [""], "resources": ["pods"]}
    may_label["verbs"] = ["get", "watch", "list", "update", "patch"]
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role"}
    account = {"kind": "ServiceAccount", "name": RELEASE, "namespace": namespace}
    budget = {"maxUnavailable": 1, "selector": {"matchLabels": _labels(component="server")}}
    delegator = {**role, "kind": "ClusterRole", "name": "system:auth-delegator"}
    reviews = _object("ClusterRoleBinding", None, "-server-binding", roleRef=delegator, subjects=[account])
    return [
        *[reviews] * server["authDelegator"]["enabled"],
        *[_object("PodDisruptionBudget", namespace, spec=budget)] * raft,
        _object("ServiceAccount", namespace),
        _object("ConfigMap", namespace, "-config", data={CONFIG_FILE: config}),
        _object("Role", namespace, "-discovery-role", rules=[may_label]),
        _object(
            "RoleBinding",
            namespace,
            "-discovery-rolebinding",
            roleRef={**role, "name": f"{RELEASE}-discovery-role"},
            subjects=[account],
        ),
        _service(namespace, plain),
        _service(namespace, plain, "-internal", clusterIP="None"),
        *[_service(namespace, plain, "-active", {"openbao-active": "true"})] * raft,
        *[_service(namespace, plain, "-standby", {"openbao-active": "false"})] * raft,
        _stateful_set(namespace, server, plain),
    ]


def _service(namespace, plain, end="", selected=None, **spec):
    ports = [
        {"name": "http" if plain else "https", "port": 8200, "targetPort": 8200},
        {"name": "https-internal", "port": 8201, "targetPort": 8201},
    ]
    selector = _labels(component="server", **selected or {})
    spec |= {"publishNotReadyAddresses": True, "ports": ports, "selector": selector}
    return _object("Service", namespace, end, spec=spec)


def _stateful_set(namespace, server, plain):
    claim = {"accessModes": ["ReadWriteOnce"]}
    claim["resources"] = {"requests": {"storage": server["dataStorage"]["size"]}}
    volumes = [{"name": "config", "configMap": {"name": f"{RELEASE}-config"}}]
    volumes += [{"name": "home", "emptyDir": {}}, *server["volumes"]]
    user = {"runAsNonRoot": True, "runAsUser": USER, "runAsGroup": GROUP, "fsGroup": GROUP}
    pod = {
        "serviceAccountName": RELEASE,
        "terminationGracePeriodSeconds": 10,
        "securityContext": {**user, "seccompProfile": {"type": "RuntimeDefault"}},
        "volumes": volumes,
        "containers": [_container(server, plain)],
    }
    labels = _labels(component="server")
    spec = {
        "serviceName": f"{RELEASE}-internal",
        "podManagementPolicy": "OrderedReady",
        "updateStrategy": {"type": "OnDelete"},
        "replicas": server["ha"].get("replicas", 1),
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}] * server["dataStorage"].get("enabled", True),
    }
    return _object("StatefulSet", namespace, spec=spec)


def _container(server, plain):
    scheme = "http" if plain else "https"
    addresses = {
        "BAO_ADDR": f"{scheme}://127.0.0.1:8200",
        "BAO_API_ADDR": f"{scheme}://$(POD_IP):8200",
        # A short name, which only pods of this namespace can look up.
        "BAO_CLUSTER_ADDR": f"https://$(HOSTNAME).{RELEASE}-internal:8201",
    }
    variables = [
        {"name": name, "valueFrom": {"fieldRef": {"fieldPath": path}}}
        for name, path in FIELDS.items()
    ]
    plain_values = {**addresses, "HOME": "/home/openbao", **server["extraEnvironmentVars"]}
    variables += [{"name": name, "value": value} for name, value in plain_values.items()]
    for secret in server["extraSecretEnvironmentVars"]:
        source = {"name": secret["secretName"], "key": secret["secretKey"]}
        variables.append({"name": secret["envName"], "valueFrom": {"secretKeyRef": source}})
    start = f"exec bao server -config=/openbao/config/{CONFIG_FILE}"
    times = {name: value for name, value in server["readinessProbe"].items() if name != "enabled"}
    ready = {"exec": {"command": ["/bin/sh", "-ec", "bao status -tls-skip-verify"]}, **times}
    # Endpoints lose the pod before the server ends.
    farewell = {"exec": {"command": ["/bin/sh", "-c", "sleep 5; kill -TERM $(pidof bao)"]}}
    return {
        "name": "openbao",
        "image": f"quay.io/openbao/openbao:{server['image']['tag']}",
        "command": ["/bin/sh", "-ec", start],
        "env": variables,
        "securityContext": {"allowPrivilegeEscalation": False},
        "volumeMounts": [
            *[{"name": "data", "mountPath": "/openbao/data"}] * server["dataStorage"].get("enabled", True),
            {"name": "config", "mountPath": "/openbao/config"},
            {"name": "home", "mountPath": "/home/openbao"},
            *server["volumeMounts"],
        ],
        "ports": [
            {"name": scheme, "containerPort": 8200},
            {"name": "https-internal", "containerPort": 8201},
        ],
        "readinessProbe": ready,
        "lifecycle": {"preStop": farewell},
    }
