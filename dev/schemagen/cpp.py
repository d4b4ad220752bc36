"""Writes the C++ side of the schema: a struct of path constants for each object, and the tables of field types.

No description, rule or default appears in the output, so a change to one of them recompiles none of it.
"""

import json
from collections.abc import Iterable

from dev.schemagen.crd import NOTICE, type_name
from dev.schemagen.source import IN_POD_HASH, REF, Schema, SchemaError, fields, kind_of, root_of

# A field with one of these names gets a trailing underscore.
RESERVED = frozenset(
    """alignas alignof and asm auto bitand bitor bool break case catch char class compl concept const consteval
    constexpr constinit continue decltype default delete do double else enum errno explicit export extern false float
    for friend goto if inline int linux long mutable namespace new noexcept not nullptr operator or private protected
    public register requires return short signed sizeof static stderr stdin stdout struct switch template this throw
    true try typedef typeid typename union unix unsigned using virtual void volatile while xor""".split()
)
# The classes of api/schema/field.hpp, by the type names of paths.txt.
SCALARS = {
    "string": "Text",
    "time": "Text",
    "int-or-string": "Text",
    "boolean": "Flag",
    "int32": "Integer",
    "int64": "Integer",
}
SHAPES = SCALARS | {"[string]": "Texts", "map[string]": "TextMap", "object": "Object", "[object]": "Objects"}


def identifier(name: str) -> str:
    return f"{name}_" if name in RESERVED else name


class Structs:
    """The structs of all objects, each after those of its members.

    A block's struct has the block's name. An object without one is named after its parent and its field.
    """

    def __init__(self, crds: Iterable[Schema]) -> None:
        self.members: dict[str, dict[str, str]] = {}
        for crd in crds:
            self.type_of(root_of(crd), kind_of(crd))

    def type_of(self, schema: Schema, name: str) -> str:
        name = schema.get(REF, name)
        if "properties" in schema:
            members = {
                field: self.type_of(child, name + field[0].upper() + field[1:])
                for field, child in schema["properties"].items()
            }
            if self.members.setdefault(name, members) != members:
                raise SchemaError(f"two different objects would be called {name} in C++; rename the block")
            return name
        if "items" in schema:
            item = self.type_of(schema["items"], f"{name}Item")
            return f"ListOf<{item}>" if item in self.members else "List"
        if "additionalProperties" in schema:
            self.type_of(schema["additionalProperties"], f"{name}Value")
        return "Block" if schema.get("type") == "object" else SCALARS.get(type_name(schema), "Field")


def file_text(purpose: str, head: list[str], body: list[str]) -> str:
    lines = [f"// {purpose}", f"// {NOTICE}", "// clang-format off", *head, "", "namespace baokeeper::schema {", ""]
    return "\n".join([*lines, *body, "}  // namespace baokeeper::schema", ""])


def paths_header(structs: Structs) -> str:
    """Holds only declarations, because nearly every translation unit reads it."""
    body = []
    for name, members in structs.members.items():
        body += [f"struct {name} : Block {{", f"  constexpr {name}(const Field*, const char*);"]
        body += [f"  {kind} {identifier(field)};" for field, kind in members.items()]
        body += ["};", f"extern const {name} k{name};", ""]
    head = ["#pragma once", "", '#include "baokeeper/api/schema/field.hpp"']
    return file_text("The path of every field of the API. field.hpp shows how to use them.", head, body)


def paths_source(structs: Structs) -> str:
    body = []
    for name, members in structs.members.items():
        body.append(f"constexpr {name}::{name}(const Field* up, const char* own_name) : Block(up, own_name)")
        body += [f'  , {identifier(field)}(this, "{field}")' for field in members]
        body += ["{}", f'constinit const {name} k{name}(nullptr, "");', ""]
    return file_text("The values of the path constants.", ['#include "baokeeper/api/schema/paths.hpp"'], body)


def type_row(path: str, schema: Schema) -> str:
    shape = SHAPES.get(type_name(schema), "Tree" if schema.get("type") == "object" else "Any")
    values = f", {json.dumps('|'.join(schema['enum']))}" if shape == "Text" and "enum" in schema else ""
    return f'{{"{path}", Shape::{shape}{values}}}'


def table(function: str, element: str, rows: Iterable[str]) -> list[str]:
    head = [f"std::span<const {element}> {function}() {{", f"  static constexpr {element} kRows[] = {{"]
    return [*head, *(f"      {row}," for row in rows), "  };", "  return kRows;", "}", ""]


def types_source(crds: Iterable[Schema]) -> str:
    specs = {kind_of(crd): root_of(crd)["properties"]["spec"] for crd in crds}
    cluster, restore = specs["OpenBaoCluster"], specs["OpenBaoRestore"]
    unhashed = [f'"{name}"' for name, schema in cluster["properties"].items() if not schema[IN_POD_HASH]]
    body = table("fields_outside_pod_hash", "std::string_view", unhashed)
    body += table("cluster_spec_types", "FieldType", (type_row(*field) for field in fields(cluster)))
    body += table("restore_spec_types", "FieldType", (type_row(*field) for field in fields(restore)))
    return file_text("The tables that types.hpp declares.", ['#include "baokeeper/api/schema/types.hpp"'], body)
