"""The tools that build, test, show and release Baokeeper. dev/python finds this package; README.md lists its parts."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
