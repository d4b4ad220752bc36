"""The pods' network: one routed address for each, as on most real nodes.

A plain bridge would forgive too much: there, a peer learns at once that an address is gone, while a
real leader goes on dialling a replaced server for ten seconds. Here the address of a pod that is gone
swallows what is sent to it.
"""

import itertools
import os
import subprocess

from dev.stage import NODE_ADDRESS

from . import API_ADDRESS, THRIFTY

NETWORK = os.environ.get("SANDBOX_NETWORK", "10.244")  # the second site has another
PODS = f"{NETWORK}.0.0/16"
GATEWAY = "169.254.1.1"  # needs no owner: its hardware address is told to each pod
# Pods are then known by an IPv6 address alone. They keep the other one for the API server and Services.
IPV6 = os.environ.get("SANDBOX_IPV6") == "1"
PODS_6, GATEWAY_6 = "fd00:244::", "fe80::1"
_numbers = itertools.count(1)


def _ip(lines, *options):
    subprocess.run(
        ["ip", *options, "-batch", "-"],
        input="\n".join(lines),
        text=True,
        check=True,
        capture_output=True,
    )


def open_node():
    _ip(
        [
            "link set lo up",
            f"addr add {API_ADDRESS}/32 dev lo",
            f"addr add {NODE_ADDRESS}/32 dev lo",
            f"route add {'unreachable' if THRIFTY else 'blackhole'} {PODS}",
        ]
    )
    with open("/proc/sys/net/ipv4/ip_forward", "w", encoding="ascii") as forward:
        forward.write("1")
    if IPV6:
        _ip([f"addr add {PODS_6}ffff/128 dev lo nodad", f"route add blackhole {PODS_6}/64"])
        with open("/proc/sys/net/ipv6/conf/all/forwarding", "w", encoding="ascii") as forward:
            forward.write("1")


def add_address(address):
    """For a Service: what is sent there arrives here."""
    _ip([f"addr replace {address}/32 dev lo"])


def remove_address(address):
    _ip([f"addr del {address}/32 dev lo"], "-force")


class Attachment:
    """A network namespace with one address and the settings of a pod, until close()."""

    def __init__(self, settings=None):
        number = next(_numbers)
        self.name = f"pod{number}"
        self.address = f"{NETWORK}.{number // 250}.{number % 250 + 1}"
        gateway = f"02:00:00:00:{number // 256:02x}:{number % 256:02x}"
        subprocess.run(["ip", "netns", "add", self.name], check=True, capture_output=True)
        _ip(
            [
                f"link add {self.name} address {gateway} type veth peer name eth0 netns {self.name}",
                f"link set {self.name} up",
                f"route add {self.address}/32 dev {self.name}",
            ]
        )
        _ip(
            [
                "link set lo up",
                "link set eth0 up",
                f"addr add {self.address}/32 dev eth0",
                f"neigh add {GATEWAY} lladdr {gateway} dev eth0 nud permanent",
                f"route add {GATEWAY} dev eth0 scope link",
                f"route add default via {GATEWAY} dev eth0",
            ],
            "-n",
            self.name,
        )
        if IPV6:
            self.address = f"{PODS_6}{number:x}"
            _ip([f"addr add {GATEWAY_6}/64 dev {self.name} nodad", f"route add {self.address}/128 dev {self.name}"])
            inner = [f"addr add {self.address}/128 dev eth0 nodad", f"route add ::/0 via {GATEWAY_6} dev eth0"]
            _ip(inner, "-n", self.name)

        for name, value in (settings or {}).items():
            set_it = [*self.enter(), "tee", "/proc/sys/" + name.replace(".", "/")]
            subprocess.run(set_it, input=value, text=True, check=True, capture_output=True)

    def enter(self):
        """What a command is begun with to run in it."""
        return ["nsenter", f"--net=/run/netns/{self.name}", "--"]

    def close(self):
        subprocess.run(["ip", "link", "del", self.name], capture_output=True, check=False)
        subprocess.run(["ip", "netns", "del", self.name], capture_output=True, check=False)
