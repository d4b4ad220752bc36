"""What bare servers need on the same node, with no operator: dev/cluster/floor, called from here."""

import contextlib
import importlib.machinery
import importlib.util
import io
import re
import time

from dev import ROOT


def _floor():
    path = str(ROOT / "dev" / "cluster" / "floor")
    loader = importlib.machinery.SourceFileLoader("floor", path)
    module = importlib.util.module_from_spec(importlib.util.spec_from_loader("floor", loader))
    loader.exec_module(module)
    return module


def created():
    """Seconds until three bare servers are Ready."""
    floor, words = _floor(), io.StringIO()
    with contextlib.redirect_stdout(words):
        floor.servers.make_namespace()
        floor.create()
    floor.servers.delete_namespace(wait=True)
    return float(re.search(r"total Ready ([0-9.]+) s", words.getvalue())[1])


def upgraded(in_place, reported=False):
    """Seconds that upgrading three bare servers takes by hand-written calls, under a writer."""
    floor, words = _floor(), io.StringIO()
    with contextlib.redirect_stdout(words):
        floor.servers.make_namespace()
        writer = floor.servers.Writer(floor.create())
        time.sleep(2)
        floor.rolling(writer, in_place, reported)
        writer.stopped = True
    floor.servers.delete_namespace(wait=True)
    print("  " + words.getvalue().strip().splitlines()[-1], flush=True)
    return float(re.search(r"total ([0-9.]+) s, ", words.getvalue())[1])
