"""A primary in the sandbox and its standby in the second site, paired as docs/operations/standby.md says."""

import base64
import contextlib
import statistics
import threading
import time
from typing import Any

from dev.sandbox import network, second_site
from dev.stage import installation
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.openbao import Endpoint, send
from dev.stage.waiting import until


def role(cluster: Cluster) -> dict[str, Any]:
    return cluster.status().get("standby", {})


def wait_role(cluster: Cluster, wanted: str) -> dict[str, Any]:
    """`wanted`: a phase without any trouble, or the reason of one."""

    def so() -> dict[str, Any] | None:
        found = role(cluster)
        return found if (found.get("waitingReason") or found.get("phase")) == wanted else None

    return until(f"{cluster} to say {wanted}", so, last=lambda: f"{role(cluster)}; {cluster.describe()}")


def ask(cluster: Cluster, request: str) -> None:
    """`request`: switch-over or rejoin."""
    cluster.annotate(f"openbao.org/{request}", role(cluster)["nonce"])


def _keep(namespace: str, name: str, key: str, value: str) -> None:
    data = {key: base64.b64encode(value.encode()).decode()}
    api.apply({"kind": "Secret", "metadata": {"name": name, "namespace": namespace}, "data": data})


def add_standby(primary: Cluster, standby: Cluster, site: second_site.Site | None = None,
                home: second_site.Site | None = None, **spec: Any) -> Cluster:
    """`standby`, created in `site` or else in this Kubernetes, once it follows. `home`: the primary is in the second site.

    REQUIRES: `primary` runs, with a static seal unless `spec` has `unseal`.
    """

    def peer(other: Cluster, is_far: bool) -> dict[str, Any]:
        pods = second_site.PODS if is_far else network.PODS
        where = {"cidrs": [pods]} if site or home else {"namespace": other.namespace}
        return {"name": other.name, "caSecretRef": {"name": "peer-ca"}, **where}

    there, here = (one.entered if one else contextlib.nullcontext for one in (site, home))
    standby = site.of(standby) if site else standby
    namespace, token, authority = standby.namespace, primary.token(), primary.ca()
    key = None if "unseal" in spec else primary.secret("-unseal-key")["data"]
    if key:
        key_id = primary.status()["workload"]["sealKeyID"]
        spec["unseal"] = {"credentialsSecretRef": {"name": "seal-key"}, "static": {"currentKeyID": key_id}}
    primary.change(standby={"peer": peer(standby, bool(site))})
    with there():
        installation.ensure_namespace(namespace)
        if key:
            api.apply({"kind": "Secret", "metadata": {"name": "seal-key", "namespace": namespace}, "data": key})
        _keep(namespace, "peer-ca", "ca.crt", authority)
        _keep(namespace, "admin", "token", token)
    standby.create(standby={"peer": peer(primary, bool(home)), "tokenSecretRef": {"name": "admin"}}, **spec)
    standby.sign_in(token)
    until("the standby's CA", lambda: standby.secret("-tls-ca"), last=standby.describe)
    its_authority = standby.ca()
    with here():
        _keep(primary.namespace, "peer-ca", "ca.crt", its_authority)
    wait_role(standby, "Following")
    with there():
        api.delete("Secret", namespace, "admin")
    return standby


class EitherSite:
    """A balancer in front of both sites, for a Writer: after a failure it tries the other one."""

    def __init__(self, *sites: Cluster) -> None:
        self._ends = [site.service("-active") for site in sites]
        self.serving = sites[0]  # whom a Writer asks what is there

    def __getattr__(self, name: str) -> Any:
        return getattr(self.serving, name)

    def service(self, _suffix: str) -> "EitherSite":
        return self

    def call(self, *request: Any) -> tuple[int, Any]:
        answer: tuple[int, Any] = self._ends[0].call(*request)
        if answer[0] != 204:
            self._ends.reverse()
        return answer


def _write_steadily(leader: Endpoint, token: str, period: float, stop: threading.Event, done: list[int]) -> None:
    connection, due = leader.connect(), time.monotonic()
    while not stop.wait(max(0.0, due - time.monotonic())):
        done.append(send(connection, "PUT", "kv/load", {"value": "some"}, token)[0])
        due += period


def measure_lag(primary: Cluster, standby: Cluster, samples: int) -> tuple[float, float]:
    """The median time until an acknowledged write can be read at the standby, while others write 100 times
    a second; and the rate that those reached."""
    primary.enable_store()
    leader, token, stop, writers = primary.leader_endpoint(), primary.token(), threading.Event(), 10
    done: list[int] = []
    for _ in range(writers):
        threading.Thread(target=_write_steadily, args=(leader, token, writers / 100, stop, done)).start()
    began, lags = time.monotonic(), []
    try:
        near = leader.connect()
        far = next(iter(standby.servers().values())).connect()
        for number in range(samples):
            value = {"value": str(number)}
            send(near, "PUT", "kv/mark", value, token)
            written = time.monotonic()
            until("the standby to have the write",
                  lambda value=value: api.at(send(far, "GET", "kv/mark", token=token)[1], "data") == value, 60, 0.005)
            lags.append(time.monotonic() - written)
    finally:
        stop.set()
    return statistics.median(lags), done.count(204) / (time.monotonic() - began)
