"""Clusters with plugins get to 2.7 and through edits with a leader, or are refused with no restart."""

import shutil
import sys

from dev.sandbox import DATA, images
from dev.stage import NODE_ADDRESS
from dev.stage.clients import upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main
from test.live.plugin_registry import CHECKSUM, FILE, PROGRAM, Registry

WITH_PROGRAM = "registry.example.com/openbao-with-plugin"
PULLED = "registry.example.com/example"


def entry(version, **source):
    return {"type": "auth", "name": "example", "version": version, "binaryName": PROGRAM, "sha256sum": CHECKSUM, **source}


class Plugins(LiveStory):
    def setUp(self):
        super().setUp()
        program = shutil.copy(FILE, DATA / PROGRAM)
        images.made_from_openbao[WITH_PROGRAM] = ["--ro-bind", program, f"/openbao/plugins/{PROGRAM}"]
        images.made_from_scratch[PULLED] = ["--ro-bind", program, f"/{PROGRAM}"]

    def begin(self, replicas, **spec):
        self.vault.create(replicas, **spec).wait_running().wait_voters(replicas)
        self.vault.wait_following()

    def call(self, method, path, body=None):
        return self.vault.leader_endpoint().call(method, path, body, self.vault.token())

    def registered(self):
        status, answer = self.call("GET", "sys/plugins/catalog")
        return status == 200 and [one["version"] for one in answer["data"]["detailed"] if not one["builtin"]]

    def edit(self, registered, **spec):
        before = self.vault.identities()
        self.vault.change(**spec)
        until("every server to restart", lambda: not before.items() & self.vault.identities().items(), 300, last=self.vault.describe)
        self.vault.wait_running().wait_following()
        self.assertEqual(self.registered(), registered)

    def elect(self):
        leader = self.vault.leader()
        self.vault.kill_pod(next(pod for pod in self.vault.pods() if pod["metadata"]["name"] == leader))
        self.vault.wait_running().wait_following()

    def test_a_plugin_from_an_image_comes_through_the_upgrade(self):
        registry = self.enterContext(Registry(NODE_ADDRESS))
        self.begin(3, plugins=[entry("v1.0.0", image=f"{registry.host}/example")])
        self.assertEqual(self.registered(), [])
        self.vault.change(version=NEWER_VERSION)
        upgrading.wait_at(self.vault, NEWER_VERSION)
        self.elect()
        self.assertEqual(self.registered(), ["v1.0.0"])

    def test_one_registered_by_hand_stops_the_upgrade_before_it_begins(self):
        self.begin(1, image=f"{WITH_PROGRAM}:{VERSION}", plugins=[entry("v1.0.0", command=PROGRAM)])
        by_hand = {"command": PROGRAM, "version": "v1.0.0", "sha256": CHECKSUM}
        self.assertEqual(self.call("PUT", "sys/plugins/catalog/auth/example", by_hand)[0], 204)
        before = self.vault.identities()
        self.vault.change(version=NEWER_VERSION, image=f"{WITH_PROGRAM}:{NEWER_VERSION}")
        failure = upgrading.wait_failed(self.vault, "PluginsDiffer")
        self.assertIn("spec.plugins[0] declares the auth plugin example v1.0.0, which was registered by hand", failure["message"])
        self.assertEqual(self.vault.identities(), before)

        self.vault.change(configuration={"plugin": {"autoRegister": False}})
        upgrading.retry(self.vault)
        upgrading.wait_at(self.vault, NEWER_VERSION)
        self.vault.wait_following()

        # The same conflict, by an edit.
        before = self.vault.identities()
        self.vault.change(configuration=None)
        said = self.vault.wait_condition("Degraded", "PluginsDiffer")
        self.assertIn("autoRegister to false", said["message"])
        self.assertEqual(self.vault.identities(), before)

    def test_versions_and_sources_change_on_2_7(self):
        registry = self.enterContext(Registry(NODE_ADDRESS))
        downloaded = [entry("v1.0.0", image=f"{registry.host}/example")]
        self.begin(1, version=NEWER_VERSION, plugins=downloaded)
        by_nodes = {"plugin": {"autoDownload": False}}
        both = [entry("v1.0.0", image=PULLED), entry("v2.0.0", image=PULLED)]
        self.edit(["v1.0.0", "v2.0.0"], plugins=both, configuration=by_nodes)

        # Back to a download is refused, and rightly so: without the check nobody leads.
        self.vault.change(plugins=downloaded, configuration=None)
        said = self.vault.wait_condition("Degraded", "PluginsDiffer")
        self.assertIn("in another way than the catalog has it", said["message"])
        before = self.vault.pod(0)["metadata"]["uid"]
        self.vault.change(upgrade={"skipChecks": ["PluginsMatch"]})
        self.vault.wait_condition("Degraded", "ServerCannotLead", seconds=180)
        self.assertNotEqual(self.vault.pod(0)["metadata"]["uid"], before)

        self.edit(["v2.0.0"], plugins=both[1:], configuration=by_nodes, upgrade=None)

    def test_a_restart_stops_at_the_first_server_that_lacks_a_program(self):
        self.begin(3, version=NEWER_VERSION, image=f"{WITH_PROGRAM}:{NEWER_VERSION}")
        before = self.vault.identities()
        self.vault.change(plugins=[entry("v1.0.0", command="mistyped")])
        words = "the image has no plugin program /openbao/plugins/mistyped"
        until("the server's words", lambda: words in self.vault.condition("Degraded").get("message", ""), 180, last=self.vault.describe)
        self.assertEqual(len(before.items() & self.vault.identities().items()), 2)
        self.edit(["v1.0.0"], plugins=[entry("v1.0.0", command=PROGRAM)])


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION, only="".join(sys.argv[1:2]).removeprefix("--inside"))
