"""One OpenBaoCluster as a person sees it: its object, its pods, its servers."""

import base64
import time

from dev.stage import node
from dev.stage.clients import api, self_init
from dev.stage.clients.openbao import Endpoint, remember
from dev.stage.clients.servers import Servers
from dev.stage.waiting import until

OLDER_VERSION, VERSION, NEWER_VERSION = "2.6.1", "2.6.2", "2.7.2"
JOBS = ("upgrade", "backup", "restore", "recovery", "validation-hook", "canary", "check-isolation")  # components that are no servers
CLUSTER_LABEL = "openbao.org/cluster"
# Everything rendered that carries the cluster's label.
OWNED_KINDS = (
    "StatefulSet",
    "Service",
    "ConfigMap",
    "ServiceAccount",
    "Role",
    "RoleBinding",
    "NetworkPolicy",
    "PodDisruptionBudget",
)
# Where this process has named a cluster since the last story ended. The witness looks there.
namespaces_in_use: set[str] = set()


def manifest(namespace, name, replicas=3, **more):
    """The smallest manifest; `more` adds to spec."""
    spec = {
        "version": VERSION,
        "profile": "Development",
        "replicas": replicas,
        "storage": {"size": "1Gi"},
        "tls": {"enabled": True},
        **more,
    }
    metadata = {"name": name, "namespace": namespace}
    return {"kind": "OpenBaoCluster", "metadata": metadata, "spec": spec}


def secret_value(secret, key):
    return base64.b64decode(secret["data"][key])


def is_serving(pod: dict) -> bool:
    conditions = api.at(pod, "status", "conditions", default=[])
    return any(c["type"] == "Ready" and c["status"] == "True" for c in conditions)


def is_ready(pod):
    return is_serving(pod) and "deletionTimestamp" not in pod["metadata"]


def identity(pod):
    """What changes when a server restarts, and only then: pod UID and container restarts."""
    restarts = api.at(pod, "status", "containerStatuses", 0, "restartCount")
    return pod["metadata"]["uid"], restarts


