"""A pod that stands for a client, and whether network policies let it through."""

import subprocess
import sys
from typing import Any

from dev.stage import node

CONNECT = "import socket, sys; socket.create_connection((sys.argv[1], int(sys.argv[2])), 2)"


def idle_pod(namespace: str, name: str) -> dict[str, Any]:
    """One that does nothing; its label app is its name."""
    container = {
        "name": "idle",
        "image": "docker.io/local/pause:1",
        "imagePullPolicy": "Never",
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
    }
    security = {"runAsNonRoot": True, "runAsUser": 1000, "seccompProfile": {"type": "RuntimeDefault"}}
    return {
        "kind": "Pod",
        "metadata": {"name": name, "namespace": namespace, "labels": {"app": name}},
        "spec": {
            "automountServiceAccountToken": False,
            "securityContext": security,
            "containers": [container],
        },
    }


def connects(pod: dict[str, Any], address: str, port: int) -> bool:
    """Whether a program in the pod's network gets a connection."""
    process = node.container_process(pod)
    command = ["nsenter", f"--net=/proc/{process}/ns/net", sys.executable, "-c", CONNECT]
    done = subprocess.run([*command, address, str(port)], capture_output=True, check=False)
    return done.returncode == 0
