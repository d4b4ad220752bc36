"""The chaos story counts the seconds in which a cluster was Ready while its clients failed, and names the fault."""

import math
import unittest

from dev.stage.chaos import promises
from dev.stage.chaos.availability import Attempt, Span, failing_under_ready, ready
from dev.stage.chaos.promises import Struck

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


def struck(fault, began, ended, cluster="a"):
    return Struck(began, ended, fault, fault, cluster)


def counted(failing, *faults):
    """For the clients of cluster a: at its Services, and at its servers."""
    ways = (promises.excused_at_services, promises.excused_at_servers)
    return [[one["seconds"] for one in failing_under_ready(client(*failing), ALWAYS, faults, excused(faults, "a"))] for excused in ways]


class WithoutKubernetes(unittest.TestCase):
    AWAY = struck("api_server_silent", 20, 60)

    def test_a_service_may_lead_to_a_dead_node_but_a_server_has_to_take_writes(self):
        self.assertEqual(counted(range(23, 60), self.AWAY, struck("node_dies", 23, 43, "b")), [[], [37]])

    def test_the_seconds_before_and_after_add_up(self):
        self.assertEqual(counted(range(17, 78), self.AWAY, struck("server_killed", 17, 17.1)), [[21], [61]])

    def test_without_a_loss_in_that_cluster_nothing_is_excused(self):
        others = [struck("server_killed", 22, 23, "b"), struck("server_killed", 5, 10), struck("", 22, 23), struck("operator_killed", 22, 23)]
        self.assertEqual(counted(range(20, 60), self.AWAY, *others), [[40], [40]])

    def test_nothing_is_excused_while_status_can_change(self):
        for fault in ("servers_cut_from_api", "dns_silent", "kubelet_killed"):
            self.assertEqual(counted(range(20, 60), struck(fault, 20, 60), struck("disk_stalls", 20, 60)), [[40], [40]])

    def test_a_leader_with_a_stalled_disk_may_stay_until_the_stall_ends(self):
        self.assertEqual(counted(range(22, 60), self.AWAY, struck("disk_stalls", 22, 52)), [[], [8]])

    def test_a_checkpoint_judges_faults_that_have_not_ended(self):
        self.assertEqual(counted(range(22, 100), struck("etcd_frozen", 20, math.inf), struck("node_dies", 22, math.inf)), [[], [78]])


if __name__ == "__main__":
    unittest.main()
