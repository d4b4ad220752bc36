"""docs/runbooks/node-gone.md leads to a whole cluster: its commands are read from the page and run as they are printed.

One node dies for good. It has a server of a cluster with volumes of a zone, and one of a cluster with volumes of a host.
"""

import re

from dev import ROOT
from dev.stage import workers
from dev.stage.cases.story import main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import plugin, spread
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


def commands_by_heading():
    sections = re.split(r"(?m)^#+ ", (ROOT / "docs/runbooks/node-gone.md").read_text())
    found = {section.partition("\n")[0]: re.findall(r"(?m)^    (kubectl .*)", section) for section in sections}
    return {heading: commands for heading, commands in found.items() if commands}


class NodeGone(WorkersStory):
    def follow(self, words, cluster):
        """Runs the commands below the heading with these words, and gives their output."""
        ((heading, commands),) = (item for item in commands_by_heading().items() if words in item[0])
        self.followed.add(heading)
        names = {"NAME": cluster.name, "NAMESPACE": self.namespace, "NODE": self.worker.name, "SERVER": self.servers[cluster]}
        self.say(f"{cluster.name}: {heading}")
        return [plugin.as_typed(re.sub(r"\b[A-Z]+\b", lambda word: names[word[0]], line)) for line in commands]

    def volumes(self, cluster):
        return {name: claim["spec"]["volumeName"] for name, claim in cluster.claims().items()}

    def test_volumes_of_a_zone_and_of_a_host(self):
        plugin.build()
        zonal, host = (self.cluster(kind).create(storage={"size": "1Gi", "storageClassName": kind}, **spread.SPEC) for kind in ("zonal", "host"))
        for cluster in self.clusters:
            self.check_whole(cluster)
        self.worker, self.followed = workers.of_leader(host), set()
        self.servers = {cluster: spread.server_on(cluster, self.worker) for cluster in self.clusters}
        before = {cluster: self.volumes(cluster) for cluster in self.clusters}
        with Writer(zonal) as first, Writer(host) as second:
            self.wait_writes(second)
            self.worker.kill()
            for cluster in self.clusters:
                cluster.wait_condition("Degraded", "NodeNotResponding", "True", 120)
                self.assertIn(self.worker.name, self.follow("Bring the node back", cluster)[0])
            self.follow("delete the Node", zonal)
            until("its pods to go", lambda: self.worker not in map(workers.node_of, zonal.pods() + host.pods()), every=1)
            self.assertIn(workers.ZONE, self.follow("a place", zonal)[0])
            self.assertIn(self.worker.name, self.follow("a place", host)[0])
            new = workers.replace(self.worker)
            self.follow("bound to a host", host)
            for cluster in self.clusters:
                self.follow("Check the cluster", cluster)
                self.check_whole(cluster, 60)
                self.assertEqual(spread.server_on(cluster, new), self.servers[cluster])
        self.assertEqual(first.lost() + second.lost(), [])
        self.assertEqual(self.volumes(zonal), before[zonal])
        self.assertEqual([name for name, old in before[host].items() if self.volumes(host)[name] != old], [f"data-{self.servers[host]}"])
        self.assertEqual(self.followed, set(commands_by_heading()), "the page has commands that were not played")


if __name__ == "__main__":
    main()
