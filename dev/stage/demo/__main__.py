"""Shows Baokeeper at work: real OpenBao servers come up, are damaged, and are repaired while you
watch.

The servers are processes in Linux namespaces, the API server keeps its objects in memory: no root,
no container runtime, and nothing is left behind. The first run builds the operator, a few minutes.
With --node the same happens on a real one-node Kubernetes, which takes root and some ten minutes more
to build once. Scenario dead-node always runs there, with three more nodes.
"""

import argparse
import os
import subprocess
import sys

from dev import ROOT
from dev.sandbox import link, live
from dev.stage import bring_up, installation, machine, network, workers
from dev.stage.clients import from_vault
from dev.stage.clients.cluster import Cluster
from dev.stage.demo import scenes, showing, simulated
from dev.stage.waiting import until

NAMESPACE, NAME = "demo", "vault"


def arguments():
    names = "\n".join(f"  {name:11} {what}" for name, (what, _) in scenes.SCENARIOS.items())
    parser = argparse.ArgumentParser(
        prog="dev/demo",
        description=f"{__doc__}\nscenarios:\n{names}",
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument(
        "--scenario", choices=scenes.SCENARIOS, default="repair", metavar="NAME", help="see above"
    )
    parser.add_argument("--keep", action="store_true", help="leave everything running at the end")
    where = parser.add_mutually_exclusive_group()
    where.add_argument("--node", action="store_true", help="use a real one-node Kubernetes")
    where.add_argument(
        "--simulated", action="store_true", help="simulate the servers, too: needs no namespaces"
    )
    where.add_argument("--inside", choices=["node", "sandbox"], help=argparse.SUPPRESS)
    wanted = parser.parse_args()
    wanted.node |= wanted.scenario in scenes.NEED_WORKERS and not wanted.simulated
    return wanted


def remove(cluster):
    cluster.change(deletionPolicy="DeleteAll")
    cluster.delete()
    cluster.wait_gone()
    until("its pods and volumes to be gone", lambda: not cluster.pods() and not cluster.claims())


def prepare_namespace(cluster):
    """An earlier demo may have been interrupted or kept."""
    if cluster.object():
        remove(cluster)
    installation.ensure_namespace(NAMESPACE)


def show(wanted):
    """Runs inside the cluster's network."""
    if wanted.scenario not in scenes.NEED_WORKERS:
        print("== install the operator by its Helm chart", flush=True)
        installation.install()
        return show_installed(wanted)
    print("== add three workers, and install the operator by its Helm chart", flush=True)
    with workers.running(wanted.keep):
        return show_installed(wanted)


def show_installed(wanted):
    cluster = Cluster(NAMESPACE, NAME)
    prepare_namespace(cluster)
    if not showing.show(wanted.scenario, cluster):
        print("\n".join(installation.log().splitlines()[-20:]))
        return 1
    if not wanted.keep:
        remove(cluster)
    return 0


def ways_to_look_around():
    print(f"""
Look around (as root, from the root of this repository):
  . dev/cluster/env                          # kubectl inside the cluster: k
  k -n {NAMESPACE} get openbaoclusters,pods,services
  k -n {NAMESPACE} describe openbaocluster {NAME}
  k -n {NAMESPACE} delete pod {NAME}-0                # and watch:  k -n {NAMESPACE} get pods -w
  k -n {installation.NAMESPACE} logs -l app.kubernetes.io/component=controller -f
  dev/cluster/down                           # stop everything""")


def on_a_node(wanted):
    lacking = machine.lacks()
    if lacking:
        print(f"dev/demo --node: this machine lacks {'; '.join(lacking)}", file=sys.stderr)
        return 77
    command = [sys.executable, __file__, "--inside", "node", "--scenario", wanted.scenario]
    try:
        bring_up.up()
        code = subprocess.run([*command, *["--keep"] * wanted.keep], check=False).returncode
    finally:
        if not wanted.keep:
            bring_up.down()
    if wanted.keep:
        ways_to_look_around()
    elif not bring_up.is_up():
        print("The cluster is stopped; run dev/demo --node --keep to look around in it.")
    return code


def main():
    wanted = arguments()
    os.chdir(ROOT)
    if wanted.inside == "node":
        network.enter()
        return show(wanted)
    if wanted.inside == "sandbox":
        return live.show(wanted, NAMESPACE, NAME)
    subprocess.run(["dev/setup", *["--all"] * wanted.node], check=True)
    if wanted.scenario in scenes.NEED_REAL_SERVERS and wanted.simulated:
        print(f"dev/demo: scenario {wanted.scenario} needs real servers", file=sys.stderr)
        return 2
    if wanted.scenario in scenes.NEED_TWO_SITES and (wanted.node or link.lacks()):
        why = "--node is one Kubernetes" if wanted.node else link.lacks()
        print(f"dev/demo: scenario {wanted.scenario} needs two sites, and {why}", file=sys.stderr)
        return 2 if wanted.node else 77
    if wanted.scenario in scenes.NEED_VAULT and (why := from_vault.lacks()):
        print(f"dev/demo: scenario {wanted.scenario} cannot be shown: {why}", file=sys.stderr)
        return 77
    if wanted.node:
        return on_a_node(wanted)
    if wanted.simulated:
        return simulated.show(wanted)
    return live.run(wanted)


if __name__ == "__main__":
    raise SystemExit(main())
