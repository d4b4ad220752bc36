"""Writes a manifest for every field from its description alone (explained.py) and asks a real API server.

Each manifest is accepted, or refused in words that name the field or what it needs in the same block. A value that a
description offers (of an enumeration, an example, a default) is never refused itself. Needs KUBECONFIG, like
server_test.py; nothing is stored but the definitions.
"""
import json
import os
import re
import sys
import time
import unittest

from test.crd import explained, fields_test
from test.crd.server_test import NAMESPACE, SKIPPED, install, kubectl

MANIFESTS_AT_ONCE = 150
REFUSAL = re.compile(r'"f-(\d+)" is invalid: (.*?)(?=^Error from server|\Z)', re.MULTILINE | re.DOTALL)
NAMED = re.compile(r'spec((?:\.[A-Za-z0-9]+|\[\d+\])+)')


def answers(specs):
    """For each spec None when it was accepted, else the words of its refusal."""
    found = ['no answer'] * len(specs)
    for start in range(0, len(specs), MANIFESTS_AT_ONCE):
        part = range(start, min(start + MANIFESTS_AT_ONCE, len(specs)))
        _code, out, err = kubectl('create', '--dry-run=server', '--validate=strict', '-o', 'name', '-f', '-', stdin=written(specs, part))
        for number in re.findall(r'/f-(\d+)$', out, re.MULTILINE):
            found[int(number)] = None
        for number, words in REFUSAL.findall(err):
            found[int(number)] = words.strip()
        lost = [number for number in part if found[number] == 'no answer']
        if lost:
            raise AssertionError(f'no answer for {specs[lost[0]]}:\n{err[-2000:]}')
    return found


def written(specs, numbers):
    bodies = [
        {
            'apiVersion': 'openbao.org/v1alpha1',
            'kind': 'OpenBaoCluster',
            'metadata': {'name': f'f-{number}', 'namespace': NAMESPACE},
            'spec': specs[number],
        }
        for number in numbers
    ]
    return '\n'.join(map(json.dumps, bodies))


def names(words, path):
    """Whether the refusal names the field, or something in the same block of spec."""
    top = path.partition('.')[0].removesuffix('[]')
    return any(re.split(r'[.\[]', found)[1] == top for found in NAMED.findall(words))


class Explained(unittest.TestCase):
    maxDiff = None

    def test_every_field(self):
        began = time.monotonic()
        schema = fields_test.block('OpenBaoCluster.spec')
        written_from = list(explained.manifests(schema))
        self.assertEqual({path for path, *_ in written_from}, {path for path, _ in explained.fields(schema)})
        wrong = []
        accepted = 0
        for (path, value, was_told, _spec), words in zip(written_from, answers([spec for *_, spec in written_from])):
            accepted += words is None
            if words is None:
                continue
            if not names(words, path):
                wrong.append(f'{path}={value!r}: refused without naming it: {words}')
            elif was_told and explained.refuses_value(words, path):
                wrong.append(f'{path}={value!r}: offered by its description, and refused: {words}')
        count = len({path for path, *_ in written_from})
        print(f'{len(written_from)} manifests for {count} fields, {accepted} accepted, {time.monotonic() - began:.0f} s')
        self.assertGreater(accepted, len(written_from) // 2)
        self.assertEqual(wrong, [])


if __name__ == '__main__':
    if not os.environ.get('KUBECONFIG'):
        print('SKIPPED: explained_test.py needs KUBECONFIG with the kubeconfig of an API server it may write to')
        sys.exit(SKIPPED)
    install()
    result = unittest.main(exit=False).result
    kubectl('delete', 'namespace', NAMESPACE, '--wait=false')
    sys.exit(0 if result.wasSuccessful() else 1)
