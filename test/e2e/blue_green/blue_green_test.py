"""Change spec.version of a BlueGreen cluster, go home: by itself, on a person's word, and alone."""

from dev.stage.cases.blue_green_story import BlueGreenStory
from dev.stage.cases.story import main
from dev.stage.clients import api, blue_green
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.waiting import stays, until


class BlueGreen(BlueGreenStory):
    def test_under_load(self):
        vault = self.ready_cluster(version=OLDER_VERSION)
        seen = self.upgrade(vault, "patch_version", VERSION)
        wanted = ["DeployingGreen", "Syncing", "Promoting", "DemotingBlue", "Cleanup"]
        self.assertEqual([name for name in seen.phases() if name in wanted], wanted)
        found = blue_green.status(vault)
        self.assertTrue(found["blueRevision"], "the servers of now are not named")
        held = {entry.get("revision", "") for entry in found["retired"]}
        self.assertIn("", held, "Blue's volumes are not held")
        volumes = set(vault.claims())
        self.assertTrue({f"data-{vault.name}-{n}" for n in range(3)} <= volumes, volumes)
        # The next one goes from the revision that serves now.
        self.upgrade(vault, "blue_green", NEWER_VERSION)

    def test_on_a_word(self):
        vault = self.ready_cluster(blueGreen={"autoPromote": False})

        def wait_and_promote():
            blue_green.wait_waiting(vault, "AwaitingPromotion")
            self.assertNotIn("operationLock", vault.status())
            green = blue_green.status(vault)["greenRevision"]
            blue = {f"{vault.name}-{n}" for n in range(3)}
            stays("only Blue votes", lambda: {n for n, v in vault.peers().items() if v} == blue, 3)
            self.assertEqual(self.behind_public(vault), blue)
            self.assertEqual(blue_green.ready_by_colour(vault), {"Blue": 3, "Green": 3}, green)
            blue_green.ask(vault, "promote")

        self.upgrade(vault, "on_a_word", meanwhile=wait_and_promote)

    def test_one_server(self):
        vault = self.ready_cluster(1)
        self.upgrade(vault, "one_server")

    def test_broken_image(self):
        """Green cannot start: taken back by itself, Blue never touched, and not tried again."""
        vault = self.ready_cluster()
        before = vault.identities()
        broken = "docker.io/openbao/openbao:2.7.9"
        vault.change(version="2.7.9", image=broken)
        blue_green.wait_begun(vault)
        until("the trouble to be told", lambda: "2.7.9" in str(vault.status()), 120)
        blue_green.ask(vault, "rollback")
        blue_green.wait_back(vault, VERSION)
        self.assertEqual(vault.identities(), before)
        stays("it is not tried again", lambda: blue_green.phase(vault) == "Idle", 5)
        self.is_whole(vault, 3, VERSION)

    def behind_public(self, vault):
        """Pods that Service -public sends to."""
        selector = api.get("Service", self.namespace, f"{vault.name}-public")["spec"]["selector"]
        return {
            pod["metadata"]["name"]
            for pod in vault.pods()
            if all(pod["metadata"]["labels"].get(k) == v for k, v in selector.items())
        }


if __name__ == "__main__":
    main()
