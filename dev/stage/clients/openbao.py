"""One OpenBao server, or a Service in front of several, over verified TLS."""

import functools
import http.client
import json
import socket
import ssl
import threading

PORT = 8200
# Tokens that a server has accepted or a story has signed in with, the latest last. The witness tries them.
accepted_tokens: dict[str, None] = {}
KEPT_TOKENS = 30
_remembering = threading.Lock()


def remember(token: str) -> None:
    with _remembering:
        accepted_tokens.pop(token, None)
        accepted_tokens[token] = None
        if len(accepted_tokens) > KEPT_TOKENS:
            del accepted_tokens[next(iter(accepted_tokens))]


@functools.lru_cache(maxsize=32)
def _trusting(ca_pem: str) -> ssl.SSLContext:
    """Stories make new endpoints in each poll, and a context costs more CPU time than a request."""
    return ssl.create_default_context(cadata=ca_pem)


class Endpoint:
    """An address whose certificate must be signed by ca_pem and carry server_name; without TLS where
    ca_pem is None."""

    def __init__(self, address, ca_pem, server_name, port=PORT):
        self.address, self.server_name, self.port = address, server_name, port
        self._context = _trusting(ca_pem) if ca_pem else None

    def open(self, timeout):
        raw = socket.create_connection((self.address, self.port), timeout)
        if self._context is None:
            return raw
        try:
            return self._context.wrap_socket(raw, server_hostname=self.server_name)
        except (OSError, ssl.SSLError):
            raw.close()
            raise

    def connect(self, timeout=5):
        """A keep-alive HTTP connection."""
        connection = http.client.HTTPConnection(self.server_name, self.port, timeout=timeout)
        connection.sock = self.open(timeout)
        return connection

    def call(self, method, path, body=None, token=None, timeout=5):
        """Status, 0 for no answer, and the decoded answer or None; a new connection each time."""
        try:
            connection = self.connect(timeout)
            try:
                return send(connection, method, path, body, token)
            finally:
                connection.close()
        except (OSError, ssl.SSLError, http.client.HTTPException, ValueError):
            return 0, None

    def snapshot(self, token):
        """All data of the cluster, as a file."""
        connection = self.connect(60)
        try:
            headers = {"X-Vault-Token": token}
            connection.request("GET", "/v1/sys/storage/raft/snapshot", headers=headers)
            answer = connection.getresponse()
            return answer.read() if answer.status == 200 else None
        finally:
            connection.close()

    def put_back(self, snapshot, token):
        """The status. Forced: the server does not look whether it can open the snapshot."""
        connection = self.connect(60)
        try:
            path, headers = "/v1/sys/storage/raft/snapshot-force", {"X-Vault-Token": token}
            connection.request("POST", path, snapshot, headers)
            return connection.getresponse().status
        finally:
            connection.close()

    def health(self):
        return self.call("GET", "sys/health", timeout=2)

    def certificate(self):
        """The served certificate, DER."""
        with self.open(5) as connection:
            return connection.getpeercert(binary_form=True)


def send(connection, method, path, body=None, token=None):
    headers = {"X-Vault-Token": token} if token else {}
    connection.request(
        method, "/v1/" + path, json.dumps(body) if body is not None else None, headers
    )
    answer = connection.getresponse()
    content = answer.read()
    if token and answer.status < 300:
        remember(token)
    return answer.status, json.loads(content) if content[:1] == b"{" else None
