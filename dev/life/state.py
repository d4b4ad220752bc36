"""What the planner knows of a cluster, and the walks that it makes. All are plain values."""

import enum
from typing import NamedTuple

VERSIONS = ("2.6.1", "2.6.2", "2.7.0", "2.7.1", "2.7.2")
STATIC, TRANSIT = "static", "transit"


class State(NamedTuple):
    version: str = VERSIONS[0]
    servers: int = 3  # of the primary
    standby: int = 0  # its servers; 0 without one
    seal: str = STATIC


class Source(enum.StrEnum):
    """When the snapshot and the kit that a step reads were taken, seen from the step before it."""

    NONE = ""
    BEFORE = "before"
    AFTER = "after"
    OLD_KIT = "old-kit"  # the kit before, the snapshot after: backups go on, but nobody takes a new kit


class Step(NamedTuple):
    name: str
    source: Source = Source.NONE

    def __str__(self) -> str:
        return f"{self.name}:{self.source}" if self.source else self.name

    @staticmethod
    def parse(text: str) -> "Step":
        name, _, source = text.partition(":")
        return Step(name, Source(source))

    def looks_back(self) -> bool:
        return self.source in (Source.BEFORE, Source.OLD_KIT)


class Walk(NamedTuple):
    """The first step makes the cluster, with the version and the servers of `start`."""

    start: State
    steps: tuple[Step, ...]

    def options(self) -> list[str]:
        words = ["--play", ",".join(map(str, self.steps))]
        words += ["--version", self.start.version] * (self.start.version != State().version)
        return words + ["--servers", str(self.start.servers)] * (self.start.servers != State().servers)

    def command(self) -> str:
        return " ".join(["dev/test", "--life", *self.options()])
