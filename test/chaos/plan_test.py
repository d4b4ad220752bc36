"""The faults of the chaos story follow from the seed, overlap only as they may, and leave the machine's own disk alone."""

import itertools
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from dev.stage.chaos import machines, plan


def turns(seed, count=500):
    return list(itertools.islice(plan.turns(seed), count))


class Plan(unittest.TestCase):
    def test_the_seed_decides(self):
        self.assertEqual(turns(1), turns(1))
        self.assertNotEqual(turns(1), turns(2))

    def test_every_fault_has_its_turn(self):
        played = [next((one for one in turn if one.fault in plan.OF_KUBERNETES), turn[0]).fault for turn in turns(1, len(plan.ALL))]
        self.assertCountEqual(played, [name for name in dir(machines.MachineFaults) if not name.startswith("_")])

    def test_only_one_fault_of_a_turn_takes_servers_away(self):
        pairs = [turn for turn in turns(1) if len(turn) > 1]
        self.assertEqual({first.fault for first, _second in pairs}, {*plan.OF_NODES, *plan.OF_SERVERS})
        self.assertEqual({second.fault for _first, second in pairs}, {*plan.OF_OPERATOR, *plan.OF_CREDENTIALS, *plan.OF_KUBERNETES})

    def test_a_fault_of_kubernetes_never_comes_alone(self):
        self.assertEqual([turn for turn in turns(1) if turn[0].fault in plan.OF_KUBERNETES], [])

    def test_it_comes_before_and_after_every_loss_that_can_do_without_the_api_server(self):
        pairs = [turn for turn in turns(1, 20000) if turn[-1].fault in plan.OF_KUBERNETES]
        every = set(itertools.product(plan.OF_NODES + plan.OF_SERVERS, plan.OF_KUBERNETES)) - set(itertools.product(plan.OF_NODES, ["kubelet_killed"]))
        self.assertEqual({(loss.fault, other.fault) for loss, other in pairs if loss.delay < other.delay}, every)
        too_late = set(itertools.product(plan.NEED_THE_API, plan.TAKE_THE_API))
        self.assertEqual({(loss.fault, other.fault) for loss, other in pairs if loss.delay > other.delay}, every - too_late)

    def test_a_person_can_ask_for_it_alone(self):
        self.assertEqual([strike.fault for strike in next(plan.turns(1, ["dns_silent"]))], ["dns_silent"])

    def test_a_plain_directory_is_neither_filled_nor_frozen(self):
        with tempfile.TemporaryDirectory() as directory, mock.patch.object(machines, "CLUSTER_DIR", Path(directory)):
            with self.assertRaisesRegex(LookupError, "no file system of its own"), machines.own_disk(Path(directory)):
                pass


if __name__ == "__main__":
    unittest.main()
