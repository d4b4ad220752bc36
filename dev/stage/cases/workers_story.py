"""The base of stories on three workers. They are up for all tests of a class, and whole again after each."""

import subprocess
import time
from typing import Any

from dev.stage import installation, workers
from dev.stage.cases.story import Story
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.clients.spread import wait_whole
from dev.stage.clients.watching import Watch
from dev.stage.clients.writer import Writer
from dev.stage.more_nodes import Node
from dev.stage.waiting import until


class WorkersStory(Story):
    @classmethod
    def setUpClass(cls) -> None:
        cls.enterClassContext(workers.running())

    def setUp(self) -> None:
        super().setUp()
        installation.wait_ready()
        self.addCleanup(workers.repair)
        self._said: dict[str, str] = {}
        self.enterContext(Watch("OpenBaoCluster", self.namespace, self._print_status))

    def say(self, text: str) -> None:
        print(f"  {time.strftime('%H:%M:%S')} {text}", flush=True)

    def _print_status(self, _change: str, found: dict[str, Any], _at: float) -> None:
        """The evidence of a failed test is collected after the workers were repaired, which changes status."""
        name = found["metadata"]["name"]
        steps = [api.at(found, "status", block, default={}) for block in ("upgrade", "blueGreen")]
        waits = "".join(f" [{step.get('phase')}: {step['waitingFor']}]" for step in steps if step.get("waitingFor"))
        for condition in api.at(found, "status", "conditions", default=[]):
            text = f"{name}{waits}: Ready={condition['status']} {condition['reason']}: {condition['message']}"
            if condition["type"] == "Ready" and self._said.get(name) != text:
                self._said[name] = text
                self.say(text)

    def drain(self, worker: Node) -> subprocess.Popen[bytes]:
        draining = workers.drain(worker)
        self.addCleanup(draining.kill)
        return draining

    def wait_writes(self, writer: Writer) -> None:
        since = time.monotonic()
        until("writes to go on", lambda: writer.resumed_after(since), every=0.5)

    def check_whole(self, cluster: Cluster, seconds: float = 420) -> None:
        wait_whole(cluster, seconds)
        self.assertEqual(cluster.peers(), dict.fromkeys(cluster.servers(), True))
        self.assertNotEqual(cluster.condition("Degraded").get("reason"), "NodeNotResponding")
