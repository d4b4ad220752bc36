"""A backup, and what reads one while the cluster runs: docs/operations/restore.md, drills.md and one-secret.md."""

import base64
import time

from dev.life.ledger import FOLDER
from dev.life.operation import Operation
from dev.life.operations import seals
from dev.life.scene import Scene
from dev.life.site import NAMESPACE, Json
from dev.life.state import STATIC, Source, State
from dev.stage.clients import api, backing_up, drilling, restoring
from dev.stage.clients.cluster import CLUSTER_LABEL, Cluster

BOTH = (Source.BEFORE, Source.AFTER)
UNISOLATED = {"isolation": {"acceptRisk": True}}  # the sandbox enforces no network policies


def backup(scene: Scene) -> None:
    manifest = scene.store.manifest(scene.back_up(lambda: scene.primary.plugin("backup")).key)
    if manifest["version"] != scene.goal.version:
        raise AssertionError(f"the servers run {scene.goal.version}, but the manifest is {manifest}")


def list_backups(scene: Scene) -> None:
    """The person looks the snapshot up. The list has those of the sites that are in use."""
    key, listed = scene.snapshot.key, scene.primary.plugin("backups", "--own")
    if key not in listed and any(key.startswith(f"{NAMESPACE}/{site}/") for site in scene.in_use()):
        raise AssertionError(f"the list of backups lacks {key}: {listed}")


def _has_other_seal(scene: Scene) -> bool:
    now = scene.primary.spec().get("unseal", {})
    return now.get("type", STATIC) != scene.snapshot.unseal.get("type", STATIC)


def _go_back_to_its_seal(scene: Scene, code: int, said: str) -> None:
    """Old snapshots need their old seal. The refusal has to say so, and must have changed nothing."""
    if code != 1 or "set spec.unseal back" not in said:
        raise AssertionError(f"a snapshot of another seal should be refused with the way out, but: {code} {said}")
    seals.move_to(scene, scene.snapshot.unseal)


def restore(scene: Scene) -> None:
    site, snapshot = scene.primary, scene.snapshot
    words = ("--key", snapshot.key, "--yes", "--wait", "--timeout", "6m")
    list_backups(scene)
    if _has_other_seal(scene):
        _go_back_to_its_seal(scene, *site.try_plugin("restore", *words))
    mistake = scene.write()
    site.plugin("restore", *words)
    scene.ledger.approve_loss(snapshot.kept, mistake)


def one_secret(scene: Scene) -> None:
    site, key, token = scene.primary, max(scene.snapshot.kept), scene.person.token
    words = ("--path", f"{FOLDER}/{key}", "--key", scene.snapshot.key, "--accept-risk", "--yes", "--timeout", "6m")
    spoil = lambda: site.cluster.service("-active").call("PUT", f"{FOLDER}/{key}", {"value": "a mistake"}, token)
    scene.wait("the mistake to be written", lambda: spoil()[0] == 204, 60)
    if _has_other_seal(scene):
        _go_back_to_its_seal(scene, *site.try_plugin("restore", *words, token=token))
    site.plugin("restore", *words, token=token)
    if (found := scene.ledger.value(site.cluster.leader_endpoint(), key)) != key:
        raise AssertionError(f"secret {key} should be back, but its value is {found}")
    scene.wait("the copy to be gone", lambda: len(site.items("OpenBaoCluster")) == 1, 180)


def _template(scene: Scene) -> Json:
    unseal = {"type": STATIC} if scene.snapshot.seal_key else scene.snapshot.unseal
    return {"storage": {"size": "1Gi"}, "tls": {"enabled": True}, "unseal": unseal}


def _test_by_hand(scene: Scene) -> None:
    """The operator tests only the newest snapshot that status knows. The manual sends people here for others."""
    site, snapshot, name = scene.primary, scene.snapshot, f"copy-{scene.number()}"
    manifest, template = scene.store.manifest(snapshot.key), _template(scene)
    with site.entered():
        if snapshot.seal_key:
            metadata = {"name": f"{name}-unseal-key", "namespace": NAMESPACE, "labels": {CLUSTER_LABEL: name}}
            api.create({"kind": "Secret", "metadata": metadata, "data": {"key": base64.b64encode(snapshot.seal_key).decode()}})
            template["unseal"]["static"] = {"currentKeyID": manifest["sealKeyID"]}
        restoring.create_fresh(Cluster(NAMESPACE, name), name, scene.store, snapshot.key, "Disposable", **UNISOLATED,
                               clusterTemplate={**template, "version": manifest["version"]})
    status = lambda: site.get("OpenBaoRestore", name).get("status", {})
    scene.wait("the copy's restore to end", lambda: status().get("phase") in restoring.OVER)
    if status()["phase"] != "Completed":
        raise AssertionError(f"the restore into a new cluster is {status()['phase']}: {status().get('message')}")
    site.delete("OpenBaoRestore", name)
    scene.wait("the copy to be gone", lambda: not site.get("OpenBaoRestore", name), 180)


def restore_test(scene: Scene) -> None:
    site, key = scene.primary, scene.snapshot.key
    backups, earlier = backing_up.status(site.cluster), drilling.status(site.cluster)
    if backups.get("lastBackupName") != key:
        _test_by_hand(scene)
        return
    when: Json = {"everySuccessfulBackups": 1}
    if backups["successfulBackups"] <= earlier.get("lastBackupCount", 0):  # this snapshot was tested before
        when = {"schedule": f"{time.gmtime(time.time() + 75).tm_min} * * * *"}
    site.change(backup={"restoreTest": {**when, **UNISOLATED, "namespace": NAMESPACE, "clusterTemplate": _template(scene)}})

    def result() -> Json | None:
        found = drilling.status(site.cluster)
        return found.get("last") if "active" not in found and found.get("last") != earlier.get("last") else None

    last = scene.wait("the restore test to end", result)
    site.change(backup={"restoreTest": None})
    if (last["outcome"], last["key"]) != ("Passed", key):
        raise AssertionError(f"the restore test of {key} should pass: {last}")
    scene.wait("the copy to be gone", lambda: len(site.items("OpenBaoCluster")) == 1, 180)


def _with_its_seal(now: State, then: State, _source: Source) -> State:
    return now._replace(seal=then.seal)


BACKUP = Operation("backup", backup, 5, rows=("backup",), fields=("backup",))
RESTORE = Operation("restore", restore, 50, rows=("restore", "backup-listing"),
                    leaves=_with_its_seal, sources=BOTH, quorum=True)
RESTORE_TEST = Operation("restore-test", restore_test, 30, rows=("restore-test",), sources=BOTH)
ONE_SECRET = Operation("one-secret", one_secret, 30, leaves=_with_its_seal, sources=BOTH)
