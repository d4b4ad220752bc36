"""What the tests of the policies have in common: requests that people make, and how an answer is judged."""

import unittest
from typing import Any

from test.contract.admission import world
from test.contract.admission.world import World, managed_objects

# One change of each kind, as people make them.
CHANGES: dict[str, dict[str, Any]] = {
    "BackendTLSPolicy": {"spec": {"hostnames": ["b.example.org"]}},
    "ConfigMap": {"data": {"config.hcl": "ui = true"}},
    "HTTPRoute": {"spec": {"hostnames": ["b.example.org"]}},
    "Ingress": {"spec": {"ingressClassName": "other"}},
    "NetworkPolicy": {"spec": {"ingress": [{}]}},
    "Pod": {"spec": {"activeDeadlineSeconds": 5}},
    "PodDisruptionBudget": {"spec": {"maxUnavailable": 3}},
    "Role": {"rules": []},
    "RoleBinding": {"subjects": []},
    "Service": {"spec": {"sessionAffinity": "ClientIP"}},
    "StatefulSet": {"spec": {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "now"}}}}},
    "TLSRoute": {"spec": {"hostnames": ["b.example.org"]}},
}
DELETED = [*(kind for kind in CHANGES if kind != "Pod"), "Job", "PersistentVolumeClaim", "ServiceAccount"]


class Policies(unittest.TestCase):
    world: World
    names: dict  # kind -> name of one that the operator keeps

    @classmethod
    def setUpClass(cls):
        cls.world = world.running
        cls.names = {}
        for item in managed_objects():
            cls.names.setdefault(item["kind"], item["metadata"]["name"])
        cls.names["ConfigMap"] = "demo-members"  # the first cannot change

    def passes(self, answer, what=""):
        self.assertLess(answer.status, 300, f"{what}: {answer.message}")
        self.assertNotIn("baokeeper-", answer.warnings, what)

    def refused(self, answer, *words):
        self.assertIn("ValidatingAdmissionPolicy 'baokeeper-", answer.message, words)
        for word in words:
            self.assertIn(word, answer.message)
