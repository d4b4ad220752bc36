"""Generates everything that follows from config/schema and config/reasons:

  config/crd/, helm/baokeeper-crds/crds/    the CustomResourceDefinitions
  include/baokeeper/api/schema/paths.hpp    path constants for C++
  src/api/schema/paths.cpp, types.cpp       their values, and the field types
  test/crd/paths.txt                        the list of all fields, for tests
  docs/reference/api.md                     the API reference
  reason_names.inc, reason_rows.inc         the reasons that C++ knows, in module base
  docs/reference/reasons.md                 the reference of reasons

A file that is up to date is not touched. config/schema/README.md says how to add a field.
"""

import argparse
import subprocess
import sys
from pathlib import Path

from dev.schemagen import api_reference, cpp, crd, reasons, reasons_reference, source

ROOT = Path(__file__).resolve().parents[2]
PATH_LIST = "test/crd/paths.txt"


def outputs(root: Path) -> dict[str, str]:
    """The content of the files that come directly from the schema, by relative path."""
    crds = source.load(root / "config/schema")
    structs = cpp.Structs(crds.values())
    return {f"config/crd/{name}": crd.definition(definition) for name, definition in crds.items()} | {
        **reasons.files(root),
        PATH_LIST: crd.path_list(crds.values()),
        "include/baokeeper/api/schema/paths.hpp": cpp.paths_header(structs),
        "src/api/schema/paths.cpp": cpp.paths_source(structs),
        "src/api/schema/types.cpp": cpp.types_source(crds.values()),
    }


def content(path: Path) -> str:
    return path.read_text(encoding="utf-8") if path.exists() else ""


def check_no_field_is_lost(root: Path, new_list: str) -> None:
    """The API server drops a field that its CRD no longer has. Only one that was never committed may go freely."""
    lost = {row for row in content(root / PATH_LIST).splitlines() if not row.startswith("#")}
    lost -= set(new_list.splitlines())
    if lost:
        command = ["git", "show", f"HEAD:./{PATH_LIST}"]
        committed = subprocess.run(command, cwd=root, capture_output=True, text=True, check=False)
        if committed.returncode == 0:
            lost &= set(committed.stdout.splitlines())
    if lost:
        raise source.SchemaError(
            "these fields would be removed or change their type, which breaks existing objects; "
            "if no release has them, pass --allow-removal:\n  " + "\n  ".join(sorted(lost))
        )


def update(root: Path, files: dict[str, str], check: bool) -> list[str]:
    """Returns the files that were out of date, and writes them unless `check` is set."""
    stale = [name for name, text in files.items() if content(root / name) != text]
    if not check:
        for name in stale:
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(files[name], encoding="utf-8")
    return stale


def generate(root: Path, *, check: bool = False, allow_removal: bool = False) -> list[str]:
    files = outputs(root)
    if not allow_removal:
        check_no_field_is_lost(root, files[PATH_LIST])
    return update(root, files, check)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser("dev/schema", description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a file is out of date")
    parser.add_argument("--allow-removal", action="store_true", help="let a committed field go or change its type")
    options = parser.parse_args(arguments)
    try:
        stale = generate(ROOT, check=options.check, allow_removal=options.allow_removal)
    except source.SchemaError as error:
        print(f"dev/schema: {error}", file=sys.stderr)
        return 1
    # The chart is made from config/crd, so it comes last.
    stale += update(ROOT, {str(api_reference.PAGE.relative_to(ROOT)): api_reference.text()}, options.check)
    stale += update(ROOT, {reasons_reference.PAGE: reasons_reference.text()}, options.check)
    chart = subprocess.run([ROOT / "helm/make-crds", *(["--check"] if options.check else [])], check=False)
    for name in stale:
        print(f"{name} is out of date: run dev/schema" if options.check else f"wrote {name}")
    return 1 if chart.returncode != 0 or (options.check and stale) else 0
