"""Applies config/crd to the API server that KUBECONFIG names and plays the cases of cases/*.yaml against it.

A case is one or more manifests with a comment in front:

    # Why this case exists, in one sentence.
    # expect: accepted | refused          what must happen to the last manifest; those before it must be accepted
    # message: TEXT                       refused: the answer must contain TEXT (may be repeated)
    # returns: PATH=VALUE                 accepted: the stored object must have VALUE at PATH (may be repeated)
    # subresource: status                 the last manifest is written to the status subresource; one before it is
                                          where it has a status

The first manifest of a name is created, a later one of the same kind and name replaces it. Objects go into a namespace
of their own, and unknown fields are refused (strict validation). KUBECTL names the kubectl to use (default: kubectl).
"""
import glob
import json
import os
import subprocess
import sys
import time
import unittest
import uuid

import yaml

HERE = os.path.dirname(os.path.abspath(__file__))
CRD_DIRECTORY = os.path.join(HERE, '..', '..', 'config', 'crd')
KUBECTL = os.environ.get('KUBECTL', 'kubectl')
NAMESPACE = 'crd-' + uuid.uuid4().hex[:8]
SKIPPED = 77
ESTABLISH_SECONDS = 30


def kubectl(*arguments, stdin=None):
    """(exit code, stdout, stderr) of one kubectl call."""
    done = subprocess.run([KUBECTL, *arguments], input=stdin, capture_output=True, text=True, timeout=240, check=False)
    return done.returncode, done.stdout, done.stderr


def must(*arguments, stdin=None):
    code, out, err = kubectl(*arguments, stdin=stdin)
    if code != 0:
        raise AssertionError(f'kubectl {" ".join(arguments)}: {err.strip()}')
    return out


class Case:
    """One file: its expectations and its manifests."""

    def __init__(self, path):
        with open(path, encoding='utf-8') as file:
            text = file.read()
        self.name = os.path.basename(path).removesuffix('.yaml')
        self.sentence, self.expect, self.subresource = '', '', None
        self.messages, self.returns = [], []
        for line in text.splitlines():
            if not line.startswith('#'):
                break
            self.read_comment(line[1:].strip())
        self.manifests = [document for document in yaml.safe_load_all(text) if document]

    def read_comment(self, line):
        key, _, value = line.partition(': ')
        if key == 'expect':
            self.expect = value
        elif key == 'message':
            self.messages.append(value)
        elif key == 'returns':
            path, _, wanted = value.partition('=')
            self.returns.append((path, wanted))
        elif key == 'subresource':
            self.subresource = value
        else:
            self.sentence = (self.sentence + ' ' + line).strip()


def at(value, path):
    """The text of the value at a dotted path; a number steps into a list, an absent value is 'absent'."""
    for step in path.split('.'):
        if isinstance(value, list) and step.isdigit() and int(step) < len(value):
            value = value[int(step)]
        elif isinstance(value, dict) and step in value:
            value = value[step]
        else:
            return 'absent'
    return value if isinstance(value, str) else json.dumps(value)


def write(manifest, exists, subresource=None):
    """Creates or replaces one manifest; returns (exit code, stored object or None, answer)."""
    manifest = {**manifest, 'metadata': {**manifest['metadata'], 'namespace': NAMESPACE}}
    arguments = ['replace' if exists else 'create', '--validate=strict', '-o', 'json', '-f', '-']
    if subresource:
        arguments.insert(1, '--subresource=' + subresource)
    code, out, err = kubectl(*arguments, stdin=json.dumps(manifest))
    return code, json.loads(out) if code == 0 else None, err


class Definitions(unittest.TestCase):
    def test_established_and_structural(self):
        for path in sorted(glob.glob(os.path.join(CRD_DIRECTORY, '*.yaml'))):
            with open(path, encoding='utf-8') as file:
                name = yaml.safe_load(file)['metadata']['name']
            with self.subTest(name):
                conditions = {c['type']: c['status'] for c in json.loads(must('get', 'crd', name, '-o', 'json'))['status']['conditions']}
                self.assertEqual(conditions.get('Established'), 'True')
                self.assertEqual(conditions.get('NamesAccepted'), 'True')
                self.assertNotIn('NonStructuralSchema', conditions)

    def test_explain_knows_the_fields(self):
        text = must('explain', 'openbaocluster.spec.tls', '--recursive')
        for field in ('rotationPeriod', 'sharedCache', 'extraSANs'):
            self.assertIn(field, text)
        text = must('explain', 'openbaocluster.spec.storage.size')
        self.assertIn('for example 10Gi', text)


class Cases(unittest.TestCase):
    maxDiff = None


def play(case):
    def test(self):
        self.assertIn(case.expect, ('accepted', 'refused'), 'the comment in front lacks "expect"')
        known = set()
        code, stored, answer = 0, None, ''
        for index, manifest in enumerate(case.manifests):
            key = manifest['kind'], manifest['metadata']['name']
            last = index == len(case.manifests) - 1
            earlier = 'status' if 'status' in manifest else None
            code, stored, answer = write(manifest, key in known, case.subresource if last else earlier)
            known.add(key)
            if not last:
                self.assertEqual(code, 0, f'manifest {index + 1} should be accepted: {answer}')
        if case.expect == 'accepted':
            self.assertEqual(code, 0, answer)
            for path, wanted in case.returns:
                self.assertEqual(at(stored, path), wanted, path)
        else:
            self.assertTrue(case.messages, 'a refusal must name its message')
            self.assertNotEqual(code, 0, 'should be refused')
            for message in case.messages:
                self.assertIn(message, answer)
    test.__doc__ = case.sentence
    return test


for file_name in sorted(glob.glob(os.path.join(HERE, 'cases', '*', '*.yaml'))):
    one = Case(file_name)
    setattr(Cases, 'test_' + one.name, play(one))


def install():
    for path in sorted(glob.glob(os.path.join(CRD_DIRECTORY, '*.yaml'))):
        must('apply', '--server-side', '--force-conflicts', '-f', path)
    deadline = time.monotonic() + ESTABLISH_SECONDS
    # A definition is Established a moment before its URLs answer.
    while kubectl('get', 'openbaoclusters,openbaorestores,openbaotenants,openbaoaccesses,openbaoconfigurations', '-A')[0] != 0:
        if time.monotonic() > deadline:
            raise AssertionError('the definitions were not established in time')
        time.sleep(0.2)
    must('create', 'namespace', NAMESPACE)


if __name__ == '__main__':
    if not os.environ.get('KUBECONFIG'):
        print('SKIPPED: server_test.py needs KUBECONFIG with the kubeconfig of an API server it may write to')
        sys.exit(SKIPPED)
    install()
    result = unittest.main(exit=False).result
    kubectl('delete', 'openbaoclusters,openbaorestores,openbaotenants,openbaoaccesses,openbaoconfigurations', '--all', '-n', NAMESPACE)
    kubectl('delete', 'namespace', NAMESPACE, '--wait=false')
    sys.exit(0 if result.wasSuccessful() else 1)
