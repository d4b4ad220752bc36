"""The next version, both ways: docs/operations/rolling-upgrade.md and blue-green.md. A standby goes first."""

from dev.life.operation import Operation
from dev.life.operations import edits
from dev.life.scene import Scene
from dev.life.site import Site
from dev.life.state import VERSIONS, Source, State
from dev.stage.clients import blue_green


def _upgrade(scene: Scene, site: Site, strategy: str) -> None:
    version = scene.goal.version
    site.change(upgrade={"strategy": strategy})
    if site is scene.primary and site.spec()["replicas"] != scene.goal.servers:
        code, said = site.try_plugin("upgrade", version, "--dry-run")
        if code != 1 or "Set spec.replicas to 3" not in said:
            raise AssertionError(f"a rolling upgrade of two servers should be refused with the way out, but: {code} {said}")
        edits.scale(scene)
    site.plugin("upgrade", version, "--dry-run")
    site.plugin("upgrade", version)

    def is_over() -> bool:
        status = site.cluster.status()
        for failure in filter(None, (status.get(member, {}).get("failure") for member in ("upgrade", "blueGreen"))):
            raise AssertionError(f"the upgrade of {site} has stopped: {failure}")
        return blue_green.is_at(site.cluster, version) and set(site.versions()) == {version}

    scene.wait(f"{site} to run {version}", is_over)
    scene.settle()


def rolling(scene: Scene) -> None:
    for site in reversed(scene.in_use()):
        _upgrade(scene, site, "RollingUpdate")


def side_by_side(scene: Scene) -> None:
    blue = set(scene.primary.cluster.servers())
    for site in reversed(scene.in_use()):
        _upgrade(scene, site, "BlueGreen")
    if left := blue & set(scene.primary.cluster.peers()):
        raise AssertionError(f"Raft still has Blue's servers {sorted(left)}")


def _has_next(state: State) -> bool:
    return state.version != VERSIONS[-1]


def _next(now: State, _then: State, _source: Source) -> State:
    return now._replace(version=VERSIONS[VERSIONS.index(now.version) + 1])


def _next_with_a_quorum(now: State, then: State, source: Source) -> State:
    return _next(now, then, source)._replace(servers=3 if now.servers == 2 else now.servers)


ROLLING = Operation("rolling-upgrade", rolling, 40, rows=("rolling-upgrade", "upgrade-check"), fields=("upgrade",),
                    needs=_has_next, leaves=_next_with_a_quorum, quorum=True)
BLUE_GREEN = Operation("blue-green", side_by_side, 60, rows=("blue-green", "upgrade-check"),
                       needs=_has_next, leaves=_next, quorum=True)
