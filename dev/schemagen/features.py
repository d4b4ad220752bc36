"""Reads config/schema/features.yaml, and says the level of each feature in the descriptions of its fields.

A level is a claim about evidence, so one that the named tests cannot carry is refused.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from dev.schemagen import source
from dev.schemagen.source import FEATURE, VALUE_FEATURES, Schema, SchemaError, fields, kind_of, read

FILE = "features.yaml"
LEVELS = ("stable", "beta", "experimental")  # from the most proven to the least
# The folders of test/ that have real servers, and where these run.
ON_WORKERS, ON_KUBERNETES, AS_PROCESSES = "e2e/nodes/", "e2e/", "live/"


@dataclass(frozen=True)
class Feature:
    title: str
    page: str
    level: str
    tests: list[str] = field(default_factory=list)
    needs_workers: bool = False
    serious: bool = False
    found: str = ""
    never: str = ""

    def tests_in(self, folder: str) -> int:
        return sum(test.startswith(folder) for test in self.tests)


def lack_of_evidence(feature: Feature) -> str | None:
    """The part of the criteria in docs/maturity.md that a program can check."""
    if feature.level not in LEVELS:
        return f"its level must be one of {', '.join(LEVELS)}"
    if not all(test.startswith((ON_KUBERNETES, AS_PROCESSES)) for test in feature.tests):
        return f"only tests in {ON_KUBERNETES} and {AS_PROCESSES} have real servers"
    if feature.level != "experimental" and not feature.tests:
        return "without a test with real servers it is experimental"
    if feature.level == "stable":
        if feature.tests_in(ON_KUBERNETES) < 2:
            return f"stable needs two tests in {ON_KUBERNETES}"
        if feature.needs_workers and not feature.tests_in(ON_WORKERS):
            return f"stable needs a test in {ON_WORKERS}"
        if feature.serious:
            return "with a serious fault it is not stable"
    return None


def load(directory: Path) -> dict[str, Feature]:
    features = {}
    for name, entry in read(directory / FILE).items():
        try:
            features[name] = Feature(**{key.replace("Workers", "_workers"): entry[key] for key in entry})
        except TypeError as error:
            raise SchemaError(f"{FILE}: {name}: {error}") from error
        if lack := lack_of_evidence(features[name]):
            raise SchemaError(f"{FILE}: {name}: {lack}")
    return features


def check_files_exist(root: Path, features: dict[str, Feature]) -> None:
    for name, feature in features.items():
        for path in (f"docs/{feature.page}", *(f"test/{test}" for test in feature.tests)):
            if not (root / path).is_file():
                raise SchemaError(f"{FILE}: {name} names {path}, which does not exist")


def whole_object(crd: Schema) -> Schema:
    return crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]


def marked(crd: Schema) -> Iterator[tuple[str, Schema]]:
    """The kind, with an empty path, and each field of its spec that names a feature. Parents come first."""
    whole = whole_object(crd)
    for path, schema in [("", whole), *fields(whole["properties"]["spec"], "spec.")]:
        if FEATURE not in schema and re.fullmatch(r"(spec\.\w+)?", path):
            raise SchemaError(f"{kind_of(crd)} {path} needs {FEATURE}: the name of its feature in {FILE}")
        if FEATURE in schema or VALUE_FEATURES in schema:
            yield path, schema


def describe_levels(crd: Schema, features: dict[str, Feature]) -> None:
    """A shared block may stand inside of a less proven feature, so no field says more than those above it."""
    ranks: dict[str, int] = {}
    for path, schema in marked(crd):
        values = schema.get(VALUE_FEATURES, {})
        own = [schema[FEATURE]] if FEATURE in schema else []
        if unknown := sorted({*own, *values.values()} - features.keys()):
            raise SchemaError(f"{kind_of(crd)} {path}: {FILE} has no feature {', '.join(unknown)}")
        if unknown := sorted(values.keys() - set(schema.get("enum", []))):
            raise SchemaError(f"{kind_of(crd)} {path}: its enum has no value {', '.join(unknown)}")
        above = [rank for parent, rank in ranks.items() if not parent or path.startswith((f"{parent}.", f"{parent}["))]
        ranks[path] = max(above + [LEVELS.index(features[name].level) for name in own])
        words = [LEVELS[ranks[path]]]
        for level in LEVELS[ranks[path] + 1 :]:
            if with_level := [value for value, name in values.items() if features[name].level == level]:
                words.append(f"{level} with {', '.join(with_level)}")
        schema["description"] = f"{schema.get('description', '')} Maturity: {'; '.join(words)}."


def load_schema(directory: Path) -> tuple[dict[str, Schema], dict[str, Feature]]:
    """The expanded CRDs by file name, with the levels in their descriptions, and the features by name."""
    crds, features = source.load(directory), load(directory)
    for crd in crds.values():
        describe_levels(crd, features)
    return crds, features
