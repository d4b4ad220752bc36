"""Runs tests that start Vault and OpenBao as processes, in a network that has only loopback."""

import subprocess
import unittest

from dev.stage import NODE_ADDRESS, alone
from dev.stage.services import bao_group, sandbox, vault_program

SKIPPED = 77
OLDER, NEWER = TARGETS = ("2.6.2", "2.7.2")


def main():
    lacking = vault_program.lacks(*vault_program.VERSIONS)
    if not all(bao_group.program(version).exists() for version in TARGETS):
        lacking = f"fetch OpenBao with BAO_ONLY=1 dev/cluster/openbao-image {' '.join(TARGETS)}"
    if lacking or not alone.enter({}):
        print(f"SKIPPED: {lacking or 'this machine gives no network namespace'}")
        raise SystemExit(SKIPPED)
    if not sandbox.build():
        raise SystemExit(1)
    # Where postgres.py serves. The network policy never cuts off 127.0.0.1.
    subprocess.run(["ip", "address", "add", NODE_ADDRESS, "dev", "lo"], check=True)
    unittest.main(verbosity=2)
