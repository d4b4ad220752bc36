"""An operator that is killed in the middle of a scan goes on behind the tokens that it has looked at."""

import json
import os
import signal

from dev.sandbox import world
from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.shared_cluster import ADMIN, READER, SharedCluster, main, write

ROLE, SCANS, QUOTA = "auth/approle/role/ci", "openbao-operator-records/scans", "sys/quotas/rate-limit/slow"
TOKENS = 400


class ResumedScan(SharedCluster):
    audit = [{"path": "stdout", "type": "file", "fileOptions": {"filePath": "stdout"}}]

    def lookups_so_far(self):
        lines = api.pod_log(self.namespace, "vault-0", "openbao").splitlines()
        requests = [json.loads(line)["request"] for line in lines if line.startswith("{") and '"type":"request"' in line]
        return sum(one["path"] == "auth/token/lookup-accessor" for one in requests)

    def test_no_token_is_left_out_and_none_is_looked_up_twice(self):
        self.use("auth/approle")
        self.policies = [READER, ADMIN]
        self.declare(write(ROLE, {"token_policies": ["admin"]}))
        ids = {"role_id": self.read(f"{ROLE}/role-id")["role_id"], "secret_id": self.ask("POST", f"{ROLE}/secret-id", {})["secret_id"]}
        wide = [self.token_from("approle/login", **ids) for _ in range(TOKENS // 10)]
        for _ in range(TOKENS - len(wide)):
            self.ask("POST", "auth/token/create-orphan", {"policies": ["reader"]})
        self.ask("POST", QUOTA, {"path": "auth/token/", "rate": 30})  # so that the scan takes a while
        self.apply(write(ROLE, {"token_policies": ["reader"]}))
        (scan,) = self.wait("the scan to store its progress", lambda: self.keys(SCANS))
        os.kill(world.operator_process(), signal.SIGKILL)
        with world.without_operator():
            self.ask("DELETE", QUOTA)
            done_until = self.read(f"{SCANS}/{scan}")["done_until"]
            ahead = [one for one in self.keys("auth/token/accessors") if one > done_until]
            self.assertTrue(any(map(self.works, wide)))
            self.assertEqual(self.reason(), "Revoking")
            before = self.lookups_so_far()
        self.configuration.wait_ready()
        self.assertFalse(any(map(self.works, wide)))
        self.assertEqual(self.lookups_so_far() - before, len(ahead))
        self.assertGreaterEqual(len(self.keys("auth/token/accessors")), TOKENS - len(wide), "the others stay")
        self.wait("the progress to be deleted", lambda: not self.keys(SCANS))


class OnTheNewerVersion(ResumedScan):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
