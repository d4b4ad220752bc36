"""Programs in Go that tests talk to: they are small, around the libraries of the tools that our users have."""

import os
import subprocess

from dev import ROOT


def build(source, program, package="."):
    """Builds `package`, as the module in the directory `source` pins it. Why it cannot, or ""."""
    found = subprocess.run([ROOT / "dev/golang"], capture_output=True, text=True, check=False)
    if found.returncode:
        return found.stderr.strip()
    environment = {**os.environ, "PATH": f"{found.stdout.strip()}{os.pathsep}{os.environ['PATH']}"}
    program.parent.mkdir(exist_ok=True)
    command = ["go", "build", "-o", program, package]
    built = subprocess.run(command, cwd=source, env=environment, capture_output=True, check=False)
    return f"{program.name} cannot be fetched from the Go module proxy, or built" if built.returncode else ""
