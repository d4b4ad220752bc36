"""What a row and a group of the table of edits are, and how rows become one spec."""

import copy
import dataclasses
import json
import re
from collections.abc import Callable


@dataclasses.dataclass(frozen=True)
class Edit:
    """One or more fields with two values each.

    `first` and `second` are parts of spec; each stands alone. "<name>" in a text is replaced by
    what the group's `prepare` gives. `shows` has, for each of the two, patterns that the servers'
    configuration matches then, and no longer matches when the fields are removed.
    `verify(story, step)` asks the servers; step is "first", "second" or "removed".
    """

    first: dict
    second: dict
    shows: tuple = ((), ())
    verify: Callable = lambda story, step: None


@dataclasses.dataclass(frozen=True)
class Group:
    """Rows that are edited together on one cluster, which is created with `base`.

    A `base` with a version is for fields that older servers lack; its cluster is not upgraded.
    `prepare(story)` starts what the rows need and gives the values of their "<name>"s. `copy` is
    added to the clusterTemplate of the restore test, which runs in namespace `story.elsewhere`.
    """

    name: str
    edits: tuple
    base: dict = dataclasses.field(default_factory=dict)
    copy: dict = dataclasses.field(default_factory=dict)
    prepare: Callable = lambda story: {}

    def spec(self, step):
        parts = [] if step == "removed" else [getattr(edit, step) for edit in self.edits]
        return merged(self.base, *parts)


def nested(path, value):
    """nested("a.b", 1) is {"a": {"b": 1}}."""
    for name in reversed(path.split(".")):
        value = {name: value}
    return value


def line(key, value):
    """The pattern of an attribute of the configuration."""
    return rf"\b{key} += {re.escape(json.dumps(value))}\n"


def setting(path, key, first, second):
    """A field whose value the configuration has as it is, under `key`."""
    shows = (line(key, first),), (line(key, second),)
    return Edit(nested(path, first), nested(path, second), shows)


def merged(*parts):
    """Objects are merged, lists are joined, and otherwise the later value counts."""
    whole = {}
    for part in parts:
        for name, value in part.items():
            if isinstance(value, dict):
                whole[name] = merged(whole.get(name, {}), value)
            elif isinstance(value, list):
                whole[name] = whole.get(name, []) + copy.deepcopy(value)
            else:
                whole[name] = value
    return whole


def patch(before, after):
    """The merge patch from one to the other."""
    changes = dict.fromkeys(before.keys() - after.keys())
    for name, value in after.items():
        both = isinstance(value, dict) and isinstance(before.get(name), dict)
        changes[name] = patch(before[name], value) if both else value
    return changes


def filled(spec, values):
    text = json.dumps(spec)
    for name, value in values.items():
        text = text.replace(f"<{name}>", value)
    return json.loads(text)


def fields_of(value, path=""):
    """Every field that a spec sets, as test/crd/paths.txt writes it."""
    if isinstance(value, dict):
        for name, child in value.items():
            here = f"{path}.{name}" if path else name
            yield here
            yield from fields_of(child, here)
    elif isinstance(value, list):
        for child in value:
            yield from fields_of(child, path + "[]")
