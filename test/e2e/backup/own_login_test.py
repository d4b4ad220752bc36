"""`spec.backup` alone is enough, and a revoked root token costs nothing: the operator has logins of its own."""

from dev.stage.cases.restore_story import OLD, RestoreStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, plugin, restoring, upgrading
from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.waiting import until


class OwnLogin(RestoreStory):
    def backup(self):
        return {"schedule": backing_up.NIGHTLY, "target": self.store.target()}

    def revoke_root(self, vault):
        """A person goes on with a token of their own."""
        leader, root = vault.leader_endpoint(), vault.token()
        vault.sign_in(leader.call("POST", "auth/token/create-orphan", {}, root)[1]["auth"]["client_token"])
        self.assertEqual(leader.call("POST", "auth/token/revoke-self", {}, root)[0], 204)
        api.delete("Secret", self.namespace, "vault-root-token")

    def test_a_new_cluster(self):
        vault = self.cluster().create(3, backup=self.backup()).wait_running()
        self.revoke_root(vault)
        key = self.wait_backed_up(vault)
        self.spoil(vault)
        restoring.create(vault, "undo", self.store, key)
        restoring.wait_over(vault, "undo")
        vault.wait_running()
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), OLD)

        vault.change(version=NEWER_VERSION)
        upgrading.wait_at(vault, NEWER_VERSION)
        self.assertEqual(vault.condition("Degraded")["status"], "False", vault.describe())

    def test_a_cluster_whose_root_token_is_gone(self):
        vault = self.cluster().create(1, paused=True)
        api.merge("OpenBaoCluster", self.namespace, "vault", {"metadata": {"annotations": {"openbao.org/create-login": "false"}}})
        vault.change(paused=False)
        vault.wait_running()
        self.revoke_root(vault)
        self.assertNotIn("jwt-operator/", vault.leader_endpoint().call("GET", "sys/auth", None, vault.token())[1]["data"])

        wrong = plugin.run("create-login", "vault", "-n", self.namespace, BAO_TOKEN="s.not-a-token")
        self.assertNotEqual(wrong.returncode, 0, wrong.stdout)
        right = plugin.run("create-login", "vault", "-n", self.namespace, BAO_TOKEN=vault.token())
        print(wrong.stdout, wrong.stderr, right.stdout, right.stderr, flush=True)
        self.assertEqual(right.returncode, 0)
        self.assertNotIn(vault.token(), right.stdout + right.stderr + api.dump(vault.object()))
        until("the lent token to be gone", lambda: not vault.secret("-login-token"), 10)

        vault.change(backup=self.backup())
        self.wait_backed_up(vault, 1)
        vault.change(version=NEWER_VERSION, upgrade={"strategy": "BlueGreen"})
        until("the new version", lambda: vault.status().get("currentVersion") == NEWER_VERSION, 300, last=vault.describe)


if __name__ == "__main__":
    plugin.build()
    main()
