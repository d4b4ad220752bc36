"""What breaks when OpenBao reads a Vault's data: the check names it, and its command, as printed, mends it.

The servers are processes in a network that has only loopback.
"""

import hashlib
import json
import tempfile
import unittest
from pathlib import Path

from dev.stage import NODE_ADDRESS
from dev.stage.clients import mover_step
from dev.stage.services import bao_group, postgres, vault_data, vault_program
from dev.stage.services.vault_server import Server
from dev.stage.waiting import stays, until
from test.contract.vault import alone_with_vault
from test.contract.vault.alone_with_vault import NEWER, OLDER, TARGETS

PASSWORD = "of-the-database-owner"
READS = 'path "cubbyhole/*" { capabilities = ["read"] }'
EVENTS = """# It's the shop's.
path "sys/events/subscribe/*" {
  capabilities = ["read"]
}
path "kv/*" {
  capabilities = [
    "subscribe", # for the cache
    "read",
  ]
  subscribe_event_types = ["kv*"]
  allowed_parameters = { "subscribe" = ["a\\\\n $HOME"] }
}
"""


def manifest(version=NEWER, **spec):
    spec = {"version": version, "profile": "Development", **spec}
    return {"kind": "OpenBaoCluster", "metadata": {"name": "openbao", "namespace": "secrets"}, "spec": spec}


class Trap(unittest.TestCase):
    maxDiff = None

    def start(self, program=None, **how):
        directory = self.enterContext(tempfile.TemporaryDirectory())
        return self.enterContext(Server(program or vault_program.program(), directory, **how))

    def check(self, vault, spec=None, **more):
        order = {"addresses": [vault.address], "token": vault.token, "manifest": manifest(**spec or {}), **more}
        answer = mover_step.run("check-vault", order)
        for secret in (order["token"], PASSWORD):
            self.assertNotIn(secret, json.dumps(answer))
        return answer

    def passes(self, answer):
        self.assertEqual(mover_step.graded(answer, "Blocks"), [])
        return answer

    def one(self, answer, check, *pieces, grade="Blocks"):
        """The finding of that check; for Blocks, there is no other that says what is wrong."""
        found = [finding for finding in mover_step.graded(answer, grade) if finding["check"] != "VaultRead"]
        found = [finding for finding in found if grade == "Blocks" or finding["check"] == check]
        self.assertEqual([finding["check"] for finding in found], [check], found)
        for piece in pieces:
            self.assertIn(piece, found[0]["words"])
        return found[0]

    def mend(self, vault, check, *pieces, spec=None):
        finding = self.one(self.check(vault, spec), check, *pieces)
        vault.shell(finding["command"])
        self.passes(self.check(vault, spec))
        return finding

    def copy_of(self, vault, version=NEWER):
        snapshot = vault.endpoint.snapshot(vault.token)
        copy = self.start(bao_group.program(version))
        copy.restore(snapshot, vault)
        return copy

    def token_with(self, vault, text, **wish):
        vault.ask("PUT", "sys/policies/acl/mine", {"policy": text})
        return vault.ask("POST", "auth/token/create", {"policies": ["mine"], **wish})["auth"]["client_token"]


