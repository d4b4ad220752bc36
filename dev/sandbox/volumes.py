"""A pod's volumes as directories of this machine. The files of a ConfigMap or Secret are replaced
all at once when the object changes, as a kubelet does it."""

import base64
import os
import re
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from dev.stage.clients import api

from . import CA_FILE, DATA

CLAIMS = DATA / "claims"
TOKEN_SECONDS = 1800  # half the life of one
SIZE_ANNOTATION = "sandbox/size"  # of a claim's namespace: its new volumes are no larger ("48m")
DISK_ANNOTATION = "sandbox/disks"  # the same: they are ext4 on loop devices, which can be frozen
DISK_BYTES = 1 << 30


ACCOUNT, ACCOUNT_PATH = "kube-api-access", "/var/run/secrets/kubernetes.io/serviceaccount"
NAMESPACE_FILE = {"path": "namespace", "fieldRef": {"fieldPath": "metadata.namespace"}}


class Missing(Exception):
    """What a volume is made of is not there yet."""


def _data(kind, namespace, name, optional):
    found = api.get(kind, namespace, name)
    if not found and not optional:
        raise Missing(f'{kind.lower()} "{name}" not found')
    data = (found or {}).get("data") or {}
    decode = base64.b64decode if kind == "Secret" else str.encode
    return {key: decode(value) for key, value in data.items()}


def can_make_disks():
    tools = all(shutil.which(tool) for tool in ("mkfs.ext4", "fsfreeze"))
    return tools and os.access("/dev/loop-control", os.W_OK)


def mount_disk(path):
    """The image has no name left, and the loop device goes with the mount."""
    with tempfile.NamedTemporaryFile(dir="/var/tmp") as image:
        image.truncate(DISK_BYTES)
        subprocess.run(["mkfs.ext4", "-q", "-E", "lazy_itable_init=0", image.name], check=True)
        subprocess.run(["mount", "-o", "loop", image.name, path], check=True)
    path.chmod(0o777)


def _limit(path, namespace):
    notes = (api.get("Namespace", None, namespace) or {}).get("metadata", {}).get("annotations", {})
    if DISK_ANNOTATION in notes:
        mount_disk(path)
    elif SIZE_ANNOTATION in notes:
        options = f"size={notes[SIZE_ANNOTATION]},mode=0777"
        subprocess.run(["mount", "-t", "tmpfs", "-o", options, "none", path], check=True)


def _field(pod, path):
    """The downward API: metadata.name, status.podIP, metadata.labels['x'] ..."""
    if "['" in path:
        parent, _, key = path[:-2].partition("['")
        return str(api.at(pod, *parent.split("."), key, default=""))
    return str(api.at(pod, *path.split("."), default=""))


def fill(path: Path, files: dict[str, bytes]) -> None:
    """Each name is a link into `..data`, which one rename points at a directory with all files."""
    data = path / "..data"
    before = data.resolve() if data.exists() else None
    if before and {file.name: file.read_bytes() for file in before.iterdir()} == files:
        return
    fresh = Path(tempfile.mkdtemp(prefix="..", dir=path))
    fresh.chmod(0o755)
    for name, content in files.items():
        (fresh / name).write_bytes(content)
        (fresh / name).chmod(0o444)
    (path / "..data_tmp").symlink_to(fresh.name)
    (path / "..data_tmp").replace(data)
    linked = {name for name in os.listdir(path) if not name.startswith("..")}
    for name in files.keys() - linked:
        (path / name).symlink_to(f"..data/{name}")
    for name in linked - files.keys():
        (path / name).unlink()
    if before:
        shutil.rmtree(before)


def with_account(pod):
    """The pod with what Kubernetes mounts into one that does not decline it: its account's token.

    Namespaces here have no account "default".
    """
    spec = pod["spec"]
    has_account = spec.get("serviceAccountName", "default") != "default"
    if not has_account or spec.get("automountServiceAccountToken") is False:
        return pod
    sources = [
        {"serviceAccountToken": {"path": "token"}},
        {"configMap": {"name": "kube-root-ca.crt"}},
        {"downwardAPI": {"items": [NAMESPACE_FILE]}},
    ]
    mount = {"name": ACCOUNT, "mountPath": ACCOUNT_PATH, "readOnly": True}
    containers = [
        {**each, "volumeMounts": [*each.get("volumeMounts", []), mount]}
        for each in spec["containers"]
    ]
    volumes = [*spec.get("volumes", []), {"name": ACCOUNT, "projected": {"sources": sources}}]
    return {**pod, "spec": {**spec, "containers": containers, "volumes": volumes}}


