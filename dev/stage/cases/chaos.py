"""Processes, pods and objects that fail. Each fault ends by itself; what it broke is the operator's to repair.

Everything here aims at processes and objects of the test's own node. REQUIRES: root, the node's network, three workers.
"""

import contextlib
import datetime
import http.client
import itertools
import os
import signal
import subprocess
import time

from dev import ROOT
from dev.stage import CLUSTER_DIR, control_plane, installation, node, workers
from dev.stage.clients import api
from dev.stage.clients.cluster import is_ready
from dev.stage.waiting import TimedOut, until

# What a helper raises while the API server is away, or a pod or Secret is not there just now.
OUTAGES = (OSError, http.client.HTTPException, api.Refused, TimedOut, LookupError, TypeError, StopIteration)
SECONDS = 10
LONGER_THAN_A_LEASE = 20
# A leader that has hung for 12 s is killed, and starts again 25 s later.
SHORT_OR_LONG_SECONDS = (10, 30, 60)


def patiently(act, seconds=120):
    end = time.monotonic() + seconds
    while True:
        try:
            return act()
        except OUTAGES:
            if time.monotonic() > end:
                raise
            time.sleep(1)


def freeze(process, seconds):
    """For the process it is a clock that jumps ahead."""
    os.kill(process, signal.SIGSTOP)
    try:
        time.sleep(seconds)
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, signal.SIGCONT)


def cut_off(process, seconds, matches=((),)):
    """Its pod loses every packet from and to others, or those that one of `matches` describes.

    The network is held open: the process may end.
    """
    with open(f"/proc/{process}/ns/net", "rb") as network:
        inside = ["nsenter", f"--net=/proc/{os.getpid()}/fd/{network.fileno()}", "iptables", "-w"]
        for action, pause in (("-I", seconds), ("-D", 0)):
            for rule, match in itertools.product((["INPUT", "-i"], ["OUTPUT", "-o"]), matches):
                subprocess.run([*inside, action, *rule, "eth0", *match, "-j", "DROP"], check=True)
            time.sleep(pause)


