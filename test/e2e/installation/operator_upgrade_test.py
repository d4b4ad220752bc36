"""`helm upgrade` to another operator restarts no server; the next change brings its pods along."""

import time

from dev.stage import installation, node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until

WATCHED_SECONDS = 10


class OperatorUpgrade(Story):
    def tearDown(self):
        installation.install()
        super().tearDown()

    def test_no_server_restarts(self):
        vault = self.cluster().create().wait_running()
        vault.wait_voters(3)
        before = vault.identities()
        newer = installation.image() + "-next"
        node.tag_image(installation.image(), newer)
        with Writer(vault) as writer:
            began = time.monotonic()
            installation.install(image__tag=newer.rpartition(":")[2])
            api.delete("Service", self.namespace, "vault")
            until(
                "the new operator to work",
                lambda: api.get("Service", self.namespace, "vault"),
                60,
            )
            time.sleep(WATCHED_SECONDS)
            gap, failed = writer.gap_since(began)
        self.record(write_gap_seconds=gap, failed_writes=failed)
        self.assertEqual(vault.identities(), before, "a server restarted")
        self.assertEqual(failed, 0)

        earlier = vault.pods()
        vault.change(configuration={"logLevel": "debug"})
        for pod in earlier:
            vault.wait_restarted(pod)
        images = {pod["spec"]["initContainers"][0]["image"] for pod in vault.pods()}
        self.assertEqual(images, {newer})


if __name__ == "__main__":
    main()
