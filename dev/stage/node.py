"""The node below Kubernetes: processes in containers, and the kubelet. REQUIRES: root."""

import contextlib
import os
import pathlib
import signal
import subprocess

from dev.stage import CLUSTER_DIR
from dev.stage.clients import api

SANDBOX = ""  # in place of a container's name: the process that holds the pod's namespaces


def _ctr(pod: dict, *words: str) -> str:
    """What the containerd of its node says."""
    further = CLUSTER_DIR / "nodes" / pod["spec"]["nodeName"]
    command = ["ctr", "--address", str((further if further.exists() else CLUSTER_DIR) / "containerd.sock"), "-n", "k8s.io"]
    return subprocess.run([*command, *words], capture_output=True, text=True, check=True).stdout


def _first_process(pod: dict, containers: list[str]) -> int | None:
    for line in _ctr(pod, "tasks", "ls").splitlines():
        columns = line.split()
        if columns[0] in containers and columns[2] != "STOPPED":  # its process id may be 0, or another's by now
            return int(columns[1])
    return None


def container_process(pod, container=0):
    """Process id, on this machine, of the container's first process."""
    statuses = api.at(pod, "status", "containerStatuses", default=[])
    if isinstance(container, str):
        container = next(i for i, status in enumerate(statuses) if status["name"] == container)
    runtime, _, wanted = statuses[container]["containerID"].partition("://")
    if runtime == "process":  # of the sandbox, which names it so
        return int(wanted)
    if process := _first_process(pod, [wanted]):
        return process
    raise AssertionError(f"no process of {pod['metadata']['name']}")


def running_now(pod: dict, container: str = "openbao") -> int:
    """The same from the node alone: without the API server, the pod's status does not tell of a restart."""
    kind = f'labels."io.kubernetes.container.name"=={container}' if container else 'labels."io.cri-containerd.kind"==sandbox'
    wanted = f'labels."io.kubernetes.pod.uid"=={pod["metadata"]["uid"]},{kind}'
    if process := _first_process(pod, _ctr(pod, "containers", "ls", "-q", wanted).split()):
        return process
    raise LookupError(f"no process of {pod['metadata']['name']}")


def children(process):
    found = []
    for thread in pathlib.Path(f"/proc/{process}/task").iterdir():
        found += [int(child) for child in (thread / "children").read_text().split()]
    return found


def server_process(pod):
    """The OpenBao server itself, below whatever supervises it in the container."""
    return server_below(container_process(pod, "openbao"), pod["metadata"]["name"])


def server_below(first: int, name: str = "its container") -> int:
    waiting = [first]
    while waiting:
        process = waiting.pop()
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # a check that has just ended
            if pathlib.Path(f"/proc/{process}/comm").read_text().strip() == "bao":
                return process
            waiting += children(process)
    raise AssertionError(f"no server runs in {name}")


def tag_image(name, other, directory=CLUSTER_DIR):
    """Gives an image that the node of this directory has a second name."""
    command = ["ctr", "--address", str(directory / "containerd.sock"), "-n", "k8s.io"]
    subprocess.run(
        [*command, "images", "tag", "--force", name, other], capture_output=True, check=True
    )


def kill(process):
    """SIGKILL: nothing in it runs again. A process that has ended already is fine."""
    try:
        os.kill(process, signal.SIGKILL)
    except ProcessLookupError:
        pass


def resident_kib(process):
    """(VmRSS, of which anonymous memory) in KiB."""
    lines = pathlib.Path(f"/proc/{process}/status").read_text().splitlines()
    values = dict(line.split(":", 1) for line in lines)
    return tuple(int(values[name].split()[0]) for name in ("VmRSS", "RssAnon"))


def cpu_seconds(process):
    fields = pathlib.Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


@contextlib.contextmanager
def kubelet_held():
    """Pods are made and never started meanwhile; those that run go on."""
    kubelet = int((CLUSTER_DIR / "kubelet.pid").read_text())
    os.kill(kubelet, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(kubelet, signal.SIGCONT)


def volume_path(claim):
    """The claim's directory on this machine."""
    volume = api.get("PersistentVolume", None, claim["spec"]["volumeName"])
    return pathlib.Path(volume["spec"]["local"]["path"])


@contextlib.contextmanager
def cordoned():
    """No pod is scheduled meanwhile; those that run stay."""
    api.must("PATCH", "/api/v1/nodes/node", {"spec": {"unschedulable": True}}, api.MERGE_PATCH)
    try:
        yield
    finally:
        api.must("PATCH", "/api/v1/nodes/node", {"spec": {"unschedulable": None}}, api.MERGE_PATCH)
