"""Three bare OpenBao servers for `floor`: a StatefulSet, and the calls that run and question it.

Parallel pods, static seal, fast Raft timings and no TLS. A client writes every 20 ms through a
Service meanwhile.
"""

import base64
import http.client
import json
import os
import subprocess
import threading
import time

from dev.cluster.cluster_api import MERGE_PATCH, STRATEGIC_PATCH, Connection

NAMESPACE = "floor"
STATEFULSETS = f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets"
CORE = f"/api/v1/namespaces/{NAMESPACE}"
# A server follows the running writes when it is at most this many log entries behind the leader.
TRAILING_ENTRIES = 20

CONFIG = """
ui = false
api_addr = "http://NAME.floor.floor.svc.cluster.local:8200"
cluster_addr = "https://NAME.floor.floor.svc.cluster.local:8201"
listener "tcp" {
  address = "0.0.0.0:8200"
  cluster_address = "0.0.0.0:8201"
  tls_disable = true
}
seal "static" {
  current_key = "file:///key/key"
  current_key_id = "k1"
}
storage "raft" {
  path = "/data"
  node_id = "NAME"
  performance_multiplier = 1
  autopilot_reconcile_interval = "1s"
  autopilot_update_interval = "500ms"
JOIN}
"""

_thread = threading.local()


def kube(method, path, body=None, kind="application/json"):
    if not hasattr(_thread, "connection"):
        _thread.connection = Connection(os.environ["CLUSTER_DIR"] + "/pki/ca.crt")
    return _thread.connection.call(method, path, body, kind)


def bao(address, method, path, body=None, token=None, timeout=2):
    """Returns the status, 0 for no answer, and the decoded answer or None."""
    try:
        connection = http.client.HTTPConnection(address, 8200, timeout=timeout)
        headers = {"X-Vault-Token": token} if token else {}
        connection.request(
            method, "/v1/" + path, json.dumps(body) if body is not None else None, headers
        )
        answer = connection.getresponse()
        content = answer.read()
        connection.close()
        return answer.status, json.loads(content) if content[:1] == b"{" else None
    except (OSError, http.client.HTTPException):
        return 0, None


def until(what, condition, seconds=60):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        value = condition()
        if value:
            return value
        time.sleep(0.05)
    raise SystemExit(f"waited {seconds} s in vain for {what}")


def config(non_voter=False, labels=False):
    domain = "floor.floor.svc.cluster.local"
    join = "".join(
        f'  retry_join {{\n    leader_api_addr = "http://floor-{i}.{domain}:8200"\n  }}\n'
        for i in range(3)
    )
    registration = 'service_registration "kubernetes" {\n  namespace = "floor"\n  pod_name = "NAME"\n}\n'
    return (registration if labels else "") + CONFIG.replace(
        "JOIN", ("  retry_join_as_non_voter = true\n" if non_voter else "") + join
    )


def stateful_set(version, name="floor", replicas=1):
    render = "/bin/busybox sed -e s/NAME/$NAME/ /config/c.hcl > /tmp/c.hcl"
    start = render + " && exec /bin/bao server -config=/tmp/c.hcl"
    mounts = {"config": "/config", "key": "/key", "data": "/data"}
    container = {
        "name": "openbao",
        "image": f"docker.io/openbao/openbao:{version}",
        "imagePullPolicy": "IfNotPresent",
        "command": ["/bin/busybox", "sh", "-c", start],
        "env": [{"name": "NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
        "readinessProbe": {
            "httpGet": {"path": "/v1/sys/health?standbyok=true", "port": 8200},
            "periodSeconds": 1,
            "failureThreshold": 1,
        },
        "volumeMounts": [{"name": volume, "mountPath": path} for volume, path in mounts.items()],
    }
    volumes = [
        {"name": "config", "configMap": {"name": name}},
        {"name": "key", "secret": {"secretName": "floor"}},
    ]
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    labels = {"app": "floor", "set": name}
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name},
        "spec": {
            "serviceName": "floor",
            "replicas": replicas,
            "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": labels},
            "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 3}},
            "template": {
                "metadata": {"labels": labels},
                "spec": {
                    "terminationGracePeriodSeconds": 30,
                    "containers": [container],
                    "volumes": volumes,
                },
            },
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
        },
    }


def allow_labels() -> None:
    """The servers may label their pods, and the node looks at a NetworkPolicy whenever they do."""
    rbac, named = f"/apis/rbac.authorization.k8s.io/v1/namespaces/{NAMESPACE}", {"metadata": {"name": "floor"}}
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "update", "patch"]}
    kube("POST", rbac + "/roles", {**named, "rules": [rule]})
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "floor"}
    account = {"kind": "ServiceAccount", "name": "default", "namespace": NAMESPACE}
    kube("POST", rbac + "/rolebindings", {**named, "roleRef": role, "subjects": [account]})
    ours = {"matchLabels": {"app": "floor"}}
    policy = {**named, "spec": {"podSelector": ours, "ingress": [{"from": [{"podSelector": ours}]}]}}
    kube("POST", f"/apis/networking.k8s.io/v1/namespaces/{NAMESPACE}/networkpolicies", policy)


