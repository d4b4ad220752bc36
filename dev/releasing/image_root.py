"""Writes the files of the operator's image into a directory. dev/image packs it, and the Dockerfile copies it.

usage: dev/python -m dev.releasing.image_root PROGRAM DIRECTORY [CERTIFICATES]

A static program does not show a scanner what it is made of. So the image describes each linked package in
/var/lib/dpkg/status.d, and names its Debian in /etc/os-release: by these two, scanners find the advisories.
"""

import os
import sys
from pathlib import Path

from . import notices, parts, sysroot
from .parts import Part

LINKS = {"kubectl-bao": "baokeeper", "usr/lib/ssl/cert.pem": "/etc/ssl/certs/ca-certificates.crt"}


def descriptions(contained: list[Part], libraries: Path) -> dict[str, bytes]:
    """Path -> content, of what is there for scanners and for the licences."""
    installed = "\nStatus: install ok installed\n"
    about = notices.summary(contained) + "\nThe full texts are in /usr/share/doc and /usr/share/common-licenses.\n"
    return {
        "etc/os-release": (libraries / "usr/lib/os-release").read_bytes(),
        "etc/debian_version": (libraries / "etc/debian_version").read_bytes(),
        **{f"var/lib/dpkg/status.d/{part.name}": part.control.replace("\n", installed, 1).encode() for part in contained if part.control},
        **{f"usr/share/{path}": content for path, content in notices.texts(contained).items()},
        f"usr/share/doc/baokeeper/{notices.FILE}": about.encode(),
    }


def files(program: Path, certificates: Path | None) -> dict[str, bytes]:
    libraries = parts.sysroot_of(program.parent)
    # Debian's own list, not /etc/ssl/certs: that may hold authorities that only this machine trusts.
    authorities = certificates or (libraries or sysroot.sysroot(sysroot.native())) / "usr/share/ca-certificates/mozilla"
    bundle = b"".join(file.read_bytes() for file in sorted(authorities.glob("*.crt")))
    if not bundle:
        raise SystemExit(f"dev/image: there is no .crt file in {authorities}")
    found = {"baokeeper": program.read_bytes(), "etc/ssl/certs/ca-certificates.crt": bundle}
    found |= {f"usr/share/doc/baokeeper/{name}": content for name, content in notices.own_licence().items()}
    if not libraries:
        print(f"dev/image: {program} is not in its build directory, so its libraries are not known. "
              "The image lists none and lacks their notices: use it for tests only", file=sys.stderr)
        return found
    return found | descriptions((parts.of_operator if certificates else parts.of_image)(program.parent), libraries)


def write(program: Path, directory: Path, certificates: Path | None = None) -> None:
    """REQUIRES: `directory` does not exist yet."""
    contents = files(program, certificates)
    os.umask(0o022)  # the image's user owns none of this, and has to read it
    directory.mkdir(parents=True)
    for path in (*contents, *LINKS):
        (directory / path).parent.mkdir(parents=True, exist_ok=True)
    for path, content in contents.items():
        (directory / path).write_bytes(content)
    for path, target in LINKS.items():
        (directory / path).symlink_to(target)
    (directory / "baokeeper").chmod(0o755)
    (directory / "tmp").mkdir()
    (directory / "tmp").chmod(0o1777)


if __name__ == "__main__":
    write(*(Path(word).resolve() for word in sys.argv[1:]))
