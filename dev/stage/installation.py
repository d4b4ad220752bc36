"""The installed operator: its chart, pods, lease and words."""

import contextlib
import json
import subprocess

from dev import ROOT
from dev.stage import CLUSTER_CACHE, KUBE_DIRECTORY, STATE, node
from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.waiting import until

NAMESPACE = "openbao-operator-system"
RELEASE = "baokeeper"
SELECTOR = f"app.kubernetes.io/instance={RELEASE},app.kubernetes.io/component=controller"
RESTRICTED = {
    f"pod-security.kubernetes.io/{mode}": "restricted" for mode in ("enforce", "audit", "warn")
}

operator_log = None  # a file, where the operator is no pod: in the sandbox


def image():
    """The image that bring_up loaded."""
    return json.loads((STATE / "stage.json").read_text())["image"]


def ensure_namespace(name, labels=None):
    metadata = {"name": name, "labels": {**RESTRICTED, **(labels or {})}}
    api.apply({"kind": "Namespace", "metadata": metadata})


def deny_all(namespace):
    """What careful administrators begin with: no connection that no network policy allows."""
    metadata = {"name": "deny-all", "namespace": namespace}
    spec = {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}
    api.apply({"kind": "NetworkPolicy", "metadata": metadata, "spec": spec})


def _run(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise AssertionError(f"{' '.join(command)}\n{done.stdout}{done.stderr}")
    return done.stdout


def helm(*words, fails=False, program="helm"):
    """What Helm says in the operator's namespace; it has to end as expected."""
    command = [str(CLUSTER_CACHE / program), *map(str, words), "--namespace", NAMESPACE]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if (done.returncode != 0) != fails:
        raise AssertionError(f"{' '.join(command)}\n{done.stdout}{done.stderr}")
    return done.stdout + done.stderr


def install_crds():
    """For an operator that runs without the chart, which brings them itself."""
    kubectl = str(KUBE_DIRECTORY / "kubectl")
    crds = str(ROOT / "config" / "crd")
    _run(kubectl, "apply", "--server-side", "--force-conflicts", "-f", crds)
    _run(kubectl, "wait", "--for=condition=Established", "crd", "--all", "--timeout=60s")


def install(**values):
    """Installs or changes the release and waits for its pods; `values` are the chart's."""
    repository, _, tag = image().rpartition(":")
    ensure_namespace(NAMESPACE)
    words = ["upgrade", "--install", RELEASE, ROOT / "helm" / "baokeeper"]
    for name, value in {"image.repository": repository, "image.tag": tag, "watchNamespaces": "all", **values}.items():
        words += ["--set", f"{name.replace('__', '.')}={value}"]
    helm(*words)
    wait_ready()


def uninstall():
    helm("uninstall", RELEASE, "--wait", "--ignore-not-found")
    until("the operator's pods to be gone", lambda: not pods(), 60)


def is_installed():
    return api.get("Deployment", NAMESPACE, RELEASE) is not None


def pods():
    return api.items("Pod", NAMESPACE, SELECTOR)


def wait_ready(replicas=None, seconds=120):
    """Until exactly `replicas` pods run (or what the Deployment asks for), all of the newest template, and one holds the lease."""

    def so():
        deployment = api.get("Deployment", NAMESPACE, RELEASE)
        status = deployment.get("status", {})
        wanted = replicas or deployment["spec"]["replicas"]
        return (
            status.get("observedGeneration") == deployment["metadata"]["generation"]
            and status.get("updatedReplicas") == wanted
            and len(pods()) == wanted
            and all(is_ready(pod) for pod in pods())
            and leader_pod()
        )

    until("the operator to be ready", so, seconds, last=lambda: log()[-2000:])


def lease():
    found = [
        lease
        for lease in api.items("Lease", NAMESPACE)
        if lease["metadata"]["name"].startswith("openbao-controller-leader")
    ]
    return found[0] if found else None


def wait_at_work() -> None:
    """Until an operator renews the lease. After an outage, pods and lease look as before it."""
    renewed = lease()["spec"].get("renewTime")
    until("an operator to renew the lease", lambda: lease()["spec"].get("renewTime") != renewed, every=0.5, last=lambda: log()[-2000:])


def leader_pod():
    """The pod whose name is in the lease, or None."""
    holder = api.at(lease(), "spec", "holderIdentity") or ""
    found = [pod for pod in pods() if holder.startswith(pod["metadata"]["name"])]
    return found[0] if found else None


def log(pod=None, previous=False):
    """The log of one pod, or of all."""
    if operator_log:
        return operator_log.read_text(errors="replace")
    listed = [pod] if pod else pods()
    return "".join(
        api.pod_log(NAMESPACE, one["metadata"]["name"], previous=previous) for one in listed
    )


def kill():
    """Kills the leading operator without a chance to say goodbye; its pod's name."""
    pod = until("an operator that leads", leader_pod, 60)
    name = pod["metadata"]["name"]
    node.kill(node.container_process(pod))
    api.delete("Pod", NAMESPACE, name, grace=0, missing_ok=True)
    return name


def scale(replicas: int) -> None:
    api.merge("Deployment", NAMESPACE, RELEASE, {"spec": {"replicas": replicas}})


@contextlib.contextmanager
def away():
    """No operator runs in here; afterwards one does again."""
    before = api.get("Deployment", NAMESPACE, RELEASE)["spec"]["replicas"]
    scale(0)
    try:
        until("the operator's pods to be gone", lambda: not pods(), 60)
        yield
    finally:
        scale(before)
        wait_ready()
