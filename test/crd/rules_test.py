"""Checks that no CEL rule of config/crd can refuse a write of status.

Before 1.33, Kubernetes runs every rule of the whole object for such a write, and does not excuse what was wrong before. An
object that is older than a rule, or that another operator's definition accepted, could then never get a status. So each rule
has to pass for an unchanged value by its own text. unchanged_test.py proves on an API server that this form does it.
"""
import re
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

DEFINITIONS = Path(__file__).resolve().parents[2] / 'config' / 'crd'
Schema = dict[str, Any]


def rules(schema: Schema, path: str = '', has_old: bool = True) -> Iterator[tuple[str, Schema, bool]]:
    """Yields each rule with its place, and whether the API server can find the old value of that place."""
    for rule in schema.get('x-kubernetes-validations', []):
        yield path, rule, has_old
    for name, child in schema.get('properties', {}).items():
        yield from rules(child, f'{path}.{name}', has_old)
    if 'items' in schema:
        yield from rules(schema['items'], path + '[]', has_old and schema.get('x-kubernetes-list-type') == 'map')
    if isinstance(schema.get('additionalProperties'), dict):
        yield from rules(schema['additionalProperties'], path + '{}', has_old)


def open_objects(schema: Schema, path: str) -> Iterator[str]:
    """Yields the objects that keep unknown fields. Kubernetes 1.30 fails to compare one with oldSelf.value()."""
    if schema.get('type') == 'object' and schema.get('x-kubernetes-preserve-unknown-fields'):
        yield path
    for name, child in schema.get('properties', {}).items():
        yield from open_objects(child, f'{path}.{name}')
    for below in ('items', 'additionalProperties'):
        if isinstance(schema.get(below), dict):
            yield from open_objects(schema[below], path + '[]')


def is_conditional(text: str) -> bool:
    """Whether `?:` is the outermost operator, which would take a trailing `||` into its last branch."""
    text = re.sub(r"'(\\.|[^'\\])*'", '', text)
    count = 1
    while count:
        text, count = re.subn(r'\([^()]*\)', '', text)
    return '?' in text


def problem(path: str, rule: Schema, has_old: bool) -> str:
    """What to change so that the rule passes for an unchanged value, or an empty text."""
    text = ' '.join(rule['rule'].split())
    part = '' if path else '.spec'  # the whole object does change with its status
    if not has_old:
        return 'the items of this list have no old value: put the rule on the list, as self.all(...)'
    if is_conditional(text):
        return 'put the conditional in parentheses'
    if 'oldSelf' in text and 'oldSelf.hasValue()' not in text and not rule.get('optionalOldSelf'):
        end = f'self{part} == oldSelf{part}'
        return '' if text == end or text.endswith(' || ' + end) else f'end it with: || {end}'
    end = f' || (oldSelf.hasValue() && self{part} == oldSelf.value(){part})'
    passes = text.endswith(end) or text.startswith('oldSelf.hasValue() || ')
    return '' if passes and rule.get('optionalOldSelf') else f'set optionalOldSelf: true, and end it with:{end}'


SCHEMAS = {
    file.name: yaml.load(file.read_text(encoding='utf-8'), yaml.CSafeLoader)['spec']['versions'][0]['schema']['openAPIV3Schema']
    for file in sorted(DEFINITIONS.glob('*.yaml'))
}


class Rules(unittest.TestCase):
    maxDiff = None

    def test_every_rule_passes_for_an_unchanged_value(self) -> None:
        found: list[tuple[str, str]] = []
        for name, schema in SCHEMAS.items():
            for path, rule, has_old in rules(schema):
                found.append((f'{name}: {path}: "{rule["message"]}"', problem(path, rule, has_old)))
        self.assertGreater(len(found), 200)
        self.assertEqual([f'{place}: {what}' for place, what in found if what], [])

    def test_every_value_of_spec_can_be_compared(self) -> None:
        for name, schema in SCHEMAS.items():
            found = list(open_objects(schema['properties']['spec'], 'spec'))
            self.assertEqual(found, [], f'{name}: put x-kubernetes-preserve-unknown-fields under additionalProperties')

    def test_rules_that_would_block_status_are_found(self) -> None:
        excuse = ' || (oldSelf.hasValue() && self == oldSelf.value())'
        self.assertEqual(problem('.spec.a', {'rule': "self.matches('a?')" + excuse, 'optionalOldSelf': True}, True), '')
        for path, text, optional, has_old in (
            ('.spec.a', 'self > 0', False, True),
            ('.spec.a', 'self > 0' + excuse, False, True),  # would not run at creation
            ('.spec.a', 'self > oldSelf', False, True),
            ('.spec.a', 'self > 0 ? false : true' + excuse, True, True),
            ('.spec.a[]', 'self > 0' + excuse, True, False),
            ('', 'self.spec.a > 0' + excuse, True, True),
        ):
            with self.subTest(text):
                self.assertNotEqual(problem(path, {'rule': text, 'optionalOldSelf': optional}, has_old), '')


if __name__ == '__main__':
    unittest.main()