class Data(Trap):
    def test_a_vault_without_traps_passes_and_is_not_changed(self):
        for version in vault_program.VERSIONS:
            with self.subTest(version):
                vault = self.start(vault_program.program(version))
                vault_data.fill(vault.endpoint, vault.token)
                index = vault.ask("GET", "sys/leader")["raft_applied_index"]
                answer = self.passes(self.check(vault))
                self.assertEqual(vault.ask("GET", "sys/leader")["raft_applied_index"], index)
                warned = [finding["check"] for finding in mover_step.graded(answer, "Warning")]
                self.assertEqual(warned, ["ClientsAdmitted", "TokenPrefix"])
                self.assertEqual("agent-registry/" in json.dumps(answer), version == vault_program.NEWEST)
                del answer["findings"]
                facts = {"version": version, "clusterId": vault.ask("GET", "sys/health")["cluster_id"]}
                facts |= {"sealType": "shamir", "threshold": 3, "leaveOut": [], "leftOutMounts": [], "auditFiles": []}
                self.assertEqual(answer, facts)
                vault.stop()

    def connect(self, vault, name="shop", **more):
        wish = {
            "plugin_name": "postgresql-database-plugin",
            "connection_url": postgres.CONNECTION_URL,
            "allowed_roles": "*",
        }
        vault.ask("POST", f"db/config/{name}", {**wish, "username": postgres.USER, "password": PASSWORD, **more})

    @unittest.skipIf(postgres.lacks(), postgres.lacks())
    def test_a_static_role_with_a_schedule(self):
        self.enterContext(postgres.running(PASSWORD))
        spec = {"network": {"policy": "Disabled"}}
        for number, version in enumerate(vault_program.VERSIONS):
            with self.subTest(version):
                vault, user = self.start(vault_program.program(version)), f"app{number}"
                postgres.execute(PASSWORD, f"create role {user} login")
                vault.ask("POST", "sys/mounts/db", {"type": "database"})
                self.connect(vault)
                role = {
                    "db_name": "shop",
                    "username": user,
                    "rotation_schedule": "0 3 * * SAT",
                    "rotation_window": "2h",
                }
                vault.ask("POST", "db/static-roles/app", role)
                password = vault.ask("GET", "db/static-creds/app")["data"]["password"]
                unmended = vault.endpoint.snapshot(vault.token)
                finding = self.mend(vault, "NoRotationSchedule", "db/static-roles/app", "0 3 * * SAT", spec=spec)
                self.assertEqual(finding["skip"], "")
                self.assertIn("rotation_period=168h", finding["command"])
                if version != vault_program.NEWEST:
                    vault.stop()
                    continue
                copy = self.copy_of(vault)
                vault.stop()
                stays("the password is kept", lambda: postgres.admits(user, password), 7, 1)
                copy.stop()
                self.start(bao_group.program(NEWER)).restore(unmended, vault)
                until("the trap to spring without the command", lambda: not postgres.admits(user, password), 60, 0.5)

    def test_policies_that_openbao_does_not_parse(self):
        vault = self.start()
        vault.ask("POST", "sys/mounts/kv", {"type": "kv"})
        vault.ask("POST", "kv/a", {"value": "1"})
        token = self.token_with(vault, EVENTS)
        self.assertEqual(self.copy_of(vault).endpoint.call("GET", "kv/a", token=token)[0], 500)
        self.one(self.check(vault, skip=["policy:mine"]), "PoliciesParse", grade="Warning")
        self.mend(vault, "PoliciesParse", "policy mine has subscribe, subscribe_event_types")
        kept = EVENTS.replace('    "subscribe",', "").replace('  subscribe_event_types = ["kv*"]', "")
        self.assertEqual(vault.ask("GET", "sys/policies/acl/mine")["data"]["policy"], kept)
        rules = {"path": {"kv/*": {"capabilities": ["read", "recover"], "subscribe_event_types": ["*"]}}}
        vault.ask("PUT", "sys/policies/acl/in%20json", {"policy": json.dumps(rules)})
        self.mend(vault, "PoliciesParse", "policy in json has recover, subscribe_event_types")
        copy = self.copy_of(vault)
        self.assertEqual(copy.endpoint.call("GET", "kv/a", token=token)[0], 200)
        mended = json.loads(copy.ask("GET", "sys/policies/acl/in%20json")["data"]["policy"])
        self.assertEqual(mended, {"path": {"kv/*": {"capabilities": ["read"]}}})

    def test_mounts_without_a_plugin(self):
        vault = self.start()
        vault.ask("POST", "sys/mounts/cloud/aws", {"type": "aws"})
        self.mend(vault, "MountsSupported", "cloud/aws/ needs the plugin aws", "0 leases")
        vault.ask("POST", "sys/auth/github", {"type": "github"})
        uuid = vault.ask("GET", "sys/auth")["data"]["github/"]["uuid"]
        answer = self.passes(self.check(vault, skip=["mount:auth/github/"]))
        self.assertEqual(answer["leftOutMounts"], ["auth/github/"])
        self.assertEqual(answer["leaveOut"], [f"auth/{uuid}/", "sys/expire/id/auth/github/"])
        declared = {"type": "auth", "name": "github", "version": "v0.1.0", "command": "github", "sha256sum": "0" * 64}
        self.one(
            self.passes(self.check(vault, {"plugins": [declared]})), "MountsSupported", "spec.plugins", grade="Warning"
        )
        self.mend(vault, "MountsSupported", "auth/github/ needs the plugin github", "0 tokens")
        vault.ask("POST", "sys/auth/ldap", {"type": "ldap"})
        self.passes(self.check(vault, {"version": OLDER}))
        self.mend(vault, "MountsSupported", "auth/ldap/", "OpenBao 2.7.2")

    def test_a_plugin_that_is_only_in_the_catalog(self):
        program = Path(self.enterContext(tempfile.TemporaryDirectory()), "own")
        program.touch(0o755)
        entry = {"command": "own", "sha256": hashlib.sha256(b"").hexdigest()}

        def rehearsed(vault):
            order = {"addresses": [vault.address], "token": vault.token}
            order["before"] = mover_step.run("inventory", order)["inventory"]
            order |= {"addresses": [self.copy_of(vault, OLDER).address], "rehearsal": True}
            return mover_step.run("compare", order)

        for version in vault_program.VERSIONS:
            with self.subTest(version):
                vault = self.start(vault_program.program(version), more=f'plugin_directory = "{program.parent}"')
                vault.ask("PUT", "sys/plugins/catalog/secret/own", entry)
                vault.ask("PUT", "sys/plugins/catalog/auth/own", {**entry, "version": "v1.0.0"})
                stops = mover_step.graded(rehearsed(vault), "Blocks")
                self.assertEqual({finding["check"] for finding in stops}, {"CopyWrites"})
                self.assertIn("failed to decode plugin entry", stops[0]["words"])
                self.mend(vault, "PluginsMatch", "secret own", "auth own v1.0.0")
                self.passes(rehearsed(vault))
                vault.stop()

    @unittest.skipIf(postgres.lacks(), postgres.lacks())
    def test_a_database_plugin_that_openbao_lacks(self):
        self.enterContext(postgres.running(PASSWORD))
        vault, spec = self.start(), {"network": {"policy": "Disabled"}}
        vault.ask("POST", "sys/mounts/db", {"type": "database"})
        self.connect(vault)
        self.connect(vault, "warehouse", plugin_name="redshift-database-plugin")  # it speaks to PostgreSQL too
        users = {}
        for name, connection in (("r", "warehouse"), ("r2", "shop")):
            role = {
                "db_name": connection,
                "creation_statements": """create role "{{name}}" login password '{{password}}'""",
            }
            vault.ask("POST", f"db/roles/{name}", {**role, "revocation_statements": 'drop role "{{name}}"'})
            users[connection] = vault.ask("GET", f"db/creds/{name}")["data"]
        self.mend(vault, "MountsSupported", "warehouse (redshift-database-plugin)", "2 leases", spec=spec)
        admitted = {name: postgres.admits(user["username"], user["password"]) for name, user in users.items()}
        self.assertEqual(admitted, {"warehouse": False, "shop": True})

    def test_audit_devices(self):
        vault = self.start()
        enable = lambda name, kind, **options: vault.ask("PUT", f"sys/audit/{name}", {"type": kind, "options": options})
        enable("here", "file", file_path="audit.log")
        finding = self.mend(vault, "AuditDevicesMatch", "here/ writes to audit.log")
        self.assertEqual(finding["skip"], "")
        enable("sidecar", "socket", address="127.0.0.1:9090", socket_type="udp")
        self.mend(vault, "AuditDevicesMatch", "sidecar/ sends to 127.0.0.1:9090")
        enable("collector", "socket", address=f"{NODE_ADDRESS}:9090", socket_type="udp", skip_test="true")
        self.one(self.passes(self.check(vault)), "AuditDevicesMatch", "over UDP", grade="Warning")
        vault.ask("DELETE", "sys/audit/collector")
        enable("kept", "file", file_path=f"{vault.directory}/audit.log")
        self.assertEqual(self.passes(self.check(vault))["auditFiles"], [f"{vault.directory}/audit.log"])
        declared = {"audit": [{"type": "file", "path": "kept", "fileOptions": {"filePath": "stdout"}}]}
        self.one(self.check(vault, declared), "AuditDevicesMatch", "kept/ is in Vault's data and in spec.audit")
        self.assertIn("baokeeper-stdout/", self.copy_of(vault).ask("GET", "sys/audit")["data"])

    def test_what_mounts_need_from_outside(self):
        vault = self.start()
        vault.ask("POST", "sys/mounts/db", {"type": "database"})
        self.connect(vault, verify_connection=False)
        self.one(self.check(vault), "MountsReachable", f"{NODE_ADDRESS} port 5432 for db/")
        spec = {"network": {"egressRules": [{"ports": [{"port": 5432, "protocol": "TCP"}]}]}}
        self.passes(self.check(vault, spec))
        vault.ask("POST", "sys/auth/kubernetes", {"type": "kubernetes"})
        ca = vault_data.fill(vault.endpoint, vault.token).root_certificate
        vault.ask(
            "POST", "auth/kubernetes/config", {"kubernetes_host": "https://127.0.0.1:6443", "kubernetes_ca_cert": ca}
        )
        self.one(self.check(vault, spec), "TokenReviewAllowed", "auth/kubernetes/", "spec.serviceAccount.tokenReview")
        self.passes(self.check(vault, {**spec, "serviceAccount": {"tokenReview": True}}))
        vault.ask("POST", "pki/roles/strict", {"serial_number_source": "json"})
        self.one(
            self.check(vault, spec), "SettingsKept", "serial_number_source", "strict in pki/roles", grade="Warning"
        )


