"""One OCI archive with the operator's image for several architectures, from the archives that dev/image writes.

skopeo, podman, docker and ctr read it. Registries keep its index under the digest that `pack` returns.
"""

import io
import json
import tarfile

from . import archive

INDEX = "application/vnd.oci.image.index.v1+json"
MANIFEST = "application/vnd.oci.image.manifest.v1+json"
CONFIG = "application/vnd.oci.image.config.v1+json"
LAYER = "application/vnd.oci.image.layer.v1.tar+gzip"


def as_bytes(value):
    return json.dumps(value, separators=(",", ":"), sort_keys=True).encode()


class Blobs:
    """The content of the archive: name -> bytes."""

    def __init__(self):
        self.files = {}

    def add(self, kind, content, **more):
        """Keeps the content and returns its descriptor."""
        digest = archive.sha256(content)
        self.files[f"blobs/sha256/{digest}"] = content
        return {"mediaType": kind, "digest": f"sha256:{digest}", "size": len(content), **more}


def add_image(blobs, path, architecture, created):
    """The descriptor of the image in `path`, and how many bytes a node pulls for it."""
    with tarfile.open(path) as saved:
        read = lambda name: saved.extractfile(name).read()
        (manifest,) = json.loads(read("manifest.json"))
        config = {**json.loads(read(manifest["Config"])), "created": created}
        if config["architecture"] != architecture:
            raise SystemExit(f"{path}: the image for {architecture} has a program for {config['architecture']}")
        layers = [blobs.add(LAYER, read(name)) for name in manifest["Layers"]]
    parts = [blobs.add(CONFIG, as_bytes(config)), *layers]
    written = {"schemaVersion": 2, "mediaType": MANIFEST, "config": parts[0], "layers": layers}
    platform = {"architecture": architecture, "os": "linux"}
    descriptor = blobs.add(MANIFEST, as_bytes(written), platform=platform)
    return descriptor, descriptor["size"] + sum(part["size"] for part in parts)


def pack(images, repository, version, revision, created):
    """`images`: architecture -> archive of dev/image. The OCI archive, the digest of its index, architecture -> size."""
    blobs, manifests, sizes = Blobs(), [], {}
    for architecture, path in images.items():
        descriptor, sizes[architecture] = add_image(blobs, path, architecture, created)
        manifests.append(descriptor)
    about = {"org.opencontainers.image.version": version, "org.opencontainers.image.revision": revision}
    index = {"schemaVersion": 2, "mediaType": INDEX, "manifests": manifests, "annotations": about}
    # The first name is for skopeo and podman, the second for containerd.
    names = {"org.opencontainers.image.ref.name": version, "io.containerd.image.name": f"{repository}:{version}"}
    top = blobs.add(INDEX, as_bytes(index), annotations=names)
    files = {
        "oci-layout": as_bytes({"imageLayoutVersion": "1.0.0"}),
        "index.json": as_bytes({"schemaVersion": 2, "mediaType": INDEX, "manifests": [top]}),
        **dict(sorted(blobs.files.items())),
    }
    return archive.tar(files, 0), top["digest"], sizes


def content(packed, name):
    """One file of an OCI archive."""
    with tarfile.open(fileobj=io.BytesIO(packed)) as saved:
        return saved.extractfile(name).read()
