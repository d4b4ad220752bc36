"""While paused nothing is written but status; maintenance marks what people may touch."""

from dev.stage.cases.story import Story, main
from dev.stage.clients import api, audit
from dev.stage.clients.cluster import OWNED_KINDS
from dev.stage.waiting import stays, until

WATCHED_SECONDS = 10
MARK = "openbao.org/maintenance"


class Pause(Story):
    def test_paused(self):
        vault = self.cluster().create(1).wait_running()
        vault.change(paused=True)
        vault.wait_condition("Available", "Paused", "Unknown")
        self.assertEqual(vault.condition("Paused").get("status"), "True")
        since = audit.mark()
        versions = self.versions()
        api.delete("Service", self.namespace, "vault-active")
        vault.change(configuration={"logLevel": "debug"})
        gone = lambda: api.get("Service", self.namespace, "vault-active") is None
        stays("the Service stays deleted while paused", gone, WATCHED_SECONDS)
        versions.pop(("Service", "vault-active"))
        self.assertEqual(self.versions(), versions)
        for request in audit.writes(audit.requests(since)):
            if request.namespace == self.namespace:
                allowed = request.subresource == "status" or request.resource == "events"
                self.assertTrue(allowed, request)

        vault.change(paused=False)
        until("the Service to be back", lambda: not gone(), 60)
        until("the change to be carried out", lambda: "debug" in vault.config(), 60)
        vault.wait_running()
        self.assertNotEqual(vault.condition("Paused").get("status"), "True")

    def versions(self):
        return {
            (kind, found["metadata"]["name"]): found["metadata"]["resourceVersion"]
            for kind in OWNED_KINDS
            if kind != "StatefulSet"  # its controller writes status
            for found in api.items(kind, self.namespace)
            if found["metadata"]["name"].startswith("vault")
        }

    def test_paused_from_the_start(self):
        vault = self.cluster().create(1, paused=True)
        vault.wait_condition("Available", "Paused", "Unknown")
        stays("nothing is made while paused", lambda: not vault.owned(), WATCHED_SECONDS / 2)
        vault.change(paused=False)
        vault.wait_running()

    def test_maintenance(self):
        vault = self.cluster().create(1).wait_running()
        before = vault.identities()

        def marks():
            found = [vault.stateful_set(), *vault.pods()]
            return [api.at(o, "metadata", "annotations", MARK) for o in found]

        self.assertEqual(marks(), [None, None])
        vault.change(maintenance={"enabled": True})
        until("the marks", lambda: marks() == ["true", "true"], 60, last=marks)
        vault.change(maintenance={"enabled": False})
        until("the marks to go", lambda: marks() == [None, None], 60, last=marks)
        self.assertEqual(vault.identities(), before)


if __name__ == "__main__":
    main()
