"""Plain edits of the manifest: docs/operations/scaling.md, a setting that restarts the servers, and return.md."""

from dev.life.operation import Operation
from dev.life.scene import Scene
from dev.stage.clients import api

# Four, so that a cluster can grow or shrink twice in a row and have a quorum to lose after a shrink.
LARGER = {1: 3, 2: 3, 3: 4}
SMALLER = {4: 3, 3: 1, 2: 1}


def scale(scene: Scene) -> None:
    site, wanted = scene.primary, scene.goal.servers
    before = set(site.cluster.servers())
    site.change(replicas=wanted)
    scene.wait(f"{site} to have {wanted} servers", lambda: len(site.cluster.pods()) == wanted and site.cluster.is_running())
    scene.settle()
    gone = before - set(site.cluster.servers())
    if left := gone & set(site.cluster.peers()):
        raise AssertionError(f"Raft still has {sorted(left)}")
    scene.wait("their volumes to be deleted", lambda: not {f"data-{name}" for name in gone} & set(site.cluster.claims()), 60)


def setting(scene: Scene) -> None:
    site, hours = scene.primary, 100 + scene.number()
    before = site.cluster.identities()
    site.change(configuration={"defaultLeaseTTL": f"{hours}h"})
    scene.wait(f"the servers of {site} to restart", lambda: not site.cluster.identities().items() & before.items())
    scene.settle()
    answer = site.cluster.leader_endpoint().call("GET", "sys/mounts/kv/tune", None, scene.person.token)[1]
    if api.at(answer, "data", "default_lease_ttl") != hours * 3600:
        raise AssertionError(f"a lease should last {hours} hours, but the leader says {answer}")


def reapply(scene: Scene) -> None:
    site = scene.primary
    manifest = site.spec()
    site.cluster.delete()
    scene.wait(f"{site} to be gone", lambda: not site.cluster.object() and not site.cluster.pods())
    site.create("OpenBaoCluster", site.name, manifest)


GROW = Operation("grow", scale, 15, needs=lambda state: state.servers in LARGER,
                 leaves=lambda now, _then, _source: now._replace(servers=LARGER[now.servers]))
SHRINK = Operation("shrink", scale, 15, needs=lambda state: state.servers in SMALLER,
                   leaves=lambda now, _then, _source: now._replace(servers=SMALLER[now.servers]))
SETTING = Operation("setting", setting, 45)
REAPPLY = Operation("reapply", reapply, 25)
