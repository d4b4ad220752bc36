"""Shows a cluster live: one screen that is redrawn on a terminal, else one line for each change."""

import contextlib
import os
import re
import shutil
import sys
import threading
import time
from typing import Any

from dev.stage.clients import api, blue_green
from dev.stage.clients.cluster import is_ready

REFRESH_SECONDS = 0.3
EVENTS_SHOWN = 6
STYLES = {"bold": "1", "good": "32", "bad": "31", "soft": "2", "ask": "33"}
MARKED = re.compile(r"\x1b\[\d+m")


class Screen:
    """Refreshes in a thread from __enter__ to __exit__."""

    def __init__(self, cluster, title, terminal=None):
        self.cluster, self.title = cluster, title
        self.terminal = sys.stdout.isatty() if terminal is None else terminal
        self.writer = None
        self.beside = contextlib.ExitStack()  # what a scenario began, until the end was told
        self.done, self._step = [], ""
        self._began = time.monotonic()
        self._known, self._lock = {}, threading.Lock()
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    # --- what the demo says -----------------------------------------------------------------

    def step(self, text):
        with self._lock:
            self._step = text
        if not self.terminal:
            self._line(f">> {text}")

    def finished(self, text):
        with self._lock:
            self.done.append(text)
            self._step = ""
        if not self.terminal:
            self._line(f"== {text}")

    # --- drawing ----------------------------------------------------------------------------

    def _style(self, name, text):
        return f"\x1b[{STYLES[name]}m{text}\x1b[0m" if self.terminal else text

    def _line(self, text):
        print(f"[{time.monotonic() - self._began:6.1f} s] {text}", flush=True)

    def _run(self):
        while not self._stopping.wait(REFRESH_SECONDS):
            self.refresh()

    def refresh(self):
        try:
            facts = self._facts()
        except (OSError, api.Refused, KeyError, AttributeError, ValueError):
            return  # the API server is busy, or the cluster is not there yet
        if self.terminal:
            self._draw(facts)
        else:
            self._tell(facts)

    def _facts(self):
        cluster = self.cluster  # a scene may turn to another one meanwhile
        status = cluster.status()
        conditions = status.get("conditions", [])
        colours = status.get("blueGreen", {})
        two = colours.get("phase", "Idle") != "Idle"
        return {
            "cluster": str(cluster),
            "status": status,
            "pods": [_pod_facts(pod, status.get("activeLeader")) for pod in cluster.pods()],
            "colours": colours if two else {},
            "mesh": blue_green.mesh(cluster) if two else {},
            "services": [name for _kind, name in cluster.owned(("Service",))],
            "not good": [
                f"{c['type']}={c['status']} {c['reason']}: {c['message']}"
                for c in conditions
                if _is_bad(c)
            ],
            "events": cluster.events(),
        }

    def _draw(self, facts):
        width = shutil.get_terminal_size((100, 30)).columns
        status = facts["status"]
        phase = status.get("phase", "not seen yet")
        head = f"{self.title}{time.monotonic() - self._began:>{max(1, width - len(self.title) - 3)}.1f} s"
        lines = [
            self._style("bold", head),
            self._style("ask", f"-> {self._step}" if self._step else ""),
        ]
        ready = f"{status.get('readyReplicas', 0)} ready"
        lines.append(
            f"{self.cluster}: "
            + self._style("good" if phase == "Running" else "ask", phase)
            + f", {ready}, leader {status.get('activeLeader') or 'unknown'}, "
            f"version {status.get('currentVersion') or '-'}"
        )
        if status.get("upgrade"):
            lines.append(self._style("ask", f"Upgrade   {_upgrade_words(status['upgrade'])}"))
        if facts["colours"]:
            lines.append(self._style("ask", f"Upgrade   {_blue_green_words(facts['colours'])}"))
        if status.get("moveIn"):
            lines.append(self._style("ask", f"Move      {_move_words(status['moveIn'])}"))
        lines += [self._style("ask", f"{title:10}{words}") for title, words in _worst_day_words(status).items()]
        pod_width = max([10, *(len(name) for name, *_more in facts["pods"])]) + 2
        head = f"{'POD':{pod_width}}{'STATE':26}{'ROLE':10}{'RESTARTS':10}{'AGE':8}"
        lines += ["", self._style("soft", head + ("COLOUR  IN RAFT" if facts["mesh"] else ""))]
        for name, state, role, restarts, age in facts["pods"]:
            colour = "good" if state == "Running, ready" else "ask"
            line = f"{name:{pod_width}}{self._style(colour, f'{state:26}')}{role:10}{restarts:<10}{age:8}"
            if facts["mesh"]:
                side = blue_green.colour_of(name, self.cluster, facts["colours"])
                line += f"{side:8}{_mesh_words(facts['mesh'].get(name))}"
            lines.append(line)
        lines += ["", f"Services  {'  '.join(facts['services']) or 'none'}"]
        if self.writer:
            lines.append(f"Client    {_client_words(self.writer)}")
        lines += [self._style("bad", f"!  {words}") for words in facts["not good"]]
        lines += ["", self._style("soft", "EVENTS")]
        for event in facts["events"][-EVENTS_SHOWN:]:
            colour = "bad" if event.get("type") == "Warning" else "soft"
            lines.append(self._style(colour, f"{event['reason']:22}") + event.get("note", ""))
        lines += [""] + [self._style("good", f"✓ {text}") for text in self.done]
        shown = "\n".join(_cut(line, width) + "\x1b[K" for line in lines)
        sys.stdout.write(f"\x1b[H{shown}\n\x1b[J")
        sys.stdout.flush()

    def _tell(self, facts):
        now = {"phase": f"phase {facts['status'].get('phase', 'not seen yet')}"}
        for name, state, role, restarts, _age in facts["pods"]:
            now["pod " + name] = f"pod {name}: {state}, {role}, {restarts} restarts"
        if facts["status"].get("upgrade"):
            now["upgrade"] = f"upgrade {_upgrade_words(facts['status']['upgrade'])}"
        if facts["colours"]:
            now["upgrade"] = f"upgrade {_blue_green_words(facts['colours'])}"
        if facts["status"].get("moveIn"):
            now["move"] = f"move {_move_words(facts['status']['moveIn'])}"
        for title, words in _worst_day_words(facts["status"]).items():
            now[title] = f"{title.lower()} {words}"
        for name, place in facts["mesh"].items():
            side = blue_green.colour_of(name, self.cluster, facts["colours"])
            now["mesh " + name] = f"raft {name} ({side}): {_mesh_words(place, about=True)}"
        for name in facts["services"]:
            now["service " + name] = f"Service {name}"
        for words in facts["not good"]:
            now["condition " + words.partition(":")[0]] = words
        for event in facts["events"]:
            words = f"Event {event['reason']}: {event.get('note', '')}"
            now[event["metadata"]["name"]] = words
        known = self._known.get(facts["cluster"], {})
        for key, words in now.items():
            if known.get(key) != words:
                self._line(words)
        for key in set(known) - set(now):
            if key.startswith(("pod ", "service ")):
                self._line(f"{key}: gone")
        self._known[facts["cluster"]] = now

    def __enter__(self):
        if self.terminal:
            sys.stdout.write("\x1b[?25l\x1b[2J")
        self._thread.start()
        return self

    def __exit__(self, *_error):
        self._stopping.set()
        self._thread.join(10)
        self.refresh()
        if self.terminal:
            sys.stdout.write("\x1b[?25h\n")


