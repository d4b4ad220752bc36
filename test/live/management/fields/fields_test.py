"""Walks OpenBao's own OpenAPI document: each writable field is declared, changed by hand, edited and removed.

    fields_test.py VERSION [PATTERN]

Each time the server must end as declared, or status must say that it is not. Other fields that a person sets must stay
and be reported, no further ones may be, and nothing may be written at rest. A path or field that is neither walked nor in exceptions.yaml fails, and so does an exception that was
not needed. PATTERN, a regular expression, limits the walk to the paths that it finds.
"""

import re
import sys
import time
from pathlib import Path

import yaml

from dev.sandbox.volumes import CLAIMS
from dev.stage.clients import api
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from test.live.live_story import LiveStory, main
from test.live.management.fields.exceptions import Exceptions
from test.live.management.fields.plan import Planner
from test.live.management.fields.server import Server, plain_server
from test.live.management.fields.walk import Walk

ARGUMENTS = [word for word in sys.argv[1:] if word != "--inside"]
AUDIT = {
    "audit": [{"path": "log", "type": "file", "fileOptions": {"filePath": "/openbao/audit/audit.log"}}],
    "auditFileStorage": {"mode": "ManagedPVC", "size": "1Gi"},
}


def data_file(name):
    return yaml.safe_load(Path(__file__).with_name(name).read_text())


class Fields(LiveStory):
    def test_each_field_ends_as_declared_or_status_says_so(self):
        version, pattern, began = ARGUMENTS[0], "".join(ARGUMENTS[1:]), time.monotonic()
        exceptions = Exceptions(data_file("exceptions.yaml"), version)
        self.vault.create(1, version=version, management={"enabled": True}, **AUDIT)
        with plain_server(version) as plain:
            planner = Planner(plain, data_file("seeds.yaml"), exceptions)
            paths = [path for path in planner.paths() if re.search(pattern, path.template)]
            probes = [probe for path in paths for probe in planner.probes(path)]
        print(f"\nplanned {len(probes)} fields in {time.monotonic() - began:.0f} s", flush=True)

        self.vault.wait_running()
        server = Server(self.vault.leader_endpoint(), self.vault.token())
        server.furnish()
        server.make_words()
        claim = api.get("PersistentVolumeClaim", self.vault.namespace, "vault-audit")["metadata"]["uid"]
        walk = Walk(self.vault, server, CLAIMS / claim / "vault-0" / "audit.log", exceptions)
        walk.run(probes)

        found = {
            kind: [f"{where} {details}" for where, details in faults.items()] for kind, faults in walk.faults.items()
        }
        found["it cannot be walked"] = planner.problems
        found["its exception is not needed"] = [] if pattern else exceptions.unused()
        for kind, lines in found.items():
            print("".join([f"\n== {kind} ({len(lines)})\n", *(f"{line}\n" for line in lines)]) * bool(lines), end="")
        counts, faults = walk.counts, sum(map(len, found.values()))
        print(
            f"\nfields: OpenBao {version}: {len(probes)} fields of {len(paths)} paths walked in {counts['steps']} steps; "
            f"{counts['InSync']} times InSync, {counts['Unverified']} Unverified, {counts['told']} another state; "
            f"{exceptions.count('paths')} paths and {exceptions.count('fields')} fields left out; "
            f"{faults} faults; {time.monotonic() - began:.0f} s",
            flush=True,
        )
        self.assertTrue(probes)
        self.assertEqual(faults, 0, "see the list above")


if __name__ == "__main__":
    if ARGUMENTS[:1] not in ([VERSION], [NEWER_VERSION]):
        raise SystemExit(f"usage: fields_test.py {VERSION}|{NEWER_VERSION} [PATTERN]")
    main(ARGUMENTS[0])
