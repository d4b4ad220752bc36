"""A primary and its standby where network policies, the chart's rights and real DNS apply. They are two
namespaces here; test/live/standby_test.py has two Kubernetes clusters and a link between them."""

from dev.stage import installation
from dev.stage.cases.story import Story, main
from dev.stage.clients import api, two_sites
from dev.stage.clients.writer import Writer


class Standby(Story):
    def test_it_follows_and_takes_over(self):
        other = f"{self.namespace}-west"
        installation.ensure_namespace(other)
        installation.deny_all(other)
        self.addCleanup(api.delete, "Namespace", None, other, missing_ok=True)
        east = self.cluster("east").create().wait_running()
        east.wait_voters(3)
        west = two_sites.add_standby(east, self.cluster("west", other))
        sites = two_sites.EitherSite(east, west)
        with Writer(sites) as writer:
            two_sites.ask(west, "switch-over")
            two_sites.wait_role(west, "Leading")
            two_sites.wait_role(east, "Following")
        sites.serving = west
        self.assertEqual(writer.lost(), [])
        self.assertEqual(sorted(name for name, votes in west.peers().items() if votes), ["west-0", "west-1", "west-2"])
        east.wait_condition("Ready", "AsSpecified", "True")


if __name__ == "__main__":
    main()
