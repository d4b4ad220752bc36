"""Brings the stage up and down, from outside the cluster's network.

Up: the one-node cluster (started unless one lives), this tree's operator as an image, two OpenBao
versions. A cluster that was up before is left up afterwards.
"""

import contextlib
import fcntl
import hashlib
import json
import pathlib
from collections.abc import Iterator

from dev import ROOT
from dev.stage import CLUSTER_DIR, GIVEN_IMAGE_BINARY, IMAGE_BINARY, STATE, background, phase
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION

REPOSITORY = "docker.io/baokeeper/baokeeper"
REGISTRY = pathlib.Path("/run/baokeeper-cluster")
DAMAGED = CLUSTER_DIR / "damaged"


def _step(what, *command):
    STATE.mkdir(parents=True, exist_ok=True)
    log = STATE / f"{what.replace(' ', '-')}.log"
    if not phase.run(what, [str(part) for part in command], log):
        raise SystemExit(f"{what}: failed; all of its words are in {log.relative_to(ROOT)}")


def is_up():
    """Whether a cluster is up already, so that it is not ours to take down."""
    try:
        return REGISTRY.read_text().strip() == str(CLUSTER_DIR) and (CLUSTER_DIR / "ready").exists()
    except OSError:
        return False


def _state():
    try:
        return json.loads((STATE / "stage.json").read_text())
    except (OSError, ValueError):
        return {}


def _remember(**values):
    STATE.mkdir(parents=True, exist_ok=True)
    (STATE / "stage.json").write_text(json.dumps({**_state(), **values}) + "\n")


def _born():
    """Tells one life of the cluster from another."""
    return str((CLUSTER_DIR / "ready").stat().st_mtime_ns)


def cluster_up():
    """Starts the cluster unless one lives; one that we started is taken down by down().

    REQUIRES: its parts are built, or there is time to build them.
    """
    before = _born() if is_up() else None
    try:
        _step("start the cluster", "dev/cluster/up")
    except BaseException:  # Ctrl-C as well: half a cluster is of no use, and its processes go on
        if before is None:
            _step("take down what was started of the cluster", "dev/cluster/down")
        raise
    born = _born()
    if born != before:
        _remember(ours=born)


@contextlib.contextmanager
def damaging() -> Iterator[None]:
    """If this process is killed in the block, it may leave anything frozen or cut off, so up() makes a new cluster."""
    with open(DAMAGED, "w", encoding="ascii") as mark:
        fcntl.flock(mark, fcntl.LOCK_EX)
        yield
        DAMAGED.unlink()


def _was_left_damaged() -> bool:
    try:
        with open(DAMAGED, encoding="ascii") as mark:
            fcntl.flock(mark, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except (FileNotFoundError, BlockingIOError):
        return False
    return True


def up():
    """Idempotent; seconds when all is there, minutes the first time."""
    if is_up() and _was_left_damaged():
        down()
        if is_up():
            raise SystemExit("chaos was interrupted on this cluster, and may have left it damaged: run dev/cluster/down")
    before = _born() if is_up() else None
    parts = None if before else background.node_parts(STATE)
    try:
        if not GIVEN_IMAGE_BINARY:
            _step("build the operator", "dev/build", "--preset", "release", "baokeeper")
        if parts:
            print("== wait for the parts of the cluster", flush=True)
            if not parts.wait():
                raise SystemExit("the parts of the cluster could not be built")
    finally:
        if parts:
            parts.stop()
    cluster_up()
    born = _born()
    _load_image(born)
    if _state().get("openbao") != born:
        _step("load OpenBao", "dev/cluster/openbao-image", OLDER_VERSION, VERSION, NEWER_VERSION)
        _remember(openbao=born)


def _load_image(born):
    digest = hashlib.sha256(IMAGE_BINARY.read_bytes()).hexdigest()[:12]
    # The tag changes with the content, so that a new build always reaches the pods.
    image = f"{REPOSITORY}:stage-{digest}"
    if _state().get("image") == image and _state().get("image_cluster") == born:
        return
    archive = STATE / "baokeeper.tar"
    _step("make the image", "dev/image", "--binary", IMAGE_BINARY, "--tag", image, archive)
    _step("load the image", "dev/cluster/load", archive)
    _remember(image=image, image_cluster=born)


def keep() -> None:
    """The cluster is a person's from now on: no story or benchmark takes it down."""
    _remember(ours=None)


def down():
    """Takes the cluster down if up() started it."""
    if not is_up():
        return
    if _state().get("ours") != _born():
        print(f"the cluster in {CLUSTER_DIR} was up before; it stays (dev/cluster/down stops it)")
        return
    _step("stop the cluster", "dev/cluster/down")
    (STATE / "stage.json").unlink(missing_ok=True)
