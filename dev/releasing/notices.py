"""The notices that other people's licences ask for, and Baokeeper's own licence once it has one.

usage: dev/python -m dev.releasing.notices SYSROOT    print those of the kubectl plugin
"""

import sys
from pathlib import Path

from dev import ROOT

from . import parts
from .parts import Part

FILE = "THIRD-PARTY-NOTICES.txt"

HEAD = """\
Baokeeper contains the following work of other people. Each line gives its name and version, its licence, and its source.
Debian keeps every version of its source packages at https://snapshot.debian.org. Their copyright files cover whole
packages, so they also name licences of tools and manuals that Baokeeper does not contain.
"""

# Section 6 of the LGPL 2.1 asks this of a program that is linked statically.
GLIBC = """\
The program baokeeper is linked statically with the GNU C Library, which is used unchanged. The library and its use are
covered by the GNU Lesser General Public License, version 2.1 or later (common-licenses/LGPL-2.1). You may change the
library, link the program with your version for your own use, and reverse engineer it to debug such changes.
To link it again, take the source of this version of Baokeeper from where you got the program. Copy the directory that
dev/releasing/sysroot.py prints, replace the library's files in the copy, and run (or with release-arm64):

    BAOKEEPER_SYSROOT=COPY dev/build --clean --preset release-amd64 baokeeper
"""


def own_licence(root: Path = ROOT) -> dict[str, bytes]:
    """Name -> content; empty while the project has no licence."""
    return {"LICENSE": (root / "LICENSE").read_bytes()} if (root / "LICENSE").exists() else {}


def summary(contained: list[Part]) -> str:
    rows = sorted({f"  {part.name} {part.version}; {part.licence}; {part.origin}\n" for part in contained})
    return "\n".join([HEAD, "".join(rows), *[GLIBC] * any(part.name == "libc6-dev" for part in contained)])


def texts(contained: list[Part]) -> dict[str, bytes]:
    """Path below /usr/share -> content."""
    return dict(sorted(text for part in contained for text in part.texts.items()))


def in_one_file(contained: list[Part]) -> bytes:
    """For a release and for the plugin's archives. A text that several parts share stands there once."""
    paths: dict[bytes, list[str]] = {}
    for path, content in texts(contained).items():
        paths.setdefault(content, []).append(path)
    sections = (f"\n{'=' * 100}\n{', '.join(names)}\n{'=' * 100}\n\n".encode() + content for content, names in paths.items())
    return summary(contained).encode() + b"".join(sections)


if __name__ == "__main__":
    sys.stdout.buffer.write(in_one_file(parts.of_plugin(Path(sys.argv[1]))))
