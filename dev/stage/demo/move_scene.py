"""The scene in which servers that nobody looks after become a cluster, while a client writes."""

import time

from dev.stage.clients import moving_in
from dev.stage.clients.writer import Writer
from dev.stage.demo.scene_parts import POINT_SECONDS, nothing_lost, timed
from dev.stage.services.old_cluster import OldCluster


def move_in(screen, cluster):
    screen.step("Install a plain OpenBao with its own Helm chart's objects: three servers, no operator")
    old = OldCluster(f"{cluster.namespace}-old", "static").create()
    screen.finished(f"three servers that nobody looks after run in namespace {old.namespace}")
    with Writer(old, "") as writer, moving_in.Following(cluster) as seen:
        screen.writer = writer
        time.sleep(POINT_SECONDS)
        screen.step(f"Create OpenBaoCluster {cluster} with spec.moveFrom: new servers join the old ones")
        began = time.monotonic()
        cluster.create(3, **moving_in.spec(cluster, old))
        cluster.sign_in(old.token())
        moving_in.wait_word(cluster, "AwaitingPromotion")
        screen.finished(f"the new servers have all data, and wait for a word: {timed(began)}")
        screen.step("Say yes: the new servers get the votes and the lead")
        moving_in.ask(cluster, "promote")
        moving_in.wait_word(cluster, "AwaitingRelease")
        screen.step("The client changes its address; then let the old servers go")
        writer.go_to(cluster)
        time.sleep(POINT_SECONDS)
        moving_in.ask(cluster, "promote")
        moving_in.wait_over(cluster)
        took = timed(began)
        gap, failed = writer.gap_since(began)
    screen.writer = None
    for step, spent in seen.split().items():
        screen.finished(f"{step}: {spent:.1f} s")
    old.stop()
    nothing_lost(writer)
    screen.finished(
        f"moved in after {took}: longest gap of a client that writes every 20 ms {gap:.2f} s "
        f"({failed} failed), 0 acknowledged writes lost"
    )
