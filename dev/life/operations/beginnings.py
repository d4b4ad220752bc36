"""The ways to make a cluster: docs/quickstart.md and docs/operations/move-in.md."""

from dev.life.operation import Operation
from dev.life.scene import Scene
from dev.life.site import NAMESPACE
from dev.stage.clients import api, moving_in
from dev.stage.clients.cluster import secret_value
from dev.stage.services import old_cluster


def create(scene: Scene) -> None:
    cluster = scene.primary.cluster
    cluster.create(scene.goal.servers, version=scene.goal.version, backup=scene.backup_spec())
    scene.settle()
    scene.wait("the operator's logins", lambda: api.at(cluster.status(), "workload", "loginKeysHash"))
    scene.begin(cluster.token(), [secret_value(cluster.secret("-root-token"), "recovery-key").decode()])
    cluster.enable_store()
    scene.ledger.start()


def move_in(scene: Scene) -> None:
    cluster = scene.primary.cluster
    old = old_cluster.OldCluster(f"{NAMESPACE}-old", "static", version=scene.goal.version).create()
    old.enable_store()
    scene.begin(old.token(), old.shares[: old_cluster.THRESHOLD])
    scene.ledger.service, new_service = lambda: old.service("-active"), scene.ledger.service
    scene.write()
    scene.ledger.start()
    cluster.create(scene.goal.servers, backup=scene.backup_spec(), **moving_in.spec(cluster, old))
    for reason in ("AwaitingPromotion", "AwaitingRelease"):
        scene.wait(reason, lambda: moving_in.status(cluster).get("waitingReason") == reason)
        if reason == "AwaitingRelease":
            scene.ledger.service = new_service
        moving_in.ask(cluster, "promote")
    scene.wait("the move to end", lambda: "completedAt" in moving_in.status(cluster))
    old.stop()
    for secret in (moving_in.TOKEN, moving_in.CA):
        scene.primary.delete("Secret", secret)


CREATE = Operation("create", create, 15, begins=True)
MOVE_IN = Operation("move-in", move_in, 90, rows=("move-in",), fields=("moveFrom",), begins=True, quorum=True)
