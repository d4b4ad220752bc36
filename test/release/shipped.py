"""The release of the last commit, made once for all tests that need one. As a program it only makes it."""

import os
import shlex
import shutil
import subprocess

from dev import ROOT
from dev.releasing import version
from dev.stage import STATE
from test.release import tools

REPOSITORY = "registry.example.com/team/baokeeper"
CLONE = STATE / "released"
KEYS = STATE / "release-keys"


def files_of(clone):
    return clone / "build" / f"release-{version.version()}"


def commit_of(tree):
    return subprocess.run(["git", "-C", tree, "rev-parse", "HEAD"], capture_output=True, check=True).stdout


def signing():
    """The options and the environment with which dev/release signs with a new key. It does not where cosign is lacking."""
    shutil.rmtree(KEYS, ignore_errors=True)
    cosign = tools.program("cosign")
    if not cosign:
        return [], os.environ
    KEYS.mkdir(parents=True)
    # Signing has to work without any network.
    (KEYS / "cosign").write_text(f'#!/bin/sh\nexec unshare --map-root-user --net {shlex.quote(str(cosign))} "$@"\n')
    (KEYS / "cosign").chmod(0o755)
    environment = {**os.environ, "COSIGN_PASSWORD": "only for tests", "PATH": f"{KEYS}:{os.environ['PATH']}"}
    subprocess.run([KEYS / "cosign", "generate-key-pair"], cwd=KEYS, env=environment, check=True)
    return ["--key", KEYS / "cosign.key"], environment


def make():
    """The directory with its files. Call it outside the cluster's network: it fetches what it is built with."""
    if not files_of(CLONE).exists() or commit_of(CLONE) != commit_of(ROOT):
        shutil.rmtree(CLONE, ignore_errors=True)
        subprocess.run(["git", "clone", "--quiet", ROOT, CLONE], check=True)
        options, environment = signing()
        subprocess.run([CLONE / "dev/release", "--image", REPOSITORY, *options], env=environment, check=True)
    return files_of(CLONE)


if __name__ == "__main__":
    make()
