"""Services: their names for pods, and their addresses, behind which a connection reaches a pod.

Names stand in hosts files: one for this machine, and one for each list of domains that pods search.
So a short name leads where a cluster's DNS would lead it, and nowhere from another namespace. Go reads
the file again after five seconds: an old answer lasts as long as one from that DNS may.
"""

import asyncio
import contextlib
import functools
import json
import os
import random
import threading
import time
from pathlib import Path

from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready, is_serving

from . import DATA, HOSTS
from .network import add_address, remove_address

BUFFER_BYTES = 1 << 16
EXCHANGE_SECONDS = 0.1
CLUSTER_DOMAIN = os.environ.get("CLUSTER_DOMAIN", "cluster.local")  # the operator reads it, too
DOMAIN = f"svc.{CLUSTER_DOMAIN}"
ROOT_SEARCH = (CLUSTER_DOMAIN,)  # of this machine


def selected(service, pods, counts=is_ready):
    """Pods with an address that the Service sends to."""
    wanted = service["spec"].get("selector") or {}
    unready = service["spec"].get("publishNotReadyAddresses")
    return [
        pod
        for pod in pods
        if wanted
        and pod["metadata"]["namespace"] == service["metadata"]["namespace"]
        and wanted.items() <= pod["metadata"].get("labels", {}).items()
        and api.at(pod, "status", "podIP")
        and (unready or counts(pod))
    ]


def search_of(pod):
    """The domains that a short name of this pod is tried in, in their order."""
    spec, namespace = pod["spec"], pod["metadata"]["namespace"]
    more = api.at(spec, "dnsConfig", "searches", default=[])
    if spec.get("dnsPolicy") == "None":
        return tuple(more)
    return (f"{namespace}.{DOMAIN}", DOMAIN, CLUSTER_DOMAIN, *more)


def _records(services, pods):
    """(address, its whole names): a Service by its address, a headless one and its pods by theirs."""
    named = {f"{one['metadata']['name']}.{one['metadata']['namespace']}.{DOMAIN}": one for one in services}
    for name, service in named.items():
        # An ExternalName leads somewhere only if it names another Service.
        address = named.get(service["spec"].get("externalName"), service)["spec"].get("clusterIP")
        if address and address != "None":
            yield address, [name]
            continue
        for pod in selected(service, pods):
            yield pod["status"]["podIP"], [f"{pod['metadata']['name']}.{name}", name]


def hosts(records, search):
    """The hosts file of those who search these domains."""
    leads = {}
    for domain in ("", *search):
        end, here = f".{domain}" if domain else "", {}
        for address, names in records:
            for name in names:
                if name.endswith(end):
                    here.setdefault(name.removesuffix(end), []).append(address)
        leads = here | leads  # the domain that is searched first wins
    lines = ["127.0.0.1 localhost", "::1 localhost"]
    lines += [f"{address} {name}" for name, addresses in leads.items() for address in addresses]
    return "\n".join(lines) + "\n"


async def _copy(reader, writer):
    with contextlib.suppress(OSError):
        while data := await reader.read(BUFFER_BYTES):
            writer.write(data)
            await writer.drain()
    with contextlib.suppress(OSError):
        writer.close()


class Services(threading.Thread):
    """`see` tells it what there is; everything else happens in its own thread."""

    def __init__(self):
        super().__init__(name="services", daemon=True)
        self._loop = asyncio.new_event_loop()
        self._targets, self._open = {}, {}  # by (address, port)
        self._files, self._records = {ROOT_SEARCH: HOSTS}, []
        self._far_records: list[tuple[str, list[str]]] = []  # of another site
        self._writing = threading.Lock()

    def run(self):
        self._loop.run_forever()

    def names_for(self, pod):
        """The hosts file that this pod has to see."""
        search = search_of(pod)
        with self._writing:
            if search not in self._files:
                self._files[search] = DATA / f"hosts-{len(self._files)}"
                self._write(search)
            return self._files[search]

    def _write(self, search):
        # In place: containers have the file itself mounted.
        path, text = self._files[search], hosts(self._records + self._far_records, search)
        with open(path, "r+" if path.exists() else "w", encoding="ascii") as file:
            file.write(text)
            file.truncate(len(text))

    def share(self, ours: Path, theirs: Path) -> None:
        """Exchanges the names of pods with another site through two files, for ever."""
        shared = None
        while True:
            with contextlib.suppress(OSError):
                if (records := self._records) != shared:
                    ours.with_suffix(".new").write_text(json.dumps([one for one in records if len(one[1]) > 1]))
                    ours.with_suffix(".new").replace(ours)
                    shared = records
                far = json.loads(theirs.read_text())
                with self._writing:
                    if far != self._far_records:
                        self._far_records = far
                        for search in self._files:
                            self._write(search)
            time.sleep(EXCHANGE_SECONDS)

    def see(self, services, pods):
        with self._writing:
            before, self._records = self._records, list(_records(services, pods))
            for search in self._files if self._records != before or not before else ():
                self._write(search)
        targets = {}
        for service in services:
            address = service["spec"].get("clusterIP")
            if address and address != "None":
                # Where no other pod is Ready, kube-proxy sends to deleted ones that still serve.
                chosen = selected(service, pods) or selected(service, pods, is_serving)
                found = [pod["status"]["podIP"] for pod in chosen]
                for port in service["spec"].get("ports", []):
                    inner = port.get("targetPort", port["port"])
                    targets[address, port["port"]] = (
                        found,
                        inner if isinstance(inner, int) else port["port"],
                    )
        asyncio.run_coroutine_threadsafe(self._serve(targets), self._loop)

    async def _serve(self, targets):
        self._targets = targets
        for place in set(self._open) - set(targets):
            self._open.pop(place).close()
            if not any(address == place[0] for address, _port in targets):
                remove_address(place[0])
        for place in set(targets) - set(self._open):
            add_address(place[0])
            relay = functools.partial(self._relay, place)
            self._open[place] = await asyncio.start_server(relay, *place)

    async def _relay(self, place, reader, writer):
        addresses, port = self._targets.get(place, ([], 0))
        try:
            inner = await asyncio.open_connection(random.choice(addresses), port)
        except (OSError, IndexError):
            writer.transport.abort()  # nobody is there: refused, as a client sees it
            return
        await asyncio.gather(_copy(reader, inner[1]), _copy(inner[0], writer))

    def publish(self, listener, find):
        """Connections to `listener` reach the (address, port) that find() gives at that time."""

        async def serve():
            async def relay(reader, writer):
                place = await asyncio.to_thread(find)
                self._targets[place] = [place[0]], place[1]
                await self._relay(place, reader, writer)

            await asyncio.start_server(relay, sock=listener)

        asyncio.run_coroutine_threadsafe(serve(), self._loop)
