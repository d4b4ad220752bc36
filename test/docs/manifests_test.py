"""What people copy works: each sample, and each cluster that a page shows, is asked of an API server in memory with the real
schema, and the operator says what it makes of it.

usage: dev/python test/docs/manifests_test.py DIRECTORY_WITH_THE_PROGRAMS [unittest arguments]

A block that begins with `spec:` shows a part of a cluster; the rest is the smallest cluster.
"""
import copy
import functools
import pathlib
import re
import sys
import tempfile
import unittest

import yaml

from dev.stage.clients import api
from dev.stage.services import sandbox
from test.crd import operator_test
from test.docs import pages

SAMPLES = 'config/samples/'
BASE = {'version': '2.7.2', 'profile': 'Development', 'replicas': 3, 'storage': {'size': '1Gi'}, 'tls': {'enabled': True}}
# These parts need a login, which the rest of the manifest has.
WITH_LOGIN = {'backup', 'recoveryKeys'}
# What the operator says of a good manifest while something beside it is still missing.
TO_BE_MADE = {'TLSSecretMissing', 'SealCredentialsInvalid', 'GatewayAPIMissing', 'ImageVerificationFailed',
              'OldServersAway', 'ServiceMonitorMissing', 'InitValueMissing', 'ReferenceNotUsable',
              'RestoreFromKeyMissing'}


@functools.cache
def sample(name):
    documents = yaml.safe_load_all((pages.ROOT / SAMPLES / name).read_text(encoding='utf-8'))
    return next(document['spec'] for document in documents if document['kind'] == 'OpenBaoCluster')


@functools.cache
def pgp_keys():
    golden = yaml.safe_load((pages.ROOT / 'test/golden/self_init/recovery_keys.yaml').read_text(encoding='utf-8'))
    return [one['pgpPublicKey'] for one in golden['spec']['recoveryKeys']['initial']['recipients']]


def filled_in(block):
    """The block with what a person puts there: a page says what it is, in capitals."""
    block = re.sub(r'sha256:DIGEST', 'sha256:' + 'a' * 64, block)
    block = re.sub(r'(sha256sum: )[A-Z].*', r'\1' + 'a' * 64, block)
    keys = iter(pgp_keys())
    return re.sub(r'OUTPUT OF gpg.*', lambda _match: next(keys), block)


def merged(base, part):
    """The base with what the part says; lists are replaced."""
    result = copy.deepcopy(base)
    for key, value in part.items():
        result[key] = merged(result[key], value) if isinstance(value, dict) and isinstance(result.get(key), dict) else value
    return result


def blocks():
    """(where, document) of all samples, then of all pages."""
    for path in sorted((pages.ROOT / SAMPLES).glob('*.yaml')):
        for document in yaml.safe_load_all(path.read_text(encoding='utf-8')):
            yield path.name, document
    for name in pages.names():
        for block in pages.yaml_blocks(name):
            for document in yaml.safe_load_all(filled_in(block)):
                if isinstance(document, dict):
                    yield f'{name}: {" ".join(block.split())[:60]}', document


def objects(kind):
    return ((where, document) for where, document in blocks() if document.get('kind') == kind)


def clusters():
    """(where, spec) of each whole cluster, and of each part of one."""
    for where, document in blocks():
        if document.get('kind') == 'OpenBaoCluster':
            yield where, document['spec']
        elif list(document) == ['spec']:
            part = document['spec']
            yield where, merged(sample('backup.yaml') if WITH_LOGIN & set(part) else BASE, part)


class Manifests(unittest.TestCase):
    maxDiff = None

    def tearDown(self):
        api.disconnect()  # each test has an API server of its own

    def test_the_operator_takes_every_cluster(self):
        written = [*clusters()]
        self.assertGreater(len(written), 20)
        told = operator_test.conditions_of([spec for _, spec in written])
        wrong = [
            f"{where}: {found['reason']}: {found['message']}"
            for (where, _), found in zip(written, told)
            if found['status'] == 'True' and found['reason'] not in TO_BE_MADE
        ]
        self.assertEqual(wrong, [])

    def test_the_schema_takes_every_restore(self):
        found = []
        with tempfile.TemporaryDirectory(prefix='baokeeper-') as name:
            with sandbox.api_server(pathlib.Path(name), operator_test.PROGRAMS, ('--pods', 'held')):
                for where, restore in objects('OpenBaoRestore'):
                    restore['metadata'] = {'name': f'r-{len(found)}', 'namespace': sandbox.NAMESPACE}
                    api.create(restore)
                    found.append(where)
        self.assertGreater(len(found), 2)


if __name__ == '__main__':
    if len(sys.argv) > 1 and not sys.argv[1].startswith('-'):
        operator_test.PROGRAMS = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
