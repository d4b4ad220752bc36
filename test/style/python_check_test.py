"""The check of the tree's Python finds imports that would fail, also in files that the gate never runs."""

import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from dev import ROOT


class PythonCheck(unittest.TestCase):
    def test_it_reports_each_broken_import_and_no_good_one(self):
        files = {
            "sample/helper.py": "VALUE = 1\n",
            "sample/good.py": "from sample.helper import VALUE\n\nprint(VALUE)\n",
            "sample/moved.py": "from sample.elsewhere import VALUE\n\nprint(VALUE)\n",
            "sample/renamed.py": "from sample.helper import OTHER\n\nprint(OTHER)\n",
            "sample/sibling.py": "import helper\n\nprint(helper.VALUE)\n",
            "sample/command": "#!/usr/bin/python3\nfrom sys import path\n\npath.append('..')\n",
        }
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["git", "init", "--quiet", root], check=True)
        shutil.copy(ROOT / "pyproject.toml", root)
        (root / "sample").mkdir()
        for name, text in files.items():
            (root / name).write_text(text)
        command = [sys.executable, ROOT / "test/style/python_check.py", root]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertEqual([name for name in files if f"{name}:" in done.stdout], list(files)[2:], done.stdout)


if __name__ == "__main__":
    unittest.main()
