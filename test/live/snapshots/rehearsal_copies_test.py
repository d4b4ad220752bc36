"""The copy of a rehearsal gets what its cluster needs, without a word about it in spec: seal and plugins."""

import shutil
import sys

from dev.sandbox import DATA, images
from dev.stage import NODE_ADDRESS
from dev.stage.clients import api, isolation, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.services.key_store import KeyStore
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main
from test.live.plugin_registry import CHECKSUM, FILE, PROGRAM, Registry

WITH_PROGRAM = "registry.example.com/openbao-with-plugin"
PLUGIN = {"type": "auth", "name": "example", "version": "v1.0.0", "binaryName": PROGRAM, "sha256sum": CHECKSUM}


class Copies(LiveStory):
    def setUp(self):
        super().setUp()
        self.program = shutil.copy(FILE, DATA / PROGRAM)
        images.made_from_openbao[WITH_PROGRAM] = ["--ro-bind", self.program, f"/openbao/plugins/{PROGRAM}"]

    def create(self, **spec):
        self.vault.create(1, upgrade={"rehearsal": isolation.spec()}, **spec).wait_running()
        until("Ready", lambda: self.vault.condition("Ready").get("status") == "True", 120, last=self.vault.describe)

    def rehearse(self, **spec):
        self.vault.change(version=NEWER_VERSION, **spec)
        status = lambda: self.vault.status().get("rehearsal", {})
        until("the rehearsal to end", lambda: "completionTime" in status(), 240, last=status)
        print(status()["message"], flush=True)
        return status()

    def passes(self):
        result = self.rehearse()
        self.assertEqual(result["reason"], "RehearsalPassed", result)

    def test_a_transit_seal(self):
        keys = KeyStore(self.namespace)
        keys.keep(keys.token)
        self.create(unseal=keys.unseal())
        self.passes()
        upgrading.wait_at(self.vault, NEWER_VERSION)
        self.assertTrue(api.get("Secret", self.namespace, keys.unseal()["credentialsSecretRef"]["name"]))

    def test_a_plugin_that_the_servers_download(self):
        """The copy reaches no registry, so its node pulls the plugin."""
        image = f"{self.enterContext(Registry(NODE_ADDRESS)).host}/example"
        images.made_from_scratch[image] = ["--ro-bind", self.program, f"/{PROGRAM}"]
        self.create(plugins=[{**PLUGIN, "image": image}], configuration={"plugin": {"autoRegister": True}})
        self.passes()
        upgrading.wait_at(self.vault, NEWER_VERSION)

    def test_a_new_image_that_lacks_the_program_of_a_plugin(self):
        self.create(image=f"{WITH_PROGRAM}:{VERSION}", plugins=[{**PLUGIN, "command": PROGRAM}],
                    configuration={"plugin": {"autoRegister": True}})
        before = self.vault.identities()
        result = self.rehearse(image=None)
        self.assertEqual(result["reason"], "RehearsalTargetFails", result)
        self.assertIn(PROGRAM, result["message"])
        self.assertEqual(self.vault.identities(), before)


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION, only="".join(sys.argv[1:2]).removeprefix("--inside"))
