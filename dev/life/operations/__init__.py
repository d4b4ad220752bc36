"""Finds every Operation in the files of this folder."""

import importlib
import pkgutil

from dev import ROOT
from dev.life.operation import Operation

REGISTRY = ROOT / "test" / "golden" / "operations.txt"

OPERATIONS = {
    found.name: found
    for module in pkgutil.iter_modules(__path__)
    for found in vars(importlib.import_module(f"{__name__}.{module.name}")).values()
    if isinstance(found, Operation)
}
FIELDS = tuple(sorted({field for operation in OPERATIONS.values() for field in operation.fields}))


def registry_rows() -> list[str]:
    lines = (line.partition("#")[0].strip() for line in REGISTRY.read_text().splitlines())
    return [line for line in lines if line]


def rows_without_operation(rows: list[str]) -> list[str]:
    return sorted(set(rows) - {row for operation in OPERATIONS.values() for row in operation.rows})