class Tokens(Trap):
    def test_each_bad_token_is_replaced_by_the_command(self):
        vault = self.start()
        vault_data.fill(vault.endpoint, vault.token)
        make = lambda path="", **wish: vault.ask("POST", f"auth/token/create{path}", wish)["auth"]["client_token"]
        vault.ask("POST", "auth/token/roles/bound", {"token_bound_cidrs": ["127.0.0.0/8"], "token_period": "24h"})
        counted = make(num_uses=5)
        for piece, token in (
            ("limited number of uses", counted),
            ("ends within the hour", make(ttl="30m")),
            ("bound to certain addresses", make("/bound")),
            ("does not let the token look itself up", "hvs.no-such-token"),
        ):
            with self.subTest(piece):
                command = self.one(self.check(vault, token=token), "TokenLasts", piece)["command"]
        self.assertEqual(vault.ask("POST", "auth/token/lookup", {"token": counted})["data"]["num_uses"], 4)
        token = vault.shell(command).split()[-1]
        self.passes(self.check(vault, token=token))
        before = mover_step.run("inventory", {"addresses": [vault.address], "token": token})["inventory"]
        order = {"addresses": [self.copy_of(vault).address], "token": token, "before": before, "rehearsal": True}
        self.assertEqual(mover_step.graded(mover_step.run("compare", order), "Blocks", "Warning"), [])

    def test_a_token_without_rights(self):
        vault = self.start()
        everything = 'path "*" { capabilities = ["create", "read", "update", "delete", "list", "sudo"] }\n'
        for path in (
            "sys/storage/raft/snapshot",
            "sys/quotas/config",
            "sys/leases/lookup/*",
            "auth/jwt-operator/*",
            "baokeeper-move-trial/*",
        ):
            with self.subTest(path):
                token = self.token_with(vault, everything + f'path "{path}" {{ capabilities = ["deny"] }}')
                self.one(self.check(vault, token=token, freezes=True), "TokenRights", f"lacks rights at {path} (")
        denied = "".join(f'path "{path}" {{ capabilities = ["deny"] }}\n' for path in ("sys/seal", "sys/quotas/config"))
        self.passes(self.check(vault, token=self.token_with(vault, everything + denied)))
        answer = self.check(vault, token=self.token_with(vault, READS))
        passed = {finding["check"] for finding in mover_step.graded(answer, "Passed")}
        self.assertEqual(passed, {"VaultAnswers", "VaultVersion", "RaftStorage", "SameSeal", "TokenLasts"})


