"""A long line between two network namespaces: a TUN device in each, and a thread that carries packets
late, or not at all. It needs no queueing discipline, which many kernels lack.

Lifetime: until its process ends.
"""

import collections
import fcntl
import os
import select
import struct
import subprocess
import threading
import time

DEVICE = "/dev/net/tun"
NAME = "far0"
TUNSETIFF, TUN_WITHOUT_HEADER = 0x400454CA, 0x1001
LARGEST_PACKET = 1 << 16


def lacks() -> str:
    """Why this machine cannot have one; "" when it can."""
    return "" if os.access(DEVICE, os.R_OK | os.W_OK) else f"this user cannot open {DEVICE}"


def open_end(address: str, far_range: str) -> int:
    """The descriptor of a device in this thread's namespace, which takes all that is for `far_range`."""
    end = os.open(DEVICE, os.O_RDWR)
    fcntl.ioctl(end, TUNSETIFF, struct.pack("16sH22x", NAME.encode(), TUN_WITHOUT_HEADER))
    lines = [f"addr add {address}/32 dev {NAME}", f"link set {NAME} up", f"route add {far_range} dev {NAME}"]
    subprocess.run(["ip", "-batch", "-"], input="\n".join(lines), text=True, check=True)
    return end


class Link(threading.Thread):
    """While `cut` is true, packets vanish and nobody is told."""

    def __init__(self, one: int, other: int, round_trip_seconds: float) -> None:
        super().__init__(name="link", daemon=True)
        self.cut = False
        self._far_end = {one: other, other: one}
        self._delay = round_trip_seconds / 2

    def run(self) -> None:
        under_way: collections.deque[tuple[float, int, bytes]] = collections.deque()
        try:
            while True:
                patience = max(0.0, under_way[0][0] - time.monotonic()) if under_way else None
                for end in select.select(list(self._far_end), [], [], patience)[0]:
                    packet = os.read(end, LARGEST_PACKET)
                    under_way.append((time.monotonic() + self._delay, self._far_end[end], packet))
                while under_way and under_way[0][0] <= time.monotonic():
                    _due, end, packet = under_way.popleft()
                    if not self.cut:
                        os.write(end, packet)
        except OSError:
            return  # one of the namespaces is gone
