"""Which jobs run side by side, and which wait."""

import unittest

from dev.testing import scheduler
from dev.testing.jobs import Status
from test.runner.simulated import Simulated, job

POOLS = {"cpu": 2, "node": 3}


def starts(jobs, **seconds):
    executor = Simulated(seconds)
    list(scheduler.run(jobs, POOLS, executor))
    return executor.started


class Scheduler(unittest.TestCase):
    def test_a_full_pool_delays_only_its_own_jobs(self):
        jobs = [job("a"), job("b"), job("c"), job("story", node=1)]
        self.assertEqual(starts(jobs, a=5, b=3), {"a": 0, "b": 0, "c": 3, "story": 0})

    def test_a_job_holds_no_slot_while_it_waits_for_its_needs(self):
        jobs = [job("build"), job("test", "build", "other"), job("other")]
        self.assertEqual(starts(jobs, build=7), {"build": 0, "other": 0, "test": 7})

    def test_a_job_that_needs_the_node_alone_is_neither_joined_nor_starved(self):
        jobs = [job("a", node=1), job("b", node=1), job("alone", node=3), job("c", node=1)]
        self.assertEqual(starts(jobs, a=4, alone=2), {"a": 0, "b": 0, "alone": 4, "c": 6})

    def test_a_failure_blocks_only_what_depends_on_it(self):
        jobs = [job("build"), job("story", "node"), job("node", "build"), job("other")]
        executor = Simulated(statuses={"build": Status.FAILED})
        outcomes = {one.name: one for one in scheduler.run(jobs, POOLS, executor)}
        self.assertEqual(set(executor.started), {"build", "other"})
        self.assertEqual((outcomes["story"].status, outcomes["story"].why), (Status.BLOCKED, "build failed"))

    def test_a_job_comes_after_another_whatever_becomes_of_that(self):
        later = job("later")
        later.after = ["fails", "blocked", "not in this run"]
        executor = Simulated({"fails": 5}, {"fails": Status.FAILED})
        list(scheduler.run([later, job("fails"), job("blocked", "fails")], POOLS, executor))
        self.assertEqual(executor.started, {"fails": 0, "later": 5})

    def test_a_job_that_can_never_start_is_an_error(self):
        for jobs in ([job("a", cpu=3)], [job("a", "b"), job("b", "a")]):
            with self.assertRaisesRegex(ValueError, "never start: a"):
                starts(jobs)


if __name__ == "__main__":
    unittest.main()
