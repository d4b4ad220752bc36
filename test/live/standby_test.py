"""A standby in a second Kubernetes, with its own API server and operator, over a link of 80 ms that is cut."""

import contextlib
import sys

from dev.sandbox import link, second_site
from dev.stage import installation
from dev.stage.clients import backing_up, plugin, recovering, two_sites
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.clients.writer import Writer
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main


class TwoSites(LiveStory):
    """One story, because each part begins where the last has ended."""

    def run_here(self, *words):
        done = plugin.run(*words, "-n", self.vault.namespace)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def run_there(self, *words):
        with self.site.entered():
            self.run_here(*words, "--kubeconfig", str(self.site.logs / "kubeconfig"))

    def voters(self, primary):
        return sorted(name for name, votes in primary.peers().items() if votes)

    def wait_readable(self, cluster, key, value):
        def everywhere():
            return {cluster.read(server, key) for server in cluster.servers().values()} == {value}

        until(f"every server of {cluster} to read {key} as {value}", everywhere, last=cluster.describe)

    def versions(self, cluster):
        return {(server.health()[1] or {}).get("version") for server in cluster.servers().values()}

    def follow_through_a_cut(self):
        self.site.link.cut = True
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "meanwhile", "yes"))
        two_sites.wait_role(self.west, "PrimaryUnreachable")
        two_sites.wait_role(self.vault, "StandbyMissing")
        self.west.wait_condition("Ready", "PrimaryUnreachable", "False")
        self.assertEqual(len(self.vault.peers()), 6)
        self.assertIsNone(self.west.leader())
        self.site.link.cut = False
        self.wait_readable(self.west, "meanwhile", "yes")
        two_sites.wait_role(self.west, "Following")

    def switch_there_and_back(self):
        sites = two_sites.EitherSite(self.vault, self.west)
        with Writer(sites) as writer:
            self.run_there("switch-over", "west")
            self.assertEqual(self.voters(self.west), ["west-0", "west-1", "west-2"])
            two_sites.wait_role(self.vault, "Following")
            backing_up.wait_good(self.west, 1)  # with the login of its own Kubernetes
            count = writer.newest()
            until("writes at the new primary", lambda: writer.newest() > count + 20)
            self.run_here("switch-over", "vault")
            self.assertEqual(self.voters(self.vault), ["vault-0", "vault-1", "vault-2"])
            two_sites.wait_role(self.west, "Following")
        self.assertEqual(writer.lost(), [])

    def upgrade_standby_first(self):
        self.vault.change(version=NEWER_VERSION)
        said = lambda: str(self.vault.status().get("upgrade"))
        until("the primary to wait", lambda: "standby" in said(), last=said)
        self.assertEqual(self.versions(self.vault), {VERSION})
        self.west.change(version=NEWER_VERSION)
        for cluster in (self.west, self.vault):
            until(f"{cluster} to be upgraded", lambda c=cluster: self.versions(c) == {NEWER_VERSION}, 300, 0.5, cluster.describe)
        self.vault.wait_running()
        two_sites.wait_role(self.west, "Following")

    def promote_and_rejoin(self):
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "before", "yes"))
        self.wait_readable(self.west, "before", "yes")
        self.site.link.cut = True
        self.assertTrue(self.vault.write(self.vault.leader_endpoint(), "given-up", "yes"))
        two_sites.wait_role(self.west, "PrimaryUnreachable")
        self.run_there("recover", "west", "--nonce", recovering.survey(self.west)["nonce"])
        self.assertTrue(self.west.write(self.west.leader_endpoint(), "after", "yes"))

        leader = self.west.leader()
        self.site.link.cut = False
        two_sites.wait_role(self.vault, "SitesDiverged")
        stays("the old primary leaves the new one alone", lambda: self.west.leader() == leader, 15)
        self.run_here("rejoin", "vault", "--yes")
        for key, value in (("before", "yes"), ("after", "yes"), ("given-up", None)):
            self.wait_readable(self.vault, key, value)
        self.assertIn("data-vault-0", self.vault.claims())
        self.run_here("switch-over", "vault")
        self.assertEqual(self.voters(self.vault), ["vault-r1-0", "vault-r1-1", "vault-r1-2"])

    def test_a_whole_life(self):
        self.vault.create().wait_running()
        self.vault.wait_voters(3)
        self.vault.enable_store()
        with second_site.running() as self.site, contextlib.ExitStack() as beside:
            with self.site.entered():
                installation.ensure_namespace(self.vault.namespace)
                store = beside.enter_context(backing_up.ObjectStore())
                store.credentials(self.vault.namespace)
            backup = {"schedule": backing_up.NIGHTLY, "target": store.target()}
            self.west = two_sites.add_standby(self.vault, Cluster(self.vault.namespace, "west"), self.site, backup=backup)
            self.assertEqual(self.voters(self.vault), ["vault-0", "vault-1", "vault-2"])
            for part in (self.follow_through_a_cut, self.switch_there_and_back, self.upgrade_standby_first,
                         self.promote_and_rejoin):
                print(f"  {part.__name__}", flush=True)
                part()


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main(VERSION, NEWER_VERSION, store=True, lacks=link.lacks)
