"""The scene in which one command moves a HashiCorp Vault in, and its application notices only the address."""

import time

from dev.stage import installation
from dev.stage.clients import from_vault
from dev.stage.clients.cluster import Cluster
from dev.stage.demo.scene_parts import POINT_SECONDS, timed
from dev.stage.demo.screen import Screen
from dev.stage.services import vault_data
from dev.stage.services.vault_release import VaultRelease
from dev.stage.waiting import until

# What the command says, and what the screen then shows.
STAGES = (
    ("All checks have passed", "checked: no trap, and the keys open the data", "Rehearse in a copy that is shut in"),
    ("The rehearsal has passed", "rehearsed: the copy had all that Vault has", "Start the new cluster, empty"),
    ("does the rest", "a pod has the order, and needs this terminal no more", "Stop Vault, and restore its data"),
    ("The new cluster has the data", "restored: the new cluster serves", "Compare it with Vault"),
)


def from_vault_scene(screen: Screen, cluster: Cluster) -> None:
    screen.step("Install HashiCorp Vault as its Helm chart does, with Shamir keys, and let an application use it")
    from_vault.load_image()
    old = VaultRelease(f"{cluster.namespace}-{time.time_ns() % 10000}", tls=True).create()
    kept = vault_data.fill(old.leader_endpoint(), old.token())
    screen.finished(f"Vault {old.version} runs; the application has a token, a ciphertext and a certificate")
    if installation.operator_log:
        screen.finished("this sandbox has no network policies, so a routing rule stands in for the copy's; --node has real ones")
    time.sleep(POINT_SECONDS)
    screen.step(f"kubectl baokeeper move vault -n {old.namespace} --name {cluster.name} --into {cluster.namespace}")
    began = time.monotonic()
    person = from_vault.person(old, cluster, "--yes")
    with (
        from_vault.enforced_policies(),
        from_vault.StubbornWriter(old, cluster) as writer,
        person.at_a_terminal(quiet=True) as terminal,
    ):
        for said, finished, step in STAGES:
            terminal.until(said)
            screen.finished(f"{finished} ({timed(began)})")
            screen.step(step)
        if terminal.end():
            raise AssertionError(terminal.shown)
        until("a write to the new cluster", lambda: writer.at_new)
    new = cluster.service("-active")
    if failed := [*kept.prove(new), *[f"write {number} is lost" for number in writer.lost(new)]]:
        raise AssertionError("; ".join(failed))
    screen.finished("the application keeps the token that Vault gave it, and reads its secret with it")
    screen.finished(f"it decrypts {kept.ciphertext[:24]}..., which Vault encrypted")
    screen.finished("it gets a new certificate, which chains to the same root CA")
    screen.finished(
        f"moved after {timed(began)}: {writer.gap():.1f} s without service, "
        f"0 of {len(writer.at_old)} acknowledged writes lost"
    )
