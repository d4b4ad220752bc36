"""The cluster's own network namespace: its addresses exist only in there."""

import os
import socket
import sys

from dev.stage import CLUSTER_DIR


def _namespace():
    try:
        return "/run/netns/" + (CLUSTER_DIR / "netns").read_text().strip()
    except OSError:
        return None


def prefix():
    """The command that runs another one inside; REQUIRES: the cluster is up."""
    return ["nsenter", "--net=" + _namespace()]


def inside():
    path = _namespace()
    try:
        return path is not None and os.path.samefile("/proc/self/ns/net", path)
    except OSError:
        return False


def enter():
    """Runs this program again inside the network, unless it is there already."""
    if not inside():
        sys.stdout.flush()
        os.execvp("nsenter", [*prefix(), sys.executable, *sys.argv])


def family_of(address):
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def host_and_port(address, port):
    """As a URL has them."""
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"
