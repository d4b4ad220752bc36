"""Which fault strikes which cluster when. It follows from the seed alone. Pure.

Faults overlap as far as the manual promises that a cluster goes on serving (docs/operations/health.md). It has to outlive the
loss of one server or node without its operator, but needs the API server for that. So only one fault at a time takes servers
away, a fault of the operator or of credentials may strike during it, and a fault of Kubernetes comes alone.
"""

import dataclasses
import random
from collections.abc import Iterator, Sequence

OF_NODES = ("node_dies", "node_cut_off", "node_drained")
OF_SERVERS = (
    *("server_killed", "pod_lost", "server_frozen", "server_cut_off", "server_cut_from_peers"),
    *("disk_refuses", "disk_fills", "disk_stalls", "volume_lost"),
)
OF_OPERATOR = ("operator_killed", "operator_frozen", "operator_cut_off", "lease_from_another_clock")
OF_CREDENTIALS = ("tokens_revoked", "authority_lost")
OF_KUBERNETES = ("kubelet_killed", "api_server_killed", "etcd_frozen", "signing_key_changed")
ALL = (*OF_NODES, *OF_SERVERS, *OF_OPERATOR, *OF_CREDENTIALS, *OF_KUBERNETES)
WITH_ROOT_TOKEN, WITH_LOGINS = ("sealed",), ("colours", "restored")
LATEST_SECOND_FAULT_SECONDS = 10


@dataclasses.dataclass(frozen=True)
class Strike:
    fault: str
    cluster: str
    delay: float  # from the beginning of its turn
    seed: int  # for the fault's own choices: its victim, and how long it lasts


def _strike(chance: random.Random, fault: str, delay: float = 0) -> Strike:
    clusters = WITH_LOGINS if fault == "tokens_revoked" else WITH_ROOT_TOKEN + WITH_LOGINS
    return Strike(fault, chance.choice(clusters), delay, chance.getrandbits(32))


def turns(seed: int, faults: Sequence[str] = ALL) -> Iterator[list[Strike]]:
    """The strikes of each turn, without end. Every fault has had a turn before any has its second."""
    chance = random.Random(seed)
    beside = [fault for fault in faults if fault in OF_OPERATOR + OF_CREDENTIALS]
    while True:
        for fault in chance.sample(faults, len(faults)):
            turn = [_strike(chance, fault)]
            if fault in OF_NODES + OF_SERVERS and beside and chance.random() < 0.5:
                turn.append(_strike(chance, chance.choice(beside), chance.uniform(0, LATEST_SECOND_FAULT_SECONDS)))
            yield turn
