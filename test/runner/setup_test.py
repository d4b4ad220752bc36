"""dev/setup on other systems than this one, which stand-ins for dpkg and apt play. Nothing is installed."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SETUP = Path(__file__).resolve().parents[2] / "dev/setup"
TOOLS = "awk bash cat grep sed sort tail".split()


def run(*words, installed=None, offered=()):
    """`installed`: None on a system without dpkg."""
    with tempfile.TemporaryDirectory() as directory:
        for tool in TOOLS:
            Path(directory, tool).symlink_to(shutil.which(tool))
        if installed is not None:
            rows = {"dpkg-query": [f"installed {name}" for name in installed], "apt-cache": offered, "apt-get": []}
            for name, lines in rows.items():
                Path(directory, name).write_text("#!/bin/sh\n" + "".join(f"echo '{line}'\n" for line in lines))
                Path(directory, name).chmod(0o755)
        return subprocess.run([SETUP, *words], env={"PATH": directory}, capture_output=True, text=True, check=False)


def boost(installed, offered):
    """Name and state of the package that it asks for."""
    names = ([f"libboost{version}-dev" for version in versions] for versions in (installed, offered))
    listed = run("--list", installed=next(names), offered=[*next(names), "libboost1.99-tools-dev"]).stdout
    (row,) = (line.split()[:2] for line in listed.splitlines() if line.startswith("libboost"))
    return " ".join(row)


class Setup(unittest.TestCase):
    def test_it_takes_the_newest_boost_that_the_system_has(self):
        self.assertEqual(boost([], ["1.74", "1.83"]), "libboost1.83-dev missing")
        self.assertEqual(boost([], ["1.88", "1.100", "1.83"]), "libboost1.100-dev missing")

    def test_it_leaves_an_installed_boost_in_place_unless_that_is_too_old(self):
        self.assertEqual(boost(["1.83"], ["1.83", "1.88"]), "libboost1.83-dev installed")
        self.assertEqual(boost(["1.74"], ["1.74", "1.81"]), "libboost1.81-dev missing")
        self.assertEqual(boost(["1.74"], ["1.74"]), "libboost1.81-dev missing")

    def test_another_system_is_sent_to_the_dockerfile(self):
        done = run()
        self.assertEqual(done.returncode, 1)
        self.assertIn("Dockerfile", done.stderr)


if __name__ == "__main__":
    unittest.main()
