"""A standby in a second Kubernetes: added, switched over, promoted and removed as docs/operations/standby.md says."""

from dev.life import advice
from dev.life.operation import Operation
from dev.life.scene import Scene
from dev.life.site import NAMESPACE
from dev.life.state import TRANSIT, Source, State
from dev.stage.clients import recovering, two_sites
from dev.stage.clients.cluster import Cluster

SERVERS = 2  # the fewest with which a server that does not lead can lose its vote


def add(scene: Scene) -> None:
    primary, site = scene.primary, scene.other_site()
    scene.furnish(site)
    spec = {"replicas": SERVERS, "version": scene.goal.version, "backup": scene.backup_spec()}
    spec |= {"unseal": primary.spec()["unseal"]} if scene.goal.seal == TRANSIT else {}
    site.cluster = two_sites.add_standby(primary.cluster, Cluster(NAMESPACE, site.name), site.far, primary.far, **spec)
    primary.change(standby={"startAs": "Primary"})
    scene.standby = site


def switch_over(scene: Scene) -> None:
    scene.standby.plugin("switch-over", "--timeout", "5m")
    scene.primary, scene.standby = scene.standby, scene.primary


def rejoin(scene: Scene) -> None:
    """The site that is meant to follow gives up what only it has."""
    site = scene.standby
    scene.wait(f"{site} to report SitesDiverged", lambda: site.complaint()[0] == "SitesDiverged", 240)
    scene.wait(f"{site} to offer a rejoin", lambda: site.offers("Rejoin"), 60)
    volumes = set(site.cluster.claims())
    site.plugin("rejoin", "--yes", "--timeout", "5m")
    scene.settle()
    if deleted := volumes - set(site.cluster.claims()):
        raise AssertionError(f"the old PVCs should be kept, but {sorted(deleted)} are gone")


def promote(scene: Scene) -> None:
    """The link is cut and the standby is promoted. Then the old primary returns, and becomes the standby."""
    site, link = scene.standby, scene.sites[1].far.link
    with scene.ledger.paused():
        scene.wait_copied(scene.write(), list(site.cluster.servers().values()))
        copied, link.cut = scene.ledger.kept, True
        scene.ledger.approve_loss(copied, scene.write())  # no write waits for the standby
        scene.primary, scene.standby = site, scene.primary
    scene.wait(f"{site} to report PrimaryUnreachable", lambda: site.role() == "PrimaryUnreachable", 180)
    site.plugin("recover", "--nonce", recovering.survey(site.cluster)["nonce"], "--timeout", "5m")
    scene.write()
    link.cut = False
    rejoin(scene)


def remove(scene: Scene) -> None:
    site, scene.standby = scene.standby, None
    scene.destroy(site)
    scene.primary.change(standby=None)
    scene.primary.delete("Secret", advice.TOKEN_SECRET)
    # The manual leaves it to this warning to name the mounts. The person disables them while waiting.
    scene.primary.cluster.touch()
    scene.wait("a warning about the standby's logins", lambda: "LoginTrustsStranger" in scene.person.followed, 420)


def _has_one(state: State) -> bool:
    return state.standby > 0


def _swapped(now: State, _then: State, _source: Source) -> State:
    return now._replace(servers=now.standby, standby=now.servers)


ADD = Operation("standby-add", add, 25, rows=("standby",), needs=lambda state: not state.standby,
                leaves=lambda now, _then, _source: now._replace(standby=SERVERS), two_sites=True)
SWITCH_OVER = Operation("switch-over", switch_over, 30, rows=("standby",), needs=_has_one, leaves=_swapped,
                        quorum=True, two_sites=True)
PROMOTION = Operation("promotion", promote, 100, rows=("standby",), needs=_has_one, leaves=_swapped, two_sites=True)
REMOVE = Operation("standby-remove", remove, 20, rows=("standby",), needs=_has_one,
                   leaves=lambda now, _then, _source: now._replace(standby=0), two_sites=True)
