"""The check of the chaos story finds each kind of mistake, and nothing in a right history."""

import unittest

from dev.stage.clients.history import Write, mistakes


class History(unittest.TestCase):
    def test_a_write_without_an_answer_may_be_there_or_not(self):
        writes = [Write(0, 1, True, "a"), Write(1, 2, False, "b"), Write(2, 3, False, "c")]
        self.assertEqual(mistakes(writes, {"a", "b"}, 0), [])

    def test_lost_and_invented_keys(self):
        self.assertEqual(
            mistakes([Write(0, 1, True, "a")], {"b"}, 0),
            ["a was acknowledged and is lost", "b is there, and nobody wrote it"],
        )

    def test_two_leaders(self):
        writes = [Write(0, 2, True, version=1), Write(1, 3, True, version=1)]
        self.assertEqual(mistakes(writes, set(), 1), ["two clients were told that they wrote version 1"])

    def test_a_counter_that_goes_back(self):
        writes = [Write(0, 1, True, version=5), Write(2, 3, True, version=4)]
        self.assertEqual(
            mistakes(writes, set(), 4),
            ["the counter went back after version 5", "the counter is 4, and version 5 was acknowledged"],
        )

    def test_a_restore_takes_back_only_what_came_after_its_backup(self):
        writes = [Write(0, 1, True, "before"), Write(3, 4, True, "between"), Write(6, 7, True, "after")]
        self.assertEqual(mistakes(writes, {"before", "after"}, 0, [(2, 5)]), [])
        self.assertEqual(len(mistakes(writes, set(), 0, [(2, 5)])), 2)


if __name__ == "__main__":
    unittest.main()
