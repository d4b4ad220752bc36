#!/usr/bin/python3
"""Checks config/crd without a server: every field is described, structural and consistent.

dev/schema generates these files, so a finding is fixed in config/schema.
What only an API server can tell (rules, messages, defaulting) is in server_test.py.
"""
import json
import os
import re
import unittest

import yaml

from test.crd import explained

HERE = os.path.dirname(os.path.abspath(__file__))
CRD_DIRECTORY = os.path.join(HERE, '..', '..', 'config', 'crd')
FILES = ('openbaoaccesses.yaml', 'openbaoclusters.yaml', 'openbaoconfigurations.yaml', 'openbaorestores.yaml', 'openbaotenants.yaml')
# By default etcd refuses an object of more than 1.5 MiB.
LARGEST_CRD = 1_000_000
# Longest message a person is asked to read.
LONGEST_MESSAGE = 260
OPEN = 'x-kubernetes-preserve-unknown-fields'
EITHER = 'x-kubernetes-int-or-string'


def load(name):
    with open(os.path.join(CRD_DIRECTORY, name), encoding='utf-8') as file:
        return yaml.load(file, yaml.CSafeLoader)


# The files as they are installed, so that what passes here is what `kubectl explain` shows.
CRDS = {crd['spec']['names']['kind']: crd for crd in map(load, FILES)}


def version_of(crd):
    return crd['spec']['versions'][0]


def root_schema(kind):
    return version_of(CRDS[kind])['schema']['openAPIV3Schema']


def fields(schema, path=''):
    """Yields (path, schema) of every property below schema; [] stands for the items of a list."""
    for name, child in schema.get('properties', {}).items():
        here = f'{path}.{name}' if path else name
        yield here, child
        yield from fields(child, here)
        if 'items' in child:
            yield from fields(child['items'], here + '[]')


def api_fields(kind):
    """The fields a person or the operator writes, without apiVersion, kind and metadata."""
    for path, schema in fields(root_schema(kind)):
        if path.split('.')[0] in ('spec', 'status'):
            yield path, schema


def nodes(schema, path=''):
    """Yields (path, schema) of schema itself and of every schema inside it."""
    yield path, schema
    for name, child in schema.get('properties', {}).items():
        yield from nodes(child, f'{path}.{name}' if path else name)
    if 'items' in schema:
        yield from nodes(schema['items'], path + '[]')
    if isinstance(schema.get('additionalProperties'), dict):
        yield from nodes(schema['additionalProperties'], path + '{}')


def all_nodes():
    for kind in CRDS:
        for path, schema in nodes(root_schema(kind)):
            yield f'{kind}.{path}' if path else kind, schema


def block(reference):
    """The schema at Kind.path, where [] steps into the items of a list."""
    kind, *steps = reference.split('.')
    schema = root_schema(kind)
    for step in steps:
        schema = schema['properties'][step.removesuffix('[]')]
        if step.endswith('[]'):
            schema = schema['items']
    return schema


def complaint(value, schema):
    """Why value does not satisfy schema, or None; knows the keywords that defaults meet."""
    python_types: dict[str, type] = {'string': str, 'integer': int, 'boolean': bool, 'object': dict, 'array': list}
    wanted = python_types[schema['type']]
    if not isinstance(value, wanted) or (wanted is int and isinstance(value, bool)):
        return f'is not of type {schema["type"]}'
    if 'enum' in schema and value not in schema['enum']:
        return f'is not one of {schema["enum"]}'
    if 'pattern' in schema and not re.search(schema['pattern'], str(value)):
        return f'does not match {schema["pattern"]}'
    if wanted is int and not schema.get('minimum', value) <= value <= schema.get('maximum', value):
        return 'is out of range'
    if wanted is str and not schema.get('minLength', 0) <= len(value) <= schema.get('maxLength', len(value)):
        return 'has a wrong length'
    return None


class Definition(unittest.TestCase):
    def test_names(self):
        short_names = {'OpenBaoCluster': ['bao', 'baoc'], 'OpenBaoRestore': ['obrestore'], 'OpenBaoTenant': ['obt'],
                       'OpenBaoAccess': ['obaccess'], 'OpenBaoConfiguration': ['obconfig']}
        for kind, crd in CRDS.items():
            names = crd['spec']['names']
            self.assertEqual(crd['spec']['group'], 'openbao.org')
            self.assertEqual(crd['spec']['scope'], 'Namespaced')
            self.assertEqual(names['plural'], kind.lower() + ('es' if kind.endswith('s') else 's'))
            self.assertEqual(names['listKind'], kind + 'List')
            self.assertEqual(names['shortNames'], short_names[kind])
            self.assertEqual(crd['metadata']['name'], names['plural'] + '.openbao.org')

    def test_one_version_with_status_subresource(self):
        for kind, crd in CRDS.items():
            self.assertEqual(len(crd['spec']['versions']), 1, kind)
            version = version_of(crd)
            self.assertEqual((version['name'], version['served'], version['storage']), ('v1alpha1', True, True))
            self.assertIn('status', version['subresources'])

    def test_printer_columns_point_at_fields(self):
        for kind, crd in CRDS.items():
            known = {path for path, _ in api_fields(kind)} | {'metadata.creationTimestamp'}
            for column in version_of(crd)['additionalPrinterColumns']:
                path = re.sub(r'\[\?.*?\]', '[]', column['jsonPath']).lstrip('.')
                self.assertTrue(path in known, f'{kind}: column {column["name"]} points at {path}, which is no field')

    def test_fits_into_etcd(self):
        for name in FILES:
            self.assertLess(len(json.dumps(load(name), separators=(',', ':'))), LARGEST_CRD, name)


