"""Plays a story of test/e2e in the sandbox: real servers and a real object store, without a node.

    story_test.py backup[.Class[.test]] [OpenBao version...]
"""

import importlib
import sys

from dev.stage.clients import plugin
from dev.testing.stories import stories
from test.live.live_story import main

if __name__ == "__main__":
    story, _, test = sys.argv[1].partition(".")
    module = importlib.import_module(f"test.e2e.{stories()[story].parent.name}.{story}_test")
    if hasattr(module, "plugin") and sys.argv[-1] != "--inside":
        plugin.build()
    main(*sys.argv[2:], module=module, only=test, store=True)
