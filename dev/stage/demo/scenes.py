"""What the demo shows, scene by scene; each says what it does, waits, and gives one line of result."""

import time

from dev.stage.clients import api, backing_up, blue_green, drilling, restoring, upgrading
from dev.stage.clients import self_init as login
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.clients.writer import Writer
from dev.stage.demo import worst_day_scenes
from dev.stage.demo.access_scene import access
from dev.stage.demo.dead_node_scene import dead_node
from dev.stage.demo.hung_leader_scene import hung_leader
from dev.stage.demo.move_scene import move_in
from dev.stage.demo.scene_parts import POINT_SECONDS, nothing_lost, timed
from dev.stage.demo.vault_scene import from_vault_scene
from dev.stage.demo.volumes_scene import volumes
from dev.stage.services.key_store import KeyStore, wait_sealed_with
from dev.stage.waiting import until


def create(screen, cluster, replicas=3, **spec):
    screen.step(f"Create OpenBaoCluster {cluster} with {replicas} servers")
    began = time.monotonic()
    cluster.create(replicas, **spec).wait_running(300)
    running = timed(began)
    if cluster.secret("-root-token"):
        cluster.wait_voters(replicas)
    screen.finished(f"created: {replicas}/{replicas} servers Running after {running}")


def kill_leader(screen, cluster, writer):
    leader = until("a leader", cluster.leader, 60)
    screen.step(f"Kill the leader, {leader}: SIGKILL for every process in it, and its pod deleted")
    time.sleep(POINT_SECONDS)
    pod, identity = api.get("Pod", cluster.namespace, leader), cluster.cluster_ids()
    began = time.monotonic()
    cluster.kill_pod(pod)
    until("writes to go on", lambda: writer.resumed_after(began), 120)
    gap, failed = writer.gap_since(began)
    cluster.wait_restarted(pod)
    cluster.wait_running()
    whole = timed(began)
    screen.finished(
        f"leader {leader} killed: {cluster.leader()} leads, no writes for {gap:.1f} s "
        f"({failed} failed), 3/3 again after {whole}"
    )
    cluster.wait_following()
    if cluster.cluster_ids() != identity:
        raise AssertionError(f"another cluster answers: {cluster.cluster_ids()}")


def delete_service(screen, cluster):
    name = f"{cluster.name}-active"
    screen.step(f"Delete Service {name}, which clients use")
    time.sleep(POINT_SECONDS)
    uid = api.get("Service", cluster.namespace, name)["metadata"]["uid"]
    began = time.monotonic()
    api.delete("Service", cluster.namespace, name)

    def back():
        found = api.get("Service", cluster.namespace, name)
        return found and found["metadata"]["uid"] != uid

    until("the Service to be back", back, 60, 0.005)
    screen.finished(
        f"Service {name} deleted: back after {(time.monotonic() - began) * 1000:.0f} ms"
    )


def wipe_first_volume(screen, cluster):
    screen.step("Wipe the volume of server 0: its claim and pod are deleted, its files are gone")
    time.sleep(POINT_SECONDS)
    identity = cluster.cluster_ids()
    claim = cluster.claims()[f"data-{cluster.name}-0"]["metadata"]["uid"]
    pod = cluster.pod(0)
    began = time.monotonic()
    api.delete("PersistentVolumeClaim", cluster.namespace, f"data-{cluster.name}-0")
    api.delete("Pod", cluster.namespace, f"{cluster.name}-0", grace=0, missing_ok=True)

    def new_volume():
        found = cluster.claims().get(f"data-{cluster.name}-0")
        return found and found["metadata"]["uid"] != claim

    until("a new volume", new_volume, 120)
    cluster.wait_restarted(pod)
    cluster.wait_running()
    cluster.wait_voters(3)
    if cluster.cluster_ids() != identity:
        raise AssertionError(f"server 0 came back as another cluster: {cluster.cluster_ids()}")
    screen.finished(
        f"server 0 wiped: it joined the same cluster again with a new volume, {timed(began)}"
    )


def repair(screen, cluster):
    create(screen, cluster)
    with Writer(cluster) as writer:
        screen.writer = writer
        kill_leader(screen, cluster, writer)
        delete_service(screen, cluster)
        cluster.enable_store()
        wipe_first_volume(screen, cluster)
    screen.writer = None


def grow(screen, cluster):
    create(screen, cluster, 1)
    with Writer(cluster) as writer:
        screen.writer = writer
        screen.step("Grow from one server to three while a client writes")
        began = time.monotonic()
        cluster.change(replicas=3)
        cluster.wait_running()
        cluster.wait_voters(3)
        gap, failed = writer.gap_since(began)
        screen.finished(
            f"grown to 3 servers: {timed(began)}, longest gap {gap:.2f} s, {failed} failed writes"
        )
    screen.writer = None


