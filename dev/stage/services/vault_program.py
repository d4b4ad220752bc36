"""The program of HashiCorp Vault, in the versions that moves are measured with. It is only ever run."""

import subprocess
from pathlib import Path

from dev import ROOT
from dev.stage import CLUSTER_CACHE

OLDEST, VERSION, NEWEST = VERSIONS = ("1.19.0", "1.21.4", "2.0.1")


def program(version: str = VERSION) -> Path:
    return CLUSTER_CACHE / f"vault-{version}" / "vault"


def lacks(*versions: str) -> str:
    """Installs those that are missing. Gives why a test has to be skipped, or nothing."""
    for version in versions or (VERSION,):
        if not program(version).exists():
            command = [str(ROOT / "dev/cluster/build"), f"vault-{version}"]
            done = subprocess.run(command, capture_output=True, text=True, check=False)
            if done.returncode:
                return f"Vault {version} cannot be installed: {done.stderr.strip()}"
    return ""
