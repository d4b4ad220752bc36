"""Backups under which the operator is killed: as soon as one is asked for, and while its Job runs."""

from dev.stage import installation
from dev.stage.cases.backup_story import BackupStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up
from dev.stage.clients.cluster import CLUSTER_LABEL
from dev.stage.waiting import until


class BackupOperatorKilled(BackupStory):
    def job_pods(self):
        selector = f"{CLUSTER_LABEL}={self.vault.name},openbao.org/component=backup"
        found = api.items("Pod", self.namespace, selector)
        return [pod for pod in found if api.at(pod, "status", "phase") == "Running"]

    def killed(self):
        installation.kill()
        installation.wait_ready()

    def check_one(self, count):
        """One object and one manifest for each backup, no more, and the cluster is free."""
        found = backing_up.wait_good(self.vault, count)
        self.assertEqual(found["successfulBackups"], count)
        self.assertEqual(len(self.store.keys()), 2 * count)
        self.assertEqual(found.get("consecutiveFailures", 0), 0)
        self.check_snapshot(found)

    def test_each_ends_once(self):
        self.create()
        backing_up.ask(self.vault, "before anything is done")
        self.killed()
        self.check_one(1)

        backing_up.ask(self.vault, "when it is written down")
        until("the backup to begin", lambda: backing_up.status(self.vault).get("active"), 60, 0.01)
        self.killed()
        self.check_one(2)

        with self.store.held():
            backing_up.ask(self.vault, "while its Job runs")
            until("the Job to run", self.job_pods, 60, 0.05)
            self.killed()
        self.check_one(3)

        with self.store.held():
            backing_up.ask(self.vault, "while its Job ends")
            until("the Job to run", self.job_pods, 60, 0.05)
            installation.kill()
        # It ends while nobody looks.
        installation.wait_ready()
        self.check_one(4)


if __name__ == "__main__":
    main()
