"""A move from servers elsewhere into an OpenBaoCluster, as a person follows it."""

from dev.stage.clients.operation import Operation
from dev.stage.services import certificates
from dev.stage.services.old_cluster import KEY_ID, THRESHOLD

TOKEN, CA, KEY, UNSEAL_KEYS = "old-token", "old-ca", "old-key", "old-keys"
PHASES = ("Preflight", "DeployingGreen", "JoiningMesh", "Syncing", "Promoting", "DemotingBlue", "Cleanup")
MOVE = Operation("moveIn")
status, phase, ask, Following = MOVE.status, MOVE.phase, MOVE.ask, MOVE.following
wait_phase, wait_word = MOVE.wait_phase, MOVE.wait_waiting


def spec(cluster, old):
    """What a person adds to the spec of `cluster`, which is not made yet; makes the Secrets."""
    put = lambda name, **data: certificates.put(cluster.namespace, name, data)
    put(TOKEN, token=old.token().encode())
    wanted = {"addresses": old.addresses(), "tokenSecretRef": {"name": TOKEN}}
    if old.ca():
        put(CA, **{"ca.crt": old.ca().encode()})
        wanted["caSecretRef"] = {"name": CA}
    if old.seal == "shamir":
        shares = old.shares[:THRESHOLD]
        put(UNSEAL_KEYS, **{f"key{number}": share.encode() for number, share in enumerate(shares, 1)})
        wanted["unsealKeysSecretRef"] = {"name": UNSEAL_KEYS}
    return {"version": old.version, "moveFrom": wanted, **_seal(cluster, old)}


def _seal(cluster, old):
    """An auto seal stays the same: new servers have to open the data that is there. From Shamir the
    data gets the new cluster's own.
    """
    if old.seal == "static":
        certificates.put(cluster.namespace, KEY, {"key": old.seal_key()})
        key = {"type": "static", "static": {"currentKeyID": KEY_ID}, "credentialsSecretRef": {"name": KEY}}
        return {"unseal": key}
    if old.seal == "transit":
        old.keys.keep(old.keys.new_token())
        return {"unseal": old.keys.unseal()}
    return {}


def wait_over(cluster):
    """Until the old servers have left, and the cluster is one as any other."""
    over = lambda: "completedAt" in status(cluster) and phase(cluster) == "Idle" and cluster.is_running()
    MOVE.wait(cluster, "end its move", over)


def wait_back(cluster):
    """Until it is taken back: no server of the new cluster is left."""
    MOVE.wait(cluster, "take its move back", lambda: phase(cluster) == "Idle" and not cluster.pods())
