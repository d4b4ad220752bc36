"""The software bill of materials: which of Debian's packages are in the programs of a release, as SPDX 2.3.

Nobody keeps that list by hand. The linker writes which libraries it read, and Ninja keeps which headers each unit read;
the unpacked packages say whose they are.
"""

import json
import os
import re
import subprocess

from . import archive, sysroot

# Numbers and structures of the kernel, no code. Scanners would list each fault of Linux for it.
NO_CODE = {"linux-libc-dev"}


def files_read(build):
    """What the compiler and the linker read for the programs in the build directory `build`."""
    headers = subprocess.run(["ninja", "-C", build, "-t", "deps"], capture_output=True, text=True, check=True).stdout
    libraries = (build / "linked.d").read_text()
    read = re.findall(r"^    (/\S+)$", headers, re.MULTILINE) + re.findall(r"(/\S+?):?\s", libraries)
    return {os.path.normpath(file) for file in read}


def linked(build, architecture):
    """Names of the packages whose files are in the program there."""
    directory = sysroot.sysroot(architecture)
    rows = (line.split("\t") for line in (directory / "packages").read_text().splitlines())
    owners = {f"{directory}{name}": package for package, name in rows}
    found = {owners[file] for file in files_read(build) if file in owners} - NO_CODE
    if not {"libc6-dev", "libssl-dev"} <= found:
        raise SystemExit(f"{build}: of the libraries in the program only {sorted(found)} were found; build it anew")
    return found


def field(architecture, package, name):
    file = sysroot.archive(architecture, package, sysroot.pinned()[package])
    return subprocess.run(["dpkg-deb", "--field", file, name], capture_output=True, text=True, check=True).stdout.strip()


def debian_package(architecture, package):
    version = sysroot.pinned()[package]
    source = field(architecture, package, "Source").partition(" ")[0] or package
    escaped = version.replace(":", "%3A").replace("+", "%2B")
    purl = f"pkg:deb/debian/{package}@{escaped}?arch={architecture}&distro=debian-12&upstream={source}"
    return {
        "SPDXID": f"SPDXRef-{architecture}-{re.sub(r'[^A-Za-z0-9.-]', '-', package)}",
        "name": package,
        "versionInfo": version,
        "supplier": "Organization: Debian",
        "sourceInfo": f"built from the Debian source package {source}",
        **common(),
        "externalRefs": [
            {"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": purl}
        ],
    }


def common():
    return {"downloadLocation": "NOASSERTION", "filesAnalyzed": False, "copyrightText": "NOASSERTION"}


def program(identifier, name, version, content):
    checksum = {"algorithm": "SHA256", "checksumValue": archive.sha256(content)}
    return {"SPDXID": identifier, "name": name, "versionInfo": version, **common(), "checksums": [checksum]}


def compiler():
    said = subprocess.run(["clang++-19", "--version"], capture_output=True, text=True, check=True).stdout
    return re.search(r"version (\S+)", said)[1]


def plugin_packages(root):
    """What dev/plugin compiles in: the machine's Boost and fmt, and the C and C++ libraries of its compiler."""
    rows = []
    for name in ("libboost1.81-dev", "libfmt-dev"):
        query = ["dpkg-query", "--show", "--showformat=${Version}", name]
        found = subprocess.run(query, capture_output=True, text=True, check=True).stdout
        rows.append((name, found, f"pkg:deb/debian/{name}@{found.replace('+', '%2B')}?distro=debian-12"))
    zig = re.search(r"^ziglang==(\S+)", (root / "dev/plugin.txt").read_text(), re.MULTILINE)[1]
    rows.append(("ziglang", zig, f"pkg:pypi/ziglang@{zig}"))
    for name, version, purl in rows:
        reference = {"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": purl}
        yield {"SPDXID": f"SPDXRef-plugin-{name}", "name": name, "versionInfo": version, **common(), "externalRefs": [reference]}


def document(root, version, created, builds, plugin):
    """`builds`: architecture -> its build directory; `plugin`: the programs of the kubectl plugin, name -> bytes."""
    packages, relations = [], []

    def contains(whole, part):
        relations.append({"spdxElementId": whole, "relationshipType": "CONTAINS", "relatedSpdxElement": part})

    tops = []
    for architecture, build in builds.items():
        top = f"SPDXRef-baokeeper-{architecture}"
        tops.append(top)
        packages.append(program(top, f"baokeeper-linux-{architecture}", version, (build / "baokeeper").read_bytes()))
        for package in sorted({"ca-certificates", *linked(build, architecture)}):
            packages.append(debian_package(architecture, package))
            contains(top, packages[-1]["SPDXID"])
    shared = list(plugin_packages(root))
    packages += shared
    for name, content in plugin.items():
        top = f"SPDXRef-{name}"
        tops.append(top)
        packages.append(program(top, name, version, content))
        for package in shared:
            contains(top, package["SPDXID"])
    described = [
        {"spdxElementId": "SPDXRef-DOCUMENT", "relationshipType": "DESCRIBES", "relatedSpdxElement": top} for top in tops
    ]
    content = {"packages": packages, "relationships": described + relations}
    unique = archive.sha256(json.dumps(content, sort_keys=True).encode())
    return json.dumps(
        {
            "spdxVersion": "SPDX-2.3",
            "dataLicense": "CC0-1.0",
            "SPDXID": "SPDXRef-DOCUMENT",
            "name": f"baokeeper-{version}",
            "documentNamespace": f"https://spdx.org/spdxdocs/baokeeper-{version}-{unique[:32]}",
            "creationInfo": {"created": created, "creators": [f"Tool: clang-{compiler()}", "Organization: Baokeeper"]},
            **content,
        },
        indent=1,
    ).encode()