class Schema(unittest.TestCase):
    def test_every_property_is_described(self):
        for path, schema in all_nodes():
            if path.split('.')[1:2] == ['metadata']:
                continue  # described by the API server itself
            description = schema.get('description', '')
            self.assertTrue(description, f'{path} has no description')
            self.assertRegex(description, r'^[A-Za-z0-9"<].*\.$', f'{path}: a description is a sentence with its full stop')
            self.assertNotIn('  ', description, path)

    def test_what_has_a_form_shows_it(self):
        """Who has only the description can write a value: a text of a fixed form has one that fits, a number a bound or one."""
        for kind in CRDS:
            for path, schema in explained.fields(root_schema(kind)['properties']['spec']):
                told = explained.told(schema)
                if 'pattern' in schema:
                    self.assertTrue(told, f'{kind}: {path} has a form; its description needs "for example ..."')
                    for value in told:
                        self.assertRegex(value, schema['pattern'], f'{kind}: {path}')
                if schema.get('type') == 'integer':
                    bounded = 'minimum' in schema or 'maximum' in schema or re.search(r'\d|absent', schema['description'])
                    self.assertTrue(told or bounded, f'{kind}: {path}: how large is it, for example?')

    def test_structural(self):
        for path, schema in all_nodes():
            if not (schema.get(EITHER) or schema.get(OPEN)):
                self.assertIn(schema.get('type'), ('object', 'array', 'string', 'integer', 'boolean'), path)
            if schema.get('type') == 'array':
                self.assertTrue('items' in schema, f'{path}: a list without items')
            if schema.get('type') == 'integer':
                self.assertIn(schema.get('format'), ('int32', 'int64'), path)
            self.assertFalse('properties' in schema and 'additionalProperties' in schema, path)
            for forbidden in ('$ref', 'allOf', 'oneOf', 'not', 'uniqueItems', 'definitions'):
                self.assertFalse(forbidden in schema, f'{path}: {forbidden}')
            if 'anyOf' in schema:
                self.assertTrue(schema.get(EITHER), f'{path}: anyOf only beside {EITHER}')

    def test_required_fields_exist(self):
        for path, schema in all_nodes():
            for name in schema.get('required', []):
                self.assertTrue(name in schema.get('properties', {}), f'{path}: required {name} is no field')

    def test_keys_of_list_maps_are_always_there(self):
        for path, schema in all_nodes():
            for key in schema.get('x-kubernetes-list-map-keys', []):
                item = schema['items']
                self.assertEqual(schema.get('x-kubernetes-list-type'), 'map', path)
                self.assertTrue(key in item['required'] or 'default' in item['properties'][key], f'{path}: key {key}')

    def test_list_keys_of_the_api(self):
        self.assertEqual(block('OpenBaoCluster.status.conditions')['x-kubernetes-list-map-keys'], ['type'])
        self.assertEqual(block('OpenBaoCluster.spec.audit')['x-kubernetes-list-map-keys'], ['path'])
        self.assertEqual(block('OpenBaoCluster.spec.selfInit.requests')['x-kubernetes-list-map-keys'], ['name'])

    def test_defaults_satisfy_their_schema(self):
        count = 0
        for path, schema in all_nodes():
            if 'default' in schema:
                count += 1
                why = complaint(schema['default'], schema)
                self.assertIsNone(why, f'{path}: default {schema["default"]!r} {why}')
        self.assertGreater(count, 40)

    def test_patterns_are_regular_expressions(self):
        for path, schema in all_nodes():
            if 'pattern' in schema:
                re.compile(schema['pattern'])
                self.assertTrue(schema['pattern'].startswith('^') and schema['pattern'].endswith('$'), path)

    def test_rules_say_what_to_do(self):
        for path, schema in all_nodes():
            for rule in schema.get('x-kubernetes-validations', []):
                message = rule.get('message', '')
                self.assertTrue(10 < len(message) <= LONGEST_MESSAGE and '\n' not in message, f'{path}: {message!r}')
                step = rule.get('fieldPath', '').lstrip('.').split('.')[0]
                if step and step != 'metadata':
                    self.assertTrue(step in schema['properties'], f'{path}: fieldPath {rule["fieldPath"]} is no field')

    def test_cleared_parts_of_status_may_be_null(self):
        for name in ('operationLock', 'readReplicas', 'adminOps', 'workload', 'upgrade', 'upgrade.failure', 'blueGreen', 'backup'):
            self.assertTrue(block('OpenBaoCluster.status.' + name).get('nullable'), name)


class Decisions(unittest.TestCase):
    """What the schema must not ask of a person."""

    def test_required_of_a_cluster(self):
        spec = block('OpenBaoCluster.spec')
        self.assertEqual(sorted(spec['required']), ['profile', 'replicas', 'storage', 'tls', 'version'])
        self.assertEqual(spec['properties']['replicas']['default'], 3)

    def test_rotation_period_has_a_default_and_no_rule_asks_for_it(self):
        self.assertEqual(block('OpenBaoCluster.spec.tls.rotationPeriod')['default'], '720h')
        for path, schema in all_nodes():
            for rule in schema.get('x-kubernetes-validations', []):
                self.assertNotIn('rotationPeriod', rule['rule'], path)

    def test_init_container_is_optional(self):
        self.assertNotIn('required', block('OpenBaoCluster.spec.initContainer'))


if __name__ == '__main__':
    unittest.main()
