"""Runs the object stores' contract against one real server.

usage: run.py SERVER TEST_PROGRAM [--gtest_...]
       run.py signatures SIGNER_PROGRAM
"""

import fcntl
import os
import pathlib
import socket
import struct
import subprocess
import sys

from test.contract.objectstore.server import BUCKET, build, packages_environment
from test.contract.objectstore.servers import SERVERS

ALONE = "STORE_IS_ALONE"


def enter_own_network():
    """Starts this program again where nothing but loopback can be reached."""
    command = ["unshare", "--user", "--map-root-user", "--net", sys.executable, *sys.argv]
    tried = subprocess.run([*command[:4], "true"], capture_output=True, check=False)
    if tried.returncode:
        print("skipped: this server needs a network namespace, which this machine does not give")
        raise SystemExit(77)
    os.execvpe(command[0], command, {**os.environ, ALONE: "yes"})


def raise_loopback():
    up, set_flags = 0x1, 0x8914  # IFF_UP, SIOCSIFFLAGS
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as control:
        fcntl.ioctl(control, set_flags, struct.pack("16sH14x", b"lo", up))


def main(name, program, *arguments):
    for part in SERVERS[name].needs:
        build(part)
    if SERVERS[name].alone:
        if ALONE not in os.environ:
            enter_own_network()
        raise_loopback()
    with SERVERS[name]() as server:
        environment = {**os.environ, "STORE_BUCKET": BUCKET, **server.settings()}
        report = environment.get("GTEST_OUTPUT", "")
        if report.startswith("xml:") and report.endswith("/"):
            environment["GTEST_OUTPUT"] = f"{report}objectstore_{name}.xml"
        chosen = "--gtest_filter=*-" + ":".join(f"*.{test}" for test in server.left_out)
        command = [program, "--gtest_brief=1", chosen, *arguments]
        done = subprocess.run(command, env=environment, check=False)
        if done.returncode:
            print("the server's last words:", server.log(), sep="\n")
            return 1
        left = server.leftovers()
        if left:
            print("uploads that were neither finished nor taken back:", *left, sep="\n  ")
            return 1
    return 0


def compare_signatures(signer):
    build("python")
    command = ["/usr/bin/python3", pathlib.Path(__file__).with_name("signatures_test.py"), signer]
    return subprocess.run(command, env=packages_environment(), check=False).returncode


if __name__ == "__main__":
    if len(sys.argv) == 3 and sys.argv[1] == "signatures":
        raise SystemExit(compare_signatures(sys.argv[2]))
    if len(sys.argv) < 3 or sys.argv[1] not in SERVERS:
        raise SystemExit(__doc__ + "\nSERVER: " + ", ".join(SERVERS))
    raise SystemExit(main(*sys.argv[1:]))
