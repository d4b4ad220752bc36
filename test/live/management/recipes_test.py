"""The manual's recipes for the agent injector and the CSI provider fit what an OpenBaoAccess makes.

The agent is real. Its configuration follows from the annotations as in vault-k8s 1.7.2, and the provider's two
requests are those of openbao-csi-provider 2.0.
"""

import json
import pathlib
import subprocess
import uuid

import yaml

from dev.stage import CLUSTER_CACHE, installation
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import VERSION, Cluster
from dev.stage.waiting import until
from dev.stage.witness.story import Witnessed
from test.docs import pages
from test.live.live_story import main

VOLUME = pathlib.Path("/var/run/openbao")  # the sandbox has a /run of its own


def recipe(having):
    """The manual's block of YAML with this text."""
    [block] = [one for one in pages.yaml_blocks("docs/operations/applications.md") if having in one]
    return yaml.safe_load(block)


class Recipes(Witnessed):
    namespace = "vault"
    password = uuid.uuid4().hex
    address = recipe("externalBaoAddr")["global"]["externalBaoAddr"]

    @classmethod
    def setUpClass(cls):
        for name in ("vault", "csi"):
            installation.ensure_namespace(name, {"kubernetes.io/metadata.name": name})
        accesses.make_tenant("shop", "shop")
        for name in ("alice", "shop-db"):
            accesses.keep_password("vault", name, cls.password)
        vault = Cluster("vault", "vault")
        vault.create(1, management=accesses.management(namespaces=["shop"]), **recipe("clientConfig")["spec"]).wait_running()
        for manifest in yaml.safe_load_all(pages.text("config/samples/first-steps.yaml")):
            api.apply(manifest)
        accesses.Configuration(vault).wait_ready()
        accesses.Access(vault, "shop", "shop").wait_ready()

        token, settings = recipe("projected")["volumes"][0]["projected"]["sources"]
        token, files = token["serviceAccountToken"], api.get("ConfigMap", "shop", settings["configMap"]["name"])["data"]
        files[token["path"]] = api.service_account_token("shop", "shop", token["audience"])
        VOLUME.mkdir()
        for name, text in files.items():
            (VOLUME / name).write_text(text)

    def test_the_agent_renders_the_secret(self):
        given = {name.removeprefix("vault.hashicorp.com/"): text for name, text in recipe("agent-inject")["annotations"].items()}
        prefix = "auth-config-"
        login = {name.removeprefix(prefix).replace("-", "_"): text for name, text in given.items() if name.startswith(prefix)}
        method = {"type": given["auth-type"], "mount_path": given["auth-path"], "config": {**login, "role": given["role"]}}
        rendered, configuration = VOLUME.with_name("db"), VOLUME.with_name("agent.json")
        configuration.write_text(json.dumps({
            "auto_auth": {"method": method, "sink": [{"type": "file", "config": {"path": "/run/agent-token"}}]},
            "exit_after_auth": True,
            "vault": {"address": self.address, "ca_cert": given["ca-cert"]},
            "template": [{"destination": str(rendered), "contents": given["agent-inject-template-db"]}],
        }))
        subprocess.run([CLUSTER_CACHE / f"openbao-{VERSION}/bao", "agent", f"-config={configuration}"], env={"HOME": "/run"}, check=True, timeout=120)
        self.assertEqual(rendered.read_text(), self.password)
        self.assertTrue((VOLUME / "token").exists(), "the sidecar needs the token after the init container")

    def test_the_provider_gets_the_ca_and_the_secret(self):
        values, given = recipe("volumeMounts")["csi"], recipe("SecretProviderClass")["spec"]["parameters"]
        copy = until("the CA's copy", lambda: api.get("ConfigMap", "csi", values["volumes"][0]["configMap"]["name"]), 120)
        self.assertNotIn("PRIVATE KEY", str(copy))
        authority = copy["data"][given["baoCACertPath"].removeprefix(values["volumeMounts"][0]["mountPath"] + "/")]
        login = {"mount": given["baoAuthMountPath"], "role": given["roleName"], "audience": given["audience"]}
        provider = accesses.Application({"address": self.address, "ca.crt": authority, **login})
        self.assertEqual(provider.log_in_as("shop", "shop"), 200)
        [wanted] = yaml.safe_load(given["objects"])
        answer = provider.server.call("GET", wanted["secretPath"], token=provider.token)[1]
        self.assertEqual(answer["data"]["data"][wanted["secretKey"]], self.password)


if __name__ == "__main__":
    main()
