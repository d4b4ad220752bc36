"""An OpenBao server and an object store in one HTTP server, for snapshots that no disk has to hold: what the
server sends is made while it goes, and what the store is sent is counted, digested and forgotten. The
store gives it back by making it again."""

import hashlib
import http.server
import io
import json
import tarfile
import threading
import urllib.parse
import zlib

PIECE = bytes(1 << 20)
MODIFIED = "Thu, 01 Jan 2026 00:00:00 GMT"
CLUSTER_ID = "made-up"
S3 = 'xmlns="http://s3.amazonaws.com/doc/2006-03-01/"'


class Snapshot:
    """With a state.bin of `size` zeros. `level` 0 is OpenBao's: nothing is compressed."""

    def __init__(self, size, level):
        self.size, self.level = size, level

    @staticmethod
    def _file(name, size):
        header = tarfile.TarInfo(name)
        header.size = size
        return header.tobuf(tarfile.PAX_FORMAT)  # beyond 8 GiB an extended header, as Go writes it

    def _archive(self):
        def small(name, text):
            yield self._file(name, len(text)) + text + bytes(-len(text) % 512)

        meta = json.dumps({"Version": 1, "ID": "bolt", "Index": 70, "Term": 3, "Size": self.size}).encode()
        yield from small("meta.json", meta)
        yield self._file("state.bin", self.size)
        state = hashlib.sha256()
        left = self.size
        while left:
            piece = PIECE[:left]
            state.update(piece)
            yield piece
            left -= len(piece)
        yield bytes(-self.size % 512)
        sums = f"{hashlib.sha256(meta).hexdigest()}  meta.json\n{state.hexdigest()}  state.bin\n"
        yield from small("SHA256SUMS", sums.encode())
        yield from small("SHA256SUMS.sealed", b"sealed")
        yield bytes(1024)

    def pieces(self):
        packer = zlib.compressobj(self.level, zlib.DEFLATED, 31)
        for piece in self._archive():
            if packed := packer.compress(piece):
                yield packed
        yield packer.flush()


class World:
    def __init__(self, address, snapshot):
        self.snapshot, self.lock = snapshot, threading.Lock()
        self.objects = {}  # key -> size, or the bytes of a small one
        self.metadata = {}  # key -> headers
        self.uploading = {}  # part number -> size
        self.received = None  # size of the snapshot that was put back
        world = self

        class Bound(Handler):
            owner = world

        self._server = http.server.ThreadingHTTPServer((address, 8200), Bound)
        self._server.daemon_threads = True

    def __enter__(self):
        threading.Thread(target=self._server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_):
        self._server.shutdown()
        self._server.server_close()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    owner: World

    def log_message(self, *_):
        pass

    def _answer(self, status, body=b"", length=None, **headers):
        if isinstance(body, dict):
            body = json.dumps(body).encode()
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(body) if length is None else length))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def _read(self, keep=False):
        left = size = int(self.headers.get("Content-Length") or 0)
        kept, buffer = io.BytesIO(), bytearray(1 << 20)
        while left:
            count = self.rfile.readinto(memoryview(buffer)[: min(left, len(buffer))])
            if not count:
                raise ConnectionError("the body was cut")
            left -= count
            if keep:
                kept.write(buffer[:count])
        return kept.getvalue() if keep else size

    def _keep_metadata(self, path):
        kept = {name: value for name, value in self.headers.items() if name.lower().startswith("x-amz-meta-")}
        self.owner.metadata[path] = kept

    def do_HEAD(self):
        self.do_GET()

    def do_GET(self):
        if self.path.startswith("/v1/"):
            self._bao()
            return
        path = urllib.parse.urlsplit(self.path).path
        found = self.owner.objects.get(path)
        told = {"ETag": '"e"', "Last-Modified": MODIFIED, **self.owner.metadata.get(path, {})}
        if found is None:
            self._answer(404)
        elif isinstance(found, bytes):
            self._answer(200, found, **told)
        else:
            self._answer(200, length=found, **told)
            if self.command == "GET":
                for piece in self.owner.snapshot.pieces():
                    self.wfile.write(piece)

    def do_PUT(self):
        parts = urllib.parse.urlsplit(self.path)
        query = urllib.parse.parse_qs(parts.query)
        checksum = {"x-amz-checksum-crc32c": self.headers.get("x-amz-checksum-crc32c", "")}
        if "partNumber" in query:
            size = self._read()
            with self.owner.lock:
                self.owner.uploading[int(query["partNumber"][0])] = size
        else:
            self._keep_metadata(parts.path)
            self.owner.objects[parts.path] = self._read(keep=True)
        self._answer(200, ETag='"e"', **checksum)

    def do_POST(self):
        if self.path.startswith("/v1/"):
            self._bao()
            return
        parts = urllib.parse.urlsplit(self.path)
        self._read()
        if "uploads" in parts.query:
            self._keep_metadata(parts.path)
            text = f"<InitiateMultipartUploadResult {S3}><UploadId>u</UploadId></InitiateMultipartUploadResult>"
        else:
            self.owner.objects[parts.path] = sum(self.owner.uploading.values())
            text = f"<CompleteMultipartUploadResult {S3}><ETag>e</ETag></CompleteMultipartUploadResult>"
        self._answer(200, text.encode())

    def _bao(self):
        path = self.path.removeprefix("/v1/")
        if path.startswith("sys/storage/raft/snapshot"):
            self._snapshot()
            return
        self._read()
        if path == "sys/health":
            health = {"initialized": True, "sealed": False, "standby": False, "version": "2.7.2"}
            self._answer(200, health | {"cluster_id": CLUSTER_ID, "cluster_name": "c"})
        elif path == "sys/leader":
            self._answer(200, {"ha_enabled": True, "is_self": True, "raft_committed_index": 70, "raft_applied_index": 70})
        elif path.endswith("/login"):
            login = {"client_token": "t", "token_type": "service", "lease_duration": 36000, "num_uses": 0}
            self._answer(200, {"auth": login})
        elif path == "auth/token/lookup-self" and self.owner.received:
            self._answer(403, {"errors": ["permission denied"]})
        else:
            self._answer(200, {"data": {}})

    def _snapshot(self):
        if self.command == "POST":
            self.owner.received = self._read()
            self._answer(204)
            return
        self.send_response(200)
        self.send_header("Transfer-Encoding", "chunked")
        self.end_headers()
        for piece in self.owner.snapshot.pieces():
            self.wfile.write(b"%x\r\n" % len(piece))
            self.wfile.write(piece)
            self.wfile.write(b"\r\n")
        self.wfile.write(b"0\r\n\r\n")
