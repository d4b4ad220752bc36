"""Further nodes on this machine: each is a kubelet with a containerd and a pod network of its own, and can fail.

They share the first node's kube-proxy, network policies and disk. A node's state is its folder, so it outlives the
process that added it, until remove() or dev/cluster/down. REQUIRES: this process is in the cluster's network.
"""

import contextlib
import dataclasses
import shutil
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

from dev import ROOT
from dev.stage import CLUSTER_DIR, NODE_ADDRESS, node, packets
from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.waiting import until

PAUSE = "docker.io/local/pause:1"
NODES = CLUSTER_DIR / "nodes"
IMAGES = CLUSTER_DIR / "node-images"
KUBELET_PORT = 10300
MOST_NODES = 250


def _ctr(directory: Path, *words: str | Path) -> subprocess.CompletedProcess[str]:
    command = ["ctr", "--address", directory / "containerd.sock", "-n", "k8s.io", *words]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def shell(directory: Path, *words: str | Path) -> bool:
    """Calls a function of dev/cluster/process.sh or apiserver.sh for the processes of this folder."""
    script = 'CLUSTER_DIR=$PWD; . "$0/process.sh"; . "$0/apiserver.sh"; "$@"'
    return not subprocess.run(["bash", "-c", script, ROOT / "dev/cluster", *words], cwd=directory, check=False).returncode


def _derive(directory: Path, name: str, changes: dict[str, str], more: str = "") -> None:
    """Writes the first node's file of this name, with changes."""
    text = (CLUSTER_DIR / name).read_text().replace(f"{CLUSTER_DIR}/containerd", f"{directory}/containerd")
    for old, new in {f"{CLUSTER_DIR}/cni": f"{directory}/cni", **changes}.items():
        text = text.replace(old, new)
    (directory / name).parent.mkdir(parents=True, exist_ok=True)
    (directory / name).write_text(text + more)


def _start_containerd(directory: Path) -> None:
    _derive(directory, "netns", {})
    _derive(directory, "containerd.toml", {"  sandbox_image": "  netns_mounts_under_state_dir = true\n  sandbox_image"})
    (directory / "log").mkdir(exist_ok=True)
    shell(directory, "start", "containerd", "containerd", "-c", "containerd.toml")
    until(f"the containerd in {directory}", lambda: not _ctr(directory, "version").returncode, 60)


def _give_images(directory: Path, images: Sequence[str]) -> None:
    """Unpacking takes long, so it is done once, and nodes get hard links to the result."""
    _start_containerd(IMAGES)
    try:
        archive = IMAGES / "image.tar"
        for image in {PAUSE, *images} - set(_ctr(IMAGES, "images", "ls", "-q").stdout.split()):
            for done in (_ctr(CLUSTER_DIR, "images", "export", archive, image), _ctr(IMAGES, "images", "import", archive)):
                if done.returncode:
                    raise AssertionError(f"{image}: {done.stderr}")
            archive.unlink()
    finally:
        shell(IMAGES, "stop", "containerd")
    (directory / "containerd").mkdir()
    subprocess.run(["cp", "--archive", "--link", IMAGES / "containerd/root", directory / "containerd"], check=True)
    for database in directory.glob("containerd/root/*/*.db"):
        database.unlink()
        shutil.copy(IMAGES / database.relative_to(directory), database)


def _next_number() -> int:
    """A removed node's pods keep their addresses for a while, so the next node gets another network."""
    counter = CLUSTER_DIR / "node-number"
    number = int(counter.read_text()) % MOST_NODES + 1 if counter.exists() else 1
    counter.write_text(str(number))
    return number


