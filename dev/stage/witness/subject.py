"""One cluster as the witness reaches it, in this Kubernetes or in a second site. Nothing here judges."""

import contextlib
import ssl
from collections.abc import Callable
from typing import Any

from dev.stage.clients import api, openbao, self_init
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.openbao import Endpoint

Json = dict[str, Any]
Answer = tuple[int, Any]
# Gives a block in which this thread is in the cluster's network, and speaks to its API server.
Site = Callable[[], contextlib.AbstractContextManager[Any]]

REQUEST_SECONDS = 5


class _Unverified(Endpoint):
    """For certificates that the operator does not issue, which need not have the names that the witness knows."""

    def __init__(self, address: str, server_name: str) -> None:
        super().__init__(address, None, server_name)
        self._context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self._context.check_hostname = False
        self._context.verify_mode = ssl.CERT_NONE


class Subject:
    """`refresh` reads the object and the pods; all else uses what it read."""

    def __init__(self, namespace: str, name: str, site: Site = contextlib.nullcontext) -> None:
        self.cluster, self._site = Cluster(namespace, name), site
        self.object: Json = {}
        self.pods: dict[str, Json] = {}

    def __str__(self) -> str:
        return str(self.cluster)

    def refresh(self) -> None:
        with self._site():
            self.object = self.cluster.object() or {}
            self.pods = {pod["metadata"]["name"]: pod for pod in self.cluster.pods() if _is_server(pod)}

    def spec(self, *steps: str | int) -> Any:
        return api.at(self.object, "spec", *steps)

    def condition(self, kind: str) -> Json:
        """Empty while it is about an earlier spec: then it says nothing of this one."""
        conditions = api.at(self.object, "status", "conditions", default=[])
        found: Json = next((one for one in conditions if one["type"] == kind), {})
        return found if found.get("observedGeneration") == api.at(self.object, "metadata", "generation") else {}

    def is_leaving(self) -> bool:
        return not self.object or "deletionTimestamp" in self.object["metadata"]

    def members(self) -> list[str]:
        """The servers that are no read replicas."""
        pool = lambda pod: pod["metadata"]["labels"].get("openbao.org/workload-pool")
        return sorted(name for name, pod in self.pods.items() if pool(pod) != "read-replica")

    def ask_server(self, name: str, path: str) -> Answer:
        """A read that needs no token."""
        address = api.at(self.pods[name], "status", "podIP")
        if not address:
            return 0, None
        with self._site():
            host = f"openbao-cluster-{self.cluster.name}.local"
            server = _Unverified(address, host) if self.spec("tls", "enabled") else Endpoint(address, None, host)
            answer: Answer = server.call("GET", path, timeout=REQUEST_SECONDS)
            return answer

    def ask_service(self, method: str, path: str, token: str | None = None, body: Json | None = None) -> Answer:
        with self._site():
            service = self._service()
            return service.call(method, path, body, token, REQUEST_SECONDS) if service else (0, None)

    def _service(self) -> Endpoint | None:
        namespace, name = self.cluster.namespace, self.cluster.name
        address = api.at(api.get("Service", namespace, f"{name}-active"), "spec", "clusterIP")
        if not address:
            return None
        mode, host = self.spec("tls", "mode"), f"{name}-active.{namespace}.svc"
        if not self.spec("tls", "enabled"):
            return Endpoint(address, None, host)
        if mode == "ACME":
            named = self.spec("tls", "acme", "domains", 0) or self.spec("tls", "acme", "domain")
            return _Unverified(address, named or f"{name}-acme.{namespace}.svc")
        if mode == "External" or not self.cluster.secret("-tls-ca"):
            return _Unverified(address, host)
        return Endpoint(address, self.cluster.ca(), host)

    def tokens(self) -> dict[str, str]:
        """Tokens that may work here, the likeliest first, each with where it came from."""
        found: dict[str, str] = {}
        with self._site():
            secret, service = self.cluster.secret("-root-token"), self._service()
            if api.at(secret, "data", "token"):
                found[self.cluster.token()] = "the root token"
            elif service:
                with contextlib.suppress(api.Refused):  # a namespace that is being deleted takes no account
                    self_init.make_account(self.cluster.namespace)
                    found[self_init.login(self.cluster.namespace, service)] = "the administrator's login"
        for token in reversed(list(openbao.accepted_tokens)):
            found.setdefault(token, "a token of the story")
        return {token: origin for token, origin in found.items() if token}

    def kill(self, name: str) -> None:
        with self._site():
            self.cluster.kill_pod(self.pods[name])


def _is_server(pod: Json) -> bool:
    owners = {owner["kind"] for owner in pod["metadata"].get("ownerReferences", [])}
    return "StatefulSet" in owners and "deletionTimestamp" not in pod["metadata"]


def subjects_in(is_ours: Callable[[str], bool], site: Site = contextlib.nullcontext) -> list[Subject]:
    """Every cluster in the namespaces that `is_ours` accepts, whoever made it."""
    with site():
        status, answer = api.call("GET", api.path("OpenBaoCluster"))
    if status == 404:  # the story has removed the CRD
        return []
    if status != 200:
        raise api.Refused("GET OpenBaoClusters", status, answer)
    found = [one["metadata"] for one in answer["items"] if "deletionTimestamp" not in one["metadata"]]
    return [Subject(one["namespace"], one["name"], site) for one in found if is_ours(one["namespace"])]
