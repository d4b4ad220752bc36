"""Three clusters are upgraded, backed up, restored and get other seals while everything around them fails.
No acknowledged write is lost, every operation ends, and nobody helps.

CHAOS_MINUTES (5) is how long things fail. CHAOS_SEED repeats the order of the faults, not their timing.
"""

import collections
import concurrent.futures
import contextlib
import itertools
import os
import random
import threading
import time

from dev.stage import node
from dev.stage.cases.chaos import OUTAGES, Faults, patiently
from dev.stage.cases.store_story import StoreStory
from dev.stage.cases.story import main
from dev.stage.clients import api, backing_up, blue_green, history, restoring, self_init
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.clients.witnesses import Witnesses
from dev.stage.services.key_store import STATIC, KeyStore
from dev.stage.waiting import until

MINUTES = float(os.environ.get("CHAOS_MINUTES", "5"))
SEED = int(os.environ.get("CHAOS_SEED", time.time()))
PAUSE_SECONDS = 10
OPERATION_SECONDS = 900
IMAGES = [f"docker.io/openbao/openbao{name}:{NEWER_VERSION}" for name in ("-again", "")]


def releases():
    """There are three versions. After them the same program comes under another name each time."""
    yield from ({"version": VERSION}, {"version": NEWER_VERSION})
    yield from ({"image": image} for image in itertools.cycle(IMAGES))


def is_settled(cluster):
    found = cluster.object()
    spec, status = found["spec"], found["status"]
    ready = next(one for one in status["conditions"] if one["type"] == "Ready")
    return (
        (ready["status"], ready["observedGeneration"]) == ("True", found["metadata"]["generation"])
        and status["currentVersion"] == spec["version"]
        and spec.get("image") in (None, status["release"]["image"])
        and not {"operationLock", "upgrade"} & set(status)
        and not {"keyRotation", "sealChange"} & set(status["workload"])
    )


