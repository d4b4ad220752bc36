"""The life of one pod: bound, its volumes and address, its init containers, its containers, its end."""

import contextlib
import threading
import time

from dev.stage import NODE_ADDRESS
from dev.stage.clients import api

from . import DATA, ENTRIES
from .container import ANY_USER, Container
from .network import Attachment
from .server import Server, now
from .volumes import Missing, Volumes, environment, source_of, with_account

NODE = "sandbox"
LOOK_SECONDS, CALM_SECONDS, MISSING_SECONDS = 0.05, 0.25, 0.5
SYNC_SECONDS = 60  # a kubelet looks at ConfigMaps again after this even when the pod did not change
FORCED_GRACE_SECONDS = 2


class Life(threading.Thread):
    """Runs until the pod is gone. `logs` is a directory, `images` an Images, `services` the Services.

    `before` is the life of the pod that had its name, if its processes may still run.
    """

    def __init__(self, pod, images, logs, services, before=None):
        super().__init__(name=pod["metadata"]["name"], daemon=True)
        meta = pod["metadata"]
        self.key, self.uid = (meta["namespace"], meta["name"]), meta["uid"]
        self.pod = with_account(pod)
        self._images, self._logs, self._home = images, logs, DATA / "pods" / self.uid
        self._names = services.names_for(pod)
        self._before = before
        self._volumes, self._attachment, self._paths = Volumes(self._home), None, {}
        self._removed, self._woken = False, threading.Event()
        self._published, self._since, self._synced, self._notes = None, {}, 0.0, None
        self._prepared = False
        spec = pod["spec"]
        self._first = [Server(c["name"], self._start) for c in spec.get("initContainers", [])]
        self._servers = [Server(c["name"], self._start) for c in spec["containers"]]

    # --- what its node tells it -------------------------------------------------------------

    def see(self, pod):
        self.pod = with_account(pod)
        self._woken.set()

    def remove(self):
        """The object is gone: whoever removed it by force does not wait for the processes."""
        self._removed = True
        self._woken.set()

    # --- its course -------------------------------------------------------------------------

    def run(self):
        if self._before:
            self._before.join()
            self._before = None
        try:
            self._bind()
            self._prepare()
            for index, server in enumerate(self._first):
                self._run_first(index, server)
            self._prepared = True
            while not self._stopping() and not self._finished():
                self._look()
            while not self._stopping():  # a Job's pod stays until it is deleted
                self._publish()
                self._wait(SYNC_SECONDS if self._published else LOOK_SECONDS)
        finally:
            self._end()

    def _bind(self):
        with contextlib.suppress(api.Refused):
            api.merge("Pod", *self.key, {"spec": {"nodeName": NODE}})

    def _prepare(self):
        self._home.mkdir(parents=True, exist_ok=True)
        wanted = api.at(self.pod, "spec", "securityContext", "sysctls", default=[])
        self._attachment = Attachment({one["name"]: one["value"] for one in wanted})
        why = None
        while not self._stopping():
            try:
                self._sync()
                return
            except Missing as missing:
                why = why or str(missing)
            self._publish()
            self._wait(MISSING_SECONDS)

    def _sync(self):
        self._paths = self._volumes.paths(self._with_address())
        self._synced, self._notes = time.monotonic(), self.pod["metadata"].get("annotations")

    def _with_address(self):
        status = {**self.pod.get("status", {}), "podIP": self._attachment.address}
        status["hostIP"] = NODE_ADDRESS
        return {**self.pod, "status": status}

    def _run_first(self, index, server):
        while not self._stopping() and server.ended != 0:
            self._refresh()
            server.look(self.pod["spec"]["initContainers"][index], self._restarts, 0)
            self._publish()
            self._wait()

    def _look(self):
        self._refresh()
        for server, spec in zip(self._servers, self.pod["spec"]["containers"]):
            server.look(spec, self._restarts, self._grace())
        self._publish()
        self._wait(CALM_SECONDS if all(server.is_calm() for server in self._servers) else LOOK_SECONDS)

    def _refresh(self):
        changed = self._notes != self.pod["metadata"].get("annotations")
        if changed or time.monotonic() - self._synced > SYNC_SECONDS:
            with contextlib.suppress(Missing, api.Refused):
                self._sync()

    def _restarts(self, code):
        policy = self.pod["spec"].get("restartPolicy", "Always")
        return policy == "Always" or (policy == "OnFailure" and code != 0)

    def _finished(self):
        ends = [server.ended for server in self._servers]
        return all(code is not None and not self._restarts(code) for code in ends)

    def _stopping(self):
        return self._removed or "deletionTimestamp" in self.pod["metadata"]

    def _grace(self):
        return self.pod["spec"].get("terminationGracePeriodSeconds", 30)

    def _end(self):
        meta = self.pod["metadata"]
        grace = meta.get("deletionGracePeriodSeconds", self._grace())
        grace = FORCED_GRACE_SECONDS if self._removed else grace
        while any(server.runs() for server in self._first + self._servers):
            for server in self._first + self._servers:
                server.stop(grace)
            time.sleep(LOOK_SECONDS)
        if self._attachment:
            self._attachment.close()
        self._volumes.close()
        if not self._removed:
            with contextlib.suppress(api.Refused):
                api.delete("Pod", *self.key, grace=0, missing_ok=True)

    def _wait(self, seconds=LOOK_SECONDS):
        self._woken.wait(seconds)
        self._woken.clear()

    # --- its containers ---------------------------------------------------------------------

    def _start(self, spec):
        root = self._images.root_of(spec["image"])
        if root is None:
            raise LookupError(f"this machine has no program for image {spec['image']}")
        variables = environment(self._with_address(), spec)
        mounts = [
            (source_of(mount, self._paths, variables), mount["mountPath"], not mount.get("readOnly"))
            for mount in sorted(spec.get("volumeMounts") or [], key=lambda one: one["mountPath"])
        ]
        # There is no DNS here, so this file stands in for it, also where the pod has one of its own.
        mounts = [mount for mount in mounts if mount[1] != "/etc/hosts"]
        mounts.append((self._names, "/etc/hosts", False))
        rules = {**self.pod["spec"].get("securityContext", {}), **spec.get("securityContext", {})}
        user = rules.get("runAsUser", ANY_USER), rules.get("runAsGroup", ANY_USER)
        log = self._logs / f"{'_'.join(self.key)}_{spec['name']}.log"
        message = self._home / f"{spec['name']}.message"
        container = Container(spec, user, root, mounts, self._attachment, variables, log, message)
        container.leave_entry(ENTRIES / log.stem)
        return container

    # --- what it says -----------------------------------------------------------------------

    def _phase(self):
        if not self._prepared:
            return "Pending"
        if self._finished():
            return "Failed" if any(server.ended for server in self._servers) else "Succeeded"
        return (
            "Running"
            if any(server.runs() or server.ended is not None for server in self._servers)
            else "Pending"
        )

    def _condition(self, kind, holds):
        if self._since.get(kind, (None,))[0] != holds:
            self._since[kind] = holds, now()
        status = "True" if holds else "False"
        return {"type": kind, "status": status, "lastTransitionTime": self._since[kind][1]}

    def _publish(self):
        spec = self.pod["spec"]
        ready = self._prepared and all(server.ready() for server in self._servers)
        conditions = {"PodScheduled": True, "Initialized": self._prepared}
        conditions |= {"ContainersReady": ready, "Ready": ready}
        first = zip(self._first, spec.get("initContainers", []))
        status = {
            "phase": self._phase(),
            "hostIP": NODE_ADDRESS,
            "podIP": self._attachment.address,
            "podIPs": [{"ip": self._attachment.address}],
            "startTime": self._condition("PodScheduled", True)["lastTransitionTime"],
            "conditions": [self._condition(kind, holds) for kind, holds in conditions.items()],
            "initContainerStatuses": [server.status(each, True) for server, each in first],
            "containerStatuses": [
                server.status(each) for server, each in zip(self._servers, spec["containers"])
            ],
        }
        # A kubelet also puts right what somebody else has written there.
        stored = api.at(self.pod, "status", "conditions", default=[])
        overruled = ready and any(one["type"] == "Ready" and one.get("reason") for one in stored)
        if status != self._published or overruled:
            where = api.path("Pod", *self.key, "status")
            code, _answer = api.call("PATCH", where, {"status": status}, api.MERGE_PATCH)
            self._published = status if code < 300 else None
