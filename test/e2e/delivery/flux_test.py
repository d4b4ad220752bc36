"""Flux installs the operator as the manual says, and its Kustomizations and HelmReleases tell the truth about a cluster."""

from dev.stage import installation
from dev.stage.cases.delivery_story import CHART, DeliveryStory, main
from dev.stage.services.gitops import Flux, condition
from dev.stage.waiting import until

SOURCE = {"kind": "GitRepository", "name": "platform"}


def flux_object(api_version, kind, **spec):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "platform"}, "spec": {"interval": "1h", **spec}}


class WithFlux(DeliveryStory):
    def follow(self, flux, delivers, path):
        """How a commit of that file is delivered by that object of Flux."""
        source = flux_object("source.toolkit.fluxcd.io/v1", "GitRepository", url=self.git.url, ref={"branch": "main"})

        def deliver(text):
            commit = self.git.commit({path: text})

            def verdict(found):
                status, ready = found.get("status", {}), condition(found, "Ready")
                # The revision is noted before the conditions are: the message says which one they are about.
                tried = commit[:12] in status.get("lastAttemptedRevision", "")
                if tried and ready.get("status") == "True" and commit[:12] in ready["message"]:
                    return True, ready["message"]
                if tried and ready.get("reason") in ("HealthCheckFailed", "UpgradeFailed", "InstallFailed"):
                    about_this = delivers["kind"] == "Kustomization" or commit[:12] in ready["message"]
                    return about_this and (False, ready["message"])
                return None

            flux.apply(source, delivers)
            flux.look("platform")
            return flux.wait(f"Flux to judge {commit}", delivers["kind"], "platform", verdict)

        return deliver

    def test_it_installs_the_operator_and_a_cluster(self):
        self.without_the_operator()
        flux = self.start(Flux)
        source, release = self.from_the_manual("Flux")
        flux.apply(source, release)
        ready = lambda found: condition(found, "Ready").get("status") == "True"
        flux.wait("the operator's release", "HelmRelease", "baokeeper", ready)

        # With this strategy Flux appends "+" and the commit to the chart's version.
        release["spec"]["chart"]["spec"]["reconcileStrategy"] = "Revision"
        flux.apply(release)
        upgraded = lambda found: ready(found) and "+" in condition(found, "Ready")["message"]
        flux.wait("the operator's release with a commit in its version", "HelmRelease", "baokeeper", upgraded)

        kustomization = flux_object(
            "kustomize.toolkit.fluxcd.io/v1", "Kustomization", sourceRef=SOURCE, path="vault", prune=True, wait=True, timeout="3m"
        )
        self.assert_tells_the_truth(self.follow(flux, kustomization, "vault/vault.yaml"))

        # The definitions do not go with the release, so the cluster stays.
        servers = self.vault.identities()
        flux.delete("HelmRelease", "baokeeper")
        until("the operator's pods to be gone", lambda: not installation.pods(), 60)
        self.assertNotIn("deletionTimestamp", self.vault.object()["metadata"])
        self.assertEqual(self.vault.identities(), servers)

    def test_a_cluster_in_a_chart(self):
        flux = self.start(Flux)
        self.git.commit({"platform/Chart.yaml": CHART})
        chart = {"spec": {"chart": "platform", "sourceRef": SOURCE, "reconcileStrategy": "Revision"}}
        release = flux_object(
            "helm.toolkit.fluxcd.io/v2", "HelmRelease", chart=chart, targetNamespace=self.namespace, timeout="3m"
        )
        self.assert_tells_the_truth(self.follow(flux, release, "platform/templates/vault.yaml"))


if __name__ == "__main__":
    main("flux")
