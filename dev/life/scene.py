"""All that the operations of one walk share: the sites, the bucket, the KMS, the person and the ledger.

Lifetime: one walk, inside world.running(). The second site and the KMS start when a step first needs them.
"""

import contextlib
import dataclasses
import itertools
import pathlib
import socket
import time
from collections.abc import Callable
from typing import Any, TypeVar

from dev.life import kms
from dev.life.advice import Person
from dev.life.ledger import Ledger
from dev.life.site import NAMESPACE, Json, Site, say
from dev.life.state import STATIC, Source, State
from dev.sandbox import second_site, world
from dev.stage import NODE_ADDRESS, installation
from dev.stage.clients import api, backing_up
from dev.stage.clients.cluster import secret_value
from dev.stage.services import key_store
from dev.stage.waiting import TimedOut

PATIENCE_SECONDS = 480
STALLED_SECONDS = 100  # of a cluster that asks for a person, and the person does not know what to do
POLL_SECONDS = 0.7
T = TypeVar("T")


@dataclasses.dataclass
class Snapshot:
    key: str
    kept: frozenset[str]  # the writes that it must have
    unseal: Json  # spec.unseal of its time
    seal_key: bytes  # of a static seal


@dataclasses.dataclass
class Kit:
    path: pathlib.Path
    site: Site