class Faults:
    """Each public method is one fault, of `cluster` where it concerns a cluster."""

    def __init__(self, chance, cluster):
        """It looks at the cluster now, because the API server may be away when the fault strikes."""
        self._chance, self._cluster, self.victim = chance, cluster, ""
        self._pods = cluster.pods()

    def _server(self):
        """The leader in half of the cases."""
        pods = [pod for pod in self._pods if is_ready(pod)]
        leaders = [pod for pod in pods if pod["metadata"]["labels"].get("openbao-active") == "true"]
        pod = self._chance.choice(self._chance.choice([pods, leaders or pods]))
        self.victim = f"{pod['metadata']['name']}{' (the leader)' * (pod in leaders)} on {pod['spec']['nodeName']}"
        return pod

    def _lasts(self, choices):
        seconds = self._chance.choice(choices)
        self.victim += f"{', ' * bool(self.victim)}{seconds} s"
        return seconds

    @staticmethod
    def _operator():
        return patiently(lambda: node.container_process(installation.leader_pod()), 60)

    def operator_killed(self):
        installation.kill()

    def operator_frozen(self):
        freeze(self._operator(), LONGER_THAN_A_LEASE)

    def operator_cut_off(self):
        cut_off(self._operator(), LONGER_THAN_A_LEASE)

    def server_killed(self):
        node.kill(node.server_process(self._server()))

    def pod_lost(self):
        self._cluster.kill_pod(self._server())

    def server_frozen(self):
        freeze(node.server_process(self._server()), SECONDS)

    def server_cut_off(self):
        cut_off(node.server_process(self._server()), SECONDS)

    def server_cut_from_peers(self):
        """Clients still reach it, so a leader that does not notice would answer them from old data."""
        matches = [("-p", protocol, end, str(control_plane.RAFT_PORT)) for protocol in ("tcp", "udp") for end in ("--sport", "--dport")]
        cut_off(node.server_process(self._server()), self._lasts(SHORT_OR_LONG_SECONDS), matches)

    def disk_refuses(self):
        """Every write of the server to a file fails."""
        process = node.server_process(self._server())
        owner = os.stat(f"/proc/{process}")  # in a container root may not change the limits of others
        for limit, pause in (("0", SECONDS), ("unlimited", 0)):
            command = ["prlimit", "--pid", str(process), f"--fsize={limit}:"]
            errors = None if pause else subprocess.DEVNULL  # the server has often ended by then
            subprocess.run(command, user=owner.st_uid, group=owner.st_gid, check=bool(pause), stderr=errors)
            time.sleep(pause)

    def volume_lost(self):
        """Only where all are well: without a majority of the volumes nobody could keep the data."""
        cluster = self._cluster
        cluster.forget_login()  # a restore or another fault may have ended it
        peers = cluster.peers()
        if len(peers) < 3 or not all(peers.values()) or sum(map(is_ready, cluster.pods())) != len(peers):
            raise LookupError("not every server is well")
        pod = self._server()
        name = pod["metadata"]["name"]
        api.delete("PersistentVolumeClaim", cluster.namespace, f"data-{name}")

        def is_gone():
            """A pod that was made in the same moment keeps the claim, and has to go too."""
            claim = api.get("PersistentVolumeClaim", cluster.namespace, f"data-{name}")
            if not claim or "deletionTimestamp" not in claim["metadata"]:
                return True
            holder = api.get("Pod", cluster.namespace, name)
            if holder and holder["spec"].get("nodeName") and is_ready(holder):
                with contextlib.suppress(AssertionError):  # its server has just ended
                    cluster.kill_pod(holder)
            return False

        until(f"the volume of {name} to go", lambda: patiently(is_gone), 120, 1)

    def kubelet_killed(self):
        with workers.node_of(self._server()).kubelet_is_dead():
            time.sleep(SECONDS)

    def _for_a_while(self, fault):
        with control_plane.during(fault):
            time.sleep(self._lasts(SHORT_OR_LONG_SECONDS))

    def api_server_killed(self):
        self._for_a_while(control_plane.API_REFUSES)

    def api_server_silent(self):
        self._for_a_while(control_plane.API_SILENT)

    def servers_cut_from_api(self):
        self.victim = self._cluster.name
        self._for_a_while(control_plane.servers_cut_off(self._pods))

    def dns_silent(self):
        self._for_a_while(control_plane.DNS_SILENT)

    def etcd_frozen(self):
        freeze(int((CLUSTER_DIR / "etcd.pid").read_text()), SECONDS)

    def signing_key_changed(self):
        subprocess.run([ROOT / "dev/cluster/signing-key", "sign"], check=True, stdout=subprocess.DEVNULL)
        patiently(lambda: api.items("Node"))

    def tokens_revoked(self):
        """Of the operator, of its Jobs and of the clients. REQUIRES: they log in, and use no root token."""
        cluster = self._cluster

        def revoke():
            cluster.forget_login()
            path = "sys/leases/revoke-prefix/auth/jwt-operator"
            status, _answer = cluster.service("-active").call("PUT", path, {}, cluster.token())
            if status not in (200, 202, 204):
                raise LookupError(f"the tokens were not revoked: {status}")

        patiently(revoke, 2 * SECONDS)

    def authority_lost(self):
        api.delete("Secret", self._cluster.namespace, f"{self._cluster.name}-tls-ca")
        self._cluster.touch()

    def lease_from_another_clock(self):
        """The operator dies, and its lease looks as if its node had been an hour ahead."""
        installation.kill()
        ahead = datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=1)
        patch = {"spec": {"renewTime": ahead.strftime("%Y-%m-%dT%H:%M:%S.%fZ")}}
        api.merge("Lease", installation.NAMESPACE, installation.lease()["metadata"]["name"], patch)
