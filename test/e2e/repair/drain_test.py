"""All servers are evicted, one after the other, and clients go on; also without the operator."""

import subprocess
import time

from dev import ROOT
from dev.stage import KUBE_DIRECTORY, installation
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import CLUSTER_LABEL, is_ready
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

KUBECTL = str(KUBE_DIRECTORY / "kubectl")


class Drain(Story):
    def setUp(self):
        super().setUp()
        self.node = api.items("Node")[0]["metadata"]["name"]
        self.vault = self.cluster().create(3, service={"type": "ClusterIP"}).wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()
        self.addCleanup(self.uncordon)

    def uncordon(self):
        subprocess.run([KUBECTL, "uncordon", self.node], capture_output=True, check=True)

    def drain(self):
        selector = f"--pod-selector={CLUSTER_LABEL}={self.vault.name}"
        command = [KUBECTL, "drain", self.node, selector]
        command += ["--delete-emptydir-data", "--ignore-daemonsets", "--timeout=300s"]
        return subprocess.Popen(
            command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )

    def ready(self):
        return sum(is_ready(pod) for pod in self.vault.pods())

    def test_one_server_at_a_time(self):
        before, fewest = self.vault.identities(), 3
        with Writer(self.vault) as writer:
            began = time.monotonic()
            draining = self.drain()

            def one_is_away():
                pods = self.vault.pods()
                return [p for p in pods if api.at(p, "status", "phase") == "Pending"]

            # There is no other node: the first pod waits for this one, and drain for the first pod.
            until("the first pod to be evicted", one_is_away, 60, last=self.vault.describe)
            stop = time.monotonic() + 12  # kubectl asks again every five seconds
            while time.monotonic() < stop:
                fewest = min(fewest, self.ready())
                time.sleep(0.2)
            self.assertIsNone(draining.poll(), "it took more than one server")
            self.assertGreaterEqual(fewest, 2)
            self.uncordon()
            # The pods that it had listed go one by one, each to the node that takes pods again.
            while draining.poll() is None:
                fewest = min(fewest, self.ready())
                time.sleep(0.2)
            words = draining.stdout.read()
            self.assertEqual(draining.returncode, 0, words)
            self.vault.wait_running()
            self.vault.wait_following()
            gap, failed = writer.gap_since(began)
        self.record(drain_write_gap_seconds=gap, drain_failed_writes=failed, fewest_ready=fewest)
        self.assertGreaterEqual(fewest, 2, "two servers were away at once")
        after = self.vault.identities()
        self.assertTrue(all(after[name][0] != before[name][0] for name in before))
        self.assertEqual(writer.lost(), [])

    def test_the_charts_defaults_let_a_single_node_be_drained(self):
        before = {pod["metadata"]["name"] for pod in installation.pods()}
        command = [KUBECTL, "drain", self.node, f"--pod-selector={installation.SELECTOR}", "--delete-emptydir-data", "--timeout=120s"]
        subprocess.run(command, check=True)
        self.assertFalse(before & {pod["metadata"]["name"] for pod in installation.pods()})
        self.uncordon()
        installation.helm("upgrade", installation.RELEASE, ROOT / "helm/baokeeper", "--reuse-values", "--wait")
        installation.wait_ready(2)

    def test_the_operator_is_away(self):
        """Whoever evicts asks at once for the next server, and nobody but the budget says no."""
        before, fewest = self.vault.identities(), 3
        with installation.away(), Writer(self.vault) as writer:
            began = time.monotonic()
            for name in sorted(before):

                def evicted(name=name):
                    nonlocal fewest
                    fewest = min(fewest, self.ready())
                    return self.vault.evict(name)

                until(f"{name} to be evicted", evicted, 120, 0.1, last=self.vault.describe)
            self.vault.wait_running_pods(3)
            self.vault.wait_following()
            gap, failed = writer.gap_since(began)
        self.record(evictions_write_gap_seconds=gap, evictions_failed_writes=failed)
        self.assertGreaterEqual(fewest, 2, "two servers were away at once")
        after = self.vault.identities()
        self.assertTrue(all(after[name][0] != before[name][0] for name in before))
        self.assertEqual(writer.lost(), [])
        self.vault.wait_running()


if __name__ == "__main__":
    main()
