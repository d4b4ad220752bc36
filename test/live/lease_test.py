"""An operator that loses the Lease stands for election again, in the same process."""

import sys
import tempfile
import unittest
from pathlib import Path

from dev.stage.clients import api
from dev.stage.services import sandbox
from dev.stage.waiting import until

LEASE = (sandbox.OPERATOR_NAMESPACE, "openbao-controller-leader.openbao.org")


class LostLease(unittest.TestCase):
    def setUp(self):
        directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        kubeconfig = self.enterContext(sandbox.api_server(directory))
        self.process = self.enterContext(sandbox.operator(directory, kubeconfig, elect=True))
        self.log = directory / "operator.log"

    def words(self):
        return self.log.read_text()

    def wait_leading(self, times):
        until(f"it to lead {times} times", lambda: self.words().count('"leading"') == times, last=self.words)

    def test_somebody_else_takes_it(self):
        self.wait_leading(1)
        api.merge("Lease", *LEASE, {"spec": {"holderIdentity": "another"}})
        until("it to notice", lambda: "leadership is lost" in self.words(), last=self.words)
        # The other one never renews: the Lease is free after its 15 s.
        self.wait_leading(2)
        self.assertIsNone(self.process.poll())
        cluster = sandbox.SandboxCluster(sandbox.NAMESPACE, "vault").create(1)
        cluster.wait_running()


if __name__ == "__main__":
    if not sandbox.build():
        sys.exit(1)
    unittest.main()
