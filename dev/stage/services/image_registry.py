"""An image registry in memory that speaks the OCI distribution API, as far as images and their
signatures need it: cosign pushes to it, and the operator and the node read from it.

With a login it answers as Docker Hub and others do: 401, the address of a token service, and a token
for one repository.
"""

import base64
import hashlib
import http.server
import json
import re
import secrets
import ssl
import subprocess
import tarfile
import threading
import urllib.parse

MANIFEST = "application/vnd.oci.image.manifest.v1+json"
INDEX = "application/vnd.oci.image.index.v1+json"
CONFIG = "application/vnd.oci.image.config.v1+json"
LAYER = "application/vnd.oci.image.layer.v1.tar"
PAYLOAD = "application/vnd.dev.cosign.simplesigning.v1+json"
SIGNATURE = "cosign container image signature"
PATH = re.compile(r"/v2/(?P<name>.+?)/(?P<kind>manifests|blobs|referrers)/(?P<what>.*)")


def digest_of(content):
    return "sha256:" + hashlib.sha256(content).hexdigest()


class Registry(http.server.ThreadingHTTPServer):
    """Serves on `address` until close(). `certificate`: file with certificate and key; plain http
    without it. `login`: "user:password" that a token costs. `referrers`: it has that part of the API.
    """

    def __init__(self, address, port=0, certificate=None, login="", referrers=True):
        super().__init__((address, port), _Handler)
        self.login, self.referrers, self.token = login, referrers, secrets.token_hex(16)
        self.blobs, self.manifests, self.tags, self.asked = {}, {}, {}, []
        self.scheme = "https" if certificate else "http"
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate)
            self.socket = context.wrap_socket(self.socket, server_side=True)
        self.host = f"{address}:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def close(self):
        self.shutdown()
        self.server_close()

    def push(self, name, tag, words, platforms=("amd64", "arm64")):
        """An index of small images whose configuration holds `words`; gives its digest."""
        entries = []
        for platform in platforms:
            config = json.dumps({"architecture": platform, "os": "linux", "words": words}).encode()
            about = self._keep_blob(CONFIG, config)
            image = {"schemaVersion": 2, "mediaType": MANIFEST, "config": about, "layers": []}
            entry = self.keep(name, MANIFEST, json.dumps(image).encode())
            entries.append(entry | {"platform": {"architecture": platform, "os": "linux"}})
        index = {"schemaVersion": 2, "mediaType": INDEX, "manifests": entries}
        entry = self.keep(name, INDEX, json.dumps(index).encode())
        self.tags[name, tag] = entry["digest"]
        return entry["digest"]

    def push_archive(self, name, tag, path):
        """An image that runs, from a file of dev/cluster/image; gives its digest."""
        with tarfile.open(path) as archive:
            files = {member.name: archive.extractfile(member).read() for member in archive}
        listed = json.loads(files["manifest.json"])[0]
        layers = []
        for layer in map(files.get, listed["Layers"]):
            packed = "+gzip" if layer.startswith(b"\x1f\x8b") else ""
            layers.append(self._keep_blob(LAYER + packed, layer))
        config = self._keep_blob(CONFIG, files[listed["Config"]])
        image = {"schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": layers}
        self.tags[name, tag] = self.keep(name, MANIFEST, json.dumps(image).encode())["digest"]
        return self.tags[name, tag]

    def _keep_blob(self, kind, content):
        digest = digest_of(content)
        self.blobs[digest] = content
        return {"mediaType": kind, "digest": digest, "size": len(content)}

    def sign(self, name, digest, key):
        """As cosign sign --new-bundle-format=false does; `key`: a PEM file."""
        image = {"docker-manifest-digest": digest}
        about = {"identity": {"docker-reference": name}, "image": image, "type": SIGNATURE}
        payload = json.dumps({"critical": about, "optional": None}).encode()
        command = ["openssl", "dgst", "-sha256", "-sign", key]
        made = subprocess.run(command, input=payload, capture_output=True, check=True).stdout
        notes = {"dev.cosignproject.cosign/signature": base64.b64encode(made).decode()}
        layer = self._keep_blob(PAYLOAD, payload)
        manifest = {"schemaVersion": 2, "layers": [layer | {"annotations": notes}]}
        entry = self.keep(name, MANIFEST, json.dumps(manifest).encode())
        self.tags[name, digest.replace(":", "-") + ".sig"] = entry["digest"]

    def keep(self, name, kind, content):
        digest = digest_of(content)
        self.manifests[name, digest] = (kind, content)
        return {"mediaType": kind, "digest": digest, "size": len(content)}

    def referring_to(self, name, digest):
        found = []
        for (where, own), (kind, content) in self.manifests.items():
            manifest = json.loads(content)
            if where == name and manifest.get("subject", {}).get("digest") == digest:
                about = {"mediaType": kind, "digest": own, "size": len(content)}
                about["artifactType"] = manifest.get("artifactType", "")
                about["annotations"] = manifest.get("annotations", {})
                found.append(about)
        return found