def _pod_facts(pod, leader):
    name = pod["metadata"]["name"]
    state = api.at(pod, "status", "phase", default="-")
    waiting = api.at(pod, "status", "containerStatuses", 0, "state", "waiting", "reason")
    if "deletionTimestamp" in pod["metadata"]:
        state = "ending"
    elif waiting:
        state = waiting
    elif state == "Running":
        state = "Running, ready" if is_ready(pod) else "Running, not ready"
    role = "active" if name == leader else "standby" if is_ready(pod) else "-"
    born = time.strptime(pod["metadata"]["creationTimestamp"], "%Y-%m-%dT%H:%M:%SZ")
    age = f"{max(0, time.time() - _seconds(born)):.0f} s"
    restarts = api.at(pod, "status", "containerStatuses", 0, "restartCount", default=0)
    return name, state, role, restarts, age


def _upgrade_words(upgrade):
    """The phase, the server it is at, whether there is a way back, and what it waits for."""
    words = f"{upgrade.get('fromVersion')} -> {upgrade.get('targetVersion')}: {upgrade.get('phase')}"
    if upgrade.get("currentPod"):
        words += f" {upgrade['currentPod']}"
    words += f", way back {upgrade.get('wayBack', 'Open')}"
    failure = upgrade.get("failure")
    if failure:
        return f"{words}, stopped: {failure.get('reason')}: {failure.get('message')}"
    return words + (f", waits: {upgrade['waitingFor']}" if upgrade.get("waitingFor") else "")


