"""dev/demo in the sandbox: the scenario on the screen, and the way in for a person who stays."""

import contextlib
import sys
import time

from dev import ROOT
from dev.stage import STATE
from dev.stage.clients import api, self_init
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.demo import scenes, showing

from . import space, world

KUBECONFIG = STATE / "sandbox.kubeconfig"
CA = STATE / "sandbox-ca.crt"


def run(wanted):
    """Builds, makes the space and shows the scenario in it; the exit code of dev/demo."""
    lacking = space.lacks()
    if lacking:
        print(f"dev/demo: {lacking}\nWithout, the servers can be simulated: dev/demo --simulated")
        return 77
    versions = [VERSION, *[NEWER_VERSION] * (wanted.scenario in scenes.NEED_NEWER)]
    if not world.prepare(versions, store=wanted.scenario in scenes.NEED_A_STORE):
        return 1
    program = [ROOT / "dev" / "stage" / "demo", "--inside", "sandbox", "--scenario", wanted.scenario]
    return world.play(world.inner_program(*program, *["--keep"] * wanted.keep))


def show(wanted, namespace, name):
    """Runs inside the space."""
    cluster = Cluster(namespace, name)
    with world.running(lambda: cluster.leader_endpoint().address) as logs:
        stay = lambda: _stay(cluster) if wanted.keep else None
        where = f"; logs are in {logs}"
        if not showing.show(wanted.scenario, cluster, where_to_look=where, afterwards=stay):
            raise SystemExit(1)  # which keeps them
    return 0


def _login(cluster):
    """The line that gives a token, where there is one to have."""
    if cluster.secret("-root-token"):
        secret = f"kubectl get secret {cluster.name}-root-token -o jsonpath='{{.data.token}}'"
        return f"  export BAO_TOKEN=$({secret} | base64 -d)\n"
    if not api.get("ServiceAccount", cluster.namespace, self_init.ACCOUNT):
        return ""
    jwt = f"kubectl create token {self_init.ACCOUNT} --audience {self_init.AUDIENCE}"
    login = f"bao write -field=token auth/jwt-operator/login role=admin jwt=$({jwt})"
    return f"  export BAO_TOKEN=$({login})\n"


def _stay(cluster):
    outside, server = (world.outer_address(f"SANDBOX_{name}") for name in ("API", "BAO"))
    CA.write_text(cluster.ca())
    KUBECONFIG.write_text(f"""apiVersion: v1
kind: Config
clusters: [{{name: sandbox, cluster: {{server: "http://{outside}"}}}}]
contexts: [{{name: sandbox, context: {{cluster: sandbox, user: "", namespace: {cluster.namespace}}}}}]
current-context: sandbox
""")
    print(f"""
It goes on until Ctrl-C. In another terminal:
  export KUBECONFIG={KUBECONFIG}
  kubectl get openbaoclusters,pods,services
  kubectl delete pod {cluster.name}-0              # and watch:  kubectl get pods -w
  export BAO_ADDR=https://{server} BAO_CACERT={CA}    # the active server
{_login(cluster)}  bao status""")
    sys.stdout.flush()
    with contextlib.suppress(KeyboardInterrupt):
        while True:
            time.sleep(1)
