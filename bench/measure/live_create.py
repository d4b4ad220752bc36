"""Prints the seconds from the manifest to three voting servers, in the sandbox; then the phase's."""

import time

from dev.sandbox import world
from dev.stage.clients.cluster import Cluster


def main():
    cluster = Cluster("demo", "vault")
    with world.running(lambda: cluster.leader_endpoint().address):
        began = time.monotonic()
        cluster.create(3).wait_running()
        running = time.monotonic() - began
        cluster.wait_voters(3)
        print(f"{time.monotonic() - began:.2f} {running:.2f}", flush=True)


if __name__ == "__main__":
    main()
