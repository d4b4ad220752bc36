"""usage: dev/python dev/stage up|install|down

up: one-node cluster, image, OpenBao images, and the operator installed by its chart.
install: the chart alone. down: stops the cluster if `up` started it, else takes the chart off.
"""

import os
import pathlib
import subprocess
import sys

from dev.stage import bring_up, installation, machine, network
from dev.stage.cases.story import SKIPPED

HERE = pathlib.Path(__file__).resolve().parent

def again(command):
    """Runs this program with another command; it enters the cluster's network by itself."""
    return subprocess.run([sys.executable, HERE, command], check=False).returncode


def main():
    command = sys.argv[1] if len(sys.argv) == 2 else ""
    lacking = machine.lacks()
    if lacking and command in ("up", "install", "down"):
        print(f"SKIPPED: this machine lacks {'; '.join(lacking)}")
        return SKIPPED
    if command == "up":
        bring_up.up()
        return again("install")
    if command == "down":
        if os.environ.get("E2E_KEEP"):
            print("E2E_KEEP is set: the stage stays up")
            return 0
        bring_up.down()
        return again("uninstall") if bring_up.is_up() else 0
    if command in ("install", "uninstall"):
        network.enter()
        installation.install() if command == "install" else installation.uninstall()
        return 0
    print(__doc__.strip())
    return 0 if command in ("-h", "--help") else 2


if __name__ == "__main__":
    raise SystemExit(main())
