"""Flux, Argo CD and External Secrets: their real controllers, as processes beside the node with the rights of its administrator.

Each lives as long as the story that started it, and takes its definitions and its namespace along.
"""

import json
import os
import subprocess
import time

from dev import ROOT
from dev.stage import CLUSTER_CACHE, CLUSTER_DIR, DOMAIN
from dev.stage.clients import api
from dev.stage.services.versitygw import free_port
from dev.stage.waiting import until

LOOPBACK = "127.0.0.1"


def build(part):
    """Builds `flux`, `helm4` or `argocd`, outside of the cluster's network. Why it cannot, or ""."""
    built = subprocess.run([ROOT / "dev/cluster/build", part], check=False)
    return f"{part} cannot be fetched from the Go module proxy, or built" if built.returncode else ""


def kubectl(*words, given=None):
    text = "".join(json.dumps(one) for one in given or [])
    done = subprocess.run(["kubectl", *map(str, words)], input=text, capture_output=True, text=True, check=False)
    if done.returncode:
        raise AssertionError(f"kubectl {' '.join(map(str, words))}\n{done.stdout}{done.stderr}")
    return done.stdout


def condition(found, kind):
    conditions = api.at(found, "status", "conditions") or []
    return next((one for one in conditions if one["type"] == kind), {})


class _Controllers:
    namespace = part = ""

    def __init__(self, directory):
        self.directory, self._processes = directory, []
        self._definitions = CLUSTER_CACHE / f"{self.part}-crds"
        api.apply({"kind": "Namespace", "metadata": {"name": self.namespace}})
        kubectl("apply", "--server-side", "-f", self._definitions)
        until(f"the kinds of {self.part} to be served", self._are_served, 60, every=0.5)

    def _are_served(self):
        # `kubectl wait` fails at a definition that has no conditions yet.
        found = json.loads(kubectl("get", "-f", self._definitions, "-o", "json"))["items"]
        return all(condition(one, "Established").get("status") == "True" for one in found)

    def _start(self, name, *words, **environment):
        with open(self.directory / f"{name}.log", "w", encoding="utf-8") as log:
            environment = {**os.environ, "HOME": str(self.directory), "TMPDIR": str(self.directory), **environment}
            self._processes.append(subprocess.Popen(words, stdout=log, stderr=log, env=environment))

    def apply(self, *objects):
        kubectl("apply", "--server-side", "-n", self.namespace, "-f", "-", given=objects)

    def get(self, kind, name):
        return json.loads(kubectl("get", "-n", self.namespace, kind, name, "-o", "json"))

    def delete(self, kind, name):
        kubectl("delete", "-n", self.namespace, kind, name, "--timeout=180s")

    def wait(self, what, kind, name, found, seconds=300):
        """The first true value that `found` makes of the object."""

        def last():
            logs = [f"--- {log.name}\n{log.read_text()[-1500:]}" for log in self.directory.glob("*.log")]
            return "\n".join([api.dump(self.get(kind, name).get("status"))[:6000], *logs])

        return until(what, lambda: found(self.get(kind, name)), seconds, every=0.5, last=last)

    def close(self):
        for process in self._processes:
            process.kill()
            process.wait()
        kinds = kubectl("get", "-f", self._definitions, "-o", "jsonpath={.items[*].metadata.name}").split()
        for name in kubectl("get", "-n", self.namespace, ",".join(kinds), "-o", "name").split():
            kubectl("patch", "-n", self.namespace, name, "--type=merge", "-p", '{"metadata":{"finalizers":null}}')
        kubectl("delete", "-f", self._definitions)
        kubectl("delete", "namespace", self.namespace)


class ExternalSecrets(_Controllers):
    namespace, part = "external-secrets-test", "external-secrets"

    def start(self, pod_process):
        """In the network of a pod, whose policies and DNS server then hold for it."""
        settings = self.directory / "resolv.conf"
        settings.write_text((CLUSTER_DIR / "resolv.conf").read_text() + f"search {DOMAIN}\noptions ndots:5\n")
        resolver = f"mount --bind {settings} /etc/resolv.conf && exec \"$@\""
        inside = ["nsenter", f"--net=/proc/{pod_process}/ns/net", "unshare", "--mount", "sh", "-c", resolver, "sh"]
        self._start(self.part, *inside, CLUSTER_CACHE / self.part, "--metrics-addr=0")


class Flux(_Controllers):
    namespace, part = "flux-system", "flux"

    def start(self):
        storage = f"{LOOPBACK}:{free_port(LOOPBACK)}"
        (self.directory / "artifacts").mkdir()
        serves = [f"--storage-path={self.directory}/artifacts", f"--storage-addr={storage}", f"--storage-adv-addr={storage}"]
        for name, more in (("source-controller", serves), ("kustomize-controller", []), ("helm-controller", [])):
            self._start(name, name, "--metrics-addr=0", "--health-addr=0", *more, RUNTIME_NAMESPACE=self.namespace)

    def look(self, repository):
        """What `flux reconcile source git` does."""
        asked = f"reconcile.fluxcd.io/requestedAt={time.time_ns()}"
        kubectl("annotate", "--overwrite", "-n", self.namespace, "gitrepository", repository, asked)


class ArgoCD(_Controllers):
    namespace = part = "argocd"

    def start(self):
        """With the health check of config/argocd, added as its first lines say."""
        labels = {"app.kubernetes.io/part-of": "argocd"}
        everything = [{"group": "*", "kind": "*"}]
        allowed = {"sourceRepos": ["*"], "destinations": [{"server": "*", "namespace": "*"}]}
        self.apply(
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "argocd-cm", "labels": labels}},
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "argocd-secret", "labels": labels},
             "stringData": {"server.secretkey": os.urandom(16).hex()}},
            {"apiVersion": "argoproj.io/v1alpha1", "kind": "AppProject", "metadata": {"name": "default"},
             "spec": {**allowed, "clusterResourceWhitelist": everything}},
        )
        kubectl("-n", "argocd", "patch", "configmap", "argocd-cm", "--patch-file", ROOT / "config/argocd/health.yaml")
        cache, port = f"{LOOPBACK}:{free_port(LOOPBACK)}", free_port(LOOPBACK)
        environment = {
            "ARGOCD_FAKE_IN_CLUSTER": "true",  # kubernetes.default.svc is what KUBECONFIG names
            "ARGOCD_GPG_ENABLED": "false",
            "ARGOCD_ASK_PASS_SOCK": str(self.directory / "ask-pass"),
        }
        self._start("cache", "argocd", "cache", cache)
        both = [f"--redis={cache}", "--metrics-port=0"]
        self._start("repo-server", "argocd", "repo-server", *both, "--disable-tls",
                    f"--address={LOOPBACK}", f"--port={port}", **environment)
        self._start("application-controller", "argocd", "application-controller", *both, "--namespace=argocd",
                    f"--repo-server={LOOPBACK}:{port}", "--repo-server-plaintext", **environment)

    def look(self, application):
        """What the button Refresh does."""
        refresh = "argocd.argoproj.io/refresh=normal"
        kubectl("annotate", "--overwrite", "-n", self.namespace, "application", application, refresh)
