"""OpenBaoConfigurations and OpenBaoAccesses as people apply them, and the application that gets in by one."""

import base64
import contextlib
import urllib.parse
from typing import Any

from dev.stage import installation
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.openbao import Endpoint
from dev.stage.waiting import until

Json = dict[str, Any]

AUDIENCE = "openbao"  # unless spec.management.access names another
KV_MOUNT = {"path": "secret", "type": "kv-v2"}


def management(**access: Any) -> Json:
    """spec.management of a cluster; `access` says which namespaces may ask."""
    return {"enabled": True, "access": access}


def make_tenant(namespace: str, account: str, labels: dict[str, str] | None = None) -> None:
    installation.ensure_namespace(namespace, labels)
    api.apply({"kind": "ServiceAccount", "metadata": {"name": account, "namespace": namespace}})


def keep_password(namespace: str, secret: str, password: str) -> Json:
    """Puts it into a Secret; gives the dataFrom of a write that takes it from there."""
    data = {"password": base64.b64encode(password.encode()).decode()}
    api.apply({"kind": "Secret", "metadata": {"name": secret, "namespace": namespace}, "data": data})
    return {"password": {"secretKeyRef": {"name": secret, "key": "password"}}}


def must(cluster: Cluster, token: str, method: str, path: str, body: Json | None = None) -> Json:
    """The answer of the leader, which has to agree."""
    status, answer = cluster.leader_endpoint().call(method, path, body, token, timeout=30)
    if status not in (200, 204):
        raise AssertionError(f"{method} {path}: {status} {answer}")
    return answer or {}


def log_in_person(cluster: Cluster, user: str, password: str) -> str:
    answer = must(cluster, "", "POST", f"auth/userpass/login/{user}", {"password": password})
    return str(answer["auth"]["client_token"])


def policy_text(cluster: Cluster, token: str, name: str) -> str | None:
    """None where it is missing, or the token may not read it."""
    _status, answer = cluster.leader_endpoint().call("GET", f"sys/policies/acl/{name}", token=token)
    text: str | None = api.at(answer, "data", "policy")
    return text


def readiness(found: Json | None) -> Json:
    """Condition Ready; empty while status is about an earlier spec."""
    if not found or api.at(found, "status", "observedGeneration") != found["metadata"]["generation"]:
        return {}
    return next((one for one in found["status"].get("conditions", []) if one["type"] == "Ready"), {})


class _Manifest:
    kind = ""

    def __init__(self, cluster: Cluster, namespace: str, name: str) -> None:
        self.cluster, self.namespace, self.name = cluster, namespace, name

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}"

    def _apply(self, spec: Json) -> None:
        api.apply({"kind": self.kind, "metadata": {"name": self.name, "namespace": self.namespace}, "spec": spec})

    def get(self) -> Json | None:
        found: Json | None = api.get(self.kind, self.namespace, self.name)
        return found

    def merge(self, **patch: Any) -> None:
        api.merge(self.kind, self.namespace, self.name, patch)

    def describe(self) -> str:
        return str(api.dump(api.at(self.get(), "status")))

    def wait_reason(self, reason: str, seconds: int = 120) -> None:
        so = lambda: readiness(self.get()).get("reason") == reason
        until(f"{self} to say {reason}", so, seconds, last=self.describe)

    def wait_ready(self, seconds: int = 120) -> None:
        until(f"{self} to be Ready", lambda: readiness(self.get()).get("status") == "True", seconds, last=self.describe)

    def delete(self) -> None:
        api.delete(self.kind, self.namespace, self.name, missing_ok=True)

    def remove(self) -> None:
        self.delete()
        until(f"{self} to be gone", lambda: not self.get(), 60, last=self.describe)


class Configuration(_Manifest):
    """An OpenBaoConfiguration, with the name of its cluster unless it gets another."""

    kind = "OpenBaoConfiguration"

    def __init__(self, cluster: Cluster, name: str = "") -> None:
        super().__init__(cluster, cluster.namespace, name or cluster.name)

    def apply(self, **spec: Any) -> None:
        self._apply({"cluster": self.cluster.name, **spec})

    def approve_deletion(self, what: str = "") -> None:
        """Of the whole object, or of these items."""
        self.merge(metadata={"annotations": {"openbao.org/approve-deletion": what or self.name}})

    def remove(self) -> None:
        with contextlib.suppress(api.Refused):  # it may be gone already
            self.approve_deletion()
        super().remove()

    def item(self, name: str) -> Json:
        """The line of status.items about this policy or path; empty where there is none."""
        return next((one for one in api.at(self.get(), "status", "items", default=[]) if one["name"] == name), {})

    def wait_item(self, name: str, state: str) -> Json:
        """The line of status.items about this policy or path, once it has that state."""

        def so() -> Json | None:
            items = api.at(self.get(), "status", "items", default=[])
            return next((one for one in items if (one["name"], one.get("state")) == (name, state)), None)

        item: Json = until(f"{name} of {self} to be {state}", so, 120, last=self.describe)
        return item


class Access(_Manifest):
    kind = "OpenBaoAccess"

    def apply(self, account: str, **spec: Any) -> None:
        cluster = {"name": self.cluster.name, "namespace": self.cluster.namespace}
        self._apply({"cluster": cluster, "serviceAccount": account, **spec})

    def settings(self) -> dict[str, str] | None:
        """What the ConfigMap beside it tells the application."""
        data: dict[str, str] | None = api.at(api.get("ConfigMap", self.namespace, f"{self.name}-openbao"), "data")
        return data

    def application(self) -> "Application":
        return Application(until(f"the ConfigMap of {self}", self.settings, 60, 0.005, last=self.describe))


class Application:
    """Knows what a pod would: the ConfigMap of its access, and a token of its ServiceAccount."""

    def __init__(self, settings: dict[str, str]) -> None:
        self.settings, self.token = settings, ""
        address = urllib.parse.urlsplit(settings["address"])
        # This program is no pod, so it has no DNS server that knows Services.
        service, namespace = str(address.hostname).split(".")[:2]
        found = api.get("Service", namespace, service)
        self.server = Endpoint(found["spec"]["clusterIP"], settings["ca.crt"], address.hostname, address.port)

    def log_in(self, jwt: str) -> int:
        """The status. A refusal leaves the token of the last login."""
        body = {"role": self.settings["role"], "jwt": jwt}
        status, answer = self.server.call("POST", f"auth/{self.settings['mount']}/login", body)
        self.token = api.at(answer, "auth", "client_token") or self.token
        return int(status)

    def log_in_as(self, namespace: str, account: str) -> int:
        return self.log_in(api.service_account_token(namespace, account, self.settings["audience"]))

    def log_out(self) -> None:
        self.server.call("POST", "auth/token/revoke-self", token=self.token)

    def read(self, name: str, prefix: str = "") -> tuple[int, str | None]:
        """The status, and the password in a secret below its own prefix or another one."""
        mount, _, folder = (prefix or self.settings["prefix"]).partition("/")
        status, answer = self.server.call("GET", f"{mount}/data/{folder}{name}", token=self.token)
        return status, api.at(answer, "data", "data", "password")
