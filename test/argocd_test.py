"""What Argo CD shows for a cluster: its health check, run by a real Lua on objects as they come."""

import json
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[1]
CHECKS = yaml.safe_load((ROOT / "config/argocd/health.yaml").read_text())["data"]
NAME = "resource.customizations.health.openbao.org_"


def as_lua(value):
    if isinstance(value, dict):
        return "{" + ", ".join(f"[{json.dumps(k)}] = {as_lua(v)}" for k, v in value.items()) + "}"
    if isinstance(value, list):
        return "{" + ", ".join(as_lua(v) for v in value) + "}"
    return "nil" if value is None else json.dumps(value)


def health(obj, kind="OpenBaoCluster"):
    """Argo CD sets `obj` and takes what the script returns."""
    script = f"local function check(obj)\n{CHECKS[NAME + kind]}\nend\n"
    script += f"local hs = check({as_lua(obj)})\nprint(hs.status .. ': ' .. (hs.message or ''))\n"
    run = subprocess.run(["lua5.1", "-"], input=script, text=True, capture_output=True, check=True)
    return run.stdout.strip()


def cluster(generation=1, seen=1, **conditions):
    """`conditions`: type="STATUS REASON"."""
    listed = []
    for kind, said in conditions.items():
        status, reason = said.split()
        listed.append(
            {
                "type": kind,
                "status": status,
                "reason": reason,
                "message": f"{reason}.",
                "observedGeneration": seen,
            }
        )
    return {"metadata": {"generation": generation}, "status": {"conditions": listed}}


class Health(unittest.TestCase):
    def test_a_new_cluster_progresses(self):
        self.assertRegex(health({"metadata": {"generation": 1}}), "^Progressing: ")
        begun = cluster(Ready="False Initializing", Reconciling="True Initializing")
        self.assertEqual(health(begun), "Progressing: Initializing.")

    def test_one_that_is_as_its_spec_says_is_healthy(self):
        done = cluster(Ready="True AsSpecified", Stalled="False NotStalled")
        self.assertEqual(health(done), "Healthy: AsSpecified.")

    def test_an_edit_that_nobody_has_seen_is_not_healthy_yet(self):
        edited = cluster(2, 1, Ready="True AsSpecified", Stalled="False NotStalled")
        self.assertRegex(health(edited), "^Progressing: ")

    def test_where_only_a_person_can_go_on_it_is_degraded(self):
        stuck = cluster(Ready="False InvalidField", Stalled="True InvalidField")
        self.assertEqual(health(stuck), "Degraded: InvalidField.")

    def test_a_paused_one_is_suspended(self):
        paused = cluster(Ready="Unknown Paused", Stalled="False Paused")
        self.assertEqual(health(paused), "Suspended: Paused.")

    def test_both_groups_of_the_api_have_the_same_checks(self):
        for kind in ("OpenBaoCluster", "OpenBaoRestore"):
            other = NAME.replace("openbao.org", "kubebao.org")
            self.assertEqual(CHECKS[NAME + kind], CHECKS[other + kind])

    def test_restores_are_read_in_the_same_way(self):
        done = cluster(Ready="True RestoreSucceeded", Stalled="False RestoreSucceeded")
        self.assertEqual(health(done, "OpenBaoRestore"), "Healthy: RestoreSucceeded.")


if __name__ == "__main__":
    if shutil.which("lua5.1") is None:
        print("skipped: lua5.1 is missing (dev/setup --all)")
        sys.exit(77)
    unittest.main()
