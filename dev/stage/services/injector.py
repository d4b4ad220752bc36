"""The agent injector of a release, and an application that gets its secret from it.

The program is the real one. The objects stand in for those of the charts, with their names and labels.
"""

import os
import subprocess
from typing import Any

from dev import ROOT
from dev.stage.clients import api
from dev.stage.services import gitops, vault_program
from dev.stage.waiting import until

Json = dict[str, Any]
VALUES = {
    "enabled": True,
    "image": {"registry": "docker.io", "repository": "local/vault-k8s", "tag": "1"},
    "agentImage": {"registry": "docker.io", "repository": "hashicorp/vault", "tag": vault_program.VERSION},
}
AGENT = f"docker.io/hashicorp/vault:{vault_program.VERSION}"
ROLE, PORT = "shop", 8080


def lacks() -> str:
    """Provides the program, outside of the cluster's network. Gives why it cannot, or nothing."""
    return "" if os.environ.get("INJECTOR_BINARY") else str(gitops.build("injector"))


def load_image() -> None:
    subprocess.run([ROOT / "dev/cluster/injector-image"], check=True, capture_output=True)


def objects(release: str, namespace: str, address: str) -> list[Json]:
    """`address`: that of the servers, which it gives to every agent."""
    name, group = f"{release}-agent-injector", "rbac.authorization.k8s.io"
    labels = {"app.kubernetes.io/name": name, "app.kubernetes.io/instance": release}

    def made(kind: str, version: str, end: str = "", **content: Any) -> Json:
        home = {} if kind.startswith(("Cluster", "Mutating")) else {"namespace": namespace}
        return {"apiVersion": version, "kind": kind, "metadata": {"name": name + end, "labels": labels, **home}, **content}

    settings = {
        "LISTEN": f":{PORT}",
        "VAULT_ADDR": address,
        "VAULT_IMAGE": AGENT,
        "TLS_AUTO": f"{name}-cfg",
        "TLS_AUTO_HOSTS": f"{name}-svc.{namespace}.svc",
    }
    container = {
        "name": "sidecar-injector",
        "image": "docker.io/local/vault-k8s:1",
        "args": ["agent-inject"],
        "env": [{"name": f"AGENT_INJECT_{key}", "value": value} for key, value in settings.items()],
        "readinessProbe": {"httpGet": {"path": "/health/ready", "port": PORT, "scheme": "HTTPS"}, "periodSeconds": 2},
    }
    pods = {"metadata": {"labels": labels}, "spec": {"serviceAccountName": name, "containers": [container]}}
    rule = {"apiGroups": ["admissionregistration.k8s.io"], "resources": ["mutatingwebhookconfigurations"]}
    webhook = {
        "name": "vault.hashicorp.com",
        "failurePolicy": "Ignore",
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
        "clientConfig": {"service": {"name": f"{name}-svc", "namespace": namespace, "path": "/mutate"}},
        "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}],
    }
    return [
        made("ServiceAccount", "v1"),
        made("ClusterRole", f"{group}/v1", "-clusterrole", rules=[{**rule, "verbs": ["get", "list", "watch", "patch"]}]),
        made(
            "ClusterRoleBinding",
            f"{group}/v1",
            "-binding",
            roleRef={"apiGroup": group, "kind": "ClusterRole", "name": f"{name}-clusterrole"},
            subjects=[{"kind": "ServiceAccount", "name": name, "namespace": namespace}],
        ),
        made("Service", "v1", "-svc", spec={"selector": labels, "ports": [{"port": 443, "targetPort": PORT}]}),
        made("Deployment", "apps/v1", spec={"selector": {"matchLabels": labels}, "template": pods}),
        made("MutatingWebhookConfiguration", "admissionregistration.k8s.io/v1", "-cfg", webhooks=[webhook]),
    ]


def remove(release: str) -> None:
    """What of it does not go with its namespace."""
    kinds = {"clusterrole": "clusterrole", "clusterrolebinding": "binding", "mutatingwebhookconfiguration": "cfg"}
    gitops.kubectl("delete", "--ignore-not-found", *[f"{kind}/{release}-agent-injector-{end}" for kind, end in kinds.items()])


def read_in_a_new_pod(namespace: str, path: str, ca_secret: str) -> str:
    """What an application finds in its file. It knows no address, and only the CA in `ca_secret`."""
    wishes = {
        "agent-inject": "true",
        "agent-pre-populate-only": "true",
        "role": ROLE,
        "agent-inject-secret-it": path,
        "tls-secret": ca_secret,
        "ca-cert": "/vault/tls/ca.crt",
    }
    annotations = {f"vault.hashicorp.com/{key}": value for key, value in wishes.items()}
    container = {"name": "shop", "image": AGENT, "command": ["/bin/sh", "-ec", "cat /vault/secrets/it"]}
    body = {
        "kind": "Pod",
        "metadata": {"generateName": "shop-", "namespace": namespace, "annotations": annotations},
        "spec": {"restartPolicy": "Never", "containers": [container]},
    }

    def injected() -> str:
        """The webhook lets pods pass until the injector has written its CA there."""
        pod = api.create(body)
        if "initContainers" in pod["spec"]:
            return str(pod["metadata"]["name"])
        api.delete("Pod", namespace, pod["metadata"]["name"], grace=0)
        return ""

    name = until("the injector to change a pod", injected, 90, 2)
    until(
        "the application to have read its file",
        lambda: api.at(api.get("Pod", namespace, name), "status", "phase") == "Succeeded",
        120,
        0.5,
        last=lambda: api.dump(api.get("Pod", namespace, name)["status"]) + api.pod_log(namespace, name, "vault-agent-init"),
    )
    return str(api.pod_log(namespace, name, "shop"))
