"""A real Kubernetes node with the operator installed: what stories, benchmarks and the demo play on.

bring_up makes it, from outside the cluster's network; everything else here runs inside that network
(network.enter). Python's standard library alone.
"""

import os
import pathlib

from dev import ROOT

CLUSTER_DIR = pathlib.Path(os.environ.get("CLUSTER_DIR", "/tmp/cluster"))
CLUSTER_CACHE = pathlib.Path(
    os.environ.get("CLUSTER_CACHE", os.path.expanduser("~/.cache/cluster"))
)
KUBERNETES = os.environ.get("CLUSTER_KUBERNETES", "1.34")
# Holds kubectl and the components of that version, as in dev/cluster/kubernetes.sh.
KUBE_DIRECTORY = CLUSTER_CACHE if KUBERNETES == "1.34" else CLUSTER_CACHE / f"kube-{KUBERNETES}"
STATE = ROOT / "build" / "stage"
# The static program in the operator's image. One that the caller names is not built.
GIVEN_IMAGE_BINARY = os.environ.get("BAOKEEPER_IMAGE_BINARY")
IMAGE_BINARY = pathlib.Path(GIVEN_IMAGE_BINARY or ROOT / "build" / "release" / "baokeeper").resolve()
IP_FAMILIES = os.environ.get("CLUSTER_IP_FAMILIES", "IPv4").split(",")
DOMAIN = os.environ.get("CLUSTER_DOMAIN", "cluster.local")
# In the cluster's network; pods reach it.
NODE_ADDRESS = "172.30.0.1" if IP_FAMILIES[0] == "IPv4" else "fd00:30::1"

os.environ.setdefault("CLUSTER_DIR", str(CLUSTER_DIR))
os.environ.setdefault("CLUSTER_CACHE", str(CLUSTER_CACHE))
# Programs of dev/cluster that are called from here find kubectl and the cluster as after `env`.
os.environ["KUBECONFIG"] = str(CLUSTER_DIR / "admin.kubeconfig")
os.environ["PATH"] = f"{KUBE_DIRECTORY}:{CLUSTER_CACHE}:{os.environ['PATH']}"
