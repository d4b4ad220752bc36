"""A Transit engine that outlives both sites, as a KMS does: one OpenBao in memory, beside the sandbox.

Lifetime: a `with` block inside world.running().
"""

import contextlib
import dataclasses
import json
import pathlib
from collections.abc import Iterator
from typing import Any

from dev.stage import CLUSTER_CACHE, NODE_ADDRESS
from dev.stage.clients.cluster import VERSION
from dev.stage.clients.openbao import Endpoint
from dev.stage.services import certificates, key_store, sandbox
from dev.stage.waiting import until

PORT = 8300  # the space has a network of its own


@dataclasses.dataclass
class Kms:
    credentials: dict[str, bytes]

    @staticmethod
    def unseal() -> dict[str, Any]:
        """As a merge patch for spec.unseal."""
        transit = {"address": f"https://{NODE_ADDRESS}:{PORT}", "keyName": key_store.KEY, "mountPath": "transit/"}
        return {"type": "transit", "static": None, "transit": transit, "credentialsSecretRef": {"name": key_store.SECRET}}


@contextlib.contextmanager
def running(directory: pathlib.Path) -> Iterator[Kms]:
    directory.mkdir()
    authority, certificate, key = certificates.issue(directory, f"IP:{NODE_ADDRESS}")
    listener = {"address": f"{NODE_ADDRESS}:{PORT}", "tls_cert_file": str(certificate), "tls_key_file": str(key)}
    config = directory / "config.json"
    config.write_text(json.dumps({"storage": {"inmem": {}}, "listener": [{"tcp": listener}]}))
    command = [CLUSTER_CACHE / f"openbao-{VERSION}" / "bao", "server", "-config", config]
    with sandbox.running("kms", command, directory / "log"):
        server = Endpoint(NODE_ADDRESS, authority.read_text(), NODE_ADDRESS, PORT)

        def ask(path: str, body: dict[str, Any], token: str | None = None) -> Any:
            status, answer = server.call("POST", path, body, token, 60)
            if status not in (200, 204):
                raise AssertionError(f"the KMS answered {status} {answer} to {path}")
            return answer

        until("the KMS to listen", lambda: server.health()[0], every=0.5)
        made = ask("sys/init", {"secret_shares": 1, "secret_threshold": 1})
        ask("sys/unseal", {"key": made["keys"][0]})
        root = made["root_token"]
        ask("sys/mounts/transit", {"type": "transit"}, root)
        ask(f"transit/keys/{key_store.KEY}", {}, root)
        ask("sys/policies/acl/autounseal", {"policy": key_store.POLICY}, root)
        token = ask("auth/token/create-orphan", {"policies": ["autounseal"], "period": "24h"}, root)["auth"]["client_token"]
        yield Kms({"token": token.encode(), "ca.crt": authority.read_bytes()})