class Scene:
    # The first step sets these two.
    person: Person
    ledger: Ledger

    def __init__(self, logs: pathlib.Path, beside: contextlib.ExitStack) -> None:
        self.logs, self._beside, self._numbers = logs, beside, itertools.count(1)
        self.store = beside.enter_context(backing_up.ObjectStore())
        self.sites = [Site("east", logs)]
        self.primary: Site = self.sites[0]
        self.standby: Site | None = None
        self._kms: kms.Kms | None = None
        self._has_begun = False
        # The player sets these for each step: the state that it has to leave, and what it may read.
        self.goal, self.source = State(), Source.NONE
        self.snapshot: Snapshot = None
        self.earlier_snapshot: Snapshot = None  # from before the previous step, if this one looks back
        self.kit: Kit = None
        self.furnish(self.primary)

    def begin(self, token: str, recovery_keys: list[str]) -> None:
        self.person = Person(token, recovery_keys)
        self.ledger = Ledger(lambda: self.primary.cluster.service("-active"), token)
        self.primary.cluster.sign_in(token)
        self._has_begun = True

    def number(self) -> int:
        """A new one each time, for names."""
        return next(self._numbers)

    # --- the places -------------------------------------------------------------------------

    def in_use(self) -> list[Site]:
        return [self.primary, *filter(None, [self.standby])]

    def backup_spec(self) -> Json:
        # It is not due within a walk: a backup at night would be newer than the one that a step is meant to read.
        return {"schedule": f"0 {(time.gmtime().tm_hour + 12) % 24} * * *", "target": self.store.target()}

    def furnish(self, site: Site) -> None:
        """What is in a namespace before its cluster."""
        with site.entered():
            installation.ensure_namespace(NAMESPACE)
            self.store.credentials(NAMESPACE)
        if self._kms:
            site.keep(key_store.SECRET, self._kms.credentials)

    def other_site(self) -> Site:
        """The one that the primary is not in."""
        if len(self.sites) == 1:
            far = self._beside.enter_context(second_site.running())
            # The bucket and the KMS are in neither region, so a cut link does not hide them.
            for port in (int(self.store.store.endpoint.rpartition(":")[2]), kms.PORT):
                with far.entered():
                    listener = socket.create_server((NODE_ADDRESS, port))
                world.publish(listener, (NODE_ADDRESS, port))
            self.sites.append(Site("west", far.logs, far))
        return next(site for site in self.sites if site is not self.primary)

    def transit_seal(self) -> Json:
        self._kms = self._kms or self._beside.enter_context(kms.running(self.logs / "kms"))
        self.primary.keep(key_store.SECRET, self._kms.credentials)
        return self._kms.unseal()

    def destroy(self, site: Site) -> None:
        """Nothing is left in its namespace."""
        say(f"{site}: deleted with all that it had")
        if site.cluster.object():
            site.cluster.change(deletionPolicy="DeleteAll")
        for kinds in (("OpenBaoRestore", "OpenBaoCluster"), ("Job", "Pod", "PersistentVolumeClaim", "Secret")):
            for kind in kinds:
                for found in site.items(kind):
                    site.delete(kind, found["metadata"]["name"])
            self.wait(f"nothing to be left of {site}", lambda: not any(site.items(kind) for kind in kinds), attend=False)

    # --- waiting ----------------------------------------------------------------------------

    def wait(self, what: str, condition: Callable[[], T | None], seconds: float = PATIENCE_SECONDS, attend: bool = True) -> T:
        """The first true value of condition(). With `attend`, the person meanwhile does what status asks for."""
        began, said = time.monotonic(), {}
        while not (value := condition()):
            now = time.monotonic()
            for site in self.in_use() * attend:
                conditions = site.conditions()
                true = [conditions[kind] for kind in ("Stalled", "Degraded") if api.at(conditions, kind, "status") == "True"]
                words = f"{true[0]['type']} with {true[0]['reason']}: {true[0]['message']}" if true else ""
                if words != said.get(site, ("",))[0]:
                    said[site] = words, now
                    say(f"{site} is {words or 'no longer Degraded'}")
                if words.startswith("Stalled") and now - said[site][1] > STALLED_SECONDS:
                    raise AssertionError(f"while waiting for {what}, {site} stayed {words}")
                if true and self._has_begun:
                    self.person.follow(site, self.primary)
            if now - began > seconds:
                states = "; ".join(site.cluster.describe() for site in self.in_use())
                raise TimedOut(f"waited {seconds:.0f} s in vain for {what}: {states}")
            time.sleep(POLL_SECONDS)
        return value

    def is_at_rest(self, site: Site) -> bool:
        conditions, status = site.conditions(), site.cluster.status()
        is_well = [api.at(conditions, kind, "status") for kind in ("Ready", "Degraded")] == ["True", "False"]
        role = "" if not self.standby else "Leading" if site is self.primary else "Following"
        is_busy = "operationLock" in status or "active" in status.get("backup", {})
        return is_well and not is_busy and site.role() == role

    def settle(self) -> None:
        self.wait("every site to be Ready, idle and not Degraded", lambda: all(map(self.is_at_rest, self.in_use())))

    def write(self) -> str:
        return self.wait("a write to be acknowledged", self.ledger.write, 90)

    def wait_copied(self, key: str, servers: list[Any]) -> None:
        self.wait(f"write {key} to be copied", lambda: all(self.ledger.value(server, key) for server in servers), 90)

    # --- what the person keeps for a bad day ------------------------------------------------

    def back_up(self, ask: Callable[[], Any] | None = None) -> Snapshot:
        cluster = self.primary.cluster
        self.settle()
        self.write()
        kept, before = self.ledger.kept, backing_up.status(cluster)
        if ask:
            ask()
        else:
            cluster.annotate("openbao.org/trigger-backup", f"number-{self.number()}")

        def taken() -> str | None:
            now = backing_up.status(cluster)
            if now.get("consecutiveFailures", 0) > before.get("consecutiveFailures", 0):
                raise AssertionError(f"the backup of {self.primary} failed: {now}")
            return now.get("lastBackupName") != before.get("lastBackupName") and now.get("lastBackupName")

        self.wait(f"a backup of {self.primary}", taken)
        self.settle()
        key, unseal = backing_up.status(cluster)["lastBackupName"], self.primary.spec().get("unseal", {})
        say(f"{self.primary}: snapshot {key}")
        is_static = unseal.get("type", STATIC) == STATIC
        return Snapshot(key, kept, unseal, secret_value(cluster.secret("-unseal-key"), "key") if is_static else b"")

    def take_kit(self) -> Kit:
        path = self.logs / f"kit-{self.number()}.yaml"
        self.primary.plugin("recovery-kit", "-o", str(path))
        return Kit(path, self.primary)
