"""Other people's work in the operator's image and in the kubectl plugin, with its versions and its licences.

Nobody keeps the operator's list by hand. The linker writes which libraries it read, and Ninja keeps which headers each
unit read; the unpacked packages say whose they are. The image, the notices and the bill of materials all come from here.
"""

import os
import re
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote

from dev import ROOT

# Numbers and structures of the kernel, no code. Scanners would list each fault of Linux for it.
NO_CODE = {"linux-libc-dev"}
PUBLIC_DOMAIN = "LicenseRef-public-domain"
# Debian's source package -> the licence of what we take from it, in SPDX's words. Its copyright file cannot say that:
# it also covers tools, tests and manuals that are not in our programs.
LICENCES = {
    "boost": "BSL-1.0",
    "ca-certificates": "MPL-2.0",
    "cli11": "BSD-3-Clause",
    "fmtlib": "MIT",
    "gcc": "GPL-3.0-or-later WITH GCC-exception-3.1",
    "glibc": "LGPL-2.1-or-later",
    "libdeflate": "MIT",
    "libzstd": "BSD-3-Clause",
    "lz4": "BSD-2-Clause",
    "openssl": "Apache-2.0",
    "yaml-cpp": "MIT",
    "zlib": "Zlib",
}


@dataclass(frozen=True)
class Part:
    name: str
    version: str
    licence: str
    origin: str  # where its source is, in words
    purl: str
    texts: dict[str, bytes] = field(default_factory=dict)  # path below /usr/share -> a copyright file or a licence
    control: str = ""  # how Debian describes it, if it is a package of Debian


def debian(sysroot: Path, package: str) -> Part:
    control = (sysroot / "control" / package).read_text()
    fields = dict(re.findall(r"^(\S+): (.*)$", control, re.MULTILINE))
    # A package that Debian has only compiled again names the version of its source in brackets.
    source, _, source_version = fields.get("Source", package).rstrip(")").partition(" (")
    licence = LICENCES.get(source) or LICENCES.get(source.rstrip("0123456789.-"))
    if not licence:
        raise SystemExit(f"{package} is linked, and its licence is not known: add {source} to LICENCES in dev/releasing/parts.py")
    notice = (sysroot / "usr/share/doc" / package / "copyright").read_bytes()
    texts = {f"doc/{package}/copyright": notice}
    for name in sorted(set(re.findall(rb"/usr/share/(common-licenses/[\w.+-]*\w)", notice))):
        texts[name.decode()] = (sysroot / "usr/share" / name.decode()).read_bytes()
    release = (sysroot / "etc/debian_version").read_text().partition(".")[0]
    version = fields["Version"]
    purl = f"pkg:deb/debian/{package}@{quote(version)}?arch={fields['Architecture']}&distro=debian-{release}&upstream={source}"
    return Part(package, version, licence, f"Debian's source package {source} {source_version or version}", purl, texts, control)


def time_zones() -> Part:
    release = re.search(r"from release (\S+) of", (ROOT / "src/schedule/zone_table.cpp").read_text())[1]
    return Part("tzdata", release, PUBLIC_DOMAIN, "IANA's time zone database, which is in the public domain", f"pkg:generic/tzdata@{release}")


def sysroot_of(build: Path) -> Path | None:
    """The packages against which that build directory was compiled; nothing if it is no build of the static programs."""
    cache = build / "CMakeCache.txt"
    found = cache.exists() and re.search(r"^BAOKEEPER_SYSROOT:\w+=(.+)$", cache.read_text(), re.MULTILINE)
    return Path(found[1]) if found else None


def files_read(build: Path) -> set[str]:
    """What the compiler and the linker read for the operator in that build directory."""
    # -n: without it Ninja may rewrite its log under a build that is running.
    headers = subprocess.run(["ninja", "-C", build, "-n", "-t", "deps"], capture_output=True, text=True, check=True).stdout
    read = re.findall(r"^    (\S.*)$", headers, re.MULTILINE) + re.findall(r"^(\S+):$", (build / "linked.d").read_text(), re.MULTILINE)
    return {os.path.realpath(build / file) for file in set(read)}


def of_operator(build: Path) -> list[Part]:
    """What is in the program of that build directory. REQUIRES: it has a sysroot."""
    sysroot = sysroot_of(build).resolve()
    rows = (line.split("\t") for line in (sysroot / "packages").read_text().splitlines())
    owners = {f"{sysroot}{name}": package for package, name in rows}
    read = files_read(build)
    strangers = [file for file in read - set(owners) if file.endswith(".a") and not Path(file).is_relative_to(build.resolve())]
    if strangers:
        raise SystemExit(f"{build}: the linker read {strangers[0]}, which is from no package of dev/releasing/packages.txt")
    found = {owners[file] for file in read if file in owners} - NO_CODE
    if not {"libc6-dev", "libssl-dev"} <= found:
        raise SystemExit(f"{build}: of the libraries in the program only {sorted(found)} were found; build it anew")
    return [*(debian(sysroot, package) for package in sorted(found)), time_zones()]


def of_image(build: Path) -> list[Part]:
    return [*of_operator(build), debian(sysroot_of(build), "ca-certificates")]


def of_plugin(sysroot: Path) -> list[Part]:
    """What dev/plugin compiles in: Boost and fmt, and the libraries of its compiler, which it has to have fetched."""
    (boost,) = (sysroot / "control").glob("libboost*-dev")
    zig = Path(os.environ.get("PLUGIN_CACHE") or Path.home() / ".cache/baokeeper-plugin") / "zig/ziglang"
    version = re.search(r"^ziglang==(\S+)", (ROOT / "dev/plugin.txt").read_text(), re.MULTILINE)[1]
    files = ("LICENSE", "lib/libc/musl/COPYRIGHT", "lib/libcxx/LICENSE.TXT", "lib/libcxxabi/LICENSE.TXT", "lib/libunwind/LICENSE.TXT")
    compiler = Part(
        "ziglang", version, "MIT AND Apache-2.0 WITH LLVM-exception",
        "Zig's own library, and its copies of libc++, libc++abi, libunwind and (for Linux) musl",
        f"pkg:pypi/ziglang@{version}", {f"doc/ziglang/{file}": (zig / file).read_bytes() for file in files},
    )
    return [debian(sysroot, boost.name), debian(sysroot, "libfmt-dev"), time_zones(), compiler]
