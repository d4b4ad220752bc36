"""Two of three servers share a node, on volumes of that host: status warns, and the command in the warning spreads them."""

from dev.stage import workers
from dev.stage.cases.story import main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import api, plugin, replacing
from dev.stage.clients.writer import Writer
from dev.stage.more_nodes import nodes
from dev.stage.waiting import until


class CrowdedNode(WorkersStory):
    def test_the_command_of_the_warning(self):
        plugin.build()
        with workers.only(nodes()[:2]):
            vault = self.cluster().create(storage={"size": "1Gi", "storageClassName": "host"}, service={"type": "ClusterIP"})
            self.check_whole(vault)

        def places():
            return [workers.node_of(pod).name for pod in vault.pods()]

        def warnings():
            return [one for one in api.at(vault.status(), "warnings", "active", default=[]) if one["reason"].startswith("Majority")]

        (warning,) = until("the warning", warnings, every=1, last=vault.status)
        self.say(warning["message"])
        self.assertEqual(warning["reason"], "MajorityOnOneNode")
        self.assertIn(max(places(), key=places().count), warning["message"])
        self.assertIn("MajorityOnOneNode", plugin.run("status", vault.name, "-n", self.namespace).stdout)
        with Writer(vault) as writer:
            plugin.as_typed(warning["message"][warning["message"].rindex("kubectl ") :])
            replacing.wait_replaced(vault)
            self.check_whole(vault)
        self.assertEqual(writer.lost(), [])
        self.assertEqual(len(set(places())), 3, places())
        until("the warning to end", lambda: not warnings(), every=1, last=warnings)


if __name__ == "__main__":
    main()
