"""Releases of OpenBao's chart that differ from the usual three servers of old_cluster.py."""

from typing import Any

from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION
from dev.stage.clients.openbao import Endpoint
from dev.stage.services import openbao_chart
from dev.stage.services.old_cluster import OldCluster

PUBLIC_NAME = "bao.example.com"
EXISTING_CLAIM = "kept-by-hand"


class Standalone(OldCluster):
    """The chart's default: one server with `storage` "file" or "pebbledb".

    `existing_claim`: the data is in a directory of a claim that the person made.
    """

    count = 1

    def __init__(self, namespace: str, seal: str = "shamir", tls: bool = True, storage: str = "file",
                 version: str = VERSION, existing_claim: bool = False) -> None:
        super().__init__(namespace, seal, tls, version=version)
        self.storage, self.existing_claim = storage, existing_claim
        self.claim = EXISTING_CLAIM if existing_claim else f"data-{openbao_chart.RELEASE}-0"

    def _make_seal(self) -> None:
        super()._make_seal()
        if self.existing_claim:
            spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
            metadata = {"name": self.claim, "namespace": self.namespace}
            api.create({"kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec})

    def _values(self, reviews: bool = False) -> dict[str, Any]:
        values: dict[str, Any] = super()._values(reviews)
        server = values["server"]
        server |= {"ha": {"enabled": False}, "standalone": {"enabled": True, "config": self._config()}}
        if self.existing_claim:
            server["dataStorage"]["enabled"] = False
            server["volumes"].append({"name": "kept", "persistentVolumeClaim": {"claimName": self.claim}})
            server["volumeMounts"].append({"name": "kept", "mountPath": "/openbao/data", "subPath": "bao"})
        return values

    def _config(self) -> str:
        path = "/openbao/data" + "/store" * self.existing_claim
        return f'{self._listener()}storage "{self.storage}" {{\n  path = "{path}"\n}}\n{self._stanza()}'

    def service(self, suffix: str = "") -> Endpoint:
        """It has no Service for the active server."""
        found: Endpoint = super().service("")
        return found


class PublicName(OldCluster):
    """One server with Raft, whose certificate has no name of Kubernetes, as a public CA would sign it."""

    count = 1

    def _names(self) -> list[str]:
        return [PUBLIC_NAME]

    def _name_of(self, host: str) -> str:
        return PUBLIC_NAME
