"""dev/demo --simulated: a scenario against the API server and OpenBao in memory."""

import argparse
import contextlib
import tempfile
import time
from pathlib import Path

from dev.stage.demo import showing
from dev.stage.services.sandbox import NAMESPACE, SandboxCluster, api_server, build, operator


def show(wanted: argparse.Namespace) -> int:
    """Builds both programs, runs them, and plays the scenario; the exit code of dev/demo."""
    if not build():
        return 1
    directory = Path(tempfile.mkdtemp(prefix="baokeeper-demo-"))
    with api_server(directory) as kubeconfig, operator(directory, kubeconfig):
        cluster = SandboxCluster(NAMESPACE, "vault")
        logs = f"; logs are in {directory}"
        shown = showing.show(wanted.scenario, cluster, "Baokeeper (in memory)", logs)
        if wanted.keep:
            _wait_for_person(kubeconfig)
    return 0 if shown else 1


def _wait_for_person(kubeconfig: Path) -> None:
    print(f"\nIt goes on until Ctrl-C. In another terminal:\n  export KUBECONFIG={kubeconfig}")
    print(f"  kubectl -n {NAMESPACE} get openbaoclusters,pods,services")
    with contextlib.suppress(KeyboardInterrupt):
        while True:
            time.sleep(1)