class _Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Registry

    def log_message(self, *_words):
        pass

    def _answer(self, status, content=b"", kind="application/json", **headers):
        self.send_response(status)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(content)))
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(content)

    def _may(self, path):
        """Whether the request shows a token; else it is told where one is to be had."""
        if not self.server.login or self.headers.get("Authorization") == (
            f"Bearer {self.server.token}"
        ):
            return True
        if path.startswith("/token"):
            login = base64.b64encode(self.server.login.encode()).decode()
            right = self.headers.get("Authorization") == f"Basic {login}"
            token = {"token": self.server.token, "expires_in": 300}
            self._answer(200 if right else 401, json.dumps(token if right else {}).encode())
            return False
        name = PATH.match(path)
        scope = f'repository:{name["name"]}:pull' if name else ""
        realm = f"{self.server.scheme}://{self.server.host}/token"
        challenge = f'Bearer realm="{realm}",service="registry",scope="{scope}"'
        self._answer(401, b'{"errors":[{"code":"UNAUTHORIZED"}]}', WWW_Authenticate=challenge)
        return False

    def do_GET(self):
        path = urllib.parse.urlsplit(self.path).path
        self.server.asked.append(f"{self.command} {path}")
        if not self._may(self.path):
            return
        asked = PATH.match(path)
        if path.rstrip("/") == "/v2":
            self._answer(200, b"{}")
        elif not asked:
            self._answer(404)
        elif asked["kind"] == "blobs" and asked["what"] in self.server.blobs:
            self._answer(200, self.server.blobs[asked["what"]], "application/octet-stream")
        elif asked["kind"] == "referrers" and self.server.referrers:
            found = self.server.referring_to(asked["name"], asked["what"])
            index = {"schemaVersion": 2, "mediaType": INDEX, "manifests": found}
            self._answer(200, json.dumps(index).encode(), INDEX)
        elif asked["kind"] == "manifests":
            digest = self.server.tags.get((asked["name"], asked["what"]), asked["what"])
            kind, content = self.server.manifests.get((asked["name"], digest), (None, b""))
            if kind:
                self._answer(200, content, kind, Docker_Content_Digest=digest)
            else:
                self._answer(404, b'{"errors":[{"code":"MANIFEST_UNKNOWN"}]}')
        else:
            self._answer(404)

    do_HEAD = do_GET

    def do_POST(self):
        if self.path.startswith("/token"):  # containerd tries OAuth2 first, and then GET
            self._body()
            self._answer(404)
            return
        self._answer(202, Location=urllib.parse.urlsplit(self.path).path + secrets.token_hex(8))

    def _body(self):
        if self.headers.get("Transfer-Encoding") != "chunked":
            return self.rfile.read(int(self.headers.get("Content-Length") or 0))
        body = b""
        while size := int(self.rfile.readline(), 16):
            body += self.rfile.read(size)
            self.rfile.readline()
        self.rfile.readline()
        return body

    def do_PATCH(self):
        self.server.blobs[self.path] = self._body()
        self._answer(202, Location=self.path)

    def do_PUT(self):
        target, body = urllib.parse.urlsplit(self.path), self._body()
        if "/manifests/" not in target.path:
            body = self.server.blobs.pop(target.path, b"") + body
            self.server.blobs[digest_of(body)] = body
            self._answer(201, Location=self.path, Docker_Content_Digest=digest_of(body))
            return
        asked = PATH.match(target.path)
        entry = self.server.keep(asked["name"], self.headers["Content-Type"], body)
        if not asked["what"].startswith("sha256:"):
            self.server.tags[asked["name"], asked["what"]] = entry["digest"]
        subject = json.loads(body).get("subject", {}).get("digest", "")
        told = {"OCI_Subject": subject} if subject and self.server.referrers else {}
        self._answer(201, Location=self.path, Docker_Content_Digest=entry["digest"], **told)
