"""Makes packets vanish in the cluster's network, or in the networks of its pods. REQUIRES: root.

What was done is kept in a file, so that another process can undo it, and without the API server.
"""

import json
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path

from dev.stage import CLUSTER_DIR, IP_FAMILIES, network

DROPPED = CLUSTER_DIR / "dropped"


def set_dropped(dropped: bool, rules: Sequence[str], for_ipv4: Sequence[str] = (), inside: str = "") -> None:
    """Adds or deletes rules such as "INPUT -p tcp". `inside` is the path of a pod's network; without it, the cluster's."""
    tables = {"iptables": [*rules, *for_ipv4]} | ({"ip6tables": list(rules)} if "IPv6" in IP_FAMILIES else {})
    prefix = ["nsenter", f"--net={inside}"] if inside else network.prefix()
    for program, listed in tables.items():
        lines = "".join(f"{'-A' if dropped else '-D'} {rule} -j DROP\n" for rule in listed)
        subprocess.run([*prefix, f"{program}-restore", "--wait", "--noflush"], input=f"*mangle\n{lines}COMMIT\n", text=True, check=True)


def of_port(port: int, protocols: Iterable[str] = ("tcp",)) -> list[str]:
    """Rules for all that goes to the port or comes from it. These chains see the port behind a Service."""
    return [f"{chain} -p {protocol} {end} {port}" for chain in ("INPUT", "POSTROUTING") for protocol in protocols for end in ("--dport", "--sport")]


def network_of(process: int) -> str:
    """The path of its pod's network, which outlives the pod's containers."""
    paths = [*CLUSTER_DIR.glob("nodes/*/containerd/state/*/netns/*"), *Path("/run/netns").glob("cni-*")]
    wanted = Path(f"/proc/{process}/ns/net").stat().st_ino
    return next(str(path) for path in paths if path.exists() and path.stat().st_ino == wanted)


def is_dropping(name: str) -> bool:
    return (DROPPED / name).exists()


def drop(name: str, rules: Sequence[str], for_ipv4: Sequence[str] = (), networks: Iterable[str] = ("",)) -> None:
    """Until let_through(name)."""
    DROPPED.mkdir(exist_ok=True)
    for inside in networks:
        set_dropped(True, rules, for_ipv4, inside)
        with open(DROPPED / name, "a", encoding="utf-8") as done:
            print(json.dumps([rules, for_ipv4, inside]), file=done)


def let_through(name: str) -> None:
    if not is_dropping(name):
        return
    for rules, for_ipv4, inside in map(json.loads, (DROPPED / name).read_text().splitlines()):
        try:
            if not inside or Path(inside).exists():
                set_dropped(False, rules, for_ipv4, inside)
        except subprocess.CalledProcessError:
            if not inside or f" {inside} " in Path("/proc/mounts").read_text():  # otherwise the pod has just gone
                raise
    (DROPPED / name).unlink()
