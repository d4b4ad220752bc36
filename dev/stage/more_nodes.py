"""Further nodes for a story about placement: each is a kubelet with a containerd of its own, on this machine.

They share the pod network and the volumes of the first node, and have only the images that the story names.
"""

import contextlib
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

from dev.stage import CLUSTER_CACHE, CLUSTER_DIR, NODE_ADDRESS
from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.services.versitygw import free_port
from dev.stage.waiting import until

PAUSE = "docker.io/local/pause:1"


def _ctr(directory: Path, *words: str | Path) -> subprocess.CompletedProcess[str]:
    command = ["ctr", "--address", directory / "containerd.sock", "-n", "k8s.io", *words]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def _configure(directory: Path) -> None:
    runtime = (CLUSTER_DIR / "containerd.toml").read_text()
    (directory / "containerd.toml").write_text(runtime.replace(f"{CLUSTER_DIR}/containerd", f"{directory}/containerd"))
    kubelet = (CLUSTER_DIR / "kubelet.yaml").read_text().replace(f"{CLUSTER_DIR}/containerd", f"{directory}/containerd")
    # A kubelet removes the cgroups and logs of pods that it does not know.
    kubelet += f"cgroupsPerQOS: false\nenforceNodeAllocatable: []\npodLogsDir: {directory}/pod-logs\n"
    kubelet += f"port: {free_port(NODE_ADDRESS)}\nhealthzPort: 0\n"
    (directory / "kubelet.yaml").write_text(kubelet)


@contextlib.contextmanager
def _running(directory: Path, name: str, *command: str | Path) -> Iterator[None]:
    with open(directory / f"{name}.log", "w", encoding="utf-8") as log:
        process = subprocess.Popen(command, cwd=CLUSTER_DIR, stdout=log, stderr=log)
    try:
        yield
    finally:
        process.kill()
        process.wait()


def _copy_image(directory: Path, image: str) -> None:
    archive = CLUSTER_CACHE / "more-nodes.tar"
    for done in (_ctr(CLUSTER_DIR, "images", "export", archive, image), _ctr(directory, "images", "import", archive)):
        if done.returncode:
            raise AssertionError(f"{image}: {done.stderr}")
    archive.unlink()


def _empty(name: str, directory: Path) -> None:
    """The kubelet has to end the pods itself, or their networks and mounts would stay."""
    api.merge("Node", None, name, {"spec": {"unschedulable": True}})
    for pod in api.items("Pod"):
        if pod["spec"].get("nodeName") == name:
            api.delete("Pod", pod["metadata"]["namespace"], pod["metadata"]["name"], grace=1, missing_ok=True)
    until(f"node {name} to be empty", lambda: not _ctr(directory, "tasks", "ls", "-q").stdout, 120)


@contextlib.contextmanager
def another_node(name: str, labels: dict[str, str], images: Sequence[str]) -> Iterator[None]:
    """A Ready node for as long as the context lasts. REQUIRES: this process is in the cluster's network."""
    directory = CLUSTER_DIR / f"{name}-{free_port(NODE_ADDRESS)}"
    directory.mkdir()
    _configure(directory)
    with contextlib.ExitStack() as stack:
        stack.callback(api.delete, "Node", None, name, missing_ok=True)
        stack.enter_context(_running(directory, "containerd", "containerd", "-c", directory / "containerd.toml"))
        until(f"the containerd of {name}", lambda: not _ctr(directory, "version").returncode, 30)
        for image in (PAUSE, *images):
            _copy_image(directory, image)
        # The first kubelet's token is good for its own Node only.
        flags = [f"--config={directory}/kubelet.yaml", "--kubeconfig=admin.kubeconfig", f"--hostname-override={name}"]
        flags += [f"--node-ip={NODE_ADDRESS}", f"--root-dir={directory}/kubelet", f"--cert-dir={directory}/pki"]
        stack.enter_context(_running(directory, "kubelet", CLUSTER_DIR / "programs" / "kubelet", *flags))

        def log() -> str:
            return (directory / "kubelet.log").read_text()[-3000:]

        until(f"node {name} to be Ready", lambda: is_ready(api.get("Node", None, name) or {"metadata": {}}), 90, last=log)
        api.merge("Node", None, name, {"metadata": {"labels": labels}})
        stack.callback(_empty, name, directory)
        yield
