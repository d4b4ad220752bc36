"""A majority of volumes is gone for good: docs/recovery/quorum-lost.md, step by step."""

from dev.stage.cases.backup_story import BackupStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, restoring
from dev.stage.waiting import until

LOST = (1, 2)


class QuorumLost(BackupStory):
    def lose_a_majority(self):
        pods = [self.vault.pod(ordinal) for ordinal in LOST]
        for ordinal, pod in zip(LOST, pods):
            api.delete("PersistentVolumeClaim", self.namespace, f"data-vault-{ordinal}")
            self.vault.kill_pod(pod)

    def bind_roles(self, cluster):
        """The roles of Jobs are bound to accounts of the old cluster."""
        leader, token = cluster.leader_endpoint(), cluster.token()
        for job in ("backup", "upgrade", "restore"):
            account = f"{cluster.name}-{job}-serviceaccount"
            role = {
                "role_type": "jwt",
                "user_claim": "sub",
                "bound_subject": f"system:serviceaccount:{self.namespace}:{account}",
            }
            path = f"auth/jwt-operator/role/openbao-operator-{job}"
            status, answer = leader.call("POST", path, role, token)
            self.assertIn(status, (200, 204), answer)

    def test_back_from_nothing_but_a_snapshot(self):
        self.create()
        identity = set(self.vault.cluster_ids().values())
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))
        backing_up.ask(self.vault, "before")
        key = backing_up.wait_good(self.vault, 1)["lastBackupName"]
        self.lose_a_majority()
        found = self.vault.wait_condition("Degraded", "QuorumLost", "True", 180)
        print(f"  {found['message']}", flush=True)

        new = self.cluster("anew")
        restoring.copy_seal_key(self.vault, new)
        new.create(**backing_up.spec(self.namespace, self.store)).wait_running()
        new.wait_voters(3)
        new.wait_following()
        restoring.create(new, "back", self.store, key)
        restoring.wait_over(new, "back")
        self.secrets.look()

        new.forget_login()
        self.assertEqual(new.read(new.leader_endpoint(), "kept"), "yes")
        self.assertEqual(set(new.cluster_ids().values()), identity)
        standby = next(name for name in new.servers() if name != new.leader())
        new.kill_pod(next(pod for pod in new.pods() if pod["metadata"]["name"] == standby))
        new.wait_running_pods(3)
        new.wait_following()  # the others know it again
        self.bind_roles(new)
        backing_up.ask(new, "after")
        backing_up.wait_good(new, 1)

        # What the old cluster has left was touched by nobody.
        self.assertIn("data-vault-0", self.vault.claims())
        self.vault.change(deletionPolicy="DeleteAll")
        self.vault.delete()
        until("the old cluster to be gone", lambda: not self.vault.object(), 120)
        self.assertEqual(new.read(new.leader_endpoint(), "kept"), "yes")


if __name__ == "__main__":
    main()
