"""The base of stories of blue-green upgrades: three servers that Jobs can log in to, and how it ends."""

import time

from dev.stage.cases.story import Story
from dev.stage.clients import audit, blue_green, self_init, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import stays


class BlueGreenStory(Story):
    def ready_cluster(self, replicas=3, strategy="BlueGreen", version=VERSION, **upgrade):
        self_init.make_account(self.namespace)
        vault = self.cluster().create(
            replicas,
            version=version,
            service={"type": "ClusterIP"},
            selfInit=self_init.spec(self.namespace),
            upgrade={"strategy": strategy, **upgrade},
        )
        vault.wait_running()
        vault.wait_voters(replicas)
        vault.wait_following()
        return vault

    def stand_and_wait(self):
        """Green stands beside Blue and waits for a word, and the executors have lost their rights."""
        vault = self.vault = self.ready_cluster(blueGreen={"autoPromote": False, "maxJobFailures": 1})
        vault.change(version=NEWER_VERSION)
        blue_green.wait_waiting(vault, "AwaitingPromotion")
        self.take_rights()
        return vault

    def take_rights(self):
        """The executors may log in, and nothing else."""
        self.rights = self.policy("GET")["data"]["policy"]
        self.policy("PUT", {"policy": 'path "sys/health" { capabilities = ["read"] }'})

    def give_vote(self, server):
        """As somebody who helps does it."""
        path, body = "sys/storage/raft/promote", {"server_id": server}
        status, answer = self.vault.leader_endpoint().call("POST", path, body, self.vault.token())
        self.assertIn(status, (200, 204), answer)

    def policy(self, method, body=None):
        path = "sys/policies/acl/openbao-operator-upgrade"
        status, answer = self.vault.leader_endpoint().call(method, path, body, self.vault.token())
        self.assertIn(status, (200, 204), answer)
        return answer

    def upgrade(self, vault, name, version=NEWER_VERSION, meanwhile=lambda: None, **spec):
        """Under a writer at -public; all that must hold however it went. Gives what was seen."""
        replicas = vault.object()["spec"]["replicas"]
        before = set(vault.identities())
        with blue_green.Following(vault) as seen, Writer(vault, "-public") as writer:
            since, began = audit.mark(), time.monotonic()
            vault.change(version=version, **spec)
            meanwhile()
            blue_green.wait_at(vault, version)
            took = time.monotonic() - began
            sent = [r for r in audit.requests(since) if r.namespace in ("", self.namespace)]
            vault.wait_following()
            gap, failed = writer.gap_since(began)
        self.record(
            **{
                f"{name}_seconds": took,
                f"{name}_requests_of_the_operator": len(sent),
                f"{name}_write_gap_seconds": gap,
                f"{name}_failed_writes": failed,
                f"{name}_elections": seen.elections,
                **{f"{name}_{phase}": spent for phase, spent in seen.split().items()},
            }
        )
        self.assertIsNone(seen.broken())
        self.assertEqual(writer.lost(), [], "acknowledged writes are gone")
        self.assertFalse(before & set(vault.identities()), "a server of Blue is still there")
        self.is_whole(vault, replicas, version)
        return seen

    def is_whole(self, vault, replicas, version):
        """One set of servers, all voters of one cluster, at one version; nothing restarts any more."""
        vault.wait_voters(replicas, 30)
        self.assertEqual(set(vault.peers()), set(vault.identities()), "peers that are no servers")
        self.assertEqual(set(upgrading.versions(vault).values()), {version})
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)
        before = vault.identities()
        stays("no pod is made anew", lambda: vault.identities() == before, 3)
        self.secrets.look()
