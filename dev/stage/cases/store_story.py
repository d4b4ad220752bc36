"""The base of stories with an object store: it runs, its credentials lie in the story's namespace, and
so does the account of an administrator."""

from dev.stage.cases.story import Story
from dev.stage.clients import backing_up, self_init


class StoreStory(Story):
    room = None  # bytes of the store's disk; None = as many as there are

    def setUp(self):
        super().setUp()
        self.store = self.enterContext(backing_up.ObjectStore(self.room))
        if self.store.lacks:
            self.skipTest(self.store.lacks)
        self.store.credentials(self.namespace)
        self_init.make_account(self.namespace)
