"""Three workers are drained in turn, with the default spread and volumes that can move: no worker gets two of the three servers."""

from dev.stage import workers
from dev.stage.cases.story import main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.more_nodes import nodes
from dev.stage.waiting import until


class DrainedNodes(WorkersStory):
    def test_each_in_turn(self):
        vault = self.cluster().create(storage={"size": "1Gi", "storageClassName": "local"}, service={"type": "ClusterIP"})
        self.check_whole(vault)

        def places():
            return sorted(filter(None, (api.at(pod, "spec", "nodeName") for pod in vault.pods())))

        everywhere = sorted(worker.name for worker in nodes())
        self.assertEqual(places(), everywhere)
        with Writer(vault) as writer:
            for worker in nodes():
                self.assertEqual(self.drain(worker).wait(), 0)
                until(
                    "status to say why the server waits",
                    lambda: "holding a majority" in vault.condition("Degraded").get("message", ""),
                    180,
                    1,
                    places,
                )
                self.assertEqual(places(), [name for name in everywhere if name != worker.name])
                self.wait_writes(writer)
                workers.bring_back(worker)
                self.check_whole(vault)
                self.assertEqual(places(), everywhere)
        self.assertEqual(writer.lost(), [])


if __name__ == "__main__":
    main()
