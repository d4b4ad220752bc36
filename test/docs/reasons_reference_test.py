"""config/reasons is well formed. dev/schema --check sees to it that the reference is current."""

import collections
import re
import statistics
import unittest

from dev.schemagen import reasons, reasons_reference


class Reasons(unittest.TestCase):
    def test_each_reason_has_exactly_one_anchor(self):
        anchors = collections.Counter(re.findall(r'<a id="(\w+)">', reasons_reference.text()))
        self.assertEqual([name for name, _ in reasons_reference.entries() if anchors[name.lower()] != 1], [])

    def test_each_reason_has_a_meaning_and_known_places(self):
        for name, reason in reasons_reference.entries():
            with self.subTest(name):
                self.assertTrue(reason["means"])
                self.assertTrue(reason["under"])
                for place in set(reason["under"]) - set(reasons_reference.PLACES):
                    self.assertRegex(place, r"^[A-Z]\w+=(True|False|Unknown)$")

    def test_each_reason_of_a_problem_is_ranked_once(self):
        table, ranked = dict(reasons_reference.entries()), reasons.rankings(reasons_reference.ROOT)
        times = collections.Counter(name for name, _ in ranked)
        places = {"Degraded=True", "Warnings=True", "SecurityRisk=True", "RecoveryKitReady=False"}
        self.assertEqual([name for name, reason in table.items() if not places.isdisjoint(reason["under"]) and name not in times], [])
        self.assertEqual([name for name, count in times.items() if count > 1 or name not in {*table, "Other"}], [])

    def test_a_reason_explains_only_what_ranks_below_it(self):
        """Then no two problems explain each other, which would drop both."""
        ranked = reasons.rankings(reasons_reference.ROOT)
        place = {name: index for index, (name, _) in enumerate(ranked)}
        self.assertEqual([(name, other) for name, entry in ranked for other in entry["explains"] if place[other] <= place[name]], [])

    def test_degraded_is_short_in_the_stories(self):
        stories = "".join(story.read_text(encoding="utf-8") for story in (reasons_reference.ROOT / "test/scenario/stories").rglob("*.txt"))
        lengths = [len(message) for message in set(re.findall(r"^Degraded=True \w+: (.*)", stories, re.MULTILINE))]
        self.assertGreater(len(lengths), 100)
        self.assertLessEqual(statistics.median(lengths), 140)
        self.assertLessEqual(max(lengths), 600)

    def test_what_the_stories_show_is_listed_in_its_place(self):
        """The compiler checks names, but neither their places nor the reasons that Kubernetes supplies."""
        table, shown = dict(reasons_reference.entries()), set()
        for story in (reasons_reference.ROOT / "test/scenario/stories").rglob("*.txt"):
            shown |= set(re.findall(r"^(\w+=(?:True|False|Unknown)) (\w+):", story.read_text(encoding="utf-8"), re.MULTILINE))
        self.assertGreater(len(shown), 100)

        def is_listed(place, name):
            places = {place, "OpenBaoRestore", "status.backup.restoreTest"}
            repeats = place in ("Ready=False", "Stalled=True")
            return name in table and (repeats or not places.isdisjoint(table[name]["under"]))

        self.assertEqual(sorted(pair for pair in shown if not is_listed(*pair)), [])


if __name__ == "__main__":
    unittest.main()
