"""A real Prometheus watches an upgrade of real servers: no alert fires, and every panel of the dashboard shows something.

With BAOKEEPER_REWRITE=1 it writes upgrade.yaml anew.
"""

import os
import time

from dev.stage.cases.drill_story import DrillStory
from dev.stage.clients import backing_up, drilling, leases, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from test.alerts import dashboard, prometheus, recording
from test.live.live_story import main

METRICS = "127.0.0.1:8443"


class Watched(DrillStory):
    def begin(self):
        """Three servers with a PKI mount, and a backup that was proven."""
        test = drilling.spec(self.elsewhere)
        self.store.credentials(self.elsewhere)
        limit = {"limits": {"memory": "512Mi"}}
        self.vault.create(3, resources=limit, **backing_up.spec(self.namespace, self.store, restoreTest=test)).wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()
        leader, token = self.vault.leader_endpoint(), self.vault.token()
        leases.must(leader, token, "POST", "sys/mounts/pki", {"type": "pki"})
        leases.must(leader, token, "POST", "pki/root/generate/internal", {"common_name": "company", "key_type": "ec", "ttl": "720h"})
        backing_up.ask(self.vault, "now")
        drilling.wait_over(self.vault)

    def test_upgrade(self):
        with prometheus.running(METRICS) as found:
            self.begin()
            began = time.time()
            time.sleep(10)  # of calm, so that the recording has a before and an after
            self.vault.change(version=NEWER_VERSION)
            upgrading.wait_at(self.vault, NEWER_VERSION)
            self.vault.wait_following()
            time.sleep(10)
            ended = time.time()
            self.assertEqual(found.over('ALERTS{alertstate="firing"}', began, ended), [])
            for panel, query in dashboard.queries(self.namespace, self.vault.name):
                with self.subTest(panel=panel, query=query):
                    self.assertTrue(found.over(query, began, ended), "no data")
            if os.environ.get("BAOKEEPER_REWRITE"):
                recording.write(found, self.namespace, began, ended)


if __name__ == "__main__":
    os.environ["SANDBOX_METRICS"] = METRICS
    main(VERSION, NEWER_VERSION, store=True, lacks=prometheus.lacks)
