"""The plugin's completion scripts, loaded by the shells that they are for.

usage: completion_test.py PLUGIN
"""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PLUGIN = Path()

# zsh only lets a function complete while somebody types. These stand for its line editor.
ZSH = """
compdef() { [[ $* == "_kubectl_baokeeper kubectl-baokeeper" ]] || print "compdef $*"; }
compadd() { [[ $1 == -a ]] && print -l -- ${(P)2}; }
source <(kubectl-baokeeper completion zsh)
words=(kubectl-baokeeper "$@"); CURRENT=$#words
_kubectl_baokeeper
"""
BASH = """
source <(kubectl-baokeeper completion bash)
complete -p kubectl-baokeeper | grep -q _kubectl_baokeeper || exit 1
COMP_WORDS=(kubectl-baokeeper "$@"); COMP_CWORD=$#
_kubectl_baokeeper
printf '%s\\n' "${COMPREPLY[@]}"
"""
FISH = """
kubectl-baokeeper completion fish | source
complete -C "kubectl-baokeeper $argv" | string replace -r "\\t.*" ""; or true
"""


class Completion(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.bin = Path(folder.name)
        (self.bin / "kubectl-baokeeper").symlink_to(PLUGIN)
        (self.bin / "kubectl_complete-baokeeper").symlink_to(PLUGIN)
        clusters = "openbaocluster.openbao.org/vault\\nopenbaocluster.openbao.org/other\\n"
        (self.bin / "kubectl").write_text(f"#!/bin/sh\nprintf '{clusters}'\n")
        (self.bin / "kubectl").chmod(0o755)
        self.env = {"PATH": f"{self.bin}:{os.environ['PATH']}", "HOME": str(self.bin)}

    def run_it(self, *command):
        run = subprocess.run(
            command, env=self.env, text=True, capture_output=True, check=True, timeout=60
        )
        self.assertEqual(run.stderr, "")
        return run.stdout.split("\n")[:-1]

    def ask(self, shell, *words):
        if shell == "bash":
            return self.run_it("bash", "--norc", "-c", BASH, "bash", *words)
        if shell == "zsh":
            return self.run_it("zsh", "-f", "-c", ZSH, "zsh", *words)
        return self.run_it("fish", "--no-config", "-c", FISH, " ".join(words))

    def test_every_shell_offers_commands_and_clusters(self):
        for shell in ("bash", "zsh", "fish"):
            with self.subTest(shell):
                if not shutil.which(shell):
                    self.skipTest(f"{shell} is not installed; dev/setup --all installs it")
                self.assertEqual(self.ask(shell, "resu"), ["resume"])
                self.assertCountEqual(self.ask(shell, "status", ""), ["vault", "other"])
                self.assertEqual(self.ask(shell, "status", "-n", "team", "va"), ["vault"])

    def test_kubectl_asks_the_program_beside_the_plugin(self):
        answer = self.run_it("kubectl_complete-baokeeper", "status", "va")
        self.assertEqual(answer, ["vault", ":4"])


if __name__ == "__main__":
    PLUGIN = Path(sys.argv.pop(1)).resolve()
    unittest.main()
