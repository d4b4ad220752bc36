"""Answers as a store of S3 does, over TLS, and forgets what it is sent: what a store on another machine
costs this one. Knows what an upload in parts needs, and no more.

usage: forgetful_store.py ADDRESS PORT CERTIFICATE KEY
"""

import http.server
import socket
import ssl
import sys
import urllib.parse

READ = 256 << 10
MODIFIED = "Thu, 01 Jan 2026 00:00:00 GMT"
NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/"
OBJECTS = {}  # path -> (size, metadata)
UPLOADS = {}  # path -> [size so far, metadata]


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def _metadata(self):
        return {name: value for name, value in self.headers.items() if name.lower().startswith("x-amz-meta-")}

    def _discard(self):
        left = size = int(self.headers.get("Content-Length", 0))
        if self.headers.get("Expect", "").lower() == "100-continue":
            self.send_response_only(100)
            self.end_headers()
        if left:  # what came with the header; the rest past every layer that would copy it
            left -= len(self.rfile.read1(left))
        buffer = bytearray(READ)
        while left:
            left -= self.connection.recv_into(buffer, min(left, READ))
        return size

    def _answer(self, status, headers=(), body=b"", length=None):
        self.send_response(status)
        for name, value in dict(headers).items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(body) if length is None else length))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def do_HEAD(self):
        if self.path in OBJECTS:
            size, metadata = OBJECTS[self.path]
            self._answer(200, {"ETag": '"e"', "Last-Modified": MODIFIED, **metadata}, length=size)
        else:
            self._answer(404)

    def do_PUT(self):
        path, _, query = self.path.partition("?")
        size = self._discard()
        checksum = {"x-amz-checksum-crc32c": self.headers.get("x-amz-checksum-crc32c", "")}
        if "partNumber" in query:
            UPLOADS[path][0] += size
        else:
            OBJECTS[path] = (size, self._metadata())
        self._answer(200, {"ETag": '"e"', **checksum})

    def do_POST(self):
        path, _, query = self.path.partition("?")
        self._discard()
        if "uploads" in urllib.parse.parse_qs(query, keep_blank_values=True):
            UPLOADS[path] = [0, self._metadata()]
            text = f'<InitiateMultipartUploadResult xmlns="{NAMESPACE}"><UploadId>u</UploadId></InitiateMultipartUploadResult>'
        else:
            OBJECTS[path] = tuple(UPLOADS.pop(path))
            text = f'<CompleteMultipartUploadResult xmlns="{NAMESPACE}"><ETag>"e"</ETag></CompleteMultipartUploadResult>'
        self._answer(200, {"Content-Type": "application/xml"}, text.encode())

    def do_DELETE(self):
        OBJECTS.pop(self.path.partition("?")[0], None)
        self._answer(204)


class Server(http.server.ThreadingHTTPServer):
    daemon_threads = True
    context: ssl.SSLContext

    def get_request(self):
        connection, where = super().get_request()
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return self.context.wrap_socket(connection, server_side=True), where


def main(address, port, certificate, key):
    Server.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    Server.context.load_cert_chain(certificate, key)
    Server((address, int(port)), Handler).serve_forever()


if __name__ == "__main__":
    main(*sys.argv[1:])
