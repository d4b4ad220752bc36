"""The next version on a copy alone, so that any number of them fit into a walk: docs/operations/rehearsal.md."""

from dev.life.operation import Operation
from dev.life.operations.snapshots import UNISOLATED
from dev.life.scene import Scene
from dev.life.state import VERSIONS


def rehearse(scene: Scene) -> None:
    site = scene.primary
    servers = site.cluster.identities()
    site.change(upgrade={"rehearsal": {"enabled": False, **UNISOLATED}})
    site.plugin("upgrade", VERSIONS[-1], "--rehearse", "--dry-run", "--timeout", "6m")
    if (result := site.cluster.status()["rehearsal"])["reason"] != "RehearsalPassed":
        raise AssertionError(f"the rehearsal should pass: {result}")
    if site.cluster.identities() != servers:
        raise AssertionError("a rehearsal should restart no server")
    scene.wait("the copy to be gone", lambda: len(site.items("OpenBaoCluster")) == 1, 180)


REHEARSAL = Operation("rehearsal", rehearse, 50, rows=("rehearsal",), needs=lambda state: state.version != VERSIONS[-1])
