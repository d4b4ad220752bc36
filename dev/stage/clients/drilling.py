"""Restore tests as a person sees them: a namespace that takes them, and what status says of them."""

from dev.stage import installation
from dev.stage.clients import api, backing_up, isolation
from dev.stage.clients.cluster import VERSION
from dev.stage.waiting import until

GRANT = "openbao.org/restore-tests-from"
LEFT = ("OpenBaoCluster", "OpenBaoRestore", "PersistentVolumeClaim", "StatefulSet", "Pod", "Job")


def make_namespace(name, source):
    """One that takes tests of clusters in the namespace `source`."""
    api.apply({"kind": "Namespace", "metadata": {"name": name, "annotations": {GRANT: source}}})
    installation.deny_all(name)


def spec(namespace, every=1, **more):
    """spec.backup.restoreTest: after each good backup."""
    template = {
        "version": VERSION,
        "storage": {"size": "1Gi"},
        "tls": {"enabled": True},
        "unseal": {"type": "static"},
    }
    return {
        "everySuccessfulBackups": every,
        "namespace": namespace,
        "clusterTemplate": template,
        **isolation.spec(),
        **more,
    }


def status(cluster):
    return backing_up.status(cluster).get("restoreTest", {})


def passed(cluster):
    """The condition Passed."""
    conditions = status(cluster).get("conditions", [])
    return next((one for one in conditions if one["type"] == "Passed"), {})


def wait_said(cluster, reason, seconds=120):
    def so():
        return passed(cluster).get("reason") == reason

    return until(f"the restore test of {cluster} to say {reason}", so, seconds,
                 last=lambda: status(cluster))


def wait_active(cluster, seconds=60):
    """status.backup.restoreTest.active once its restore exists."""

    def so():
        active = status(cluster).get("active", {})
        return active if active.get("uid") else None

    return until(f"a restore test of {cluster} to run", so, seconds, last=lambda: status(cluster))


def wait_over(cluster, count=1, seconds=300):
    """status.backup.restoreTest once a test of that many backups is over and cleared away."""

    def so():
        found = status(cluster)
        over = "active" not in found and found.get("lastBackupCount", 0) >= count
        return found if over and "last" in found else None

    return until(f"the restore test of {cluster} to be over", so, seconds,
                 last=lambda: status(cluster))


def left(namespace):
    """Whatever a test should not have left there."""
    found = [f"{kind} {one['metadata']['name']}" for kind in LEFT for one in api.items(kind, namespace)]
    keys = [one["metadata"]["name"] for one in api.items("Secret", namespace)]
    return found + [f"Secret {name}" for name in keys if name != backing_up.CREDENTIALS]
