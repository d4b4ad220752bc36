"""A plugin that the servers download, then two versions that the node pulls; a larger entry size and
the PROXY protocol from everybody."""

import shutil

from dev.sandbox import DATA, images
from dev.stage import NODE_ADDRESS
from test.live.edits.table import Edit, Group, line, nested, setting
from test.live.plugin_registry import CHECKSUM, FILE, PROGRAM, Registry

PULLED = "registry.example.com/example"
REGISTERED = {"first": ["v1.0.0"], "second": ["v1.0.0", "v2.0.0"], "removed": []}


def prepare(story):
    program = shutil.copy(FILE, DATA / PROGRAM)
    images.made_from_scratch[PULLED] = ["--ro-bind", program, f"/{PROGRAM}"]
    return {"registry": story.enterContext(Registry(NODE_ADDRESS)).host}


def entry(version, image, **more):
    known = {"type": "auth", "name": "example", "binaryName": PROGRAM, "sha256sum": CHECKSUM}
    return {**known, "version": version, "image": image, **more}


def plugins(*entries, **loader):
    return {"plugins": list(entries), "configuration": {"plugin": {"autoRegister": True, **loader}}}


def in_catalog(story, step):
    _status, answer = story.vault.leader_endpoint().call(
        "GET", "sys/plugins/catalog", token=story.vault.token()
    )
    own = [one["version"] for one in answer["data"]["detailed"] if not one["builtin"]]
    story.assertEqual(own, REGISTERED[step])


DOWNLOADED = plugins(
    entry("v1.0.0", "<registry>/example", args=["--one"], env=["A=b"]),
    downloadBehavior="fail",
    filePermissions="0755",
)
BY_NODES = plugins(entry("v1.0.0", PULLED), entry("v2.0.0", PULLED), autoDownload=False, fileUID=100)
SHOWS = (
    (line("plugin_auto_download", True), line("args", ["--one"])),
    (line("command", "auth-example-v2.0.0"), line("plugin_file_uid", 100)),
)
EVERYBODY = line("proxy_protocol_authorized_addrs", ["0.0.0.0/0", "::/0"])

GROUP = Group(
    "plugins",
    (
        Edit(DOWNLOADED, BY_NODES, SHOWS, in_catalog),
        setting("configuration.raft.maxEntrySize", "max_entry_size", 4 << 20, 2 << 20),
        Edit(nested("configuration.listener.proxyProtocolBehavior", "use_always"), {}, ((EVERYBODY,), ())),
    ),
    # Without it a server of 2.6 would leave the plugins that are removed in its catalog.
    base={"configuration": {"plugin": {"autoRegister": True}}},
    copy=plugins(entry("v1.0.0", PULLED)),  # the node pulls for a copy, unasked
    prepare=prepare,
)
