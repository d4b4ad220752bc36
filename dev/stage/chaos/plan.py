"""Which fault strikes which cluster when. It follows from the seed alone. Pure.

Faults overlap as far as the manual promises that a cluster goes on serving (docs/operations/health.md). It has to outlive the
loss of one server or node without its operator, and without Kubernetes. So only one fault at a time takes servers away, and a fault
of the operator, of credentials or of Kubernetes may strike during it. A fault of Kubernetes never comes alone.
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
TAKE_THE_API = ("api_server_killed", "api_server_silent", "etcd_frozen", "signing_key_changed")  # from everybody
OF_KUBERNETES = (*TAKE_THE_API, "servers_cut_from_api", "dns_silent", "kubelet_killed")
ALL = (*OF_NODES, *OF_SERVERS, *OF_OPERATOR, *OF_CREDENTIALS, *OF_KUBERNETES)
NEED_THE_API = ("node_drained", "pod_lost", "volume_lost")  # to strike
WITH_ROOT_TOKEN, WITH_LOGINS = ("sealed",), ("colours", "restored")
LATEST_SECOND_FAULT_SECONDS = 10
# Shorter than any fault of Kubernetes, and than the repair of a server that was killed.
WITH_KUBERNETES_SECONDS = (1, 4)


@dataclasses.dataclass(frozen=True)
class Strike:
    fault: str
    cluster: str
    delay: float  # from the beginning of its turn
    seed: int  # for the fault's own choices: its victim, and how long it lasts


def _strike(chance: random.Random, fault: str, delay: float = 0) -> Strike:
    clusters = WITH_LOGINS if fault == "tokens_revoked" else WITH_ROOT_TOKEN + WITH_LOGINS
    return Strike(fault, chance.choice(clusters), delay, chance.getrandbits(32))


def _go_together(of_kubernetes: str, other: str) -> bool:
    """A fault of a node and kubelet_killed would both start the same kubelet again."""
    return of_kubernetes in OF_KUBERNETES and other in OF_SERVERS + (OF_NODES if of_kubernetes != "kubelet_killed" else ())


def _with_kubernetes(chance: random.Random, of_kubernetes: str, other: str) -> list[Strike]:
    delays = [0, chance.uniform(*WITH_KUBERNETES_SECONDS)]
    if not (other in NEED_THE_API and of_kubernetes in TAKE_THE_API):
        chance.shuffle(delays)
    strike = _strike(chance, other, delays[0])
    return [strike, Strike(of_kubernetes, strike.cluster, delays[1], chance.getrandbits(32))]


def _turn(chance: random.Random, fault: str, faults: Sequence[str]) -> list[Strike]:
    if others := [other for other in faults if _go_together(fault, other)]:
        return _with_kubernetes(chance, fault, chance.choice(others))
    beside = [other for other in faults if other in OF_OPERATOR + OF_CREDENTIALS]
    if fault in OF_NODES + OF_SERVERS and beside and chance.random() < 0.5:
        return [_strike(chance, fault), _strike(chance, chance.choice(beside), chance.uniform(0, LATEST_SECOND_FAULT_SECONDS))]
    return [_strike(chance, fault)]


def turns(seed: int, faults: Sequence[str] = ALL) -> Iterator[list[Strike]]:
    """The strikes of each turn, without end; that of a server or node is listed first. Every fault has had a turn before any has its second."""
    chance = random.Random(seed)
    while True:
        for fault in chance.sample(faults, len(faults)):
            yield _turn(chance, fault, faults)
