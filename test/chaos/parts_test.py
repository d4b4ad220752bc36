"""A long run of chaos continues from its files until it has its minutes and a whole last part that has passed."""

import tempfile
import unittest
from pathlib import Path

from dev.stage.chaos.parts import FAILED, HUNG, INTERRUPTED, PASSED, REJECTED, Run, Start


class Parts(unittest.TestCase):
    def setUp(self):
        self.directory, self.total = Path(self.enterContext(tempfile.TemporaryDirectory())), 180

    def kept(self):
        return Run(self.directory, self.total, 60)

    def play(self, outcome=PASSED, minutes=None, operator="one", **more):
        """As a new process would. The number of the part and the minutes that were due, or None at the end."""
        run = self.kept()
        if not (part := run.next_part(operator)):
            return None
        due = part.minutes_left
        part.starts.append(Start("abc", 7, "today", outcome, due if minutes is None else minutes, **more))
        run.save(part)
        return part.number, due

    def test_three_hours(self):
        self.assertEqual(list(iter(self.play, None)), [(1, 60), (2, 60), (3, 60)])

    def test_the_short_part_is_not_the_last(self):
        self.total = 70
        self.assertEqual(list(iter(self.play, None)), [(1, 10), (2, 60)])

    def test_an_interrupted_part_goes_on(self):
        self.play(INTERRUPTED, 25)
        self.play(INTERRUPTED, 0)
        self.assertEqual(list(iter(self.play, None)), [(1, 35), (2, 60), (3, 60)])

    def test_a_part_has_one_operator(self):
        self.total = 60
        self.play(INTERRUPTED, 50)
        self.assertEqual([self.play(operator="two"), self.play(operator="two")], [(2, 60), None])

    def test_a_failed_part_counts_but_cannot_be_the_last(self):
        self.total = 120
        self.play(FAILED, 20)
        self.assertEqual([self.play(), self.play(FAILED), self.play(), self.play()], [(2, 40), (3, 60), (4, 60), None])

    def test_a_wrong_history_is_never_made_up_for(self):
        self.play(FAILED, counts={HUNG: 1})
        self.assertFalse(self.kept().has_wrong_history())
        self.play(FAILED, counts={REJECTED: 1})
        self.play()
        self.assertTrue(self.kept().has_wrong_history())

    def test_the_report_has_the_totals_and_the_last_part(self):
        def seen(seconds, fault):
            stretch = {"seconds": seconds, "began": "noon", "faults": [fault]}
            return {"a": {"ready_seconds": 100, "failing_under_ready_seconds": seconds, "longest_gap_seconds": 9, "stretches": [stretch]}}

        self.play(FAILED, counts={HUNG: 1, "reads": 5}, clusters=seen(30, "node_dies"))
        self.play(counts={"reads": 2}, clusters=seen(4, "pod_lost"))
        everything, _, last = self.kept().report().partition("The last part: 60.0 minutes")
        for words in ("All parts: 120.0 minutes", "7 reads", f"1 {HUNG}", "200 s, and its clients failed in 34 s", "30 s in a row, from noon: node_dies"):
            self.assertIn(words, everything)
        for words in ("2 reads", f"0 {HUNG}", "4 s in a row, from noon: pod_lost"):
            self.assertIn(words, last)


if __name__ == "__main__":
    unittest.main()
