"""No secret value shows where people look.

That is: the words of the operator, of OpenBao, of what supervises it and of init containers; Events;
status; ConfigMaps; pod specifications; command lines of processes. Beside the values of Secrets, no
text there may look like a token.
"""

import base64
import pathlib
import re

from dev.stage import installation
from dev.stage.clients import api

# Keys of Secrets whose values are public.
PUBLIC_KEYS = {"ca.crt", "tls.crt", "key-id"}
SHORTEST_TELLING_VALUE = 12
# What nobody kept in a Secret: tokens of ServiceAccounts, and those that a login at OpenBao gave.
TOKENS = {
    "a JSON web token": re.compile(r"\beyJ[\w-]{10,}\.[\w-]{10,}\.[\w-]{10,}"),
    "a token of OpenBao": re.compile(r"(?<![\w.-])[sb]\.[A-Za-z0-9]{24,}(?![\w-])"),
}


class Watcher:
    """Remembers every secret value that it was shown, so that those of deleted Secrets count too."""

    def __init__(self, namespace):
        self._namespace = namespace
        self._values = {}
        self._words = {}

    def know(self, what: str, value: str) -> None:
        """A value that is in no Secret, and must not show either."""
        self._values["of the story", what] = value.encode()

    def hear(self, where: str, text: str) -> None:
        """One more place in which no value may show."""
        self._words[where, str(len(self._words))] = text

    def look(self):
        """Takes in the Secrets, the words of all containers, and command lines, as they are now."""
        for secret in api.items("Secret", self._namespace):
            for key, encoded in secret.get("data", {}).items():
                if key not in PUBLIC_KEYS:
                    self._values[secret["metadata"]["name"], key] = base64.b64decode(encoded)
        for pod in installation.pods() + api.items("Pod", self._namespace):
            self._listen(pod)
        if installation.operator_log:
            self._words["the log of the operator", ""] = installation.log()
        self._words.update(_command_lines())

    def _listen(self, pod):
        name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
        for part in ("initContainers", "containers"):
            for container in pod["spec"].get(part, []):
                for previous in (True, False):
                    where = f"the log of {name}, {container['name']}{' before' * previous}"
                    text = api.pod_log(namespace, name, container["name"], previous)
                    # A pod of the same name may have come since; what the earlier said counts.
                    self._words.setdefault((where, pod["metadata"]["uid"]), "")
                    if text:
                        self._words[where, pod["metadata"]["uid"]] = text

    def check(self):
        self.look()
        for where, text in self._places():
            for (name, key), value in self._values.items():
                for spelling in _spellings(value):
                    if spelling in text:
                        raise AssertionError(f"{where} shows key {key} of Secret {name}")
            for what, looks in TOKENS.items():
                found = looks.search(text)
                if found:
                    raise AssertionError(f"{where} shows {what}: {found[0][:6]}...")

    def _places(self):
        for (where, _which), text in self._words.items():
            yield where, text
        kinds = ("Event", "OpenBaoCluster", "OpenBaoRestore", "ConfigMap", "StatefulSet", "Job", "Pod")
        for kind in kinds:
            for found in api.items(kind, self._namespace):
                yield f"{kind} {found['metadata']['name']}", api.dump(found)


def _command_lines():
    """Of every process of a pod on this machine."""
    found = {}
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        try:
            if "kubepods" in (process / "cgroup").read_text():
                line = (process / "cmdline").read_bytes().replace(b"\0", b" ")
                found["the command line of a process", process.name] = line.decode(errors="replace")
        except OSError:
            pass  # it has ended
    return found


def _spellings(value):
    """The ways in which a value could have been printed; whole lines of a PEM file count alone."""
    found = {base64.b64encode(value).decode(), value.hex()}
    try:
        text = value.decode()
        found |= {line for line in text.splitlines() if not line.startswith("-----")}
    except UnicodeDecodeError:
        pass
    return {spelling for spelling in found if len(spelling) >= SHORTEST_TELLING_VALUE}
