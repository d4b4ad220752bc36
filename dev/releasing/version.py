#!/usr/bin/python3
"""The version of the product: CMakeLists.txt has it, and charts and manifests repeat it.

usage: dev/releasing/version.py             print it, or say which file has another one
       dev/releasing/version.py --set X.Y.Z write it everywhere
"""

import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
VERSION = r"\d+\.\d+\.\d+"
IMAGE = r"docker\.io/baokeeper/baokeeper:"
HOME = ("CMakeLists.txt", r"^project\(baokeeper .*\bVERSION ")
# Where it is repeated: the file, and what stands before it.
PLACES = [
    ("helm/baokeeper/Chart.yaml", r"^version: "),
    ("helm/baokeeper/Chart.yaml", r"^appVersion: \""),
    ("helm/baokeeper-crds/Chart.yaml", r"^version: \""),
    ("helm/baokeeper-crds/Chart.yaml", r"^appVersion: \""),
    ("Dockerfile", r"org\.opencontainers\.image\.version="),
    ("config/kustomization.yaml", r"^  newTag: "),
    ("config/operator/deployment.yaml", r"^ +image: " + IMAGE),
    ("config/operator/deployment.yaml", r"\{name: BAOKEEPER_IMAGE, value: " + IMAGE),
    ("config/operator/deployment.yaml", r"\{name: OPERATOR_VERSION, value: "),
    *(
        (str(definition.relative_to(ROOT)), r"^    openbao\.org/schema-version: '")
        for definition in sorted((ROOT / "helm/baokeeper-crds/crds").glob("*.yaml"))
    ),
]


def read(place, root=ROOT):
    """What the file says there, or None."""
    file, before = place
    found = re.search(rf"{before}([^\s\"'}})]+)", (root / file).read_text(), re.MULTILINE)
    return found and found[1]


def version(root=ROOT):
    found = read(HOME, root)
    if not found or not re.fullmatch(VERSION, found):
        raise SystemExit(f"CMakeLists.txt: the version of project(baokeeper) is {found}, not three numbers such as 1.2.3")
    return found


def disagreements(root=ROOT):
    """A sentence for each place that has another version than CMakeLists.txt."""
    wanted = version(root)
    return [
        f"{place[0]} has version {read(place, root) or 'nowhere'}, and CMakeLists.txt {wanted}"
        for place in PLACES
        if read(place, root) != wanted
    ]


def write(wanted, root=ROOT):
    for file, before in [HOME, *PLACES]:
        path = root / file
        text, count = re.subn(rf"({before}){VERSION}", rf"\g<1>{wanted}", path.read_text(), flags=re.MULTILINE)
        if count != 1:
            raise SystemExit(f"{file}: there should be one version after {before}, not {count}")
        path.write_text(text)


def main():
    if len(sys.argv) == 3 and sys.argv[1] == "--set":
        if not re.fullmatch(VERSION, sys.argv[2]):
            raise SystemExit(f"--set {sys.argv[2]}: a version is three numbers, such as 1.2.3")
        write(sys.argv[2])
    elif sys.argv[1:]:
        raise SystemExit(__doc__.partition("\n\n")[2].strip())
    wrong = disagreements()
    if wrong:
        raise SystemExit("\n".join([*wrong, f"Write it everywhere: dev/releasing/version.py --set {version()}"]))
    print(version())


if __name__ == "__main__":
    main()
