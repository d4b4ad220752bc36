"""Runs a test with KUBECONFIG set to a real API server of its own, where no operator acts on its objects.

usage: dev/python test/crd/with_api_server.py TEST_FILE [unittest arguments]
"""

import os
import subprocess
import sys

from test.contract.admission.api_server import KUBECTL, ApiServer, missing

SKIPPED = 77


def main():
    if reason := missing():
        print(f"SKIPPED: {reason}")
        return SKIPPED
    with ApiServer() as server:
        environment = {**os.environ, "KUBECONFIG": str(server.file("kubeconfig")), "KUBECTL": str(KUBECTL)}
        return subprocess.run([sys.executable, *sys.argv[1:]], env=environment, check=False).returncode


if __name__ == "__main__":
    sys.exit(main() if sys.argv[1:] else __doc__)
