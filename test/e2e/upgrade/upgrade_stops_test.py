"""Upgrades that must not begin, or not go on: nothing is touched, and the words say what to do."""

from dev.stage import node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.waiting import stays, until

WATCHED_SECONDS = 5
MISSING_VERSION = "2.6.99"


class UpgradeStops(Story):
    def untouched(self, vault, before, template):
        same = lambda: (
            vault.identities() == before
            and vault.stateful_set()["spec"]["template"] == template
            and vault.status()["currentVersion"] == VERSION
        )
        stays("no server is touched", same, WATCHED_SECONDS)
        self.assertEqual(vault.status()["phase"], "Failed")
        self.assertIn("UpgradeFailed", [event["reason"] for event in vault.events()])

    def test_image_that_does_not_exist(self):
        vault = self.cluster().create(3).wait_running()
        vault.wait_voters(3)
        before, template = vault.identities(), vault.stateful_set()["spec"]["template"]
        vault.change(version=MISSING_VERSION)
        found = upgrading.wait_failed(vault, "ImagePullFailed")
        self.assertIn(MISSING_VERSION, found["message"])
        self.untouched(vault, before, template)
        # Repair goes on meanwhile.
        api.delete("Service", self.namespace, "vault-active")
        until("the Service", lambda: api.get("Service", self.namespace, "vault-active"), 60)
        vault.change(version=NEWER_VERSION)
        upgrading.wait_at(vault, NEWER_VERSION)
        self.assertEqual(set(upgrading.versions(vault).values()), {NEWER_VERSION})

    def test_an_image_that_is_gone(self):
        """A server that cannot get its image any more has the new one before its turn."""
        vault = self.cluster().create(3).wait_running()
        vault.wait_voters(3)
        gone = {"name": "openbao", "image": f"docker.io/openbao/openbao:{VERSION}-gone"}
        where = api.path("Pod", self.namespace, "vault-0")
        api.must("PATCH", where, {"spec": {"containers": [gone]}}, "application/strategic-merge-patch+json")
        vault.wait_condition("Degraded", "ImagePullBackOff", "True", 120)
        moved = f"moved.example/openbao:{VERSION}"
        node.tag_image(f"docker.io/openbao/openbao:{VERSION}", moved)
        vault.change(image=moved)
        vault.wait_running()

        def have_it():
            found = {pod["spec"]["containers"][0]["image"] for pod in vault.pods()}
            return found == {moved}

        until("every server to have the image that spec names", have_it, 300)
        vault.wait_running()
        words = [event["note"] for event in vault.events()]
        self.assertTrue(any("before its turn" in note for note in words), words)

    def mount(self, vault, path, body, namespace=None):
        where = f"{namespace}/{path}" if namespace else path

        def mounted():
            leader = vault.leader_endpoint()
            return leader.call("POST", where, body, vault.token())[0] in (200, 204)

        until(f"{where} to be made", mounted, 30)

    def unmount(self, vault, path, namespace=None):
        where = f"{namespace}/{path}" if namespace else path
        answer = vault.leader_endpoint().call("DELETE", where, token=vault.token())
        self.assertEqual(answer[0], 204, answer)

    def test_mounts_that_the_target_has_not(self):
        vault = self.cluster().create(1).wait_running()
        before, template = vault.identities(), vault.stateful_set()["spec"]["template"]
        self.mount(vault, "sys/auth/ldap", {"type": "ldap"})
        self.mount(vault, "sys/namespaces/team1", {})
        self.mount(vault, "sys/mounts/old", {"type": "ldap"}, "team1")
        vault.change(version=NEWER_VERSION)
        found = upgrading.wait_failed(vault, "MountsRemoved")
        self.assertIn("ldap", found["message"])
        self.untouched(vault, before, template)
        self.unmount(vault, "sys/auth/ldap")
        upgrading.retry(vault)
        in_namespace = lambda: "team1" in upgrading.failure(vault).get("message", "")
        until("the mount in the namespace to be named", in_namespace, 60,
              last=lambda: upgrading.upgrade(vault))
        upgrading.wait_failed(vault, "MountsRemoved")
        self.untouched(vault, before, template)
        self.unmount(vault, "sys/mounts/old", "team1")
        upgrading.retry(vault)
        upgrading.wait_at(vault, NEWER_VERSION)

    def test_versions_that_cannot_be(self):
        vault = self.cluster().create(1).wait_running()
        before, template = vault.identities(), vault.stateful_set()["spec"]["template"]
        for version, reason in (("latest", "InvalidVersion"), ("v2.7", "InvalidVersion"),
                                ("2.7.2 ", "InvalidVersion"), ("2.6.1", "DowngradeBlocked")):
            with self.subTest(version):
                try:
                    vault.change(version=version)
                except api.Refused as refused:  # by the schema, before the operator sees it
                    self.assertIn("spec.version", str(refused))
                    continue
                said = lambda: reason in (
                    upgrading.failure(vault).get("reason"),
                    vault.condition("Degraded").get("reason"),
                ) or "spec.version" in vault.condition("Degraded").get("message", "")
                until(f"{version} to be refused", said, 60, last=vault.describe)
                same = lambda: (
                    vault.identities() == before
                    and vault.stateful_set()["spec"]["template"] == template
                )
                stays("no server is touched", same, 2)
        vault.change(version=VERSION)
        upgrading.wait_at(vault, VERSION)
        self.assertEqual(vault.identities(), before)


if __name__ == "__main__":
    main()
