"""New volumes for all servers, and for one: docs/operations/volumes.md."""

from dev.life.operation import Operation
from dev.life.scene import Scene
from dev.life.site import Site
from dev.stage.clients import replacing


def _volume_ids(site: Site) -> dict[str, str]:
    return {name: claim["metadata"]["uid"] for name, claim in replacing.serving_claims(site.cluster).items()}


def _wait_replaced(scene: Scene, site: Site, ended_before: str | None) -> None:
    def is_over() -> bool:
        last = replacing.last(site.cluster)
        if last.get("endedAt") in (None, ended_before):
            return False
        if last["result"] != "Succeeded":
            raise AssertionError(f"the replacement of {site} has ended badly: {last}")
        return True

    scene.wait(f"{site} to have new volumes", is_over)
    scene.settle()


def other_class(scene: Scene) -> None:
    site, wanted = scene.primary, f"class-{scene.number()}"
    before, ended = _volume_ids(site), replacing.last(site.cluster).get("endedAt")
    site.change(storage={"storageClassName": wanted})
    _wait_replaced(scene, site, ended)
    classes = {claim["spec"].get("storageClassName") for claim in replacing.serving_claims(site.cluster).values()}
    if classes != {wanted} or before.keys() & set(site.cluster.peers()):
        raise AssertionError(f"the servers have classes {classes}, and Raft has {sorted(site.cluster.peers())}")


def one_volume(scene: Scene) -> None:
    site = scene.primary
    before, ended = _volume_ids(site), replacing.last(site.cluster).get("endedAt")
    server = sorted(before)[scene.number() % len(before)]
    site.plugin("replace", server, "--delete-pvc")
    _wait_replaced(scene, site, ended)
    after = _volume_ids(site)
    changed = [name for name in before if before[name] != after.get(name)]
    if changed != [server]:
        raise AssertionError(f"only {server} should have a new volume, but these have: {changed}")


OTHER_CLASS = Operation("other-class", other_class, 45, rows=("volumes",), fields=("storage",))
ONE_VOLUME = Operation("one-volume", one_volume, 50, rows=("volumes",), quorum=True)
