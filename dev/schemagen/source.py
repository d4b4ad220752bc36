"""Reads config/schema and expands its references into whole CustomResourceDefinitions.

An expanded schema keeps the keys that begin with $, so that the C++ output knows which block it came from.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

Schema = dict[str, Any]

REF = "$ref"
IN_POD_HASH = "$inPodHash"
FEATURE, VALUE_FEATURES = "$feature", "$valueFeatures"
FREE_FORM = "x-kubernetes-preserve-unknown-fields"
INT_OR_STRING = "x-kubernetes-int-or-string"
TYPES = ("object", "array", "string", "integer", "boolean")
KEYWORDS = {
    *(REF, IN_POD_HASH, FEATURE, VALUE_FEATURES, FREE_FORM, INT_OR_STRING),
    *("description", "type", "format", "default", "enum", "nullable", "anyOf", "pattern", "required"),
    *("properties", "additionalProperties", "items"),
    *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    *("minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties"),
    *("x-kubernetes-validations", "x-kubernetes-list-type", "x-kubernetes-list-map-keys", "x-kubernetes-map-type"),
}


class SchemaError(Exception):
    """A mistake in config/schema. The message says where it is and how to fix it."""


class StrictLoader(yaml.CSafeLoader):
    """Refuses a repeated key, where PyYAML would silently keep the last one."""

    def construct_mapping(self, node: yaml.MappingNode, deep: bool = False) -> dict[Any, Any]:
        seen = set()
        for key, _ in node.value:
            if key.value in seen:
                raise SchemaError(f"{key.start_mark.name}:{key.start_mark.line + 1}: the key {key.value} is repeated")
            seen.add(key.value)
        return super().construct_mapping(node, deep)


def read(path: Path) -> Schema:
    try:
        with path.open(encoding="utf-8") as file:
            content = yaml.load(file, StrictLoader)
    except yaml.YAMLError as error:
        raise SchemaError(str(error)) from error
    if not isinstance(content, dict):
        raise SchemaError(f"{path} must hold a YAML mapping")
    return content


def with_descriptions(block: Schema, overrides: Schema, where: str) -> Schema:
    """A copy of `block` with the descriptions of one use. Nothing else may differ: all uses share one C++ type."""
    result = dict(block)
    for key, value in overrides.items():
        if key == "description":
            result = {key: value} | {other: result[other] for other in result if other != key}
        elif key == "items" and key in block:
            result[key] = with_descriptions(block[key], value, f"{where}[]")
        elif key == "properties" and value.keys() <= block.get(key, {}).keys():
            result[key] = {
                name: with_descriptions(child, value.get(name, {}), f"{where}.{name}")
                for name, child in block[key].items()
            }
        else:
            raise SchemaError(f"{where}: only descriptions may differ from the block; change {key} in the block itself")
    return result


def check_type(schema: Schema, where: str) -> None:
    kind = schema.get("type")
    if kind not in TYPES and not (schema.get(FREE_FORM) or schema.get(INT_OR_STRING)):
        raise SchemaError(f"{where} needs a type: one of {', '.join(TYPES)}")
    if kind == "integer" and schema.get("format") not in ("int32", "int64"):
        raise SchemaError(f"{where} needs format: int32 or int64")
    if kind == "array" and "items" not in schema:
        raise SchemaError(f"{where} needs items")
    if kind == "string" and not all(isinstance(value, str) for value in schema.get("enum", [])):
        raise SchemaError(f"{where}: quote the values of enum that YAML reads as booleans or numbers")
    for name in schema.get("properties", {}):
        if not (isinstance(name, str) and re.fullmatch(r"[a-z][A-Za-z0-9]*", name)):
            raise SchemaError(f"{where}: the field name {name} is not in camelCase")


class Blocks:
    """The named blocks of all files in the subfolders of config/schema."""

    def __init__(self, directory: Path) -> None:
        self.sources: dict[str, Schema] = {}
        self.used: set[str] = set()
        for path in sorted(directory.glob("*/*.yaml")):
            for name, schema in read(path).items():
                if name in self.sources:
                    raise SchemaError(f"{path}: another file has a block {name} too")
                self.sources[name] = schema

    def expand(self, schema: Schema, where: str, parents: tuple[str, ...] = ()) -> Schema:
        if not isinstance(schema, dict):
            raise SchemaError(f"{where} must be a mapping with a type or a {REF}")
        if unknown := sorted(map(str, schema.keys() - KEYWORDS)):
            raise SchemaError(f"{where}: unknown keyword {', '.join(unknown)}")
        if REF in schema:
            return self.expand_reference(schema, where, parents)
        check_type(schema, where)
        result = dict(schema)
        if "properties" in schema:
            result["properties"] = {
                name: self.expand(child, f"{where}.{name}", parents) for name, child in schema["properties"].items()
            }
        for key in ("items", "additionalProperties"):
            if key in schema:
                result[key] = self.expand(schema[key], f"{where}[]", parents)
        return result

    def expand_reference(self, use: Schema, where: str, parents: tuple[str, ...]) -> Schema:
        name = use[REF]
        if name not in self.sources:
            raise SchemaError(f"{where}: no file has a block {name}")
        if name in parents:
            raise SchemaError(f"{where}: the block {name} contains itself")
        self.used.add(name)
        block = self.expand(self.sources[name], name, (*parents, name))
        marks = {key: value for key, value in use.items() if key.startswith("$")}
        return with_descriptions(block, {key: use[key] for key in use if key not in marks}, where) | marks


def kind_of(crd: Schema) -> str:
    return crd["spec"]["names"]["kind"]


def root_of(crd: Schema) -> Schema:
    """The schema of the whole object, with only spec and status."""
    properties = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]
    return {"type": "object", "properties": {part: properties[part] for part in ("spec", "status")}}


def fields(schema: Schema, prefix: str = "") -> Iterator[tuple[str, Schema]]:
    """The path and schema of every field below `schema`, parents first. [] stands for the items of a list."""
    for name, child in schema.get("properties", {}).items():
        yield prefix + name, child
        yield from fields(child, f"{prefix}{name}.")
        yield from fields(child.get("items", {}), f"{prefix}{name}[].")


def check_pod_hash_marks(crd: Schema) -> None:
    """There is no default, because a wrong guess either restarts every server or ignores an edit."""
    for path, schema in fields(root_of(crd)):
        needed = kind_of(crd) == "OpenBaoCluster" and re.fullmatch(r"spec\.\w+", path)
        if needed and not isinstance(schema.get(IN_POD_HASH), bool):
            raise SchemaError(f"{path} needs {IN_POD_HASH}: true if the servers' pods depend on it, else false")
        if not needed and IN_POD_HASH in schema:
            raise SchemaError(f"{path}: {IN_POD_HASH} is only for the top-level fields of OpenBaoCluster.spec")


def load(directory: Path) -> dict[str, Schema]:
    """The expanded CRDs by file name."""
    blocks = Blocks(directory)
    crds = {path.name: read(path) for path in sorted(directory.glob("openbao*.yaml"))}
    for crd in crds.values():
        holder = crd["spec"]["versions"][0]["schema"]
        holder["openAPIV3Schema"] = blocks.expand(holder["openAPIV3Schema"], kind_of(crd))
        check_pod_hash_marks(crd)
    if unused := sorted(blocks.sources.keys() - blocks.used):
        raise SchemaError(f"no field refers to the block {', '.join(unused)}; add a {REF} or remove the block")
    return crds
