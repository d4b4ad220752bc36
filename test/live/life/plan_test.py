"""The campaign of dev/life without servers: its operations, its plans, and what it makes of failures."""

import contextlib
import io
import itertools
import pathlib
import tempfile
import unittest

from dev.life import campaign, pairs, planner, results
from dev.life.ledger import Ledger
from dev.life.operations import OPERATIONS, registry_rows, rows_without_operation
from dev.life.pairs import Pair
from dev.life.state import State, Step, Walk
from dev.stage.clients.openbao import Endpoint

POSSIBLE, IMPOSSIBLE = pairs.survey()


def walk(text, **start):
    return Walk(State(**start), tuple(map(Step.parse, text.split(","))))


def pair(text):
    first, second = text.split(",")
    return Pair(first, Step.parse(second))


class Registry(unittest.TestCase):
    def test_each_row_has_an_operation(self):
        self.assertEqual(rows_without_operation(registry_rows()), [], "add an Operation to dev/life/operations")

    def test_a_new_row_is_noticed(self):
        self.assertEqual(rows_without_operation([*registry_rows(), "re-key"]), ["re-key"])


class Plans(unittest.TestCase):
    def test_each_pair_is_possible_or_has_a_reason(self):
        names = set(OPERATIONS) - {"create"}
        wanted = {Pair(a, Step(b, source)) for a, b in itertools.product(names, names) for source in OPERATIONS[b].sources}
        self.assertEqual(set(POSSIBLE) | set(IMPOSSIBLE), wanted)
        for one in IMPOSSIBLE:
            self.assertTrue(OPERATIONS[one.first].begins or OPERATIONS[one.second.name].begins, f"{one} should be played")

    def test_the_walks_have_each_pair(self):
        left, steps = set(POSSIBLE), 0
        while left:
            planned = planner.next_walk(left, width=4)  # a narrow search only wastes steps
            self.assertIsNotNone(planned, f"no walk has {sorted(map(str, left))}")
            proven = planner.proven_by(planned) & left
            self.assertTrue(proven)
            # Read from the steps themselves, so that the planner's own count proves nothing.
            text = "," + ",".join(map(str, planned.steps)) + ","
            for one in proven:
                rest = ",".join(map(str, (*POSSIBLE[one], one.second)))
                self.assertRegex(text, f",{one.first}(:[a-z-]+)?,{rest},")
            left, steps = left - proven, steps + len(planned.steps)
        self.assertLess(steps, 2 * len(POSSIBLE), "a new cluster for each pair would take three steps and more")

    def test_a_standby_is_there_before_the_first_of_the_two(self):
        names = [step.name for step in planner.next_walk({pair("restore,switch-over")}).steps]
        self.assertEqual(names[-2:], ["restore", "switch-over"])
        self.assertIn("standby-add", names[:-2])

    def test_a_step_comes_between_only_where_the_first_leaves_no_choice(self):
        self.assertEqual(POSSIBLE[pair("key-rotation,switch-over")], (Step("standby-add"),))
        self.assertEqual(POSSIBLE[pair("seal-change,key-rotation")], ())

    def test_one_server_proves_no_upgrade(self):
        self.assertNotIn(pair("shrink,rolling-upgrade"), planner.proven_by(walk("create,shrink,rolling-upgrade")))
        self.assertIn(pair("shrink,rolling-upgrade"), planner.proven_by(walk("create,grow,shrink,rolling-upgrade")))

    def test_walks_that_cannot_be_played_are_refused(self):
        for text in ("create,switch-over", "grow", "create,restore", "create,restore:before", "create,nothing"):
            with self.subTest(text), self.assertRaises(ValueError):
                pairs.places(walk(text))
        with self.assertRaises(ValueError):
            pairs.places(walk("create,blue-green", version="2.7.2"))

    def test_a_seed_repeats_its_walk(self):
        walks = [planner.seeded_walk(str(seed), 1800) for seed in (1, 1, 2)]
        self.assertEqual(walks[0], walks[1])
        self.assertNotEqual(walks[0], walks[2])
        self.assertGreater(len(pairs.places(walks[2])), 15)

    def test_the_last_two_steps_get_the_state_that_they_had(self):
        shorter = planner.shorter_walks(walk("create,blue-green,backup,standby-add,setting,switch-over,restore:before"))
        self.assertEqual(shorter[0].command(), "dev/test --life --play create,standby-add,switch-over,restore:before --version 2.6.2")


