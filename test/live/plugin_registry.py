"""A registry with one plugin image under every name and tag, for servers that download plugins.

It speaks plain HTTP, which OpenBao accepts from loopback and private IPv4 addresses. The program only
stands in for a plugin: OpenBao registers it, but cannot mount it.
"""

import gzip
import hashlib
import http.server
import io
import json
import pathlib
import socket
import tarfile
import threading

FILE = pathlib.Path(__file__).resolve().parents[1] / "contract/bao/plugins/example"
PROGRAM = FILE.name
CHECKSUM = hashlib.sha256(FILE.read_bytes()).hexdigest()
MANIFEST = "application/vnd.oci.image.manifest.v1+json"


def _digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def _image():
    """The manifest, and the blobs by their digests."""
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w") as tar:
        tar.add(FILE, PROGRAM)
    layer = gzip.compress(archive.getvalue())
    layers = {"type": "layers", "diff_ids": [_digest(archive.getvalue())]}
    config = json.dumps({"config": {"Entrypoint": [f"/{PROGRAM}"]}, "rootfs": layers}).encode()

    def described(kind, data):
        return {"mediaType": f"application/vnd.oci.image.{kind}", "size": len(data), "digest": _digest(data)}

    manifest = {
        "schemaVersion": 2,
        "mediaType": MANIFEST,
        "config": described("config.v1+json", config),
        "layers": [described("layer.v1.tar+gzip", layer)],
    }
    return json.dumps(manifest).encode(), {_digest(blob): blob for blob in (config, layer)}


class Registry:
    """Serves while the `with` block runs; `host` is what an image's name begins with."""

    def __init__(self, address):
        manifest, blobs = _image()

        class Handler(http.server.BaseHTTPRequestHandler):
            def handle(self):
                # A client tries TLS first, and would wait for the end of its "request line".
                if self.connection.recv(1, socket.MSG_PEEK) != b"\x16":
                    super().handle()

            def do_GET(self):
                is_manifest = "/manifests/" in self.path
                body = manifest if is_manifest else blobs.get(self.path.rpartition("/")[2], b"{}")
                self.send_response(200)
                self.send_header("Content-Type", MANIFEST if is_manifest else "application/octet-stream")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self._server = http.server.ThreadingHTTPServer((address, 0), Handler)
        self.host = f"{address}:{self._server.server_port}"

    def __enter__(self):
        threading.Thread(target=self._server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_):
        self._server.shutdown()
        self._server.server_close()