class Chaos(StoreStory):
    def setUp(self):
        super().setUp()
        print(f"  CHAOS_SEED={SEED}", flush=True)
        self.began, self.over, self.counts = time.monotonic(), threading.Event(), collections.Counter()
        self.submitting = threading.Lock()
        node.tag_image(IMAGES[1], IMAGES[0])
        spec = {"version": OLDER_VERSION, "service": {"type": "ClusterIP"}}
        self.sealed = self.cluster("sealed").create(**spec)
        self.colours = self.cluster("colours").create(**spec, upgrade=blue_green.SPEC, selfInit=self_init.spec(self.namespace))
        self.restored = self.cluster("restored").create(**spec, **backing_up.spec(self.namespace, self.store))
        self.keys = KeyStore(self.namespace)
        self.keys.keep(self.keys.token)
        for cluster in self.clusters:
            cluster.wait_running().wait_voters(3)
        self.witnesses = {cluster: Witnesses(cluster) for cluster in self.clusters}
        self.clusters.append(self.keys.cluster)

    def say(self, what, about=""):
        self.counts[what] += 1
        print(f"  {time.monotonic() - self.began:5.0f} s  {what} {about}", flush=True)

    def wait(self, cluster, what, condition):
        return until(f"{what} of {cluster}", lambda: patiently(condition), OPERATION_SECONDS, 1, cluster.describe)

    def change(self, cluster, what, **spec):
        if not self.over.is_set():
            patiently(lambda: cluster.change(**spec))
            self.wait(cluster, f"the end of the {what}", lambda: is_settled(cluster))
            self.say(what, cluster.name)

    def change_seals(self):
        for turn, release in enumerate(releases()):
            if self.over.is_set():
                return
            self.change(self.sealed, "rolling upgrade", **release)
            seals = ({"static": {"currentKeyID": f"key-{turn}"}}, {"static": None, **self.keys.unseal()}, STATIC)
            self.change(self.sealed, "seal change", unseal=seals[turn % 3])

    def change_colours(self):
        for release in releases():
            self.change(self.colours, "blue-green upgrade", **release)
            if self.over.wait(PAUSE_SECONDS):
                return

    def back_up_and_restore(self):
        for turn, release in enumerate(releases()):
            if self.over.is_set():
                return
            began = time.monotonic()
            if key := self.back_up(f"turn-{turn}"):
                self.restore(f"turn-{turn}", key, began)
            self.change(self.restored, "rolling upgrade", **release)
            self.over.wait(4 * PAUSE_SECONDS)  # writes that no restore takes back

    def back_up(self, name):
        """Its key. A backup may fail: the next one on the schedule would take its place."""
        cluster = self.restored
        before = patiently(lambda: backing_up.status(cluster))
        patiently(lambda: backing_up.ask(cluster, name))

        def ended():
            now = backing_up.status(cluster)
            moved = any(now.get(count, 0) > before.get(count, 0) for count in ("successfulBackups", "consecutiveFailures"))
            return now if moved and "active" not in now else None

        after = self.wait(cluster, "the end of a backup", ended)
        good = after.get("successfulBackups") != before.get("successfulBackups")
        self.say("backup" if good else "backup that failed", "" if good else after.get("lastFailureMessage"))
        return after["lastBackupName"] if good else None

    def restore(self, name, key, began):
        """A restore that loses its server while it sends the snapshot stops for a person, on purpose. So the
        servers of this cluster are spared meanwhile; everything else goes on failing."""
        cluster = self.restored

        def create():
            if not api.get("OpenBaoRestore", self.namespace, name):
                restoring.create(cluster, name, self.store, key)

        def ended():
            found = restoring.status(cluster, name)
            self.assertNotEqual(found.get("phase"), "Unknown", found)
            return found if found.get("phase") in restoring.OVER and restoring.is_let_go(cluster) else None

        with self.submitting:
            patiently(create)
            found = self.wait(cluster, "the end of a restore", ended)
        if found["phase"] == "Completed":
            self.witnesses[cluster].undone.append((began, time.monotonic()))
            self.say("restore", cluster.name)
        else:
            self.say("restore that changed nothing", found.get("message"))

    def break_things(self, operations):
        chance = random.Random(SEED)
        faults, end = Faults(random.Random(SEED)), time.monotonic() + MINUTES * 60
        while True:
            for fault in chance.sample(faults.all, len(faults.all)):
                if time.monotonic() > end or any(one.done() for one in operations):
                    return
                with_root_token = [] if fault == faults.tokens_revoked else [self.sealed]
                cluster = chance.choice([*with_root_token, self.colours, self.restored])
                with contextlib.ExitStack() as held:
                    if cluster is self.restored and self.submitting.acquire(blocking=False):
                        held.callback(self.submitting.release)
                    elif cluster is self.restored:
                        cluster = self.colours
                    try:
                        fault(cluster)
                        self.say("fault", f"{fault.__name__} {cluster.name}")
                    except (*OUTAGES, AssertionError) as why:
                        self.say("fault that found no victim", f"{fault.__name__} {why!r}")
                time.sleep(PAUSE_SECONDS)

    def test_nothing_is_lost_and_nobody_helps(self):
        with contextlib.ExitStack() as writing, concurrent.futures.ThreadPoolExecutor() as pool:
            for witnesses in self.witnesses.values():
                writing.enter_context(witnesses)
            operations = [pool.submit(one) for one in (self.change_seals, self.change_colours, self.back_up_and_restore)]
            try:
                self.break_things(operations)
            finally:
                self.over.set()
            calm = time.monotonic()
            for one in operations:
                one.result()
            for cluster in self.witnesses:
                self.wait(cluster, "the repair", lambda: is_settled(cluster))
                cluster.forget_login()
                patiently(lambda: cluster.wait_voters(3), 300)
            self.record(seconds_until_all_was_well=time.monotonic() - calm)
        self.record(**{what.replace(" ", "_"): count for what, count in self.counts.items()})
        for cluster, witnesses in self.witnesses.items():
            acknowledged = sum(write.acknowledged for write in witnesses.writes)
            gap, began = history.longest_gap(witnesses.writes)
            when, answers = began - self.began, witnesses.answers(began, gap)
            print(f"  {cluster.name} took no write for {gap:.0f} s from {when:.0f} s on; answers: {answers}", flush=True)
            self.record(**{f"{cluster.name}_acknowledged_writes": acknowledged, f"{cluster.name}_longest_gap": gap})
            self.assertEqual(witnesses.mistakes()[:10], [])
            self.assertGreater(acknowledged, len(witnesses.writes) // 4)
        self.assertGreater(self.counts["fault"], MINUTES)


if __name__ == "__main__":
    main()
