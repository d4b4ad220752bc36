"""The software bill of materials: whose work is in the programs of a release and under which licence, as SPDX 2.3."""

import json
import re
import subprocess

from . import archive, notices, parts


def package(scope, part):
    reference = {"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": part.purl}
    return {
        "SPDXID": f"SPDXRef-{scope}-{re.sub(r'[^A-Za-z0-9.-]', '-', part.name)}",
        "name": part.name,
        "versionInfo": part.version,
        "supplier": "Organization: Debian" if part.control else "NOASSERTION",
        "sourceInfo": part.origin,
        **common(part.licence),
        "externalRefs": [reference],
    }


def common(licence):
    licences = {"licenseDeclared": licence, "licenseConcluded": licence}
    return {"downloadLocation": "NOASSERTION", "filesAnalyzed": False, "copyrightText": "NOASSERTION", **licences}


def own_licence(root):
    named = re.search(rb"^SPDX-License-Identifier: *(.*\S)", notices.own_licence(root).get("LICENSE", b""), re.MULTILINE)
    return named[1].decode() if named else "NOASSERTION"


def program(root, identifier, name, version, content):
    checksum = {"algorithm": "SHA256", "checksumValue": archive.sha256(content)}
    return {"SPDXID": identifier, "name": name, "versionInfo": version, **common(own_licence(root)), "checksums": [checksum]}


def compiler():
    said = subprocess.run(["clang++-19", "--version"], capture_output=True, text=True, check=True).stdout
    return re.search(r"version (\S+)", said)[1]


def document(root, version, created, images, plugin, in_plugin):
    """`images`: architecture -> the operator's bytes and the parts of its image. `plugin`: name -> bytes of its programs."""
    packages, relations = [], []

    def contains(whole, part):
        relations.append({"spdxElementId": whole, "relationshipType": "CONTAINS", "relatedSpdxElement": part})

    tops = []
    for architecture, (content, contained) in images.items():
        top = f"SPDXRef-baokeeper-{architecture}"
        tops.append(top)
        packages.append(program(root, top, f"baokeeper-linux-{architecture}", version, content))
        for part in contained:
            packages.append(package(architecture, part))
            contains(top, packages[-1]["SPDXID"])
    shared = [package("plugin", part) for part in in_plugin]
    packages += shared
    for name, content in plugin.items():
        top = f"SPDXRef-{name}"
        tops.append(top)
        packages.append(program(root, top, name, version, content))
        for one in shared:
            contains(top, one["SPDXID"])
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
            "hasExtractedLicensingInfos": [
                {"licenseId": parts.PUBLIC_DOMAIN, "name": "Public domain", "extractedText": "This work is in the public domain."}
            ],
            **content,
        },
        indent=1,
    ).encode()
