"""A second Kubernetes beside the sandbox's: its own API server, token issuer, operator, node and network.

The two share only a link (link.py) between their pods' ranges, and the names of headless Services, as
a DNS for several clusters has them. The site is this module, run as a program in namespaces of its
own. Whoever looks at it enters its network for a call, and so does not depend on the link.

Lifetime: a `with` block inside world.running().
"""

import contextlib
import ctypes
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from dev import ROOT
from dev.stage.clients import api
from dev.stage.clients.openbao import Endpoint
from dev.stage.services.sandbox import PlainConnection

from . import link, network, world

NETWORK = "10.245"
PODS = f"{NETWORK}.0.0/16"
ROUND_TRIP_SECONDS = 0.08
CLONE_NEWNET = 0x40000000
OUR_NETWORK = "/proc/thread-self/ns/net"
_libc = ctypes.CDLL(None, use_errno=True)
sites: list["Site"] = []  # those that run
before_end: list[Callable[[], None]] = []  # called while a site still runs, unless its block has failed


def _enter(namespace: int) -> None:
    if _libc.setns(namespace, CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "setns")


class Site:
    """`logs` has its operator's and pods' logs, and its kubeconfig."""

    def __init__(self, pid: int, url: str, logs: Path) -> None:
        self._network, self._url, self.logs = os.open(f"/proc/{pid}/ns/net", os.O_RDONLY), url, logs
        self._pid = pid
        with self.entered():
            far = link.open_end(f"{NETWORK}.255.254", network.PODS)
        self.link = link.Link(link.open_end(f"{network.NETWORK}.255.254", PODS), far, ROUND_TRIP_SECONDS)
        self.link.start()

    @contextlib.contextmanager
    def entered(self) -> Iterator[None]:
        """In the block this thread is in the site's network, and `api` speaks to its API server."""
        with open(OUR_NETWORK, "rb") as home, api.through(PlainConnection(self._url)):
            _enter(self._network)
            try:
                yield
            finally:
                _enter(home.fileno())

    def path(self, there: Path) -> Path:
        """How this process reaches a file of the site's own mounts."""
        return Path(f"/proc/{self._pid}/root{there}")

    def of(self, thing: object) -> Any:
        """`thing`, a Cluster as a rule, with each call made in this site."""
        return _Afar(self, thing)


class _Afar:
    def __init__(self, site: Site, thing: object) -> None:
        self._site, self._thing = site, thing

    def __str__(self) -> str:
        return f"{self._thing} in the second site"

    def _wrapped(self, value: Any) -> Any:
        if isinstance(value, dict) and any(isinstance(each, Endpoint) for each in value.values()):
            return {name: self._wrapped(each) for name, each in value.items()}
        return _Afar(self._site, value) if isinstance(value, Endpoint) or value is self._thing else value

    def __getattr__(self, name: str) -> Any:
        found = getattr(self._thing, name)

        def call(*arguments: Any, **named: Any) -> Any:
            with self._site.entered():
                return self._wrapped(found(*arguments, **named))

        return call if callable(found) else found


@contextlib.contextmanager
def running() -> Iterator[Site]:
    """REQUIRES: within world.running(), once."""
    with tempfile.TemporaryDirectory(prefix="baokeeper-names-") as names:
        command = ["unshare", "--net", "--mount", sys.executable, "-B", "-m", __name__, names]
        environment = {**os.environ, "SANDBOX_NETWORK": NETWORK}
        for name in ("SANDBOX_API", "SANDBOX_BAO"):
            environment.pop(name, None)
        with subprocess.Popen(command, cwd=ROOT, env=environment, stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True) as process:
            assert process.stdout and process.stdin
            url, logs = json.loads(process.stdout.readline())
            world.share_names(Path(names, "first"), Path(names, "second"))
            try:
                sites.append(Site(process.pid, url, Path(logs)))
                yield sites[-1]
                for call in before_end:
                    call()
            except BaseException:
                print(f"The second site's logs are in {logs}", flush=True)
                process.kill()
                raise
            finally:
                sites.clear()


def _serve(names: Path) -> None:
    """Until its input ends."""
    with world.running(lambda: None) as logs:
        world.become_another_kubernetes("openbao-operator-controller")
        world.share_names(names / "second", names / "first")
        print(json.dumps([f"http://{world.LOOPBACK}:{api.connect().connection.port}", str(logs)]), flush=True)
        sys.stdin.read()


if __name__ == "__main__":
    _serve(Path(sys.argv[1]))
