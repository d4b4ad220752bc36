"""The real External Secrets reads a secret by the recipe in the manual, whose blocks run as they are written."""

import os
import pathlib
import re
import subprocess
import tempfile
import textwrap

from dev import ROOT
from dev.stage import CLUSTER_CACHE, installation, node
from dev.stage.cases.story import SKIPPED, Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION, secret_value
from dev.stage.clients.idle_pod import idle_pod
from dev.stage.services import gitops
from dev.stage.waiting import until

PAGE = (ROOT / "docs/operations/kubernetes-auth.md").read_text()
FIELDS, COMMANDS, OBJECTS = map(textwrap.dedent, re.findall(r"```\w+\n(.*?) *```", PAGE, re.DOTALL))


class ExternalSecrets(Story):
    def shell(self, vault, commands):
        (self.directory / "ca.crt").write_text(api.get("ConfigMap", self.namespace, "vault-connection")["data"]["ca.crt"])
        leader = vault.service("-active")
        environment = {
            "PATH": f"{CLUSTER_CACHE}/openbao-{VERSION}:{os.environ['PATH']}",
            "HOME": str(self.directory),
            "BAO_ADDR": f"https://{leader.address}:8200",
            "BAO_TLS_SERVER_NAME": leader.server_name,
            "BAO_CACERT": str(self.directory / "ca.crt"),
            "BAO_TOKEN": vault.token(),
        }
        done = subprocess.run(["sh", "-ec", commands], env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_the_recipe(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("shop", "external-secrets"):
            installation.ensure_namespace(name)
            self.addCleanup(api.delete, "Namespace", None, name, missing_ok=True)
        api.create(idle_pod("external-secrets", "controller"))
        vault = self.cluster().create(3).wait_running()
        controller = gitops.ExternalSecrets(self.directory)
        self.addCleanup(controller.close)
        runs = lambda: (pod := api.get("Pod", "external-secrets", "controller"))["status"]["phase"] == "Running" and pod
        controller.start(node.container_process(until("the controller's pod", runs, 60)))
        before = vault.identities()

        gitops.kubectl("patch", "-n", self.namespace, "openbaocluster", "vault", "--type=merge", "-p", FIELDS)
        vault.wait_running()
        self.shell(vault, COMMANDS)
        # Only the namespace of the cluster differs from the manual.
        objects = OBJECTS.replace("vault-active.vault.", f"vault-active.{self.namespace}.").replace("connection.vault", f"connection.{self.namespace}")
        (self.directory / "objects.yaml").write_text(objects)
        gitops.kubectl("apply", "-f", self.directory / "objects.yaml")

        password = lambda: (found := api.get("Secret", "shop", "db")) and secret_value(found, "password")
        log = lambda: (self.directory / "external-secrets.log").read_text()[-3000:]
        until("the Secret", lambda: password() == b"s3cret", 120, last=log)
        self.assertEqual(vault.identities(), before)

        vault.kill_pod(api.get("Pod", self.namespace, vault.leader()))
        vault.wait_running_pods(3)
        until("the leader's Service", lambda: vault.service("-active").health()[0] == 200, 60)
        self.shell(vault, "bao kv put -mount=secret shop/db password=changed")
        until("the changed Secret", lambda: password() == b"changed", 150, last=log)


if __name__ == "__main__":
    if lacking := gitops.build("external-secrets"):
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    main()