def rolling(screen, cluster):
    create(screen, cluster)
    cluster.wait_following()
    before = cluster.identities()
    with Writer(cluster) as writer, upgrading.Upgrading(cluster) as seen:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        screen.step(f"Set spec.version from {VERSION} to {NEWER_VERSION}, and go home")
        began = time.monotonic()
        cluster.change(version=NEWER_VERSION)
        upgrading.wait_at(cluster, NEWER_VERSION)
        took = timed(began)
        cluster.wait_following()
        gap, failed = writer.gap_since(began)
    screen.writer = None
    for step, spent in seen.split().items():
        screen.finished(f"{step}: {spent:.1f} s")
    kept = sum(cluster.identities()[name][0] == uid for name, (uid, _) in before.items())
    nothing_lost(writer)
    screen.finished(
        f"upgraded to {NEWER_VERSION} after {took}: {kept} of {len(before)} pods kept, longest gap "
        f"of a client that writes every 20 ms {gap:.2f} s ({failed} failed), "
        "0 acknowledged writes lost"
    )


def two_colours(screen, cluster):
    login.make_account(cluster.namespace)
    spec = {"selfInit": login.spec(cluster.namespace), "service": {"type": "ClusterIP"}}
    create(screen, cluster, **spec, upgrade=blue_green.SPEC)
    cluster.wait_voters(3)
    cluster.wait_following()
    take_back(screen, cluster)
    go_over(screen, cluster)


def take_back(screen, cluster):
    """An upgrade whose promotion waits for a person, who says no."""
    with Writer(cluster, "-public") as writer:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        screen.step(f"Set spec.version to {NEWER_VERSION} with autoPromote: false, and look at Green")
        began = time.monotonic()
        manual = {**blue_green.SPEC, "blueGreen": {"autoPromote": False}}
        cluster.change(version=NEWER_VERSION, upgrade=manual)
        blue_green.wait_waiting(cluster, "AwaitingPromotion")
        screen.finished(f"Green stands beside Blue, follows, and waits for a word: {timed(began)}")
        time.sleep(POINT_SECONDS)
        screen.step("Say no: spec.upgrade.requests.rollback")
        back = time.monotonic()
        blue_green.ask(cluster, "rollback")
        blue_green.wait_back(cluster, VERSION)
        gap, failed = writer.gap_since(began)
    screen.writer = None
    nothing_lost(writer)
    screen.finished(
        f"taken back to {VERSION} after {timed(back)}: Green is gone, longest gap {gap:.2f} s "
        f"({failed} failed), 0 acknowledged writes lost"
    )


def go_over(screen, cluster):
    with Writer(cluster, "-public") as writer, blue_green.Following(cluster) as seen:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        screen.step(f"Ask for {NEWER_VERSION} once more, now with autoPromote, and go home")
        began = time.monotonic()
        cluster.change(upgrade={"blueGreen": {"autoPromote": True}})
        blue_green.ask(cluster, "retry")
        blue_green.wait_at(cluster, NEWER_VERSION)
        took = timed(began)
        gap, failed = writer.gap_since(began)
    screen.writer = None
    for step, spent in seen.split().items():
        screen.finished(f"{step}: {spent:.1f} s")
    nothing_lost(writer)
    screen.finished(
        f"upgraded to {NEWER_VERSION} after {took}, Blue gone: longest gap of a client that writes "
        f"every 20 ms {gap:.2f} s ({failed} failed), 0 acknowledged writes lost"
    )


def self_init(screen, cluster):
    create(screen, cluster, selfInit={"enabled": True, "oidc": {"enabled": True}})
    if cluster.secret("-root-token"):
        raise AssertionError("a root token was kept")
    screen.finished("it set itself up: no root token was ever kept")


SECRET, KEY = "correct horse battery staple", "password"


def backup(screen, cluster):
    store = screen.beside.enter_context(backing_up.ObjectStore())
    if store.lacks:
        raise AssertionError(store.lacks)
    restoring.remove(cluster, "undo")  # an earlier demo may have left it
    store.credentials(cluster.namespace)
    login.make_account(cluster.namespace)
    create(screen, cluster, **backing_up.spec(cluster.namespace, store))
    cluster.wait_voters(3)
    cluster.wait_following()
    back_up(screen, cluster, store)
    delete_data(screen, cluster)
    restore(screen, cluster, store)
    drill(screen, cluster)


def back_up(screen, cluster, store):
    screen.step(f"Write a secret, kv/{KEY}, and ask for a backup by annotation")
    if not cluster.write(cluster.leader_endpoint(), KEY, SECRET):
        raise AssertionError("the secret was not taken")
    time.sleep(POINT_SECONDS)
    began = time.monotonic()
    backing_up.ask(cluster, "now")
    found = backing_up.wait_good(cluster, 1)
    screen.finished(
        f"backed up after {timed(began)}: {found['lastBackupSize']} bytes, checked, at "
        f"{store.store.endpoint} as {found['lastBackupName']}"
    )