def _blue_green_words(found):
    """From where to where, the phase, whom clients reach, whether there is a way back."""
    words = f"{found.get('blueVersion')} (Blue) -> {found.get('greenVersion')} (Green): {found.get('phase')}"
    if found.get("replacement", {}).get("result") == "Running":
        words = f"old volumes (Blue) -> new volumes (Green): {found.get('phase')}"
    words += f", clients reach {found.get('traffic', 'Blue')}, way back {found.get('wayBack', 'Open')}"
    failure = found.get("failure")
    if failure:
        return f"{words}, stopped: {failure.get('reason')}: {failure.get('message')}"
    return words + (f", waits: {found['waitingFor']}" if found.get("waitingFor") else "")


def _move_words(found):
    """The phase, and what it waits for."""
    if found.get("phase", "Idle") == "Idle":
        return "over"
    return found["phase"] + (f", waits: {found['waitingFor']}" if found.get("waitingFor") else "")


def _worst_day_words(status: dict[str, Any]) -> dict[str, str]:
    blocks = {"Recovery": status.get("recovery"), "Standby": status.get("standby")}
    return {title: _move_words(found) for title, found in blocks.items() if found}


def _mesh_words(place, about=False):
    """Whether it votes, and its lag; `about`: a lag of a writing client is no news."""
    votes, lag = place or (None, None)
    words = {True: "votes", False: "no vote", None: "not a member"}[votes]
    if lag is None:
        return words
    if about:
        return words + (", follows" if lag < 100 else ", behind")
    return f"{words}, {lag} behind" if lag else words


def _seconds(utc):
    return time.mktime(utc) - time.timezone


def _is_bad(condition):
    good = {
        "Available": "True",
        "Degraded": "False",
        "OpenBaoLeader": "True",
        "Restoring": "False",
        "TLSReady": "True",
    }
    return condition["type"] in good and condition["status"] != good[condition["type"]]


def _client_words(writer):
    last = writer.succeeded[-1] if writer.succeeded else None
    waiting = (
        f", none for {time.monotonic() - last:.1f} s"
        if last and time.monotonic() - last > 0.5
        else ""
    )
    return (
        f"writes every 20 ms: {len(writer.succeeded)} done, {len(writer.failed)} failed{waiting}, "
        f"longest gap {writer.gap_since(0)[0]:.2f} s"
    )


def _cut(line, width):
    """At most `width` visible characters."""
    visible = MARKED.sub("", line)
    if len(visible) <= width:
        return line
    if "\x1b" not in line:
        return line[: width - 1] + "…"
    return line[: len(line) - (len(visible) - width) - 5] + "…\x1b[0m"


def is_terminal():
    return sys.stdout.isatty() and os.environ.get("TERM", "dumb") != "dumb"
