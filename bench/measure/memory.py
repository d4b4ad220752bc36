"""memory: what the operator holds with no, 100 and 1,000 clusters."""

import time

from dev.stage import installation, node
from dev.stage.clients import api
from dev.stage.waiting import until

from . import fleet

SETTLE_SECONDS = 60  # spare memory goes back once nothing has happened for some seconds
SIZES = ((0, 10), (100, 16), (1000, 32))


def fresh_operator():
    """Memory of an operator that has done nothing yet."""
    before = {pod["metadata"]["name"] for pod in installation.pods()}
    for name in before:
        api.delete("Pod", installation.NAMESPACE, name)
    until("a new operator", lambda: all(p["metadata"]["name"] not in before for p in installation.pods()))
    installation.wait_ready()


def measure(table):
    fresh_operator()
    with node.cordoned(), fleet.Fleet() as many:
        for size, at_most in SIZES:
            if size:
                seconds, _sent = many.grow(size)
                print(f"  {size} clusters after {seconds:.0f} s", flush=True)
            # Kubernetes makes the pods, which no node takes, at its own slow pace.
            until("every first pod", lambda: len(api.items("Pod", fleet.NAMESPACE)) >= size, 900, 5)
            time.sleep(SETTLE_SECONDS)
            resident, anonymous = fleet.operator_memory()
            name = f"RSS with {size} clusters" if size else "RSS idle"
            words = f"{anonymous / 1024:.1f} MiB of it anonymous"
            table.add(name, resident / 1024, "MiB", at_most, words)
    fleet.wait_removed()
