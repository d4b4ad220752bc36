"""The operator comes to clusters that another one made, while a client writes: no server restarts.
Then a person asks for an upgrade, which brings our pods."""

import contextlib
import time

from dev.sandbox import world
from dev.stage.clients import plugin
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main
from test.live.other_operator import make

CALM_SECONDS = 30  # longer than a restart of all servers would need to begin
LONGEST_GAP_SECONDS = 1.0  # of a busy machine; bench/ has what is promised


class TakenOver(LiveStory):
    @contextlib.contextmanager
    def taken_over(self, name, version, target=False):
        """The cluster and its writer, once this operator looks after it; nothing may be lost."""
        with contextlib.ExitStack() as writing:
            with world.without_operator():
                cluster = make(name, self.vault.namespace, version, target)
                cluster.wait_voters(3)
                before = cluster.identities()
                writer = writing.enter_context(Writer(cluster))
                time.sleep(CALM_SECONDS / 3)
                began = time.monotonic()
                usual = writer.gap_since(0)[0]  # of this machine, with no operator at all
            cluster.wait_condition("Ready", "AsSpecified", "True", 120)
            time.sleep(CALM_SECONDS)
            gap, failed = writer.gap_since(began)
            print(f"{name} taken over: longest gap {gap:.3f} s, before {usual:.3f} s", flush=True)
            self.assertEqual(cluster.identities(), before)
            self.assertEqual(failed, 0)
            self.assertLess(gap, LONGEST_GAP_SECONDS)
            yield cluster, writer
        self.assertEqual(writer.lost(), [])

    def upgrade(self, cluster, writer, version, **more):
        asked = time.monotonic()
        cluster.change(version=version, **more)
        self.wait_upgraded(cluster, version)
        gap = writer.gap_since(asked)[0]
        print(f"{cluster} upgraded to {version}: longest gap {gap:.3f} s", flush=True)

    def wait_upgraded(self, cluster, version):
        upgraded = lambda: cluster.status().get("currentVersion") == version
        until(f"{cluster} to be upgraded", upgraded, 400, last=cluster.describe)
        cluster.wait_without("Upgrading", 120)
        commands = {pod["spec"]["containers"][0]["command"][0] for pod in cluster.pods()}
        self.assertEqual(commands, {"/utils/baokeeper"})

    def test_nobody_restarts_until_a_person_asks(self):
        with self.taken_over("dev", VERSION) as (cluster, writer):
            self.upgrade(cluster, writer, NEWER_VERSION, image=f"openbao/openbao:{NEWER_VERSION}")

    def test_an_upgrade_makes_do_with_the_rights_that_the_first_releases_gave(self):
        with self.taken_over("selfinit", OLDER_VERSION) as (cluster, writer):
            self.upgrade(cluster, writer, VERSION)

    def test_a_target_login_works_and_the_missing_rights_come_with_one_command(self):
        with self.taken_over("selfinit", VERSION, target=True) as (cluster, writer):
            cluster.wait_condition("Degraded", "LoginKeysNotFollowed", "True")
            cluster.change(version=NEWER_VERSION)
            refused = cluster.wait_condition("Upgrading", "PreflightFailed", "False", 240)
            self.assertIn('lacks path "sys/namespaces"', refused["message"])

            self.assertEqual(cluster.ways_out("LoginKeysNotFollowed"), ["CreateLogin"])
            done = plugin.run("create-login", cluster.name, "-n", cluster.namespace, BAO_TOKEN=cluster.token())
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            cluster.change(upgrade={"requests": {"retry": "1"}})
            self.wait_upgraded(cluster, NEWER_VERSION)
            cluster.wait_condition("Degraded", "AsSpecified", "False", 120)
            print(f"{cluster}: longest gap {writer.gap_since(0)[0]:.3f} s", flush=True)


if __name__ == "__main__":
    main(OLDER_VERSION, VERSION, NEWER_VERSION)
