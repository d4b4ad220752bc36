"""The chaos story counts the seconds in which a cluster was Ready while its clients failed, and names the fault."""

import unittest

from dev.stage.chaos.availability import Attempt, Span, failing_under_ready, ready

ALWAYS = [Span(0, 100)]


def client(*failing):
    """One attempt in each second; those of the given seconds fail."""
    return [Attempt(second, second + 1, "503" * (second in failing)) for second in range(100)]


def seconds(attempts, when_ready=ALWAYS):
    return [stretch["seconds"] for stretch in failing_under_ready(attempts, when_ready, [])]


class Availability(unittest.TestCase):
    def test_only_the_time_under_ready_counts(self):
        when_ready = ready([(0, True), (14, False), (35, True)], 100)
        self.assertEqual(seconds(client(*range(10, 42)), when_ready), [7, 4])
        self.assertEqual(seconds(client(), when_ready), [])

    def test_one_failing_client_is_enough_and_two_count_once(self):
        self.assertEqual(seconds(client(*range(10, 20)) + client(*range(15, 25)) + client()), [15])

    def test_failing_now_and_then_is_one_stretch(self):
        self.assertEqual(seconds(client(*range(10, 41, 3), 60)), [31, 1])

    def test_it_names_the_faults_and_the_answers(self):
        faults = [Span(0, 1, "long ago"), Span(2, 5, "etcd_frozen"), Span(9, 11, "node_dies"), Span(50, 60, "later")]
        (stretch,) = failing_under_ready(client(10, 11), ALWAYS, faults)
        self.assertEqual((stretch["faults"], stretch["answers"]), (["node_dies", "5 s after etcd_frozen"], {"503": 2}))


if __name__ == "__main__":
    unittest.main()