class Cluster(Servers):
    def __init__(self, namespace, name):
        self.namespace, self.name = namespace, name
        self._token = None
        namespaces_in_use.add(namespace)

    def __str__(self):
        return f"{self.namespace}/{self.name}"

    # --- the object -------------------------------------------------------------------------

    def create(self, replicas=3, **spec):
        api.create(manifest(self.namespace, self.name, replicas, **spec))
        return self

    def object(self):
        return api.get("OpenBaoCluster", self.namespace, self.name)

    def change(self, **spec):
        """Merges into spec; gives the generation that status has to catch up with."""
        changed = api.merge("OpenBaoCluster", self.namespace, self.name, {"spec": spec})
        return changed["metadata"]["generation"]

    def touch(self):
        """What a person does who wants everything looked at now."""
        self.annotate("example.org/touched", str(time.time_ns()))

    def annotate(self, name: str, value: str | None) -> None:
        api.merge("OpenBaoCluster", self.namespace, self.name, {"metadata": {"annotations": {name: value}}})

    def delete(self, propagation="Background"):
        api.delete("OpenBaoCluster", self.namespace, self.name, propagation=propagation)

    def status(self):
        return api.at(self.object(), "status", default={})

    def condition(self, kind):
        conditions = self.status().get("conditions", [])
        return next((c for c in conditions if c["type"] == kind), {})

    def describe(self):
        """One line for the message of a wait that failed."""
        status = self.status()
        degraded = next((c for c in status.get("conditions", []) if c["type"] == "Degraded"), {})
        pods = ", ".join(f"{p['metadata']['name']}={_words(p)}" for p in self.pods()) or "no pods"
        return (
            f"{self} phase {status.get('phase')}, ready {status.get('readyReplicas')}, "
            f"{degraded.get('reason')}: {degraded.get('message')}; {pods}"
        )

    def is_running(self):
        seen = self.object()
        status = api.at(seen, "status", default={})
        return (
            status.get("phase") == "Running"
            and status.get("readyReplicas") == seen["spec"]["replicas"]
            and status.get("observedGeneration") == seen["metadata"]["generation"]
        )

    def wait_running(self, seconds=180):
        until(f"{self} to be Running", self.is_running, seconds, last=self.describe)
        return self

    def ways_out(self, reason):
        """Of the problems with that reason, each as "ACTION SUBJECT VALUE"."""
        problems = [one for one in self.status().get("problems", []) if one["reason"] == reason]
        ways = [way for one in problems for way in one.get("waysOut", [])]
        return [" ".join(way[key] for key in ("action", "subject", "value") if way.get(key)) for way in ways]

    def wait_running_pods(self, count, seconds=180):
        """Until so many pods are Ready, whatever else is going on."""
        ready = lambda: sum(is_ready(pod) for pod in self.pods()) == count
        until(f"{count} Ready pods of {self}", ready, seconds, last=self.describe)

    def wait_condition(self, kind, reason, status=None, seconds=60):
        """The condition once it has that reason (and status)."""

        def so():
            found = self.condition(kind)
            wanted = found.get("reason") == reason and status in (None, found.get("status"))
            return found if wanted else None

        words = f"{self} to have {kind} {status or ''} {reason}"
        return until(words, so, seconds, last=self.describe)

    def wait_without(self, kind: str, seconds: int = 60) -> None:
        """The condition of an operation is absent while it has nothing to say."""
        until(f"{self} to have no {kind}", lambda: not self.condition(kind), seconds, last=self.describe)

    def wait_gone(self, seconds=120):
        until(f"{self} to be gone", lambda: not self.object(), seconds, last=self.describe)

    # --- what was made of it ----------------------------------------------------------------

    def owned(self, kinds=OWNED_KINDS):
        """(kind, name) of every object with our label."""
        selector = f"{CLUSTER_LABEL}={self.name}"
        return sorted(
            (kind, found["metadata"]["name"])
            for kind in kinds
            for found in api.items(kind, self.namespace, selector)
        )

    def pods(self):
        servers = f"{CLUSTER_LABEL}={self.name},openbao.org/component notin ({','.join(JOBS)})"
        found = api.items("Pod", self.namespace, servers)
        return sorted(found, key=lambda pod: pod["metadata"]["name"])

    def pod(self, ordinal):
        return api.get("Pod", self.namespace, f"{self.name}-{ordinal}")

    def stateful_set(self):
        return api.get("StatefulSet", self.namespace, self.name)

    def config(self):
        """The configuration that new pods start with."""
        volumes = self.stateful_set()["spec"]["template"]["spec"]["volumes"]
        name = next(each["configMap"]["name"] for each in volumes if each["name"] == "config")
        return api.get("ConfigMap", self.namespace, name)["data"]["config.hcl"]

    def claims(self):
        found = api.items("PersistentVolumeClaim", self.namespace, f"{CLUSTER_LABEL}={self.name}")
        return {claim["metadata"]["name"]: claim for claim in found}

    def secret(self, suffix):
        return api.get("Secret", self.namespace, self.name + suffix)

    def events(self):
        """Events about this life of the cluster, oldest first."""
        uid = api.at(self.object(), "metadata", "uid")
        about = [
            event
            for event in api.items("Event", self.namespace)
            if event.get("regarding", {}).get("name") == self.name
            and event["regarding"].get("uid") == uid
        ]
        return sorted(about, key=_last_seen)

    def identities(self):
        """Pod name -> what must not change when no server restarts."""
        return {pod["metadata"]["name"]: identity(pod) for pod in self.pods()}

    def wait_restarted(self, before, seconds=180):
        """Until the server has restarted since `before` was read, and is Ready."""
        name = before["metadata"]["name"]

        def so():
            now = api.get("Pod", self.namespace, name)
            return now and is_ready(now) and identity(now) != identity(before)

        until(f"{name} to have restarted", so, seconds, last=self.describe)

    def kill_pod(self, pod):
        """Every process in it at once, and the pod: no goodbye, no hand-over."""
        node.kill(node.container_process(pod, "openbao"))
        api.delete("Pod", self.namespace, pod["metadata"]["name"], grace=0, missing_ok=True)

    def evict(self, name):
        """Whether the API server let this pod be evicted; a disruption budget may forbid it."""
        metadata = {"name": name, "namespace": self.namespace}
        body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": metadata}
        where = api.path("Pod", self.namespace, name, "eviction")
        status, answer = api.call("POST", where, body)
        if status not in (201, 429):
            raise api.Refused(f"eviction of {name}", status, answer)
        return status == 201

    # --- its servers ------------------------------------------------------------------------

    def token(self):
        """The root token, or an administrator's where the cluster initialised itself."""
        if not self._token:
            secret = self.secret("-root-token")
            if secret:
                return secret_value(secret, "token").decode()
            self._token = self_init.login(self.namespace, self.leader_endpoint())
        return self._token

    def sign_in(self, token):
        """With a token that it did not make: its data came from elsewhere."""
        self._token = token
        remember(token)

    def forget_login(self):
        """After a restore: a login of later than the snapshot is no login any more."""
        self._token = None

    def ca(self):
        return secret_value(self.secret("-tls-ca"), "ca.crt").decode()

    def server(self, ordinal):
        """Straight to one pod; None while it has no address."""
        address = api.at(self.pod(ordinal), "status", "podIP")
        if not address:
            return None
        return Endpoint(address, self.ca(), f"openbao-cluster-{self.name}.local")

    def servers(self):
        """Pod name -> endpoint of each pod that has an address."""
        ca, name = self.ca(), f"openbao-cluster-{self.name}.local"
        return {
            pod["metadata"]["name"]: Endpoint(pod["status"]["podIP"], ca, name)
            for pod in self.pods()
            if api.at(pod, "status", "podIP")
        }

    def service(self, suffix):
        """Through a Service, with the name that clients in the cluster use."""
        service = f"{self.name}{suffix}"
        address = api.get("Service", self.namespace, service)["spec"]["clusterIP"]
        return Endpoint(address, self.ca(), f"{service}.{self.namespace}.svc")


def _last_seen(event):
    return api.at(event, "series", "lastObservedTime") or event.get("eventTime") or ""


def _words(pod):
    waiting = api.at(pod, "status", "containerStatuses", 0, "state", "waiting", "reason")
    return "ready" if is_ready(pod) else waiting or api.at(pod, "status", "phase")
