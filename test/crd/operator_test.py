"""What the operator makes of a manifest for every field, written from its description alone (explained.py).

usage: dev/python test/crd/operator_test.py DIRECTORY_WITH_THE_PROGRAMS [unittest arguments]

MANIFESTS_EVERY=n plays every n-th of about a thousand manifests.

A value that a description offers is never called invalid: it works, or this release has not got the field and says so.
Whatever is refused, the condition names something under spec and says what to do. No server comes up: the pods are held.
"""
import os
import pathlib
import sys
import tempfile
import time
import unittest

from dev.stage.clients import api
from dev.stage.services import sandbox
from dev.stage.waiting import until
from test.crd import explained, fields_test

BY_SCHEMA = 'RefusedBySchema'
PROGRAMS = pathlib.Path('build/dev')


def cluster(number, spec):
    return {'kind': 'OpenBaoCluster', 'metadata': {'name': f'f-{number}', 'namespace': sandbox.NAMESPACE}, 'spec': spec}


def degraded(found):
    conditions = api.at(found, 'status', 'conditions', default=[])
    return next((condition for condition in conditions if condition['type'] == 'Degraded'), None)


def conditions_of(specs):
    """The condition Degraded that each spec gets."""
    with tempfile.TemporaryDirectory(prefix='baokeeper-') as name:
        directory = pathlib.Path(name)
        with sandbox.api_server(directory, PROGRAMS, ('--pods', 'held')) as kubeconfig:
            refused = {}
            for number, spec in enumerate(specs):
                try:
                    api.create(cluster(number, spec))
                except api.Refused as by_schema:
                    words = {'status': 'True', 'reason': BY_SCHEMA, 'message': by_schema.message}
                    refused[f'f-{number}'] = words
            with sandbox.operator(directory, kubeconfig, PROGRAMS):

                def all_told():
                    items = api.items('OpenBaoCluster', sandbox.NAMESPACE)
                    found = {one['metadata']['name']: degraded(one) for one in items}
                    return found if all(found.values()) else None

                found = {**until('a condition for every manifest', all_told, 600, 2), **refused}
    return [found[f'f-{number}'] for number in range(len(specs))]


def refuses(condition, path):
    """Whether the value itself is called wrong, and not what is missing beside it."""
    if condition['reason'] == BY_SCHEMA:
        return explained.refuses_value(condition['message'], path)
    here = 'spec.' + path.replace('[]', '[0]')
    return condition['reason'] == 'InvalidField' and condition['message'].startswith((here + ' ', here + ':'))


class Operator(unittest.TestCase):
    maxDiff = None

    def test_every_field(self):
        began = time.monotonic()
        written = list(explained.manifests(fields_test.block('OpenBaoCluster.spec')))
        written = written[:: int(os.environ.get('MANIFESTS_EVERY', '1'))]
        wrong = []
        for (path, value, was_told, _spec), found in zip(written, conditions_of([spec for *_, spec in written])):
            words = f"{path}={value!r}: {found['status']} {found['reason']}: {found['message']}"
            if found['status'] == 'True' and 'spec.' not in found['message']:
                wrong.append(words)
            if was_told and found['status'] == 'True' and refuses(found, path):
                wrong.append(words)
        print(f'{len(written)} manifests, {time.monotonic() - began:.0f} s')
        self.assertEqual(wrong, [])


if __name__ == '__main__':
    if len(sys.argv) > 1 and not sys.argv[1].startswith('-'):
        PROGRAMS = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
