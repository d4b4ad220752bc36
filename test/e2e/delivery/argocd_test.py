"""Argo CD installs the operator as the manual says, finds nothing out of sync, and tells the truth about a cluster."""

from dev.stage import installation
from dev.stage.cases.delivery_story import DeliveryStory, main
from dev.stage.clients import api
from dev.stage.services.gitops import ArgoCD, kubectl
from dev.stage.waiting import until


def verdict(found, commit=""):
    """Once Argo CD has synced that commit and no longer says Progressing."""
    status = found.get("status", {})
    operation = status.get("operationState", {})
    synced = (
        operation.get("phase") == "Succeeded"
        and commit in api.at(operation, "syncResult", "revision", default="")
        and api.at(status, "sync", "status") == "Synced"
        and commit in api.at(status, "sync", "revision", default="")
    )
    health = api.at(status, "health", "status")
    return synced and health in ("Healthy", "Degraded") and (health == "Healthy", health)


class WithArgoCD(DeliveryStory):
    def test_it_installs_the_operator_and_a_cluster(self):
        self.without_the_operator()
        argo = self.start(ArgoCD)
        argo.apply(*self.from_the_manual("Argo CD"))
        self.assertEqual(argo.wait("the operator", "application", "baokeeper", verdict), (True, "Healthy"))

        application = {
            "apiVersion": "argoproj.io/v1alpha1",
            "kind": "Application",
            "metadata": {"name": "vault"},
            "spec": {
                "project": "default",
                "source": {"repoURL": self.git.url, "targetRevision": "main", "path": "vault"},
                "destination": {"server": "https://kubernetes.default.svc", "namespace": self.namespace},
                "syncPolicy": {"automated": {"selfHeal": True, "prune": True}},
            },
        }

        def deliver(text):
            commit = self.git.commit({"vault/vault.yaml": text})
            argo.apply(application)
            argo.look("vault")
            return argo.wait(f"Argo CD to judge {commit}", "application", "vault", lambda found: verdict(found, commit))

        self.assert_tells_the_truth(deliver)
        # If it took a volume or a key for its own, it would prune it.
        own = [one["kind"] for one in argo.get("application", "vault")["status"]["resources"]]
        self.assertEqual(own, ["OpenBaoCluster"])

        # The definitions do not go with the Application, so the cluster stays.
        servers = self.vault.identities()
        cascade = '{"metadata":{"finalizers":["resources-finalizer.argocd.argoproj.io"]}}'
        kubectl("patch", "-n", "argocd", "application", "baokeeper", "--type=merge", "-p", cascade)
        argo.delete("application", "baokeeper")
        until("the operator's pods to be gone", lambda: not installation.pods(), 60)
        self.assertNotIn("deletionTimestamp", self.vault.object()["metadata"])
        self.assertEqual(self.vault.identities(), servers)


if __name__ == "__main__":
    main("argocd")