class Servers(Trap):
    def test_a_server_that_is_not_named_and_one_that_is_sealed(self):
        first = self.start()
        second = self.start(join=first)
        both = [second.address, first.address]
        self.one(self.check(first), "AllServersNamed", f"{second.host}:8201", "--address")
        self.passes(self.check(first, addresses=both))
        second.stop()
        self.assertIn(f"{second.address} does not answer", json.dumps(self.check(first, addresses=both)))
        second.start()
        sealed = [
            one for one in mover_step.graded(self.check(first, addresses=both), "Blocks") if "is sealed" in one["words"]
        ]
        for key in first.keys[:3]:  # which a person types
            first.shell(f"{sealed[0]['command']} {key}")
        until("the check to pass", lambda: not mover_step.graded(self.check(first, addresses=both), "Blocks"), 60, 0.5)

    def test_other_storage_another_seal_and_openbao(self):
        vault = self.start(storage="file")
        self.one(self.check(vault), "RaftStorage", "storage file")
        self.passes(self.check(vault, fileStorage=True))
        transit = {"unseal": {"type": "transit", "transit": {"address": "https://keys.example.com", "keyName": "k"}}}
        self.one(self.check(vault, transit, fileStorage=True), "SameSeal", "unseal keys", "transit")
        for version in TARGETS:
            self.one(self.check(self.start(bao_group.program(version))), "VaultVersion", f"runs OpenBao {version}")

    def test_a_seal_migration_and_the_seal_after_it(self):
        keys, vault = self.start(bao_group.program(OLDER)), self.start()
        keys.ask("POST", "sys/mounts/transit", {"type": "transit"})
        keys.ask("POST", "transit/keys/k", {})
        vault.stop()
        settings = {"address": keys.address, "token": keys.token, "key_name": "k", "mount_path": "transit/"}
        vault.more = 'seal "transit" {\n' + "".join(f'{name} = "{value}"\n' for name, value in settings.items()) + "}"
        vault.start()
        found = [one for one in self.check(vault)["findings"] if one["check"] == "NoSealMigration"]
        for key in vault.keys[:3]:
            vault.shell(f"{found[0]['command']} {key}")
        until(
            "the migration to end",
            lambda: vault.endpoint.health()[0] == 200 and not vault.ask("GET", "sys/seal-status")["migration"],
            60,
        )
        self.one(self.check(vault), "SameSeal", "seal transit", "asks for static")
        transit = {"unseal": {"type": "transit", "transit": {"address": keys.address, "keyName": "k"}}}
        self.assertEqual(self.passes(self.check(vault, transit))["sealType"], "transit")


if __name__ == "__main__":
    alone_with_vault.main()
