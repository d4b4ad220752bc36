"""Finds the stories of test/e2e by name, whichever feature's folder holds them."""

from pathlib import Path

from dev import ROOT


def stories() -> dict[str, Path]:
    files = (ROOT / "test" / "e2e").glob("*/*_test.py")
    return dict(sorted((path.stem.removesuffix("_test"), path) for path in files))
