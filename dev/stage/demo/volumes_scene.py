"""The scene in which three servers move to volumes of another class while a client writes."""

import time

from dev.stage.clients import replacing
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.writer import Writer
from dev.stage.demo.scene_parts import POINT_SECONDS, nothing_lost, timed
from dev.stage.demo.screen import Screen

WRITTEN_BYTES = 60 << 20
OTHER_CLASS = "fast"


def _volumes(cluster: Cluster) -> str:
    claims = replacing.serving_claims(cluster)
    classes = {claim["spec"].get("storageClassName", "the default") for claim in claims.values()}
    most = max(replacing.used_bytes(cluster, name) for name in claims)
    return f"{len(claims)} volumes, class: {', '.join(sorted(classes))}; each holds up to {most >> 20} MiB"


def volumes(screen: Screen, cluster: Cluster) -> None:
    screen.step(f"Create OpenBaoCluster {cluster} with 3 servers")
    began = time.monotonic()
    cluster.create().wait_running(300)
    cluster.wait_voters(3)
    cluster.wait_following()
    screen.finished(f"created: 3/3 servers Running after {timed(began)}")

    screen.step(f"Write {WRITTEN_BYTES >> 20} MiB of secrets, and delete nine tenths of them")
    replacing.delete_nine_tenths(cluster, replacing.write_bulk(cluster, WRITTEN_BYTES))
    screen.finished(f"the files have not shrunk: {_volumes(cluster)}")

    with Writer(cluster) as writer:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        screen.step(f"Set spec.storage.storageClassName to {OTHER_CLASS}, and go home")
        began = time.monotonic()
        cluster.change(storage={"storageClassName": OTHER_CLASS})
        replacing.wait_replaced(cluster)
        took = timed(began)
        gap, failed = writer.gap_since(began)
    screen.writer = None
    nothing_lost(writer)
    screen.finished(f"replaced after {took}: longest gap {gap:.2f} s ({failed} failed), 0 acknowledged writes lost")
    screen.step("Look at the volumes, and read status")
    screen.finished(f"{_volumes(cluster)}. {replacing.last(cluster)['message']}")
