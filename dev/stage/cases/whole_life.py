"""The base of stories that ask whether Baokeeper works in some kind of place: one cluster lives through
everything that starts a pod there."""

from dev.stage.cases.restore_story import OLD, RestoreStory
from dev.stage.clients import api, backing_up, blue_green, drilling, restoring, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.clients.watching import Watch
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class WholeLifeStory(RestoreStory):
    def setUp(self):
        super().setUp()
        self.pods_seen = {}  # every pod of the namespace, also those that are gone, by UID

        def note(_change, pod, _at):
            self.pods_seen[pod["metadata"]["uid"]] = pod

        self.enterContext(Watch("Pod", self.namespace, note))

    def begin(self, template=None, **spec):
        """Three voters and a read replica. `template` adds to the cluster of its restore tests."""
        test = drilling.spec(self.namespace)
        test["clusterTemplate"] |= {"version": OLDER_VERSION, **(template or {})}
        spec = {
            "version": OLDER_VERSION,
            "service": {"type": "ClusterIP"},
            "readReplicas": {"replicas": 1, "service": {"enabled": True}},
            **backing_up.spec(self.namespace, self.store, restoreTest=test),
            **spec,
        }
        return self.cluster().create(3, **spec)

    def wait_ready(self, vault):
        def ready():
            found, generation = vault.condition("Ready"), vault.object()["metadata"]["generation"]
            return found.get("status") == "True" and found["observedGeneration"] == generation

        until(f"{vault} to be Ready", ready, 300, 0.2, lambda: f"{vault.condition('Ready')} {vault.describe()}")
        vault.wait_following()

    def live(self, vault):
        """A backup and its restore test, a restore, a rolling upgrade and a blue-green one."""
        self.wait_ready(vault)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", OLD))
        backing_up.ask(vault, "now")
        key = backing_up.wait_good(vault, 1)["lastBackupName"]
        tested = drilling.wait_over(vault)["last"]
        self.assertEqual(tested["outcome"], "Passed", tested)

        self.spoil(vault)
        restoring.create(vault, "undo", self.store, key)
        restoring.wait_over(vault, "undo")
        vault.forget_login()
        until("the read replica to be back", lambda: vault.condition("ReadReplicasReady")["status"] == "True")
        self.wait_ready(vault)
        self.assertEqual(vault.read(vault.server("read-0"), "kept"), OLD)

        with Writer(vault, "-public") as writer:
            vault.change(version=VERSION)
            upgrading.wait_at(vault, VERSION)
            self.wait_ready(vault)
            vault.change(upgrade=blue_green.SPEC)
            self.wait_ready(vault)
            vault.change(version=NEWER_VERSION)
            until(
                "every server to run the new version",
                lambda: blue_green.is_over(vault) and list(upgrading.versions(vault).values()) == [NEWER_VERSION] * 4,
                420,
                0.5,
                lambda: blue_green.describe(vault),
            )
            self.wait_ready(vault)
        self.assertEqual(writer.lost(), [])
        ours = [one for one in api.items("Event", self.namespace) if one["regarding"]["name"].startswith(vault.name)]
        refusals = [one["note"] for one in ours if one["reason"] == "FailedCreate"]
        self.assertEqual(refusals, [])