class Runs(unittest.TestCase):
    """A stand-in plays the walks. It fails at the step that completes `self.fault`."""

    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.wanted = {one for one in POSSIBLE if {one.first, one.second.name} <= {"backup", "setting", "reapply"}}
        self.fault, self.dies, self.played = "setting,reapply", False, []

    def start(self, run, tell):
        self.played.append(run.walk)
        for count in range(1, len(run.walk.steps) + 1):
            fails = ",".join(map(str, run.walk.steps[:count])).endswith(self.fault)
            if not (fails and self.dies):
                tell({"failure": "a write is lost" * fails, "seconds": 1, "cpu": 1, "followed": []})
            if fails:
                break
        tell(None)

    def play(self, walks=()):
        kept, walks = results.Results(self.directory), {one.command(): one for one in walks}
        run = campaign.Campaign(kept, self.wanted, walks, True, self.start)
        run.play(2)
        return run, kept.closing_line([str(one) for one in self.wanted], 0, 1, walks)

    def test_a_failure_costs_no_other_pair_and_the_next_run_plays_only_that(self):
        self.assertIn("10 pairs: 8 passed, 1 failed, 1 impossible", self.play()[1])
        self.fault, self.played = "nothing", []
        self.assertIn("10 pairs: 9 passed (1 after a failure), 0 failed, 1 impossible", self.play()[1])
        self.assertEqual([one.steps for one in self.played], [walk("create,setting,reapply").steps])

    def test_a_walk_that_dies_has_failed(self):
        self.dies = True
        self.assertIn("8 passed, 1 failed", self.play()[1])

    def test_without_a_cluster_nothing_counts_as_played(self):
        self.fault = "create"
        self.assertIn("0 passed, 0 failed, 9 not played", self.play()[1])

    def test_a_failed_walk_is_shortened_as_far_as_it_still_fails(self):
        self.wanted, self.fault = set(), "backup,setting,reapply"
        run, line = self.play([walk("create,grow,shrink,backup,setting,reapply,backup")])
        self.assertEqual([one.walk for one in run.failures], [walk("create,backup,setting,reapply")])
        self.assertIn("1 walk: 0 passed, 1 failed", line)


class Server(Endpoint):
    def __init__(self):
        self.keys, self.answer = set(), 204

    def call(self, method, path, *_more):
        if method == "GET":
            return 200, {"data": {"keys": sorted(self.keys)}}
        self.keys.add(path.rpartition("/")[2])
        return self.answer, None


class Writes(unittest.TestCase):
    def setUp(self):
        self.server = Server()
        self.ledger = Ledger(lambda: self.server, "token")
        self.first, self.second = self.ledger.write(), self.ledger.write()

    def mistakes(self):
        return self.ledger.mistakes(self.server, self.ledger.kept)

    def test_a_lost_write_is_found_unless_its_loss_was_approved(self):
        self.server.keys.remove(self.second)
        self.assertIn("lacks 1 of 2", self.mistakes())
        self.ledger.approve_loss(frozenset([self.first]), self.second)
        self.assertEqual(self.mistakes(), "")

    def test_a_restore_that_did_nothing_is_found(self):
        self.ledger.approve_loss(frozenset([self.first]), self.second)
        self.assertIn("was given up", self.mistakes())

    def test_a_write_without_an_answer_may_be_there_or_not(self):
        self.server.answer = 0
        self.assertIsNone(self.ledger.write())
        self.assertEqual(self.mistakes(), "")
        self.server.keys = {self.first, self.second}
        self.assertEqual(self.mistakes(), "")


if __name__ == "__main__":
    unittest.main()
