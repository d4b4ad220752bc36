"""Generates everything that follows from config/schema and config/reasons:

  helm/baokeeper-crds/crds/                 the CustomResourceDefinitions
  config/crd/                               links to them
  include/baokeeper/api/schema/paths.hpp    path constants for C++
  src/api/schema/paths.cpp, types.cpp       their values, and the field types
  test/crd/paths.txt                        the list of all fields, for tests
  docs/reference/api.md                     the API reference
  docs/maturity.md                          how far each feature is proven
  reason_names.inc, reason_rows.inc         the reasons that C++ knows, in module base
  docs/reference/reasons.md                 the reference of reasons

A file that is up to date is not touched. config/schema/README.md says how to add a field.
"""

import argparse
import subprocess
import sys
from pathlib import Path

from dev.releasing.version import version
from dev.schemagen import api_reference, cpp, crd, features, maturity_page, reasons, reasons_reference, source

ROOT = Path(__file__).resolve().parents[2]
PATH_LIST = "test/crd/paths.txt"
# The chart has the files and config/crd the links, because Flux drops links and would install an empty chart.
CRDS, LINKS = "helm/baokeeper-crds/crds", "config/crd"


def outputs(root: Path) -> dict[str, str]:
    """The content of the files that come directly from the schema, by relative path."""
    crds, known = features.load_schema(root / "config/schema")
    structs = cpp.Structs(crds.values())
    return {f"{CRDS}/{name}": crd.definition(definition, version(ROOT)) for name, definition in crds.items()} | {
        # Kustomize and Flux do not follow the links. Helm and `kubectl apply -f` skip a file without an extension.
        f"{CRDS}/Kustomization": crd.kustomization(crds),
        f"{LINKS}/Kustomization": crd.kustomization([f"../../{CRDS}"]),
        **reasons.files(root),
        maturity_page.PAGE: maturity_page.text(crds.values(), known),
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
    # A map that now takes any value still takes every text.
    lost = {row for row in lost if row.replace("map[string]", "map[json]") not in new_list.splitlines()}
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


def update_links(root: Path, check: bool) -> list[str]:
    """Returns the links in config/crd that were missing, wrong or left over, and mends them unless `check` is set."""
    names = [one.name for one in (root / "config/schema").glob("openbao*.yaml")]
    wanted = {root / LINKS / name: Path("../..", CRDS, name) for name in names}
    found = {path: path.readlink() if path.is_symlink() else path for path in (root / LINKS).glob("openbao*")}
    stale = sorted(path for path in wanted.keys() | found.keys() if wanted.get(path) != found.get(path))
    for path in [] if check else stale:
        path.unlink(missing_ok=True)
        if path in wanted:
            path.symlink_to(wanted[path])
    return [str(path.relative_to(root)) for path in stale]


def generate(root: Path, *, check: bool = False, allow_removal: bool = False) -> list[str]:
    files = outputs(root)
    if not allow_removal:
        check_no_field_is_lost(root, files[PATH_LIST])
    return update(root, files, check) + update_links(root, check)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser("dev/schema", description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a file is out of date")
    parser.add_argument("--allow-removal", action="store_true", help="let a committed field go or change its type")
    options = parser.parse_args(arguments)
    try:
        features.check_files_exist(ROOT, features.load(ROOT / "config/schema"))
        stale = generate(ROOT, check=options.check, allow_removal=options.allow_removal)
    except source.SchemaError as error:
        print(f"dev/schema: {error}", file=sys.stderr)
        return 1
    stale += update(ROOT, {str(api_reference.PAGE.relative_to(ROOT)): api_reference.text()}, options.check)
    stale += update(ROOT, {reasons_reference.PAGE: reasons_reference.text()}, options.check)
    for name in stale:
        print(f"{name} is out of date: run dev/schema" if options.check else f"wrote {name}")
    return 1 if options.check and stale else 0
