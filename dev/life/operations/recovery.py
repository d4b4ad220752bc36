"""All volumes but one are lost: docs/recovery/from-a-survivor.md. The survivor was in contact, so no loss is approved."""

from dev.life.operation import Operation
from dev.life.operations import standby
from dev.life.scene import Scene
from dev.life.site import say
from dev.stage.clients import recovering


def recover(scene: Scene) -> None:
    site, servers = scene.primary, scene.primary.cluster.servers()
    survivor = min(set(servers) - {scene.wait("a leader", site.cluster.leader)})
    with scene.ledger.paused(), site.entered():
        scene.wait_copied(scene.write(), [servers[survivor]])
        say(f"{site}: all volumes are lost but that of {survivor}")
        recovering.lose_volumes(site.cluster, *(set(servers) - {survivor}))
    scene.wait("status to offer a recovery", lambda: site.offers("Recover"), 240)
    survey = recovering.survey(site.cluster)
    if survey["proposed"] != survivor:
        raise AssertionError(f"the survey should propose {survivor}: {survey}")
    site.plugin("recover", "--nonce", survey["nonce"], "--timeout", "5m")
    scene.wait("the recovery to complete", lambda: recovering.status(site.cluster).get("completedAt"))
    if scene.standby:
        standby.rejoin(scene)


RECOVERY = Operation("recovery", recover, 70, rows=("recovery",), needs=lambda state: state.servers > 1, quorum=True)
