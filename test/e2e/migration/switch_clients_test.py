"""A release that Helm or Argo CD installed is moved and then removed, and no client changes.

One application has the old address and the old CA, and one gets its secret from the agent injector.
"""

import json
import subprocess
import time
from collections.abc import Callable

from dev.stage import CLUSTER_DIR
from dev.stage.cases.delivery_story import DeliveryStory
from dev.stage.cases.story import SKIPPED, main
from dev.stage.clients import api, from_vault
from dev.stage.clients.cluster import VERSION
from dev.stage.clients.move_command import Mover
from dev.stage.clients.writer import Writer
from dev.stage.services import gitops, injector
from dev.stage.services.gitops import ArgoCD, kubectl
from dev.stage.services.whole_releases import Install, WholeOpenBao, WholeVault, write_chart
from dev.stage.waiting import stays, until

WITHOUT_INJECTOR = ""  # why, where it cannot be built


class SwitchClients(DeliveryStory):
    def install(self, kind: type[WholeOpenBao | WholeVault], by: Install) -> None:
        self.home = f"{self.namespace}-old"
        self.old, self.new = kind(self.home), self.cluster("keys", self.home)
        names = [f"{registry}/openbao/openbao:{VERSION}" for registry in ("docker.io", "quay.io")]
        subprocess.run(["ctr", "--address", CLUSTER_DIR / "containerd.sock", "-n", "k8s.io", "images", "tag", "--force", *names], check=True, capture_output=True)
        from_vault.load_image()
        if not WITHOUT_INJECTOR:
            injector.load_image()
        api.create({"kind": "Namespace", "metadata": {"name": self.home}})
        self.addCleanup(api.delete, "ClusterRoleBinding", None, f"{self.old.release}-server-binding", missing_ok=True)
        self.addCleanup(injector.remove, self.old.release)
        keys = self.old.create_by(by, not WITHOUT_INJECTOR)
        self.mover = Mover(self.old.release, self.home, self.old.token(), keys, "--name=keys")
        self.new.sign_in(self.old.token())
        self.old.enable_store()
        role = {"bound_service_account_names": "default", "bound_service_account_namespaces": self.home, "policies": "shop"}
        for path, body in {
            "kv/shop": {"value": "open-sesame"},
            "sys/policies/acl/shop": {"policy": 'path "kv/shop" { capabilities = ["read"] }'},
            "sys/auth/kubernetes": {"type": "kubernetes"},
            "auth/kubernetes/config": {"kubernetes_host": "https://kubernetes.default.svc"},
            f"auth/kubernetes/role/{injector.ROLE}": role,
        }.items():
            self.assertEqual(self.old.leader_endpoint().call("PUT", path, body, self.old.token())[0] // 100, 2, path)
        self.assert_injects()

    def _clean_up(self) -> None:
        super()._clean_up()
        api.delete("Namespace", None, self.home, missing_ok=True)

    def assert_injects(self) -> None:
        if not WITHOUT_INJECTOR:
            self.assertIn("open-sesame", injector.read_in_a_new_pod(self.home, "kv/shop", self.old.tls_secret))

    def entrances(self) -> dict[str, object]:
        """What clients know, and would lose if an object were made anew."""
        found = api.items("Service", self.home) + api.items("Ingress", self.home)
        return {
            one["metadata"]["uid"]: (one["metadata"]["name"], one["spec"].get("clusterIP"), one["spec"].get("ports", [{}])[0].get("nodePort"))
            for one in found
            if one["metadata"]["name"].startswith(self.old.release) and one["spec"].get("clusterIP") != "None"
        }

    def running(self) -> set[str]:
        return {pod["metadata"]["uid"] for pod in api.items("Pod", self.home) if pod["metadata"]["name"].startswith(("keys-", f"{self.old.release}-agent"))
                and pod["status"]["phase"] == "Running"}

    def switch(self, remove: Callable[[], None]) -> None:
        entrances = self.entrances()
        with Writer(self.old, "", 0.1) as writer:
            until("the first writes", lambda: writer.succeeded)
            began = time.monotonic()
            self.assertEqual(self.mover.run("--yes").returncode, 0)
            moved, pods = time.monotonic(), self.running()
            self.new.wait_running()
            generation = self.new.object()["metadata"]["generation"]
            for way in ([], ["--server-side"]):
                self.assertEqual(self.mover.kubectl("diff", *way, "-f", "keys-manifests"), "")
            for way in (["--server-side"], []):
                self.assertNotIn("error", self.mover.kubectl("apply", *way, "-f", "keys-manifests").lower())
            self.assertEqual(self.new.object()["metadata"]["generation"], generation)
            remove()
            until("the release to be gone", lambda: not api.get("StatefulSet", self.home, self.old.release) and not api.get("ServiceAccount", self.home, self.old.release))
            self.assert_injects()
            stays("no pod restarts", lambda: self.running() == pods, 10, 1)
            self.assertEqual(writer.gap_since(moved)[1], 0)
            self.record(**{f"seconds_without_service_{self._testMethodName.removeprefix('test_')}": writer.gap_since(began)[0]})
            writer.go_to(self.new)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(self.entrances(), entrances)
        self.assertEqual(api.get("Service", self.home, "keys-public")["spec"]["type"], "ClusterIP")
        self.assertEqual(self.mover.run().returncode, 0)  # it writes its files also without the release

    def helm(self, program: str, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([program, *words, "-n", self.home], capture_output=True, text=True, check=False)

    def install_by_helm(self, kind: type[WholeOpenBao | WholeVault], program: str) -> list[str]:
        """Gives the words that name release, chart and values."""
        chart, file = self.directory / "chart", self.directory / "values.json"
        words = [kind.release, str(chart), f"--values={file}"]

        def install(values: injector.Json) -> None:
            write_chart(chart, self.old, values)
            file.write_text(json.dumps(values))
            done = self.helm(program, "install", *words)
            self.assertEqual(done.returncode, 0, done.stderr)

        self.install(kind, install)
        return words

    def by_helm(self, kind: type[WholeOpenBao | WholeVault], program: str) -> None:
        words = self.install_by_helm(kind, program)
        # A second revision. Helm 4 is in conflict with the injector, which writes its own caBundle.
        upgraded = self.helm(program, "upgrade", *words, *["--force-conflicts"] * (program == "helm4"))
        self.assertEqual(upgraded.returncode, 0, upgraded.stderr)

        def remove() -> None:
            self.helm(program, "rollback", kind.release, "1")  # it copies that revision, whether or not it succeeds
            self.assertIn("invalid ownership metadata", self.helm(program, "upgrade", *words).stderr)
            done = self.helm(program, "uninstall", kind.release)
            self.assertEqual(done.returncode, 0, done.stderr)

        self.switch(remove)

    def by_argo_cd(self, kind: type[WholeOpenBao | WholeVault]) -> None:
        argo = self.start(ArgoCD)

        def install(values: injector.Json) -> None:
            write_chart(self.git.tree / "chart", self.old, values)
            self.git.commit()
            source = {"repoURL": self.git.url, "targetRevision": "main", "path": "chart", "helm": {"valuesObject": values}}
            spec = {"project": "default", "source": source, "syncPolicy": {"automated": {"prune": True}},
                    "destination": {"server": "https://kubernetes.default.svc", "namespace": self.home}}
            metadata = {"name": kind.release, "finalizers": ["resources-finalizer.argocd.argoproj.io"]}
            argo.apply({"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": metadata, "spec": spec})
            argo.wait("the release", "application", kind.release, lambda found: api.at(found, "status", "operationState", "phase") == "Succeeded")

        self.install(kind, install)
        self.assertIn("STOP GitOps", self.mover.run("--check").stdout)
        kubectl("patch", "-n", "argocd", "application", kind.release, "--type=merge", "-p", '{"spec":{"syncPolicy":{"automated":null}}}')
        self.switch(lambda: argo.delete("application", kind.release))

    def test_openbao_by_helm_3(self) -> None:
        self.by_helm(WholeOpenBao, "helm")

    def test_openbao_by_argo_cd(self) -> None:
        self.by_argo_cd(WholeOpenBao)

    def test_openbao_by_helm_4(self) -> None:
        self.by_helm(WholeOpenBao, "helm4")

    def test_vault_by_helm_4(self) -> None:
        self.by_helm(WholeVault, "helm4")

    def test_vault_by_argo_cd(self) -> None:
        self.by_argo_cd(WholeVault)

    def test_vault_goes_back_into_its_release(self) -> None:
        words = self.install_by_helm(WholeVault, "helm")
        manifest, entrances = self.helm("helm", "get", "manifest", "vault").stdout, self.entrances()
        self.assertEqual(self.mover.run("--yes").returncode, 0)
        self.assertNotEqual(self.helm("helm", "get", "manifest", "vault").stdout, manifest)
        self.assertEqual(self.mover.run("--back", "--yes").returncode, 0)
        self.assertEqual(self.helm("helm", "get", "manifest", "vault").stdout, manifest)
        self.assertEqual(self.entrances(), entrances)
        self.assert_injects()
        upgraded = self.helm("helm", "upgrade", *words)
        self.assertEqual(upgraded.returncode, 0, upgraded.stderr)


if __name__ == "__main__":
    if lacking := from_vault.lacks() or gitops.build("helm4") or gitops.build("argocd"):
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    if WITHOUT_INJECTOR := injector.lacks():
        print(f"The application behind the injector is left out: {WITHOUT_INJECTOR}")
    main()
