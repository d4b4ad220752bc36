"""What live stories share: a program runs itself again inside a space of its own, with the operator."""

import sys
import unittest
import uuid
from pathlib import Path

from dev.sandbox import second_site, space, world
from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION, Cluster
from dev.stage.witness.story import Witnessed, require_witness

SKIPPED = 77


class LiveStory(Witnessed):
    """`self.vault` is not made yet, in a namespace of its own."""

    def setUp(self):
        name = f"live-{uuid.uuid4().hex[:6]}"
        api.create({"kind": "Namespace", "metadata": {"name": name}})
        self.vault = Cluster(name, "vault")
        self.namespace = name
        self.addCleanup(self._end)
        second_site.before_end.append(self.witness)  # a site may end before its story does
        self.addCleanup(second_site.before_end.clear)

    def other_sites(self):
        return [site.entered for site in second_site.sites]

    def _end(self):
        """Leaves its cores to the next one; the space ends with all that is still there."""
        if self.vault.object():
            self.vault.change(deletionPolicy="DeleteAll")
            self.vault.delete()


def _tell(logs):
    """What everybody said last, where a story failed."""
    for log in sorted(logs.glob("*.log")):
        print(f"--- {log.name}\n" + log.read_text(errors="replace")[-3000:], flush=True)


def _inside(module, only):
    argv = [sys.argv[0], *[only] * bool(only)]
    with world.running(lambda: None) as logs:
        program = unittest.main(module, argv=argv, exit=False, verbosity=2, warnings="ignore")
        if not program.result.wasSuccessful():
            _tell(logs)
    raise SystemExit(0 if program.result.wasSuccessful() and program.result.testsRun else 1)


def main(*versions, module="__main__", only="", store=False, lacks=lambda: ""):
    """`versions` of OpenBao that the stories in `module` need; the usual one by default.

    `only`: Class or Class.test. `store`: they need an object store. `lacks` makes what else they
    need, and gives why it cannot.
    """
    require_witness(sys.modules[module] if isinstance(module, str) else module)
    if sys.argv[-1] == "--inside":
        _inside(module, only)
    lacking = space.lacks() or lacks()
    if lacking:
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    if not world.prepare(versions or (VERSION,), store):
        print("SKIPPED: the servers cannot be built or fetched here")
        raise SystemExit(SKIPPED)
    program = [Path(sys.argv[0]).resolve(), *sys.argv[1:], "--inside"]
    raise SystemExit(world.play(world.inner_program(*program)))
