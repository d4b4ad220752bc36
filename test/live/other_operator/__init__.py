"""Clusters that another operator made, with real servers: its objects are in test/takeover."""

import base64
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import yaml

from dev import ROOT
from dev.sandbox import images
from dev.stage import CLUSTER_CACHE, IMAGE_BINARY
from dev.stage.clients import api
from dev.stage.clients.cluster import Cluster
from dev.stage.services import certificates
from dev.stage.services.sandbox import PROGRAMS, LeaderEndpoint
from dev.stage.waiting import until
from test.live.other_operator import login

HERE = Path(__file__).resolve().parent
OBJECTS = ROOT / "test" / "takeover"
MANAGER = "openbao-operator"  # its field manager
CREATED = ("Secret", "PersistentVolumeClaim")  # the others it applied
INIT_IMAGE = "ghcr.io/dc-tec/openbao-init"
INIT_TAG = ":0.1.0"
OPERATOR_IMAGE = "example.com/openbao-operator:0.6.3"  # as chart/ names it
MADE_WITH = "2.6.2"  # version of OpenBao in these files


class OtherCluster(Cluster):
    """Not every cluster of theirs has a Service that leads to the leader."""

    def service(self, _suffix):
        return LeaderEndpoint(self)


def bring_images(version):
    """Their init image; this machine finds images by OpenBao's version, which stands in its tag."""
    added = []
    for program in ("bao-wrapper", "bao-probe"):
        added += ["--ro-bind", str(HERE / program), f"/{program}"]
    added += ["--ro-bind", str(HERE / "bao-config-init"), "/bao-init-config"]
    added += ["--ro-bind", str(PROGRAMS / "baokeeper"), "/baokeeper"]
    for tool in ("cat", "cp", "sed", "sleep"):
        added += ["--ro-bind", os.path.realpath(shutil.which(tool)), f"/bin/{tool}"]
    images.made_from_openbao[INIT_IMAGE] = added
    # The wrapper is a script here.
    images.made_from_openbao["openbao/openbao"] = added
    images.made_from_openbao[images.OPENBAO] = added
    return f":{version}"


def load_images(_version):
    """The same for a node, and an image of their operator in which nothing happens."""
    init = [f"{HERE / 'bao-wrapper'}=/bao-wrapper", f"{HERE / 'bao-probe'}=/bao-probe"]
    init += [f"{HERE / 'bao-config-init'}=/bao-init-config", f"{IMAGE_BINARY}=/baokeeper"]
    init += [f"{shutil.which('busybox')}=/bin/sh"]
    made = {INIT_IMAGE + INIT_TAG: init, OPERATOR_IMAGE: [f"{CLUSTER_CACHE / 'pause'}=/manager"]}
    with tempfile.TemporaryDirectory() as directory:
        archive = Path(directory) / "image.tar"
        for name, files in made.items():
            subprocess.run([ROOT / "dev/cluster/image", "--entrypoint=/none", name, archive, *files], check=True)
            subprocess.run([ROOT / "dev/cluster/load", archive], check=True, stdout=subprocess.DEVNULL)
    return INIT_TAG


def _documents(name, namespace, version, tag):
    text = (OBJECTS / f"{name}.yaml").read_text()
    for theirs, ours in (
        ("namespace: demo", f"namespace: {namespace}"),
        ("namespace=demo", f"namespace={namespace}"),
        (".demo.svc", f".{namespace}.svc"),
        (":demo:", f":{namespace}:"),
        (MADE_WITH, version),
        (INIT_IMAGE + INIT_TAG, INIT_IMAGE + tag),
    ):
        text = text.replace(theirs, ours)
    # Whatever pods need is there before the StatefulSet makes them.
    order = ("OpenBaoCluster", *CREATED, "StatefulSet")
    ranks = {kind: rank for rank, kind in enumerate(order)}
    ranks["StatefulSet"] = len(order)
    return sorted(yaml.safe_load_all(text), key=lambda body: ranks.get(body["kind"], len(CREATED) + 1))


def _secrets(cluster):
    """Real values for the words in the file, by the end of the Secret's name."""
    domain = f"{cluster.name}.{cluster.namespace}.svc"
    names = f"DNS:localhost,DNS:{domain},DNS:*.{domain},DNS:openbao-cluster-{cluster.name}.local"
    with tempfile.TemporaryDirectory() as made:
        authority, certificate, key = certificates.issue(made, names + ",IP:127.0.0.1")
        ca, ca_key = authority.read_bytes(), (Path(made) / "ca.key").read_bytes()
        served = {"ca.crt": ca, "tls.crt": certificate.read_bytes(), "tls.key": key.read_bytes()}
    return {
        "-tls-ca": {"ca.crt": ca, "ca.key": ca_key},
        "-tls-server": served,
        "-unseal-key": {"key": os.urandom(32)},
    }


def _encoded(data):
    return {key: base64.b64encode(value).decode() for key, value in data.items()}


def make(name, namespace, version, target=False, images_by=bring_images):
    """The cluster of test/takeover/NAME.yaml, with all its servers Ready. REQUIRES: no operator runs.

    `target`: spec.controllerJWTMode is Target. `images_by`: load_images on a node.
    """
    cluster = OtherCluster(namespace, name)
    secrets, owner, root_token = _secrets(cluster), None, None
    for body in _documents(name, namespace, version, images_by(version)):
        metadata = body["metadata"]
        if body["kind"] == "OpenBaoCluster":
            del metadata["uid"]
            status = body.pop("status")
            body["spec"].update({"controllerJWTMode": "Target"} if target else {})
            owner = api.create(body)["metadata"]["uid"]
            where = api.path("OpenBaoCluster", namespace, name, "status")
            api.must("PATCH", where, {"status": status}, api.MERGE_PATCH)
            continue
        for reference in metadata.get("ownerReferences", []):
            reference["uid"] = owner
        if body["kind"] == "Secret":
            made = secrets.get(metadata["name"].removeprefix(name))
            body["data"] = _encoded(made) if made else body["data"]
        if metadata["name"] == f"{name}-config-init":
            told = body["data"]
            told["config.hcl"] = login.adapt(told["config.hcl"], owner, target)
        if metadata["name"] == f"{name}-root-token":
            root_token = body
        elif body["kind"] in CREATED:
            api.create(body)
        else:
            api.apply(body, MANAGER)
    if root_token:
        root_token["data"] = _encoded({"token": _initialize(cluster).encode()})
        api.create(root_token)
    cluster.wait_running_pods(3, 300)
    if not root_token:
        until(f"{cluster} to let its administrator in", lambda: login.sign_in(cluster), 120)
    return cluster


def _initialize(cluster):
    """What that operator did first."""

    def done():
        server = cluster.server(0)
        body = {"recovery_shares": 1, "recovery_threshold": 1}
        status, answer = server.call("PUT", "sys/init", body, timeout=60) if server else (0, None)
        return answer["root_token"] if status == 200 else None

    return until(f"{cluster} to be initialised", done, 120, last=cluster.describe)