@dataclasses.dataclass(frozen=True)
class Node:
    name: str

    @property
    def directory(self) -> Path:
        return NODES / self.name

    @property
    def _number(self) -> int:
        return int((self.directory / "number").read_text())

    @property
    def labels(self) -> dict[str, str]:
        """Those that it registers with."""
        return dict(pair.split("=") for pair in (self.directory / "labels").read_text().split(",") if pair)

    def add(self, labels: dict[str, str], images: Sequence[str]) -> None:
        """Starts it, and does not wait."""
        directory, number = self.directory, _next_number()
        directory.mkdir(parents=True)
        (directory / "number").write_text(str(number))
        (directory / "labels").write_text(",".join(f"{key}={value}" for key, value in labels.items()))
        network = {'"cni0"': f'"cni{number}"', "10.244.0.0": f"10.244.{number}.0", "fd00:244::": f"fd00:244:0:{number:x}::"}
        _derive(directory, "cni/10-bridge.conflist", network)
        # The first kubelet's token is good for its own Node only. An address of its own lets this one be cut off.
        _derive(directory, "admin.kubeconfig", {'172.30.0.1:6443"': f'127.0.1.{number}:6443", tls-server-name: kubernetes'})
        # A kubelet removes the cgroups and logs of pods that it does not know.
        apart = f"cgroupsPerQOS: false\nenforceNodeAllocatable: []\npodLogsDir: {directory}/pod-logs\n"
        _derive(directory, "kubelet.yaml", {}, f"{apart}port: {KUBELET_PORT + number}\nhealthzPort: 0\n")
        _give_images(directory, images)
        _start_containerd(directory)
        self._start_kubelet()

    def _start_kubelet(self) -> None:
        flags = ["--config=kubelet.yaml", "--kubeconfig=admin.kubeconfig", f"--hostname-override={self.name}"]
        flags += [f"--root-dir={self.directory}/kubelet", f"--cert-dir={self.directory}/pki"]
        # kube-router enforces policies for the pods of every node that has its address.
        flags += [f"--node-ip={NODE_ADDRESS}", f"--node-labels={(self.directory / 'labels').read_text()}"]
        shell(self.directory, "start", "kubelet", CLUSTER_DIR / "programs" / "kubelet", *flags)

    def wait_ready(self) -> None:
        """Until the node controller has also taken its taints off."""

        def so() -> bool:
            found = api.get("Node", None, self.name)
            taints = [taint["key"].rpartition("/")[2] for taint in api.at(found, "spec", "taints", default=[])]
            return bool(found and is_ready(found) and not {"not-ready", "unreachable"}.intersection(taints))

        until(f"node {self.name} to be Ready", so, 120, 0.5, lambda: (self.directory / "log/kubelet.log").read_text()[-3000:])

    def state(self) -> str:
        if not shell(self.directory, "alive", "kubelet"):
            return "dead"
        return "cut off" if (self.directory / "cut").exists() else "running"

    def _set_cut(self, cut: bool) -> None:
        mark, number = self.directory / "cut", self._number
        if mark.exists() == cut:
            return
        bridge = f"cni{number}"
        rules = [f"FORWARD -i {bridge} ! -o {bridge}", f"FORWARD ! -i {bridge} -o {bridge}", f"INPUT -i {bridge}"]
        rules += [f"POSTROUTING -o {bridge} -m addrtype --src-type LOCAL", f"INPUT -p tcp --dport {KUBELET_PORT + number}"]
        packets.set_dropped(cut, rules, [f"INPUT -d 127.0.1.{number}", f"INPUT -s 127.0.1.{number}"])
        mark.touch() if cut else mark.unlink()

    def cut_off(self) -> None:
        """Its kubelet and pods run on, and every packet to or from them vanishes."""
        self._set_cut(True)

    def kill(self) -> None:
        """As if it lost power: nobody gets a goodbye, not even a TCP reset."""
        self.cut_off()
        shell(self.directory, "send_signal", "KILL", "kubelet")

        def all_ended() -> bool:
            tasks = [line.split() for line in _ctr(self.directory, "tasks", "ls").stdout.splitlines()[1:]]
            running = [int(process) for _name, process, state in tasks if state == "RUNNING" and int(process)]
            for process in running:
                node.kill(process)
            return not running

        until(f"the containers of {self.name} to end", all_ended, 60, 0.5)

    @contextlib.contextmanager
    def kubelet_hangs(self) -> Iterator[None]:
        """Its pods and their network go on."""
        shell(self.directory, "send_signal", "STOP", "kubelet")
        try:
            yield
        finally:
            shell(self.directory, "send_signal", "CONT", "kubelet")

    @contextlib.contextmanager
    def kubelet_is_dead(self) -> Iterator[None]:
        """Its pods and their network go on."""
        shell(self.directory, "send_signal", "KILL", "kubelet")
        try:
            yield
        finally:
            self._start_kubelet()

    def _unmount(self, below: Path) -> None:
        mounts = [line.split()[1] for line in Path("/proc/mounts").read_text().splitlines()]
        if ours := sorted((mount for mount in mounts if mount.startswith(f"{below}/")), reverse=True):
            subprocess.run(["umount", "--lazy", *ours], check=True)

    def connect(self) -> bool:
        """Needs no API server. Whether it was dead and boots: its pods then get new addresses, and have lost their volumes in memory."""
        self._set_cut(False)
        if boots := self.state() == "dead":
            self._unmount(self.directory / "kubelet")
            self._start_kubelet()
        return boots

    def bring_back(self) -> None:
        if not self.connect() and not api.get("Node", None, self.name):  # a kubelet registers only when it starts
            shell(self.directory, "stop", "kubelet")
            self._start_kubelet()
        self.wait_ready()

    def remove(self) -> None:
        """The machine and its Node are gone for good. Its pods are left to Kubernetes."""
        self.kill()
        if containers := _ctr(self.directory, "containers", "ls", "-q").stdout.split():
            _ctr(self.directory, "tasks", "rm", "--force", *containers)
        shell(self.directory, "stop", "containerd")
        self._unmount(self.directory)
        subprocess.run(["ip", "link", "delete", f"cni{self._number}"], capture_output=True, check=False)  # none without a pod
        self._set_cut(False)
        shutil.rmtree(self.directory)
        api.delete("Node", None, self.name, missing_ok=True)

    def remove_with_pods(self) -> None:
        self.remove()
        delete_orphans()


def delete_orphans() -> None:
    """The pods of deleted Nodes look Ready until Kubernetes collects them, which would mislead the next story."""
    known = {None, *(one["metadata"]["name"] for one in api.items("Node"))}
    for pod in api.items("Pod"):
        if pod["spec"].get("nodeName") not in known:
            api.delete("Pod", pod["metadata"]["namespace"], pod["metadata"]["name"], grace=0, missing_ok=True)


def nodes() -> list[Node]:
    return [Node(directory.name) for directory in sorted(NODES.glob("*"))]


@contextlib.contextmanager
def another_node(name: str, labels: dict[str, str], images: Sequence[str]) -> Iterator[None]:
    """A Ready node for as long as the context lasts."""
    added = Node(name)
    try:
        added.add(labels, images)
        added.wait_ready()
        yield
    finally:
        added.remove_with_pods()
