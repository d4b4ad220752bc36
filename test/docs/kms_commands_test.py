"""Whoever sets up a KMS copies the commands of a section in their order into one shell. Here programs that only answer stand in
for those of the clouds, and the shell ends at a variable that no command before has set.
"""
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from test.docs import pages

PAGE = 'docs/operations/seal-providers.md'
TOOLS = ('base64', 'cat', 'sed')
PLAYED = ('aws', 'az', 'bao', 'docker', 'gcloud', 'kubectl')
ANSWERS = """#!/bin/sh
case "$*" in
*jsonpath*) echo eA== ;;
*oidc.issuer*) echo https://issuer.example.com/id/1 ;;
*) echo answer ;;
esac
"""


def sections():
    """Title and text of each; first what comes before them."""
    parts = re.split(r'^## (.*)\n', pages.text(PAGE), flags=re.MULTILINE)
    return parts[0], list(zip(parts[1::2], parts[2::2]))


def commands(text):
    return ''.join(re.findall(r'^```sh\n(.*?)^```', text, re.MULTILINE | re.DOTALL))


def run(script, directory):
    """What the shell printed, and the files that it made."""
    programs = pathlib.Path(directory, 'bin')
    programs.mkdir()
    for tool in TOOLS:
        (programs / tool).symlink_to(shutil.which(tool))
    for name in PLAYED:
        (programs / name).write_text(ANSWERS, encoding='utf-8')
        (programs / name).chmod(0o755)
    environment = {'PATH': str(programs), 'HOME': directory}
    return subprocess.run(
        ['/bin/bash', '-eu'], input=script, cwd=directory, env=environment, capture_output=True, text=True, timeout=30, check=False
    )


class KmsCommands(unittest.TestCase):
    def test_set_all_that_they_use(self):
        before, rest = sections()
        for title, text in rest:
            with self.subTest(title), tempfile.TemporaryDirectory(prefix='baokeeper-') as directory:
                # KMIP's certificates come from whoever runs the key server.
                for given in ('client.crt', 'client.key', 'ca.crt'):
                    pathlib.Path(directory, given).touch()
                done = run(commands(before) + commands(text), directory)
                self.assertEqual((done.returncode, done.stderr), (0, ''))
                for made in pathlib.Path(directory).glob('*.json'):
                    said = json.dumps(json.loads(made.read_text(encoding='utf-8')))
                    self.assertNotIn('$', said)

    def test_say_what_goes_into_the_manifest(self):
        before, rest = sections()
        clouds = [(title, text) for title, text in rest if commands(text) and 'plugins:' in text]
        self.assertEqual(len(clouds), 3)
        for title, text in clouds:
            typed = commands(before) + commands(text)
            for block in re.findall(r'^```yaml\n(.*?)^```', text, re.MULTILINE | re.DOTALL):
                for word in set(re.findall(r'\b[A-Z][A-Z-]+\b', re.sub(r'#.*|DIGEST', '', block))) - {'ID', 'KMS'}:
                    with self.subTest(title, word=word):
                        told = f'{word}: $' in typed
                        self.assertTrue(told or re.search(rf'[ "]{word}\b', typed), f'where does {word} come from?')


if __name__ == '__main__':
    unittest.main()