def make_namespace(labels=False):
    """Creates a fresh namespace with all but the StatefulSet in it."""
    delete_namespace(wait=True)
    kube(
        "POST",
        "/api/v1/namespaces",
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}},
    )
    key = base64.b64encode(os.urandom(32)).decode()
    kube(
        "POST",
        CORE + "/secrets",
        {"kind": "Secret", "metadata": {"name": "floor"}, "data": {"key": key}},
    )
    make_config("floor", config(labels=labels))
    if labels:
        allow_labels()
    for name, more in (
        ("floor", {"clusterIP": "None", "publishNotReadyAddresses": True}),
        ("floor-public", {}),
    ):
        spec = {"selector": {"app": "floor"}, "ports": [{"port": 8200}], **more}
        kube(
            "POST",
            CORE + "/services",
            {"kind": "Service", "metadata": {"name": name}, "spec": spec},
        )


def make_config(name, text):
    kube(
        "POST",
        CORE + "/configmaps",
        {"kind": "ConfigMap", "metadata": {"name": name}, "data": {"c.hcl": text}},
    )


def delete_namespace(wait):
    command = [
        "kubectl",
        "delete",
        "ns",
        NAMESPACE,
        "--ignore-not-found",
        f"--wait={str(wait).lower()}",
    ]
    subprocess.run(command, stdout=subprocess.DEVNULL, check=True)


def change_set(name, spec):
    kube("PATCH", f"{STATEFULSETS}/{name}", {"spec": spec}, MERGE_PATCH)


def change_image(path, image_holder):
    """Strategic patch, so that only the one container's image changes."""
    return kube("PATCH", path, image_holder, STRATEGIC_PATCH)


def with_image(version):
    return {
        "spec": {
            "containers": [{"name": "openbao", "image": f"docker.io/openbao/openbao:{version}"}]
        }
    }


def pods():
    items = kube("GET", CORE + "/pods?labelSelector=app=floor")[1]["items"]
    return {pod["metadata"]["name"]: pod for pod in items}


def ready(pod):
    conditions = pod["status"].get("conditions", [])
    is_ready = any(c["type"] == "Ready" and c["status"] == "True" for c in conditions)
    return is_ready and not pod["metadata"].get("deletionTimestamp")


def version_of(pod):
    return pod["spec"]["containers"][0]["image"].rsplit(":", 1)[1]


def leader():
    """The name and address of the active server, or None."""
    for name, pod in pods().items():
        address = pod["status"].get("podIP")
        if address and bao(address, "GET", "sys/health", timeout=0.5)[0] == 200:
            return name, address
    return None


def peers(token):
    """Node id -> whether it votes, as the active server sees it; empty when none answers."""
    active = leader()
    status, answer = (
        bao(active[1], "GET", "sys/storage/raft/configuration", token=token)
        if active
        else (0, None)
    )
    if status != 200:
        return {}
    return {server["node_id"]: server["voter"] for server in answer["data"]["config"]["servers"]}


def follows(address):
    """Whether the server's own applied index has caught up with the leader's."""
    active = leader()
    own = bao(address, "GET", "sys/leader", timeout=0.5)[1]
    top = bao(active[1], "GET", "sys/leader")[1] if active else None
    if not own or not top:
        return False
    return own.get("raft_applied_index", 0) >= top["raft_applied_index"] - TRAILING_ENTRIES


class Writer:
    """A client that writes every 20 ms and remembers when each write succeeded or failed."""

    PERIOD_SECONDS = 0.02

    def __init__(self, token):
        self.address = kube("GET", CORE + "/services/floor-public")[1]["spec"]["clusterIP"]
        self.token = token
        self.succeeded, self.failed = [], []
        self.stopped = False
        threading.Thread(target=self._run, daemon=True).start()

    def _run(self):
        count = 0
        while not self.stopped:
            began = time.time()
            count += 1
            status, _ = bao(
                self.address, "PUT", f"kv/p{count % 50}", {"n": str(count)}, self.token, timeout=1
            )
            (self.succeeded if status == 204 else self.failed).append(time.time())
            time.sleep(max(0, self.PERIOD_SECONDS - (time.time() - began)))

    def outcome(self, since):
        """The longest pause between two successful writes, and how many writes failed."""
        times = [t for t in self.succeeded if t > since - 0.5]
        gap = max(b - a for a, b in zip(times, times[1:]))
        return (
            f"longest gap {gap:.2f} s, failed writes {len([t for t in self.failed if t > since])}"
        )
