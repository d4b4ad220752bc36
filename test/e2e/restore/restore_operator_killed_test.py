"""A restore under which the operator is killed, while a client writes."""

import time

from dev.stage import installation
from dev.stage.cases.restore_story import RestoreStory
from dev.stage.cases.story import main
from dev.stage.clients import restoring
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class RestoreOperatorKilled(RestoreStory):
    def test_operator_killed_while_the_job_runs(self):
        """And a client writes all the time."""
        vault = self.create()
        vault.wait_running()
        vault.enable_store()  # with a login that is older than the snapshot, so that it lives on
        key = self.wait_backed_up(vault)
        self.spoil(vault)
        with Writer(vault) as writer:
            with self.store.held():
                restoring.create(vault, "undo", self.store, key)
                pod = restoring.wait_job_runs(vault)
                installation.kill()
            began = time.monotonic()
            installation.wait_ready()
            found = restoring.wait_over(vault, "undo")
            until("writes to go on", lambda: writer.resumed_after(began), 60)
            gap, failed = writer.gap_since(began)
        self.record(write_gap_seconds=gap, failed_writes=failed)
        self.check_restored(vault)
        self.assertEqual(found["submissionClaim"]["podUID"], pod["metadata"]["uid"])
        self.assertEqual(len(restoring.jobs(vault)), 1)

if __name__ == "__main__":
    main()
