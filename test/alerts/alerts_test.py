"""The chart's alerts, tried on series that stories.yaml tells and on a recorded upgrade. Takes seconds and no server.

usage: dev/python test/alerts/alerts_test.py [unittest arguments]

Exit code 77: promtool is missing, so not everything was tried.
"""

import pathlib
import re
import sys
import unittest

import yaml

from test.alerts import promtool, recording

ROOT = pathlib.Path(__file__).resolve().parents[2]
STORIES = pathlib.Path(__file__).parent / "stories.yaml"
CLUSTER = {"namespace": "team", "cluster": "vault"}
LEADS = 'leader_election_master_status{name="openbao-controller-leader.openbao.org"}'
NOTHING_FIRES = {"expr": 'ALERTS{alertstate="firing"}', "exp_samples": []}
SKIPPED = 77


def read(path):
    return yaml.safe_load(path.read_text(encoding="utf-8"))


def rules():
    return {rule["alert"]: rule for group in read(promtool.ALERTS)["groups"] for rule in group["rules"]}


def documented():
    """What docs/metrics.md has to copy, as values."""
    text = (ROOT / "docs/metrics.md").read_text(encoding="utf-8")
    blocks = re.findall(r"^```yaml\n(.*?)^```", text, re.MULTILINE | re.DOTALL)
    return [part for block in blocks for part in yaml.safe_load_all(block)]


def anchors(page):
    """Of its headings, as GitHub makes them."""
    headings = re.findall(r"^#+ (.*)$", page, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def expected(story):
    """The alert as promtool compares it: with every label and every word."""
    rule = rules()[story["alert"]]
    is_of_cluster = "absent" not in rule["expr"]
    labels = {**(CLUSTER if is_of_cluster else {}), **story.get("labels", {}), **rule["labels"]}
    words = {**rule["annotations"], "summary": story["says"]}
    for name, value in labels.items():
        words["description"] = words["description"].replace(f"{{{{ $labels.{name} }}}}", value)
    return {"exp_labels": labels, "exp_annotations": words}


def trial(story):
    """A story in the form of promtool."""
    series = {name if "{" in name else f'{name}{{namespace="team", cluster="vault"}}': str(values)
              for name, values in story["series"].items()}
    if not any(name.startswith("leader_election") for name in series):
        series[LEADS] = "1x2000"  # an operator is at work
    made = {
        "interval": story.get("every", "1m"),
        "input_series": [{"series": name, "values": values} for name, values in series.items()],
        "promql_expr_test": [{**NOTHING_FIRES, "eval_time": story["silent"]}],
    }
    if "fires" in story:
        fires = {"eval_time": story["fires"], "alertname": story["alert"], "exp_alerts": [expected(story)]}
        made["alert_rule_test"] = [fires]
    return made


class Alerts(unittest.TestCase):
    maxDiff = None

    def test_every_alert_has_a_story(self):
        told = {story.get("alert") for story in read(STORIES)}
        self.assertEqual(set(rules()) - told, set())

    def test_every_alert_names_its_page(self):
        for name, rule in rules().items():
            with self.subTest(name):
                path, _, anchor = rule["annotations"]["runbook"].partition("#")
                page = (ROOT / path).read_text(encoding="utf-8")
                self.assertTrue(not anchor or anchor in anchors(page), rule["annotations"]["runbook"])

    def test_the_alerts_to_copy_are_those_of_the_chart(self):
        shown = next(block for block in documented() if "groups" in block)
        for rule in shown["groups"][0]["rules"]:
            with self.subTest(rule["alert"]):
                self.assertEqual(rule, {**rule, **{name: rules()[rule["alert"]][name] for name in ("expr", "for")}})

    @unittest.skipUnless(promtool.is_there(), promtool.MISSING)
    def test_the_configuration_to_copy_is_one(self):
        """All but how it finds pods, which Debian's Prometheus is built without."""
        shown = next(block for block in documented() if "scrape_configs" in block)
        del shown["scrape_configs"][0]["kubernetes_sd_configs"]
        self.assertEqual(promtool.against_configuration(shown), "")

    @unittest.skipUnless(promtool.is_there(), promtool.MISSING)
    def test_stories(self):
        stories = read(STORIES)
        if promtool.complaints([trial(story) for story in stories]):
            for story in stories:  # one by one, to name those that fail
                with self.subTest(story["story"]):
                    self.assertEqual(promtool.complaints([trial(story)]), "")
            self.fail("stories fail together that pass alone")

    @unittest.skipUnless(promtool.is_there(), promtool.MISSING)
    def test_an_upgrade_is_silent(self):
        """As it was recorded, and as if it had been ten times as slow."""
        series, seconds = read(recording.FILE), recording.length()
        for pace in (1, 10):
            trials = {
                "interval": f"{pace}s",
                "input_series": series,
                "promql_expr_test": [{**NOTHING_FIRES, "eval_time": f"{at * pace}s"} for at in range(0, seconds, 5)],
            }
            with self.subTest(pace=pace):
                self.assertEqual(promtool.complaints([trials], every=f"{pace}s"), "")


def main():
    program = unittest.main(exit=False)
    if not program.result.wasSuccessful():
        sys.exit(1)
    sys.exit(SKIPPED if program.result.skipped else 0)


if __name__ == "__main__":
    main()
