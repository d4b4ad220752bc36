"""Releases with all that their clients know them by, which real Helm or Argo CD installs from a chart.

That is a chart of the stand-ins' objects, or the directory in OPENBAO_CHART or VAULT_CHART.
"""

import json
import os
import shutil
from collections.abc import Callable
from pathlib import Path

from dev.stage.clients import api
from dev.stage.services import injector, old_cluster, openbao_chart, vault_chart, vault_release
from dev.stage.services.injector import Json

Install = Callable[[Json], None]  # makes a release of these values


def _with_entrances(values: Json, injects: bool) -> Json:
    """The stand-ins have no Ingress and no Service of the UI."""
    values["server"]["ingress"] = {"enabled": True, "hosts": [{"host": "keys.example.com", "paths": []}]}
    values["ui"] = {"enabled": True, "serviceType": "NodePort"}
    values["injector"] = injector.VALUES if injects else {"enabled": False}
    return values


class WholeOpenBao(old_cluster.OldCluster):
    release, chart_version, tls_secret = openbao_chart.RELEASE, "0.29.2", old_cluster.TLS_SECRET

    def whole_values(self, injects: bool) -> Json:
        return _with_entrances(self._values(reviews=True), injects)

    def stand_ins(self, values: Json) -> list[Json]:
        return list(openbao_chart.objects(self.namespace, values))

    def create_by(self, install: Install, injects: bool) -> list[str]:
        """Gives enough keys to unseal it."""
        self._make_certificate()
        install(self.whole_values(injects))
        self._initialise()
        for number in range(1, self.count):
            self._add(number)
        self.wait_voters(self.count)
        return list(self.shares[: old_cluster.THRESHOLD])


class WholeVault(vault_release.VaultRelease):
    release, chart_version, tls_secret = vault_chart.RELEASE, vault_chart.CHART_VERSION, vault_release.TLS_SECRET

    def __init__(self, namespace: str) -> None:
        super().__init__(namespace, replicas=3, tls=True, reviews=True)

    def whole_values(self, injects: bool) -> Json:
        return _with_entrances(self.values(), injects)

    def stand_ins(self, values: Json) -> list[Json]:
        return vault_chart.objects(self.namespace, values)

    def create_by(self, install: Install, injects: bool) -> list[str]:
        """Gives enough keys to unseal it."""
        self._make_certificate()
        install(self.whole_values(injects))
        self._initialise()
        self.unseal()
        self.wait_voters(self.replicas)
        return list(self.keys[: vault_release.THRESHOLD])


def write_chart(directory: Path, old: WholeOpenBao | WholeVault, values: Json) -> None:
    if real := os.environ.get(f"{old.release.upper()}_CHART"):
        shutil.copytree(real, directory)
        return
    (directory / "templates").mkdir(parents=True)
    (directory / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": old.release, "version": old.chart_version}))
    bodies = [{"apiVersion": api.KINDS[body["kind"]][0], **body} for body in old.stand_ins(values)]
    if values["injector"]["enabled"]:
        bodies += injector.objects(old.release, old.namespace, f"https://{old.release}.{old.namespace}.svc:8200")
    for number, body in enumerate(bodies):
        body["metadata"].pop("annotations", None)  # Helm's own
        (directory / f"templates/{number}.yaml").write_text(json.dumps(body))
