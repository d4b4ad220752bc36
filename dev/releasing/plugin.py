"""The kubectl plugin's archives, and the manifest by which krew installs them."""

import json

from . import archive, notices

SYSTEMS = ("linux-amd64", "linux-arm64", "darwin-amd64", "darwin-arm64")
PROGRAM = "kubectl-baokeeper"

MANIFEST = """\
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: baokeeper
spec:
  version: v{version}
  shortDescription: Look after OpenBao clusters
  description: |
    Shows how the OpenBao clusters that Baokeeper runs stand and what to do next;
    upgrades, backs up and restores them, and writes a report for an incident.
  caveats: |
    It needs Baokeeper in the Kubernetes cluster.
  platforms:
"""

PLATFORM = """\
  - selector:
      matchLabels: {{os: {os}, arch: {arch}}}
    uri: {uri}
    sha256: {sha256}
    bin: {program}
"""


def file_name(version, system):
    return f"{PROGRAM}-{version}-{system}.tar.gz"


def archives(directory, version, when):
    """File name -> archive with the program of that system and the notices; dev/plugin has written them into `directory`."""
    beside = {notices.FILE: (directory / notices.FILE).read_bytes(), **notices.own_licence()}
    return {
        file_name(version, system): archive.tar_gz(
            {PROGRAM: (directory / f"{PROGRAM}-{system}").read_bytes(), **beside}, when, programs=[PROGRAM]
        )
        for system in SYSTEMS
    }


def krew(packed, version, downloads):
    """`downloads`: the address below which the files of the release can be had, or nothing."""
    text = MANIFEST.format(version=version)
    for system in SYSTEMS:
        name = file_name(version, system)
        os, _, arch = system.partition("-")
        uri = json.dumps(f"{downloads.rstrip('/')}/{name}" if downloads else name)
        text += PLATFORM.format(os=os, arch=arch, uri=uri, sha256=archive.sha256(packed[name]), program=PROGRAM)
    return text.encode()
