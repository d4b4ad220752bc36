"""Images, as far as pods here need them: programs of this machine under the names of images."""

import os
import shutil

from dev.stage import CLUSTER_CACHE

from . import DATA

OPENBAO = ("docker.io/openbao/openbao", "quay.io/openbao/openbao")
DISTROLESS = "docker.io/openbao/openbao-distroless"  # has nothing but the server
VAULT = ("docker.io/hashicorp/vault", "hashicorp/vault")
OURS = "docker.io/baokeeper/baokeeper"
# Programs that are not static find their libraries where they do on this machine.
LIBRARIES = ["--ro-bind", "/usr/lib", "/usr/lib", "--symlink", "usr/lib", "/lib"]
LIBRARIES += ["--ro-bind-try", "/usr/lib64", "/usr/lib64", "--symlink", "usr/lib64", "/lib64"]
for prefix in filter(None, os.environ.get("CMAKE_PREFIX_PATH", "").split(":")):  # where dev/build found others
    LIBRARIES += ["--ro-bind-try", prefix, prefix]
# OpenBao's image has a shell, some tools, and a script that starts what it is given.
TOOLS = ("cat", "cp", "mkdir", "pidof", "rm", "sed", "sleep")
START, START_PATH = DATA / "start", "/usr/local/bin/docker-entrypoint.sh"
# Images that a story makes from OpenBao's: their names, and bubblewrap's options for what they add.
made_from_openbao = {}
# Images that a story makes with some files alone.
made_from_scratch = {}


def _shell():
    shell = ["--ro-bind", "/bin/sh", "/bin/sh", "--ro-bind", str(START), START_PATH]
    for tool in filter(shutil.which, TOOLS):
        shell += ["--ro-bind", shutil.which(tool), f"/bin/{tool}"]
    return shell


class Images:
    def __init__(self, program):
        self._program = program  # ours
        START.write_text('#!/bin/sh\nexec "$@"\n')
        START.chmod(0o755)

    def root_of(self, reference):
        """bubblewrap's options for the image's files; None where there is no such image."""
        name, _, tag = reference.partition("@")[0].rpartition(":")
        if name == OURS:
            return [*LIBRARIES, "--ro-bind", str(self._program), "/baokeeper"]
        if name in made_from_scratch:
            return [*LIBRARIES, *made_from_scratch[name]]
        if name in VAULT:
            server = (CLUSTER_CACHE / f"vault-{tag}" / "vault").resolve()
            folders = ["--dir", "/vault/logs", "--dir", "/vault/file"]
            return [*LIBRARIES, "--ro-bind", str(server), "/bin/vault", *_shell(), *folders] if server.exists() else None
        server = CLUSTER_CACHE / f"openbao-{tag}" / "bao"
        if name == DISTROLESS and server.exists():
            return [*LIBRARIES, "--ro-bind", str(server), "/usr/bin/bao"]
        if name not in (*OPENBAO, *made_from_openbao) or not server.exists():
            return None
        folders = [part for path in ("plugins", "logs") for part in ("--dir", f"/openbao/{path}")]
        added = made_from_openbao.get(name, [])
        return [*LIBRARIES, "--ro-bind", str(server), "/bin/bao", *_shell(), *folders, *added]
