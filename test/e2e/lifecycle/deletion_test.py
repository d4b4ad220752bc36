"""Delete with each policy: what stays, what goes, and a retained cluster comes back with its data."""

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.waiting import stays, until


class Deletion(Story):
    def delete(self, vault, propagation="Background"):
        self.secrets.look()
        vault.delete(propagation)
        vault.wait_gone()
        until("its objects to be gone", lambda: not vault.owned(), 120, last=vault.owned)
        until("its pods to be gone", lambda: not vault.pods(), 120)

    def test_retain(self):
        self.comes_back_with_its_data("Background")

    def test_retain_foreground(self):
        """The garbage collector is at work before the operator is."""
        self.comes_back_with_its_data("Foreground")

    def comes_back_with_its_data(self, propagation):
        vault = self.cluster().create(3).wait_running()
        vault.wait_voters(3)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))
        vault.wait_following()
        identity, token = vault.cluster_ids()["vault-0"], vault.token()
        claims = {name: claim["metadata"]["uid"] for name, claim in vault.claims().items()}
        self.delete(vault, propagation)
        still = lambda: {n: c["metadata"]["uid"] for n, c in vault.claims().items()} == claims
        stays("the volumes are kept", still, 5)
        for suffix in ("-unseal-key", "-unseal-key-copy", "-root-token", "-tls-ca"):
            self.assertIsNotNone(vault.secret(suffix), f"Secret vault{suffix} went")

        vault.create(3).wait_running()
        vault.wait_voters(3)
        self.assertEqual(set(vault.cluster_ids().values()), {identity})
        self.assertEqual(vault.token(), token)
        self.assertEqual(vault.read(vault.leader_endpoint(), "kept"), "yes")

    def gone_with_volumes(self, policy):
        vault = self.cluster().create(1, deletionPolicy=policy).wait_running()
        self.delete(vault)
        until("its volumes to be gone", lambda: not vault.claims(), 120)
        for suffix in ("-unseal-key", "-unseal-key-copy", "-root-token", "-tls-ca", "-tls-server"):
            until(f"Secret vault{suffix} to be gone", lambda s=suffix: not vault.secret(s), 60)

    def test_delete_pvcs(self):
        self.gone_with_volumes("DeletePVCs")

    def test_delete_all(self):
        self.gone_with_volumes("DeleteAll")

    def test_while_it_is_created(self):
        vault = self.cluster().create(3, deletionPolicy="DeleteAll")
        until("the StatefulSet", vault.stateful_set, 60)
        self.delete(vault)
        until("its volumes to be gone", lambda: not vault.claims(), 120)

    def test_with_its_namespace(self):
        """A namespace that is deleted ends; nothing of ours holds it."""
        vault = self.cluster().create(1).wait_running()
        self.secrets.look()
        api.delete("Namespace", None, self.namespace)
        until(
            "the namespace to be gone",
            lambda: api.get("Namespace", None, self.namespace) is None,
            180,
            last=vault.describe,
        )

    def test_while_paused(self):
        vault = self.cluster().create(1).wait_running()
        vault.change(paused=True)
        vault.wait_condition("Available", "Paused")
        self.delete(vault)


if __name__ == "__main__":
    main()
