"""Every site is lost, and a kit brings the cluster back: docs/operations/from-a-bucket.md.

The person approves the loss of all that is newer than the snapshot. An earlier snapshot is taken only if status says
that the kit cannot open the newest.
"""

import re

import yaml

from dev.life.operation import Operation
from dev.life.operations import snapshots
from dev.life.scene import Scene
from dev.life.site import say
from dev.life.state import Source, State
from dev.sandbox import world
from dev.stage.clients import api


def _is_newest(scene: Scene) -> bool:
    keys = [key for key in scene.store.keys() if f"{key}.json" in scene.store.keys() and "/pre-restore-" not in key]
    return max(keys, key=lambda key: scene.store.manifest(key)["takenAt"]) == scene.snapshot.key


def _apply_kit(scene: Scene) -> None:
    documents = list(filter(None, yaml.safe_load_all(scene.kit.path.read_text())))
    manifest = next(one for one in documents if one["kind"] == "OpenBaoCluster")
    if scene.source == Source.BEFORE and not _is_newest(scene):
        say(f"the kit gets spec.restoreFrom.snapshot: {scene.snapshot.key}")
        manifest["spec"]["restoreFrom"]["snapshot"] = scene.snapshot.key
    edited = scene.kit.path.with_suffix(".applied.yaml")
    edited.write_text(yaml.safe_dump_all(documents))
    # The sandbox has no OpenAPI to validate with.
    code, said = scene.primary.run("kubectl", "apply", "--server-side", "--validate=false", "-f", str(edited))
    if code:
        raise AssertionError(f"the kit cannot be applied: {said}")


def _correct(scene: Scene, message: str, mistake: str) -> None:
    """Does what RestoreFromFailed asks for, if this step has a reason to be asked."""
    site = scene.primary
    newer = re.search(r"ignoreNewer to (\S+\.snap)", message)
    earlier = scene.earlier_snapshot
    if newer and scene.source == Source.BEFORE:
        site.change(restoreFrom={"ignoreNewer": newer[1]})
    elif scene.source != Source.OLD_KIT:
        raise AssertionError(f"the kit should open its snapshot, but: {message}")
    elif f"is of version {scene.goal.version}" in message and site.spec()["version"] != scene.goal.version:
        site.change(version=scene.goal.version)
    elif site.offers(f'EditSpec spec.restoreFrom.snapshot "{earlier.key}"'):
        scene.ledger.approve_loss(earlier.kept, mistake)
        site.change(restoreFrom={"snapshot": earlier.key})
    elif newer and api.at(site.spec(), "restoreFrom", "snapshot") == earlier.key:
        site.change(restoreFrom={"ignoreNewer": newer[1]})
    else:
        raise AssertionError(f"the message names nothing that a person with only this kit can do: {message}")


def start(scene: Scene) -> None:
    snapshots.list_backups(scene)
    with scene.ledger.paused():
        mistake, lost = scene.write(), scene.in_use()
        for site in lost:
            scene.destroy(site)
        scene.primary, scene.standby = scene.kit.site, None
        scene.ledger.approve_loss(scene.snapshot.kept, mistake)
    site, corrected = scene.primary, set()
    if not site.far:  # the second site keeps its signing key
        world.become_another_kubernetes(f"operator-{scene.number()}")
    _apply_kit(scene)

    def has_data() -> bool:
        reason, message = site.complaint()
        if reason == "RestoreFromFailed" and message not in corrected:
            corrected.add(message)
            say(f"{site} says {message}")
            _correct(scene, message, mistake)
        return api.at(site.cluster.status(), "workload", "restoreFrom", "stage") == "Done"

    scene.wait(f"{site} to come back from the bucket", has_data)


def _as_in_the_kit(now: State, then: State, source: Source) -> State:
    minor = lambda state: state.version.rpartition(".")[0]
    needs_newer = source == Source.OLD_KIT and minor(now) > minor(then)
    return then._replace(standby=0, version=now.version if needs_newer else then.version)


FROM_BUCKET = Operation("from-bucket", start, 45, rows=("restore", "backup-listing"), fields=("restoreFrom",),
                        leaves=_as_in_the_kit, takes_kit=True, quorum=True, sources=(Source.BEFORE, Source.AFTER, Source.OLD_KIT))
