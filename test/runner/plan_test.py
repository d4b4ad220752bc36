"""The plan that is made of the tree's real tests misses none and repeats none. BUILD_DIRECTORY is build/dev by default."""

import os
import re
import unittest
from collections import Counter
from pathlib import Path

from dev import ROOT
from dev.testing import ctest, plan, scheduler
from dev.testing.jobs import PREPARE, Status
from dev.testing.stories import stories
from test.runner.simulated import Simulated

ENTRIES = ctest.entries(Path(os.environ.get("BUILD_DIRECTORY", ROOT / "build/dev")))
DISTURBS = re.compile(r"installation\.(kill|install|uninstall|away)\b|without_the_operator|node\.cordoned|signing-key")


def request(tiers=plan.TIERS, samples=plan.LARGE, seed=0, **more):
    return plan.Request(tiers, 2, 4, samples, seed, **more)


def planned(**options):
    return {job.name: job for job in scheduler.remaining(plan.make(request(**options), ENTRIES, []).jobs, [])}


class Plan(unittest.TestCase):
    def test_each_entry_runs_or_is_covered_by_one_that_runs(self):
        jobs = planned()
        for entry in (one for one in ENTRIES if not one.is_fixture):
            covering = entry.values("covered_by")
            self.assertEqual(entry.name in jobs, not covering, entry.name)
            self.assertLessEqual(set(covering), set(jobs), entry.name)
        self.assertEqual({job.tier for job in jobs.values()}, {PREPARE, *plan.TIERS} - {"sanitizer"})

    def test_a_covered_test_runs_when_the_other_one_does_not(self):
        self.assertNotIn("live_backup", planned())
        self.assertIn("live_backup", planned(tiers=["live"]))
        self.assertIn("live_backup", planned(pattern="live_backup"))
        self.assertIn("live_backup", planned(lacking="root"))

    def test_a_machine_without_a_node_builds_none_and_says_so(self):
        self.assertFalse({"node", "kubernetes"} & planned(lacking="root").keys())
        self.assertIn("e2e (this machine lacks root)", plan.make(request(lacking="root"), ENTRIES, []).left_out)

    def test_successive_seeds_play_each_sampled_test_once(self):
        for tier in ("fault", "scenario"):
            seeds = range(plan.SMALL.one_in[tier])
            played = Counter(name for seed in seeds for name in planned(samples=plan.SMALL, seed=seed))
            self.assertEqual({played[entry.name] for entry in ENTRIES if {"sampled", tier} <= set(entry.labels)}, {1})
            self.assertEqual(played["crossings_in_restore"], len(seeds))

    def test_successive_seeds_play_every_story_with_real_servers(self):
        for tier in ("live", "e2e"):
            seeds = range(plan.SMALL.one_in[tier])
            days = [planned(tiers=plan.ALL, samples=plan.SMALL, seed=seed) for seed in seeds]
            played = Counter(name for day in days for name, job in day.items() if job.tier == tier)
            self.assertEqual(set(played), {name for name, job in planned(tiers=plan.ALL).items() if job.tier == tier})
            self.assertEqual(set(played.values()), {1, len(seeds)})
            costs = [sum(entry.cost for entry in ENTRIES if entry.name in day and tier in entry.labels) for day in days]
            self.assertLess(max(costs), 1.5 * min(costs), "one day has most of the long stories")

    def test_only_a_release_builds_the_files_of_a_release(self):
        for_release = {"shipped_files", "e2e_release_files", "release_made_twice"}
        self.assertFalse(for_release & planned(tiers=plan.ALL).keys())
        self.assertIn("e2e_release_files (only for a release)", plan.make(request(plan.ALL), ENTRIES, []).left_out)
        self.assertIn("e2e_release_files", planned(tiers=plan.ALL, pattern="release_files"))
        self.assertLessEqual(for_release, planned().keys())

    def test_the_newest_kubernetes_is_gone_before_the_common_node_starts(self):
        executor = Simulated({"e2e_newest_kubernetes": 100}, {"e2e_newest_kubernetes": Status.FAILED})
        list(scheduler.run(list(planned(tiers=["e2e"], samples=plan.SMALL).values()), request().pools(), executor))
        self.assertEqual(executor.started["node"], executor.started["e2e_newest_kubernetes"] + 100)

    def test_a_sanitized_test_has_its_own_name_and_build(self):
        jobs = plan.make(request(pattern="^base_test$"), ENTRIES, ENTRIES).jobs
        needs = {job.name: job.needs for job in jobs if job.tier != PREPARE}
        self.assertEqual(needs, {"base_test": ["test_programs"], "sanitized_base_test": ["sanitized_programs"]})

    def test_servers_have_priority_over_builds_and_searches(self):
        jobs = planned()
        names = ["node", "e2e_backup", "live_keys", "test_programs", "scenario_test"]
        self.assertEqual([name for name in names if jobs[name].low_priority], names[3:])

    def test_every_story_runs_and_those_that_disturb_have_the_node_alone(self):
        executor = Simulated()
        list(scheduler.run(list(planned(tiers=["e2e", "contract", "release"]).values()), request().pools(), executor))
        began = {name: executor.started[f"e2e_{name}"] for name in stories().keys() - {"every_operation"}}  # see newest_kubernetes
        together = Counter(began.values())
        self.assertEqual(max(together.values()), request().servers)
        disturbing = [name for name, file in stories().items() if DISTURBS.search(file.read_text())]
        self.assertIn("operator_loss", disturbing)
        self.assertEqual([name for name in disturbing if together[began[name]] > 1], [])


if __name__ == "__main__":
    unittest.main()
