"""A release of OpenBao's chart with Kubernetes auth moves in from what `kubectl baokeeper import` prints, while a client logs in and writes.

With OPENBAO_CHART it is a release of the chart itself (dev/stage/services/openbao_chart.py).
"""

import pathlib
import subprocess
import tempfile
import threading
import time

from dev.stage import CLUSTER_DIR
from dev.stage.cases import move_story
from dev.stage.cases.story import SKIPPED, Story, main
from dev.stage.clients import api, moving_in, plugin
from dev.stage.clients.cluster import VERSION
from dev.stage.services import gitops
from dev.stage.services.old_cluster import TLS_SECRET, OldCluster
from dev.stage.waiting import until

HAND_OVER_SECONDS = 15


class Application(threading.Thread):
    """Logs in, and writes with the token that it got; again and again."""

    def __init__(self, endpoint, login):
        super().__init__(daemon=True)
        self.endpoint, self._login, self.stopping = endpoint, login, threading.Event()
        self.written, self.failures = 0, []

    def run(self):
        while not self.stopping.wait(0.1):
            status, answer = self.endpoint.call("POST", "auth/kubernetes/login", self._login)
            if status != 200:
                self.failures.append((time.monotonic(), "login", status, answer))
            elif (status := self._write(answer["auth"]["client_token"])) != 204:
                self.failures.append((time.monotonic(), "write", status))
            else:
                self.written += 1

    def _write(self, token):
        """A standby refuses a new token until Raft has brought it, with or without a move."""
        for _ in range(10):
            status = self.endpoint.call("PUT", "kv/app", {"value": str(self.written + 1)}, token)[0]
            if status != 403:
                break
            time.sleep(0.1)
        return status

    def goes_on(self):
        goal = self.written + 10
        until("ten more logins", lambda: self.written >= goal, 60, last=lambda: self.failures[-3:])


class Imported(Story, move_story.MoveStory):
    def release(self):
        names = [f"{registry}/openbao/openbao:{VERSION}" for registry in ("docker.io", "quay.io")]
        subprocess.run(["ctr", "--address", CLUSTER_DIR / "containerd.sock", "-n", "k8s.io", "images", "tag", "--force", *names], check=True, capture_output=True)
        old = OldCluster(f"{self.namespace}-old", "static")
        self.addCleanup(api.delete, "Namespace", None, old.namespace, missing_ok=True)
        self.addCleanup(api.delete, "ClusterRoleBinding", None, "openbao-server-binding", missing_ok=True)
        old.create(helm="helm4")
        old.write(old.leader_endpoint(), "before", "yes")
        role = {"bound_service_account_names": "default", "bound_service_account_namespaces": old.namespace, "token_policies": "app"}
        for path, body in (
            ("sys/auth/kubernetes", {"type": "kubernetes"}),
            ("auth/kubernetes/config", {"kubernetes_host": "https://kubernetes.default.svc"}),
            ("auth/kubernetes/role/app", role),
            ("sys/policies/acl/app", {"policy": 'path "kv/app" { capabilities = ["create", "update"] }'}),
        ):
            self.assertIn(old.leader_endpoint().call("POST", path, body, old.token())[0], (200, 204))
        return old

    def test_a_release_with_kubernetes_auth(self):
        self.vault = vault = self.cluster()
        old = self.release()
        login = {"role": "app", "jwt": api.service_account_token(old.namespace, "default")}
        # A standby that has just joined may not know a new mount for half a minute.
        answers = lambda: {server.call("POST", "auth/kubernetes/login", login)[0] for server in old.servers().values()}
        until("every old server to take the login", lambda: answers() == {200}, 120, last=answers)
        application = Application(old.service(""), login)
        application.start()
        self.addCleanup(application.stopping.set)
        application.goes_on()

        printed = plugin.run("import", "openbao", "-n", old.namespace, "--name", "vault", "--into", self.namespace)
        print(printed.stdout, printed.stderr, flush=True)
        self.assertEqual(printed.returncode, 0)
        # The Secrets that the output asks for. The release has no network policy, and so has this namespace.
        moving_in.spec(vault, old)
        copied = {"name": TLS_SECRET, "namespace": self.namespace}
        api.create({"kind": "Secret", "metadata": copied, "data": api.get("Secret", old.namespace, TLS_SECRET)["data"]})
        gitops.kubectl("delete", "networkpolicy", "--all", "-n", self.namespace)
        manifest = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "vault.yaml"
        manifest.write_text(printed.stdout)
        gitops.kubectl("apply", "-f", manifest)
        vault.sign_in(old.token())

        moving_in.wait_word(vault, "AwaitingPromotion")
        application.goes_on()
        promoted = time.monotonic()
        moving_in.ask(vault, "promote")
        moving_in.wait_word(vault, "AwaitingRelease")
        handed_over = time.monotonic()
        application.goes_on()  # an old server forwards, and a new one reviews the token
        self.assertEqual(api.get("ConfigMap", self.namespace, "vault-connection")["data"]["ca.crt"], vault.ca())
        application.endpoint = vault.service("-active")
        application.goes_on()
        moving_in.ask(vault, "promote")
        self.finish(old)
        gitops.kubectl("delete", "clusterrolebinding", "openbao-server-binding")
        application.goes_on()
        application.stopping.set()
        application.join()

        failed_at = [failure[0] for failure in application.failures]
        self.record(logins=application.written, failed_logins=len(failed_at))
        self.assertEqual([one for one in application.failures if not promoted < one[0] < handed_over], [])
        self.assertLess(max(failed_at, default=0) - min(failed_at, default=0), HAND_OVER_SECONDS)
        self.assertEqual(vault.read(vault.leader_endpoint(), "app"), str(application.written))


if __name__ == "__main__":
    if lacking := gitops.build("helm4"):
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    plugin.build()
    main()