def delete_data(screen, cluster):
    screen.step("Disaster: somebody deletes kv/ with all that is in it")
    time.sleep(POINT_SECONDS)
    leader = cluster.leader_endpoint()
    status, _answer = leader.call("DELETE", "sys/mounts/kv", token=cluster.token(), timeout=30)
    left = cluster.read(leader, KEY)
    if status != 204 or left is not None:
        raise AssertionError(f"kv/ is still there: {status}")
    screen.finished(f"kv/ deleted: kv/{KEY} is gone")


def restore(screen, cluster, store):
    key = backing_up.status(cluster)["lastBackupName"]
    screen.step("Create an OpenBaoRestore of that backup, and go home")
    began = time.monotonic()
    restoring.create(cluster, "undo", store, key)
    restoring.wait_over(cluster, "undo")
    took = timed(began)
    cluster.forget_login()
    cluster.wait_voters(3, 10)
    found = cluster.read(cluster.leader_endpoint(), KEY)
    if found != SECRET:
        raise AssertionError(f"kv/{KEY} reads as {found}")
    screen.finished(f'restored, all servers voters and serving after {took}: kv/{KEY} reads as "{found}" again')


def drill(screen, cluster):
    screen.step("Set spec.backup.restoreTest, and let the operator prove that backup by itself")
    began = time.monotonic()
    cluster.change(backup={"restoreTest": drilling.spec(cluster.namespace)})
    found = drilling.wait_over(cluster)
    if found["last"]["outcome"] != "Passed":
        raise AssertionError(f"the restore test failed: {found['last']}")
    screen.finished(f"restored into a new cluster, checked and deleted after {timed(began)}: {found['last']['message']}")


def seal(screen, cluster):
    create(screen, cluster, service={"type": "ClusterIP"})
    cluster.wait_following()
    screen.step("Create another OpenBao, whose Transit engine stands for a KMS")
    keys = screen.beside.enter_context(KeyStore(cluster.namespace))
    keys.keep(keys.token)
    screen.finished("there is a place for the seal key outside the cluster")
    with Writer(cluster, "-public") as writer:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        screen.step("Set spec.unseal to that key, and go home: every server restarts twice")
        began = time.monotonic()
        cluster.change(unseal=keys.unseal())
        wait_sealed_with(cluster, "transit")
        gap, failed = writer.gap_since(began)
    screen.writer = None
    nothing_lost(writer)
    screen.finished(
        f"the data moved from the key in a Secret to transit after {timed(began)}: longest gap of "
        f"a client that writes every 20 ms {gap:.2f} s ({failed} failed), 0 acknowledged writes lost"
    )


SCENARIOS = {
    "create": ("three servers come up", create),
    "repair": ("three servers come up, are damaged three times, and are repaired", repair),
    "hung-leader": ("the leader's audit file hangs, and then its disk, while a client writes", hung_leader),
    "dead-node": ("the node of the leader and the operator loses power while a client writes", dead_node),
    "rolling": ("three servers go from one version to the next while a client writes", rolling),
    "blue-green": (
        "beside three servers come three of the next version: taken back once, then they take over",
        two_colours,
    ),
    "volumes": ("three servers move to volumes of another class while a client writes", volumes),
    "move-in": ("a plain OpenBao of three servers becomes a cluster while a client writes", move_in),
    "from-vault": ("one command moves a HashiCorp Vault in, with its tokens, keys and CA", from_vault_scene),
    "selfinit": ("three servers that initialise themselves, without a root token", self_init),
    "access": ("two manifests let a person and an application in; a change by hand is put right", access),
    "grow": ("one server becomes three while a client writes", grow),
    "seal": ("three servers get another seal while a client writes", seal),
    "backup": ("three servers are backed up, lose their data, get it back, and test that", backup),
    "quorum": ("two of three volumes are lost; the cluster goes on from the third", worst_day_scenes.quorum),
    "standby": (
        "a second Kubernetes follows, takes over and hands back; then the link is cut and it is promoted",
        worst_day_scenes.standby,
    ),
}
NEED_NEWER = {"rolling", "blue-green"}
NEED_VAULT = {"from-vault"}
NEED_A_STORE = {"backup"}
NEED_WORKERS = {"dead-node"}
NEED_TWO_SITES = {"standby"}
# Where servers are simulated no Job runs, no Service leads to them, and no person has a password.
NEED_REAL_SERVERS = {"blue-green", "volumes", "backup", "move-in", "from-vault", "quorum", "standby", "access", "hung-leader", *NEED_WORKERS}


def play(scenario, screen, cluster: Cluster):
    SCENARIOS[scenario][1](screen, cluster)
