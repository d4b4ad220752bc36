"""The base of stories about restore tests: a cluster that has its snapshots proven, and a namespace
that agrees to that."""

from dev.stage.cases.store_story import StoreStory
from dev.stage.clients import api, backing_up, drilling


class DrillStory(StoreStory):
    def setUp(self):
        super().setUp()
        self.elsewhere = f"{self.namespace}-drill"
        drilling.make_namespace(self.elsewhere, self.namespace)
        self.addCleanup(api.delete, "Namespace", None, self.elsewhere, missing_ok=True)
        self.vault = self.cluster()

    def create(self, namespace, **more):
        test = drilling.spec(namespace, **more)
        self.vault.create(1, **backing_up.spec(self.namespace, self.store, restoreTest=test))
        self.vault.wait_running()
        self.vault.wait_following()
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "kept", "yes"))

    def reasons(self):
        return [event["reason"] for event in self.vault.events()]
