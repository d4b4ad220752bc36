"""The check of a Vault refuses exactly the plugins and the policies that real OpenBao servers lack or refuse."""

import re
import tempfile
import unittest

from dev.stage.clients import mover_step
from dev.stage.services import bao_group, vault_program
from dev.stage.services.vault_server import Server
from test.contract.vault import alone_with_vault
from test.contract.vault.alone_with_vault import TARGETS

CAPABILITIES = ("deny", "create", "read", "update", "patch", "delete", "list", "sudo", "subscribe", "recover")
KEYS = {
    "comment": '"why"',
    "policy": '"read"',
    "allowed_parameters": '{ "a" = ["b"] }',
    "denied_parameters": '{ "a" = [] }',
    "required_parameters": '["a"]',
    "min_wrapping_ttl": '"1s"',
    "max_wrapping_ttl": '"1h"',
    "mfa_methods": '["a"]',
    "subscribe_event_types": '["*"]',
    "control_group": '{\n ttl = "1h"\n factor "f" {\n identity {\n group_names = ["a"]\n approvals = 1\n}\n}\n}',
}
POLICIES = {f"can-{name}": f'path "a" {{ capabilities = ["list", "{name}"] }}' for name in CAPABILITIES}
POLICIES |= {
    f"has-{key}": f'path "a" {{\n capabilities = ["read"]\n {key} = {value}\n}}' for key, value in KEYS.items()
}
POLICIES["behind-deny"] = 'path "a" { capabilities = ["deny", "subscribe"] }'
# Enough for every plugin to store a connection that it does not try.
CONNECTION = {"verify_connection": False, "username": "a", "password": "b", "port": 1}
CONNECTION |= dict.fromkeys(("connection_url", "url", "host", "hosts"), "127.0.0.1")


def connection(plugin):
    keys = dict.fromkeys(("public_key", "private_key", "project_id"), "a") if "atlas" in plugin else {}
    return {**CONNECTION, **keys, "plugin_name": plugin}


class Lists(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        directory = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.vault = cls.enterClassContext(Server(vault_program.program(vault_program.NEWEST), directory))
        cls.targets = {
            version: cls.enterClassContext(Server(bao_group.program(version), directory)) for version in TARGETS
        }

    vault: Server
    targets: dict[str, Server]

    def refused(self, version, kind):
        """Name -> finding."""
        manifest = {"metadata": {"name": "a", "namespace": "a"}, "spec": {"version": version}}
        order = {"addresses": [self.vault.address], "token": self.vault.token, "manifest": manifest}
        found = mover_step.graded(mover_step.run("check-vault", order), "Blocks")
        return {one["skip"].removeprefix(kind): one for one in found if one["skip"].startswith(kind)}

    def takes(self, server, path, body):
        return server.endpoint.call("POST", path, body, server.token, 60)[0] in (200, 204)

    def test_plugins(self):
        catalog = self.vault.ask("GET", "sys/plugins/catalog")["data"]
        self.vault.ask("POST", "sys/mounts/db", {"type": "database"})
        made = {
            "auth": {name for name in catalog["auth"] if self.takes(self.vault, f"sys/auth/{name}", {"type": name})},
            "secret": {
                name for name in catalog["secret"] if self.takes(self.vault, f"sys/mounts/{name}", {"type": name})
            },
            "database": {
                name
                for name in catalog["database"]
                if self.takes(self.vault, f"db/config/{name}", connection(name))
            },
        }
        for version, server in self.targets.items():
            built_in, refused = server.ask("GET", "sys/plugins/catalog")["data"], self.refused(version, "mount:")
            named = {"database": set(re.findall(r"\(([a-z-]+-plugin)\)", refused.pop("db/")["words"]))}
            named["auth"] = {path[len("auth/") : -1] for path in refused if path.startswith("auth/")}
            named["secret"] = {path[:-1] for path in refused if not path.startswith("auth/")}
            for kind, names in made.items():
                with self.subTest(version=version, kind=kind):
                    self.assertEqual(set(built_in[kind]) & set(catalog[kind]) - names, set(), "these were not tried")
                    self.assertEqual(named[kind], names - set(built_in[kind]))

    def test_policies(self):
        for version, server in self.targets.items():
            for name, text in POLICIES.items():
                self.vault.ask("PUT", f"sys/policies/acl/{name}", {"policy": text})
            refused = self.refused(version, "policy:")
            parses = lambda text: self.takes(server, "sys/policies/acl/trial", {"policy": text})
            self.assertEqual(set(refused), {name for name, text in POLICIES.items() if not parses(text)}, version)
            for name, finding in refused.items():
                self.vault.shell(finding["command"])
                self.assertTrue(parses(self.vault.ask("GET", f"sys/policies/acl/{name}")["data"]["policy"]), name)


if __name__ == "__main__":
    alone_with_vault.main()
