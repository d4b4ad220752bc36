"""An object that is older than a rule, and breaks it, still accepts a write of its status.

Starts a kube-apiserver of the version that CLUSTER_KUBERNETES chooses; only one before 1.33 could refuse. The objects are the
manifests of cases/, made while the definitions have no rules.
"""
import sys
import time
import unittest
from pathlib import Path

import yaml

from test.contract.admission.api_server import PATCHES, ApiServer, missing
from test.crd.server_test import CRD_DIRECTORY, SKIPPED, Case

HERE = Path(__file__).resolve().parent
DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
PATIENCE = 120  # seconds until a definition is in force
STATUS = {'status': {'conditions': [
    {'type': 'Ready', 'status': 'False', 'reason': 'InvalidField', 'message': 'm', 'lastTransitionTime': '2026-01-01T00:00:00Z'}]}}


def without_rules(schema):
    if isinstance(schema, dict):
        return {key: without_rules(value) for key, value in schema.items() if key != 'x-kubernetes-validations'}
    return [without_rules(item) for item in schema] if isinstance(schema, list) else schema


def only_excuses(schema):
    """Every rule is broken, unless the value is unchanged."""
    if not isinstance(schema, dict):
        return [only_excuses(item) for item in schema] if isinstance(schema, list) else schema
    changed = {key: only_excuses(value) for key, value in schema.items()}
    if 'x-kubernetes-validations' in schema and 'default' not in schema:  # a default has to pass its rules
        excuses = {rule['rule'].rpartition('|| ')[2]: rule for rule in schema['x-kubernetes-validations']}
        changed['x-kubernetes-validations'] = [{**rule, 'rule': text} for text, rule in excuses.items() if ' == oldSelf' in text]
    return changed


def collection(manifest):
    return f'/apis/{manifest["apiVersion"]}/namespaces/default/{manifest["kind"].lower()}s'


class Unchanged(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.server = self.enterContext(ApiServer())

    def define(self, change, probes, status):
        """Applies the definitions, and waits until the creation of each probe gets this status."""
        for path in sorted(Path(CRD_DIRECTORY).glob('*.yaml')):
            definition = change(yaml.load(path.read_text(encoding='utf-8'), yaml.CSafeLoader))
            where = f'{DEFINITIONS}/{definition["metadata"]["name"]}?fieldManager=test&force=true'
            self.server.must('PATCH', where, definition, PATCHES['apply'])
        deadline = time.monotonic() + PATIENCE
        for probe in probes:
            while (answer := self.server.call('POST', collection(probe) + '?dryRun=All', probe)).status != status:
                self.assertLess(time.monotonic(), deadline, answer.message)
                time.sleep(0.2)

    def assert_status_is_written(self, made):
        answers = {name: self.server.call('PATCH', where, STATUS, PATCHES['merge']) for name, where in made.items()}
        self.assertEqual({name: answer.message for name, answer in answers.items() if answer.status != 200}, {})

    def test_status_can_be_written_whatever_rule_the_object_breaks(self):
        cases = {case.name: case for case in map(Case, sorted((HERE / 'cases').rglob('*.yaml')))}
        probes = [{**cases[name].manifests[0], 'metadata': {'name': 'probe'}} for name in ('unseal_block_of_other_type', 'restore_override_without_force')]
        self.define(without_rules, probes, 201)
        made = {}
        for name, case in cases.items():
            manifest = case.manifests[-1]
            if self.server.call('POST', collection(manifest), manifest).status == 201:
                made[name] = f'{collection(manifest)}/{manifest["metadata"]["name"]}/status'
        self.assertGreater(len(made), 50)
        self.assertLessEqual({'everything', 'free_forms', 'request_without_its_block'}, set(made))

        self.define(lambda definition: definition, probes, 422)
        self.assert_status_is_written(made)

        # No case breaks every rule, so the comparison with the old value is tried alone, wherever a rule stands.
        valid = [{**cases[name].manifests[0], 'metadata': {'name': 'probe'}} for name in ('minimal', 'restore')]
        self.define(only_excuses, valid, 422)
        self.assert_status_is_written(made)


if __name__ == '__main__':
    if reason := missing():
        print(f'SKIPPED: {reason}')
        sys.exit(SKIPPED)
    unittest.main()
