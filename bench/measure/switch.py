"""switch: a busy Vault of three servers moves on the real node, with a kubectl that takes 2 s for each call."""

from bench.measure import restore
from bench.measure.table import Table
from dev.stage.clients import from_vault
from dev.stage.clients.cluster import Cluster
from dev.stage.services.vault_release import VaultRelease

KUBECTL_SECONDS = "2"


def measure(table: Table) -> None:
    if lacking := from_vault.lacks():
        print(f"  not measured: {lacking}")
        return
    from_vault.load_image()
    old, new = VaultRelease(restore.NAMESPACE, replicas=3, tls=True).create(), Cluster(restore.NAMESPACE, "bao")
    with from_vault.BusyClients(old) as clients:
        clients.await_expiry()
        ended = from_vault.person(old, new).run("--yes", KUBECTL_SECONDS=KUBECTL_SECONDS)
        if ended.returncode:
            raise RuntimeError(ended.stdout)
        clients.await_service()
    rate = (len(clients.logins) - 1) / (clients.logins[-1] - clients.logins[0] - clients.gap())
    words = f"{rate:.0f} logins a second with tokens of 60 s; each kubectl call takes {KUBECTL_SECONDS} s"
    table.add("busy Vault of three servers moves, time without service at the old address", clients.gap(), "s", 30, words)
    table.add("... acknowledged writes and logins lost", clients.lost(), "", 0, f"of {len(clients.written) + len(clients.logins)}")
    new.change(deletionPolicy="DeleteAll")
    restore.remove(new)
