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
        played = [turn[0].fault for turn in turns(1, len(plan.ALL))]
        self.assertCountEqual(played, [name for name in dir(machines.MachineFaults) if not name.startswith("_")])

    def test_only_the_operator_and_credentials_fail_beside_a_server_or_node(self):
        pairs = [turn for turn in turns(1) if len(turn) > 1]
        self.assertEqual({first.fault for first, _second in pairs}, {*plan.OF_NODES, *plan.OF_SERVERS})
        self.assertEqual({second.fault for _first, second in pairs}, {*plan.OF_OPERATOR, *plan.OF_CREDENTIALS})

    def test_a_plain_directory_is_neither_filled_nor_frozen(self):
        with tempfile.TemporaryDirectory() as directory, mock.patch.object(machines, "CLUSTER_DIR", Path(directory)):
            with self.assertRaisesRegex(LookupError, "no file system of its own"), machines.own_disk(Path(directory)):
                pass


if __name__ == "__main__":
    unittest.main()
