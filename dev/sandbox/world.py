"""All that runs in the space: API server, node, operator. And the way into it from outside.

Host side: `play` builds what is missing, makes the space and runs a program in it. Inside:
`running` brings the world up around a block.
"""

import contextlib
import functools
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

from dev.stage import STATE, installation, phase
from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION
from dev.stage.services import sandbox

from . import API_ADDRESS, API_PORT, CA_FILE, DATA, HOSTS, network, space
from .images import Images
from .node import Node

LOOPBACK = "127.0.0.1"
SERVER_PORT = 8200


def prepare(versions=(VERSION,), store=False):
    """Builds the programs and fetches the servers; False when that failed, and said why.

    `store`: an object store, too.
    """
    if not sandbox.build():
        return False
    make_store = ["dev/objectstore/build", "versitygw"]
    if store and not phase.run("build an object store", make_store, STATE / "build-store.log"):
        return False
    fetch = ["env", "BAO_ONLY=1", "dev/cluster/openbao-image", *versions]
    return phase.run("fetch OpenBao", fetch, STATE / "fetch-openbao.log")


def play(program):
    """The exit code of `program`, run in a new space, which ends with it.

    It has two sockets that listen on this machine's loopback: variables SANDBOX_API and SANDBOX_BAO
    hold their descriptors.
    """
    with contextlib.ExitStack() as stack:
        listeners = [stack.enter_context(socket.create_server((LOOPBACK, 0))) for _ in range(2)]
        for name, listener in zip(("SANDBOX_API", "SANDBOX_BAO"), listeners):
            os.environ[name] = str(listener.fileno())
        return space.run(sandbox.PROGRAMS / "baokeeper", program, listeners)


def open_data():
    """What every space begins with: a place for data, and a network."""
    subprocess.run(["mount", "-t", "tmpfs", "none", "/run"], check=True)
    DATA.mkdir()
    if disk := os.environ.get("SANDBOX_DISK"):  # a directory, for more data than half of the memory holds
        subprocess.run(["mount", "--bind", disk, DATA], check=True)
    (DATA / "pods").mkdir()
    HOSTS.touch()
    subprocess.run(["mount", "--bind", HOSTS, "/etc/hosts"], check=True)
    network.open_node()


_operator = {}  # of running(): the stack that ends it, and how it is started


def operator_process() -> int:
    """Its process id. REQUIRES: within running()."""
    return int(_operator["process"].pid)


def kill_operator():
    """SIGKILL; the next one starts at once and remembers nothing. REQUIRES: within running()."""
    _operator["process"].kill()
    with without_operator():
        pass


@contextlib.contextmanager
def without_operator():
    """A block in which no operator runs; a new one, which remembers nothing, starts after it.

    REQUIRES: within running().
    """
    _operator["program"].close()
    try:
        yield
    finally:  # or every later story of the file would fail, too
        _operator["process"] = _operator["program"].enter_context(_operator["start"]())


def is_running():
    """Whether this process is within running(), and not on a node."""
    return bool(_operator)


def become_another_kubernetes(account):
    """Tokens get another issuer and signing key, and a new operator runs as `account`.

    REQUIRES: within running(), and no pod runs.
    """
    with without_operator():
        api.must("POST", "/sandbox/another-kubernetes", {})
        api.apply({"kind": "ServiceAccount", "metadata": {"name": account, "namespace": sandbox.OPERATOR_NAMESPACE}})
        os.environ["OPERATOR_SERVICE_ACCOUNT_NAME"] = account


@contextlib.contextmanager
def running(find_server):
    """The world around a block, which gets the directory of its logs; they stay where it fails.

    REQUIRES: play() runs us.

    `find_server` gives the address that SANDBOX_BAO's port leads to at any time.
    """
    open_data()
    logs = Path(tempfile.mkdtemp(prefix="baokeeper-sandbox-"))
    more = ["--pods", "elsewhere", "--logs", logs]
    more += ["--secure", f"{API_ADDRESS}:{API_PORT}", "--ca-file", CA_FILE]
    with sandbox.api_server(logs, more=more) as kubeconfig:
        os.environ["KUBECONFIG"] = str(kubeconfig)  # for stories that run the plugin
        node = Node(Images(sandbox.PROGRAMS / "baokeeper"), logs)
        node.start()
        port = api.connect().connection.port
        ways = {"SANDBOX_API": lambda: (LOOPBACK, port)}
        ways["SANDBOX_BAO"] = lambda: (find_server(), SERVER_PORT)
        for name, find in ways.items():
            if name in os.environ:  # a second site has no way in from outside
                node.services.publish(socket.socket(fileno=int(os.environ[name])), find)
        start = functools.partial(sandbox.operator, logs, kubeconfig, api_address=API_ADDRESS)
        with contextlib.ExitStack() as program:
            _operator.update(program=program, start=start, node=node)
            _operator["process"] = program.enter_context(start())
            installation.operator_log = logs / "operator.log"
            yield logs
    shutil.rmtree(logs)


def share_names(ours: Path, theirs: Path) -> None:
    """From now on pods resolve the names of another site's pods. REQUIRES: within running()."""
    threading.Thread(target=_operator["node"].services.share, args=(ours, theirs), daemon=True).start()


def publish(listener: socket.socket, place: tuple[str, int]) -> None:
    """Connections to `listener`, which may be in another site, reach `place` here. REQUIRES: within running()."""
    _operator["node"].services.publish(listener, lambda: place)


def outer_address(name):
    """HOST:PORT on the machine's loopback of a socket that play() made."""
    duplicate = socket.socket(fileno=os.dup(int(os.environ[name])))
    with duplicate:
        return "{}:{}".format(*duplicate.getsockname())


def inner_program(*arguments):
    return [sys.executable, "-B", *[str(argument) for argument in arguments]]
