"""One Kubernetes of a walk, with its one OpenBaoCluster, as the person reaches it.

Lifetime: that of the walk. The cluster comes and goes.
"""

import contextlib
import os
import pathlib
import subprocess
from typing import Any

from dev.sandbox import ENTRIES, second_site
from dev.stage.clients import api, one_secret, plugin
from dev.stage.clients.cluster import Cluster
from dev.stage.services import certificates

NAMESPACE = "life"
Json = dict[str, Any]


def say(words: str) -> None:
    """For the log of the walk."""
    print(f"  {words}", flush=True)


class Site:
    """`far` is None for the sandbox's own Kubernetes."""

    def __init__(self, name: str, logs: pathlib.Path, far: second_site.Site | None = None) -> None:
        self.name, self.logs, self.far = name, logs, far
        self.entered = far.entered if far else contextlib.nullcontext
        self.cluster: Cluster = far.of(Cluster(NAMESPACE, name)) if far else Cluster(NAMESPACE, name)

    def __str__(self) -> str:
        return self.name

    def spec(self) -> Json:
        found: Json = self.cluster.object()["spec"]
        return found

    def change(self, **spec: Any) -> None:
        say(f"{self}: change {spec}")
        self.cluster.change(**spec)

    def get(self, kind: str, name: str) -> Json | None:
        with self.entered():
            found: Json | None = api.get(kind, NAMESPACE, name)
            return found

    def items(self, kind: str) -> list[Json]:
        with self.entered():
            return list(api.items(kind, NAMESPACE))

    def create(self, kind: str, name: str, spec: Json) -> None:
        with self.entered():
            api.create({"kind": kind, "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec})

    def delete(self, kind: str, name: str) -> None:
        with self.entered():
            api.delete(kind, NAMESPACE, name, missing_ok=True)

    def keep(self, secret: str, data: dict[str, bytes]) -> None:
        with self.entered():
            certificates.put(NAMESPACE, secret, data)

    def run(self, *command: str, token: str = "") -> tuple[int, str]:
        """The exit code, and all that it printed on one line."""
        variables = {
            "KUBECONFIG": str(self.logs / "kubeconfig"),
            "KUBECACHEDIR": str(self.logs / "kubectl-cache"),
            "BAO_TOKEN": token,
            "GOGC": "off",  # kubectl lives for one request
        }
        if "--path" in command:  # it needs exec, which the sandbox's API server lacks
            entries = self.far.path(ENTRIES) if self.far else ENTRIES
            variables |= {"KUBECTL": str(one_secret.KUBECTL), "KUBECTL_CALLS": os.devnull, "SANDBOX_ENTRIES": str(entries)}
        with self.entered():
            done = subprocess.run(command, env={**os.environ, **variables}, stdin=subprocess.DEVNULL, text=True,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        say(f"{self}: {pathlib.Path(command[0]).name} {' '.join(command[1:])} -> {done.returncode}\n{done.stdout.rstrip()}")
        return done.returncode, " ".join(done.stdout.split())

    def try_plugin(self, command: str, *words: str, token: str = "") -> tuple[int, str]:
        return self.run(str(plugin.PROGRAM), command, self.name, *words, "-n", NAMESPACE, token=token)

    def plugin(self, command: str, *words: str, token: str = "") -> str:
        code, said = self.try_plugin(command, *words, token=token)
        if code:
            raise AssertionError(f"kubectl baokeeper {command} {self} ended with {code}: {said}")
        return said

    def conditions(self) -> dict[str, Json]:
        """By type. Empty while status is about an earlier spec."""
        found = self.cluster.object() or {}
        conditions = api.at(found, "status", "conditions", default=[])
        is_current = api.at(found, "status", "observedGeneration") == api.at(found, "metadata", "generation")
        return {one["type"]: one for one in conditions if is_current}

    def complaint(self) -> tuple[str, str]:
        """Reason and message while the cluster is Degraded."""
        degraded = self.conditions().get("Degraded", {})
        return (degraded["reason"], degraded["message"]) if degraded.get("status") == "True" else ("", "")

    def problems(self) -> list[Json]:
        """Those that make the cluster Degraded, the worst first."""
        listed = self.cluster.status().get("problems", []) if self.complaint()[0] else []
        return [one for one in listed if one["class"] != "Notice" or one is listed[0]]

    def offers(self, way: str) -> bool:
        """Whether a way out of a problem is `way`: "ACTION SUBJECT VALUE", as far as it has those."""
        return any(way in self.cluster.ways_out(one["reason"]) for one in self.problems())

    def role(self) -> str:
        """Of a site with a peer: its phase, or the reason why that waits."""
        found = self.cluster.status().get("standby", {})
        return str(found.get("waitingReason") or found.get("phase", ""))

    def versions(self) -> list[str | None]:
        """What each server says that it runs."""
        return [api.at(server.health()[1], "version") for server in self.cluster.servers().values()]