class Volumes:
    """Of one pod, until close(). `home` is its directory."""

    def __init__(self, home):
        self._home = home
        self._tokens = {}  # path -> when it was asked for, and the token

    def paths(self, pod):
        """Name -> directory, for every volume that is there. Missing: one cannot be made yet."""
        return {
            volume["name"]: self._path(pod, volume) for volume in pod["spec"].get("volumes", [])
        }

    def _path(self, pod, volume):
        namespace = pod["metadata"]["namespace"]
        if "persistentVolumeClaim" in volume:
            name = volume["persistentVolumeClaim"]["claimName"]
            claim = api.get("PersistentVolumeClaim", namespace, name)
            if not claim or "deletionTimestamp" in claim["metadata"]:
                raise Missing(f'persistentvolumeclaim "{name}" not found')
            path = CLAIMS / claim["metadata"]["uid"]
            if not path.exists():
                path.mkdir(parents=True)
                _limit(path, namespace)
            return path
        path = self._home / "volumes" / volume["name"]
        path.mkdir(parents=True, exist_ok=True)
        if "emptyDir" in volume:
            path.chmod(0o777)
            return path
        fill(path, self._files(pod, volume))
        return path

    def _files(self, pod, volume):
        namespace = pod["metadata"]["namespace"]
        if "configMap" in volume:
            source = volume["configMap"]
            return _data("ConfigMap", namespace, source["name"], source.get("optional"))
        if "secret" in volume:
            source = volume["secret"]
            return _data("Secret", namespace, source["secretName"], source.get("optional"))
        files = {}
        for source in volume.get("projected", {}).get("sources", []):
            files.update(self._projected(pod, source))
        return files

    def _projected(self, pod, source):
        namespace = pod["metadata"]["namespace"]
        if "serviceAccountToken" in source:
            wanted, account = source["serviceAccountToken"], pod["spec"]["serviceAccountName"]
            asked, token = self._tokens.get(wanted["path"], (0, None))
            if token is None or time.monotonic() - asked > TOKEN_SECONDS:
                token = api.service_account_token(namespace, account, wanted.get("audience"))
                self._tokens[wanted["path"]] = time.monotonic(), token
            return {wanted["path"]: token.encode()}
        if "downwardAPI" in source:
            items = source["downwardAPI"]["items"]
            return {
                item["path"]: _field(pod, item["fieldRef"]["fieldPath"]).encode() for item in items
            }
        kind = "Secret" if "secret" in source else "ConfigMap"
        wanted = source.get("secret") or source["configMap"]
        if wanted["name"] == "kube-root-ca.crt":
            return {"ca.crt": CA_FILE.read_bytes()}
        data = _data(kind, namespace, wanted["name"], wanted.get("optional"))
        items = wanted.get("items")
        return {item["path"]: data[item["key"]] for item in items} if items else data

    def close(self):
        shutil.rmtree(self._home, ignore_errors=True)


def _expand(text, known):
    """$(NAME) of a variable that stands further up."""
    return re.sub(r"\$\((\w+)\)", lambda name: known.get(name[1], name[0]), text)


def source_of(mount, paths, variables):
    """The directory that a volumeMount shows. A kubelet makes a subPath that is missing."""
    below = _expand(mount.get("subPathExpr", ""), variables) or mount.get("subPath", "")
    path = paths[mount["name"]] / below
    if not path.exists():
        path.mkdir(parents=True)
    return path


def environment(pod, container):
    """The container's own variables."""
    found = {}
    for variable in container.get("env", []):
        source = variable.get("valueFrom", {})
        if "fieldRef" in source:
            found[variable["name"]] = _field(pod, source["fieldRef"]["fieldPath"])
        elif "secretKeyRef" in source:
            wanted = source["secretKeyRef"]
            namespace = pod["metadata"]["namespace"]
            data = _data("Secret", namespace, wanted["name"], wanted.get("optional"))
            found[variable["name"]] = data.get(wanted["key"], b"").decode()
        else:
            found[variable["name"]] = _expand(variable.get("value", ""), found)
    return found


def forget_claim(uid):
    """A deleted claim's data goes with it."""
    subprocess.run(["umount", "--lazy", "--quiet", CLAIMS / uid], check=False)
    shutil.rmtree(CLAIMS / uid, ignore_errors=True)
