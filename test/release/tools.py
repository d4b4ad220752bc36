"""Other people's programs that check a release: from conda-forge where micromamba is installed, and else from PATH."""

import shutil
import subprocess
from pathlib import Path

from dev.stage import CLUSTER_CACHE

VERSIONS = {"actionlint": "1.7.12", "cosign": "3.0.4", "syft": "1.44.0"}


def program(name):
    """Its path, or None. Call it before leaving the machine's network."""
    prefix = CLUSTER_CACHE / "conda-forge" / f"{name}-{VERSIONS[name]}"
    if not (prefix / "complete").exists() and shutil.which("micromamba"):
        shutil.rmtree(prefix, ignore_errors=True)
        command = ["micromamba", "create", "--quiet", "--yes", "--prefix", prefix, "--override-channels", "--channel", "conda-forge"]
        subprocess.run([*command, f"{name}=={VERSIONS[name]}"], check=True, stdout=subprocess.DEVNULL)
        (prefix / "complete").touch()
    found = prefix / "bin" / name if (prefix / "complete").exists() else shutil.which(name)
    return found and Path(found)
