"""A Kubernetes whose pods are real processes, without root, container runtime or installation.

The API server is build/dev/baokeeper-sandbox, with its objects in memory. What runs in pods runs in
Linux namespaces: own addresses, volumes, environment, probes, restarts, logs and grace periods, as
the pod's template asks. Everything lives in a space of its own (space.py) and ends with it, its
data too. Runs on Python's standard library, bubblewrap and iproute2.
"""

import os
from pathlib import Path

DATA = Path("/run/sandbox")  # a tmpfs inside the space
HOSTS = DATA / "hosts"
ENTRIES = DATA / "entries"  # for kubectl exec: NAMESPACE_POD_CONTAINER
CA_FILE = DATA / "ca.crt"
API_ADDRESS, API_PORT = "10.96.0.1", 443  # what pods know as their API server
# For runs that play hundreds of operations, and prove nothing about timing: the address of a pod that is gone answers
# "unreachable", a probe that passes is repeated less often, and Go's runtime uses one thread and collects less often.
THRIFTY = os.environ.get("SANDBOX_THRIFTY") == "1"
