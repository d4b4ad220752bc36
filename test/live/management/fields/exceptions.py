"""Reads exceptions.yaml, and remembers which of its entries were needed, so that none outlives its reason."""

import dataclasses
import itertools
import re

from test.live.management.fields.server import Json

KINDS = ("paths", "fields", "random", "moving", "unverified", "unstored", "told", "stays", "follows", "unwatched")


@dataclasses.dataclass
class Excuse:
    steps: list[str]  # empty for all
    states: list[str]
    used: bool = False


def expanded(pattern: str) -> list[str]:
    """a/(b|c) stands for a/b and a/c. There are no wildcards: they would cover what a new version adds."""
    parts = [part.split("|") for part in re.split(r"[()]", pattern)]
    return ["".join(choice) for choice in itertools.product(*parts)]


class Exceptions:
    def __init__(self, entries: list[Json], version: str) -> None:
        self._excuses: dict[tuple[str, str, str], list[Excuse]] = {}
        for entry in entries:
            unknown = set(entry) - {"reason", "only", "steps", "states", *KINDS}
            if unknown or not entry.get("reason") or ("told" in entry and "states" not in entry):
                raise ValueError(f"an exception needs a reason, `states` with `told`, and no other keys: {entry}")
            if entry.get("only", version) == version:
                self._add(entry)

    def _add(self, entry: Json) -> None:
        for kind in set(KINDS) & set(entry):
            listed = dict.fromkeys(entry[kind], [""]) if kind == "paths" else entry[kind]
            for pattern, names in listed.items():
                for template, name in itertools.product(expanded(pattern), names):
                    excuse = Excuse(entry.get("steps", []), entry.get("states", []))
                    self._excuses.setdefault((kind, template, name), []).append(excuse)

    def has(self, kind: str, template: str, name: str) -> bool:
        """Does not count as a use."""
        return (kind, template, name) in self._excuses

    def excuses(self, kind: str, template: str, name: str = "", step: str = "", state: str = "") -> bool:
        """Ask only where the walk would fail otherwise."""
        for excuse in self._excuses.get((kind, template, name), []):
            if (not excuse.steps or step in excuse.steps) and (not excuse.states or state in excuse.states):
                excuse.used = True
                return True
        return False

    def unused(self) -> list[str]:
        return sorted(
            " ".join(key).strip() for key, listed in self._excuses.items() if not all(one.used for one in listed)
        )

    def count(self, kind: str) -> int:
        return sum(key[0] == kind for key in self._excuses)
