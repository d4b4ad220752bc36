"""Takes the API server or DNS away from everybody, or from some, and brings them back. REQUIRES: root.

Each fault lasts until its end(), also in another process. Neither its beginning nor its end needs the API server.
"""

import contextlib
import dataclasses
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from dev.stage import CLUSTER_DIR, node, packets
from dev.stage.more_nodes import shell
from dev.stage.waiting import until

API_PORT, API_SERVICE_PORT, DNS_PORT, RAFT_PORT = 6443, 443, 53, 8201
KUBELETS_WAY = "127.0.1.0/24"  # each worker reaches the API server at an address of its own
SILENT, DNS, KUBELETS, SERVERS, RAFT = "api", "dns", "kubelets", "servers", "raft"


@dataclasses.dataclass(frozen=True)
class Fault:
    begin: Callable[[], None]
    end: Callable[[], None]


@contextlib.contextmanager
def during(*faults: Fault) -> Iterator[None]:
    """They end in reverse order, also after one has failed half-way."""
    with contextlib.ExitStack() as ends:
        for fault in faults:
            ends.callback(fault.end)
            fault.begin()
        yield


def _api_server_runs() -> bool:
    return shell(CLUSTER_DIR, "alive", "apiserver")


def _kill_api_server() -> None:
    shell(CLUSTER_DIR, "send_signal", "KILL", "apiserver")
    until("the API server to end", lambda: not _api_server_runs(), 30)


def _start_api_server() -> None:
    """REQUIRES: its packets get through."""
    if not _api_server_runs():
        shell(CLUSTER_DIR, "start_api_server")
        until("the API server to start", _api_server_runs, 30)
        if not shell(CLUSTER_DIR, "wait_for_api_server"):
            raise RuntimeError("the API server did not come back")


def _dropping(name: str, rules: Sequence[str], for_ipv4: Sequence[str] = (), networks: Sequence[str] = ("",)) -> Fault:
    return Fault(lambda: packets.drop(name, rules, for_ipv4, networks), lambda: packets.let_through(name))


def _networks(servers: Sequence[dict[str, Any]]) -> list[str]:
    found = []
    for pod in servers:
        with contextlib.suppress(LookupError, FileNotFoundError):  # it has no network yet, or none any more
            found.append(packets.network_of(node.running_now(pod, node.SANDBOX)))
    return found


API_REFUSES = Fault(_kill_api_server, _start_api_server)
API_SILENT = _dropping(SILENT, packets.of_port(API_PORT))
DNS_SILENT = _dropping(DNS, packets.of_port(DNS_PORT, ("tcp", "udp")))
KUBELETS_CUT_OFF = _dropping(KUBELETS, [], [f"INPUT -p tcp -d {KUBELETS_WAY} --dport {API_PORT}"])


def servers_cut_off(servers: Sequence[dict[str, Any]]) -> Fault:
    """These pods alone do not reach the API server, as after a mistake in a network policy. A pod that replaces one does.

    The Service is known by its port, so they reach nothing else at port 443 either.
    """
    return _dropping(SERVERS, packets.of_port(API_PORT) + packets.of_port(API_SERVICE_PORT), networks=_networks(servers))


def raft_blocked(servers: Sequence[dict[str, Any]]) -> Fault:
    """None of them can lead. Their pods still greet each other, which goes over UDP."""
    return _dropping(RAFT, packets.of_port(RAFT_PORT), networks=_networks(servers))


def api_is_away() -> bool:
    """For everybody."""
    return packets.is_dropping(SILENT) or not _api_server_runs()


def mend() -> None:
    """Ends every fault of this file."""
    for name in (SILENT, DNS, KUBELETS, SERVERS, RAFT):
        packets.let_through(name)
    _start_api_server()
