"""Kill the leader hard: how soon does a client write again, and is everything as before?"""

import time

from dev.stage import node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class LeaderLoss(Story):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster().create(service={"type": "ClusterIP"}).wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()

    def lose(self, name, damage):
        """Gaps at clients of both Services after `damage(pod)` hit the leader."""
        vault = self.vault
        leader = until("a leader", vault.leader, 60)
        pod = api.get("Pod", self.namespace, leader)
        self.secrets.look()
        with Writer(vault, "-active") as active, Writer(vault, "-public") as public:
            time.sleep(1)
            began = time.monotonic()
            damage(pod)
            for writer in (active, public):
                until("writes to go on", lambda w=writer: w.resumed_after(began), 120)
            vault.wait_restarted(pod)
            vault.wait_running()
            (gap, failed), (public_gap, public_failed) = (
                active.gap_since(began),
                public.gap_since(began),
            )
        self.record(
            **{
                f"{name}_gap_seconds": gap,
                f"{name}_failed_writes": failed,
                f"{name}_gap_seconds_at_public": public_gap,
                f"{name}_failed_writes_at_public": public_failed,
            }
        )
        vault.wait_voters(3)
        vault.wait_following()
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)

    def test_the_leader_is_lost(self):
        name_of = lambda pod: pod["metadata"]["name"]
        ways = {
            "process_killed": lambda pod: node.kill(node.server_process(pod)),
            "pod_killed": self.vault.kill_pod,
            "pod_force_deleted": lambda p: api.delete("Pod", self.namespace, name_of(p), grace=0),
            # A graceful end: TERM reaches the server, and it hands over before it goes.
            "pod_deleted": lambda pod: api.delete("Pod", self.namespace, name_of(pod)),
        }
        for name, damage in ways.items():
            with self.subTest(name):
                self.lose(name, damage)


if __name__ == "__main__":
    main()
