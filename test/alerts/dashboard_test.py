"""The chart's dashboard: Grafana can read it, and on a recorded upgrade every query finds something.

usage: dev/python test/alerts/dashboard_test.py [unittest arguments]

Exit code 77: promtool or Go is missing, so not everything was tried.
"""

import os
import pathlib
import subprocess
import unittest

from test.alerts import alerts_test, dashboard, promtool, recording

ROOT = pathlib.Path(__file__).resolve().parents[2]
SCHEMA = pathlib.Path(__file__).parent / "schema"


class Dashboard(unittest.TestCase):
    maxDiff = None

    def test_every_panel_says_what_it_shows_and_in_which_unit(self):
        for panel in dashboard.panels():
            with self.subTest(panel["title"]):
                self.assertTrue(panel["description"])
                self.assertTrue(panel["fieldConfig"]["defaults"]["unit"])

    def test_grafana_can_read_it(self):
        found = subprocess.run([ROOT / "dev/golang"], capture_output=True, text=True, check=False)
        if found.returncode:
            self.skipTest(found.stderr.strip())
        environment = {**os.environ, "PATH": f"{found.stdout.strip()}{os.pathsep}{os.environ['PATH']}"}
        fetched = subprocess.run(["go", "mod", "download"], cwd=SCHEMA, env=environment, capture_output=True, check=False)
        if fetched.returncode:
            self.skipTest("Grafana's types cannot be fetched from the Go module proxy")
        command = ["go", "run", ".", dashboard.DASHBOARD]
        read = subprocess.run(command, cwd=SCHEMA, env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(read.returncode, 0, read.stderr)

    @unittest.skipUnless(promtool.is_there(), promtool.MISSING)
    def test_every_query_finds_something(self):
        """In the middle of the upgrade."""
        middle = f"{recording.length() // 2}s"
        something = [{"labels": "{}", "value": 1}]
        checks = [
            {"expr": f"count({query}) > bool 0", "eval_time": middle, "exp_samples": something}
            for _panel, query in dashboard.queries(recording.NAMESPACE, recording.CLUSTER)
        ]
        series = alerts_test.read(recording.FILE)
        trial = {"interval": "1s", "input_series": series, "promql_expr_test": checks}
        self.assertEqual(promtool.complaints([trial], every="1s"), "")


if __name__ == "__main__":
    alerts_test.main()
