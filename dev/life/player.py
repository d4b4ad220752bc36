"""Plays one walk in a space of its own: `python -m dev.life.player VERSION SERVERS STEP...`.

After each step it prints a line that begins with REPORT, for campaign.py. It ends at the first step that fails.
"""

import contextlib
import json
import pathlib
import sys
import time
import traceback

from dev.life import judge, pairs
from dev.life.operations import OPERATIONS
from dev.life.scene import Kit, Scene, Snapshot
from dev.life.site import say
from dev.life.state import Source, State, Step, Walk
from dev.sandbox import space, world
from dev.stage.services import sandbox

REPORT = "life: "
INSIDE = "--inside"


class Player:
    """Takes the snapshots and kits that the steps read, each at its time."""

    def __init__(self, scene: Scene, walk: Walk) -> None:
        self._scene, self._course = scene, pairs.places(walk)
        self._earlier: tuple[Snapshot | None, Kit | None] = None, None

    def play(self, index: int) -> None:
        scene, place = self._scene, self._course[index]
        step, operation = place.last, OPERATIONS[place.last.name]
        following = self._course[index + 1].last if index + 1 < len(self._course) else None
        prepares = following is not None and following.looks_back()
        wants_kit = operation.takes_kit and not step.looks_back()
        if index:
            scene.person.begin_step()
        snapshot = scene.back_up() if prepares or step.source in (Source.AFTER, Source.OLD_KIT) else None
        kit = scene.take_kit() if wants_kit or (prepares and OPERATIONS[following.name].takes_kit) else None

        scene.goal, scene.source = place.now, step.source
        scene.earlier_snapshot = self._earlier[0] if step.looks_back() else None
        scene.snapshot = scene.earlier_snapshot if step.source == Source.BEFORE else snapshot
        scene.kit = self._earlier[1] if step.looks_back() else kit
        self._earlier = snapshot, kit
        operation.play(scene)
        judge.judge(scene, kill=following is None)


def _cpu_seconds() -> float:
    """Of all processes that this space has had."""
    ticks = 0
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            ticks += sum(map(int, stat.read_text().rpartition(")")[2].split()[11:15]))
    return ticks / 100


def _keep_evidence(scene: Scene) -> None:
    for site in scene.sites:
        with contextlib.suppress(Exception):
            site.try_plugin("status")
            objects = [one for kind in ("OpenBaoCluster", "OpenBaoRestore", "Event", "Pod") for one in site.items(kind)]
            (scene.logs.parent / f"{site}.json").write_text(json.dumps(objects, indent=1))
            say(f"the logs of {site} are in {site.logs}")


def _inside(walk: Walk) -> None:
    with world.running(lambda: None) as logs, contextlib.ExitStack() as beside:
        scene = Scene(logs, beside)
        player = Player(scene, walk)
        for index, step in enumerate(walk.steps):
            print(f"== {time.strftime('%T', time.gmtime())} step {index + 1}: {step}", flush=True)
            began, cpu, failure = time.monotonic(), _cpu_seconds(), ""
            try:
                player.play(index)
            except Exception as why:
                traceback.print_exc(file=sys.stdout)
                failure = str(why) if isinstance(why, AssertionError) else repr(why)
                _keep_evidence(scene)
            followed = sorted(set(scene.person.followed)) if hasattr(scene, "person") else []
            report = {"failure": failure, "seconds": time.monotonic() - began, "cpu": _cpu_seconds() - cpu}
            print(REPORT + json.dumps({**report, "followed": followed}), flush=True)
            if failure:
                raise SystemExit(1)  # which keeps the logs


def command(walk: Walk) -> list[str]:
    words: list[str] = world.inner_program("-m", "dev.life.player", walk.start.version, walk.start.servers, *walk.steps)
    return words


if __name__ == "__main__":
    version, servers, *steps = [word for word in sys.argv[1:] if word != INSIDE]
    wanted = Walk(State(version, int(servers)), tuple(map(Step.parse, steps)))
    if INSIDE in sys.argv:
        _inside(wanted)
    else:
        raise SystemExit(space.run(sandbox.PROGRAMS / "baokeeper", [*command(wanted), INSIDE]))
