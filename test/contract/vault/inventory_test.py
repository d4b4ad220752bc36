"""Inventories of real servers: a Vault against its snapshot in OpenBao, and OpenBao against itself."""

import http.server
import json
import resource
import sys
import tempfile
import threading
import time
import unittest

from dev.stage.clients import mover_step
from dev.stage.services import bao_group, vault_data, vault_program
from dev.stage.services.vault_server import Server
from dev.stage.waiting import until
from test.contract.vault import alone_with_vault
from test.contract.vault.alone_with_vault import NEWER, OLDER


def take(server, token=None):
    return mover_step.run("inventory", {"addresses": [server.address], "token": token or server.token})["inventory"]


def compare(before, server, **more):
    return mover_step.run("compare", {"addresses": [server.address], "token": server.token, "before": before, **more})


def words(answer, *grades):
    return [finding["words"] for finding in mover_step.graded(answer, *grades)]


def index_of(server):
    return server.ask("GET", "sys/leader")["raft_applied_index"]


class ManyLeases(http.server.BaseHTTPRequestHandler):
    """Stands for a Vault whose list of leases has 7 MB: a real one takes a quarter of an hour to fill."""

    ANSWERS = {
        "sys/health": {"standby": False},
        "sys/auth": {"data": {"token/": {"type": "token"}}},
        "sys/leases/lookup/auth/token/?list=true": {"data": {"keys": [f"h{n:064x}" for n in range(100_000)]}},
    }

    def do_GET(self):
        answer = self.ANSWERS.get(self.path.removeprefix("/v1/"))
        self.send_response(200 if answer else 404)
        self.end_headers()
        self.wfile.write(json.dumps(answer or {"errors": []}).encode())

    def log_message(self, *_words):
        pass


class ManySecrets(http.server.BaseHTTPRequestHandler):
    """Stands for a Vault with 100,000 secrets in 2,000 folders, which loses the last one once it is `harmed`."""

    protocol_version, wbufsize, harmed = "HTTP/1.1", -1, False
    ANSWERS = {
        "sys/health": {"standby": False, "cluster_id": "c"},
        "sys/auth": {"data": {"token/": {"type": "token"}}},
        "sys/mounts": {"data": {"kv/": {"type": "kv", "options": {"version": "2"}}}},
        "kv/metadata/?list=true": {"data": {"keys": [f"application-{n:04}/" for n in range(2000)]}},
    }

    def do_GET(self):
        path = self.path.removeprefix("/v1/")
        answer, harmed = self.ANSWERS.get(path), self.harmed and "-1999/" in path
        if not answer and path.startswith("kv/metadata/"):
            version = 2 if harmed and path.endswith("-48") else 3
            keys = {"keys": [f"credentials-{n:02}" for n in range(50 - harmed)]}
            answer = {"data": keys if "?list" in path else {"current_version": version, "more": "x" * 2000}}
        body = json.dumps(answer or {"errors": []}).encode()
        self.send_response(200 if answer else 404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_words):
        pass


class Inventories(unittest.TestCase):
    maxDiff = None

    def start(self, program):
        return self.enterContext(Server(program, self.enterContext(tempfile.TemporaryDirectory())))

    def copy_of(self, server, version):
        copy = self.start(bao_group.program(version))
        copy.restore(server.endpoint.snapshot(server.token), server)
        return copy

    def assert_said(self, said, *pieces):
        """One sentence for each piece, in their order."""
        self.assertEqual(len(said), len(pieces), said)
        for piece, sentence in zip(pieces, said):
            self.assertIn(piece, sentence)

    def moves_whole(self, vault, kept, target):
        index, began = index_of(vault), time.monotonic()
        before = take(vault)
        print(f"[{before['version']}: {time.monotonic() - began:.2f} s] ", end="", file=sys.stderr)
        self.assertEqual(index_of(vault), index)
        self.assertEqual([value for value in kept.secrets() if value in json.dumps(before)], [])
        copy = self.copy_of(vault, target)
        vault.stop()
        answer = compare(before, copy, rehearsal=True)
        self.assertEqual(words(answer, "Blocks", "Warning"), [])
        same = " ".join(words(answer, "Passed"))
        for counted in (
            "the cluster ID",
            "2 entities",
            "2 groups",
            "3 secrets,",
            "2 PKI issuers",
            "1 SSH CA",
            "3 tokens",
            "2 leases",
        ):
            self.assertIn(counted, same)
        self.assertRegex(same, r"OpenBao parses [345] policies")
        self.assertNotIn("baokeeper-move-trial", copy.ask("GET", "sys/policies/acl?list=true")["data"]["keys"])
        self.assertIn("took a secrets engine with a secret, and an auth method with a login", same)
        self.assertEqual(words(compare(before, copy), "Blocks", "Warning"), [], "the trials leave nothing")
        self.assertEqual(kept.prove(copy.endpoint), [])
        copy.stop()

    def test_every_vault_arrives_whole(self):
        for version, target in zip(vault_program.VERSIONS, (NEWER, OLDER, NEWER)):
            with self.subTest(vault=version, openbao=target):
                vault = self.start(vault_program.program(version))
                self.moves_whole(vault, vault_data.fill(vault.endpoint, vault.token), target)

    def test_data_that_the_oldest_wrote_and_the_newest_upgraded(self):
        vault = self.start(vault_program.program(vault_program.OLDEST))
        kept = vault_data.fill(vault.endpoint, vault.token)
        vault.stop()
        vault.program = vault_program.program(vault_program.NEWEST)
        vault.start()
        vault.unseal()
        indexes = []

        def rests():
            indexes.append(index_of(vault))
            return indexes[-10:] == indexes[-1:] * 10

        until("Vault to have written what it does when it begins to lead", rests, 60, 0.2)
        self.moves_whole(vault, kept, OLDER)

    def test_what_is_removed_is_named(self):
        vault = self.start(vault_program.program())
        kept = vault_data.fill(vault.endpoint, vault.token)
        vault.ask("POST", "sys/mounts/aws", {"type": "aws"})
        vault.ask("PUT", "sys/policies/acl/events", {"policy": 'path "a" { capabilities = ["subscribe"] }'})
        before = take(vault)
        copy = self.copy_of(vault, NEWER)
        self.assert_said(
            words(compare(before, copy, rehearsal=True), "Blocks"), "aws/ does not answer", "policy events"
        )
        accepted = {"leftOut": ["aws/"], "skip": ["policy:events"], "rehearsal": True}
        self.assertEqual(words(compare(before, copy, **accepted), "Blocks"), [])

        for path in (
            "sys/auth/userpass",
            "secret/metadata/shop/payments/provider",
            "settings/shop/mail",
            "pki/root",
            "ssh/config/ca",
            "identity/group/name/team",
            "auth/approle/role/shop",
            "sys/policies/acl/team",
        ):
            copy.ask("DELETE", path)
        copy.ask("POST", "identity/oidc/config", {"issuer": ""})
        copy.ask("POST", "transit/keys/orders/config", {"min_decryption_version": 2})
        copy.ask("POST", "auth/token/revoke", {"token": kept.periodic_token})
        answer = compare(before, copy, **accepted)
        self.assert_said(
            words(answer, "Blocks"),
            "auth/userpass/ is missing",
            "policy team is missing",
            "The group team (",
            "issuer none instead of https://vault.example.com:8200",
            "shop/payments/provider in secret/ is missing",
            "shop/mail in settings/ is missing",
            "The PKI issuer",
            "in pki/ is missing",
            "orders in transit/ has oldest version that decrypts 2 instead of 1",
            "The SSH CA in ssh/ is missing",
            "The role shop in auth/approle/ is missing",
        )
        self.assertIn("The number of tokens is 2 instead of 3.", " ".join(words(answer, "Warning")))

    def test_what_a_token_may_not_read_is_unknown(self):
        vault = self.start(vault_program.program())
        vault_data.fill(vault.endpoint, vault.token)
        text = 'path "*" { capabilities = ["read", "list", "sudo"] }\n'
        text += "".join(
            f'path "{path}*" {{ capabilities = ["deny"] }}\n' for path in ("transit/", "secret/metadata/shop/payments")
        )
        vault.ask("PUT", "sys/policies/acl/narrow", {"policy": text})
        token = vault.ask("POST", "auth/token/create", {"policies": ["narrow"]})["auth"]["client_token"]
        pieces = "payments/ in secret/ {}", "The keys in transit/ {}"
        answer = compare(take(vault, token), vault)
        self.assert_said(
            words(answer, "Blocks", "Warning"), *[piece.format("could not be read before") for piece in pieces]
        )
        answer = compare(take(vault), vault, token=token)
        self.assert_said(words(answer, "Blocks"), *[piece.format("cannot be read any more") for piece in pieces])

    def test_a_list_that_is_larger_than_the_operator_takes(self):
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), ManyLeases))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        taken = mover_step.run("inventory", {"addresses": [f"http://127.0.0.1:{server.server_port}"]})["inventory"]
        self.assertIn({"kind": "leases", "place": "auth/token/", "count": 100_000}, taken["parts"])

    def test_a_loss_at_the_end_of_a_large_mount(self):
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), ManySecrets))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        order, ManySecrets.harmed = {"addresses": [f"http://127.0.0.1:{server.server_port}"], "live": True}, False
        before, ManySecrets.harmed = mover_step.run("inventory", order)["inventory"], True
        self.assert_said(
            words(mover_step.run("compare", {**order, "before": before}), "Blocks", "Warning"),
            "application-1999/credentials-48 in kv/ has current version 2 instead of 3",
            "application-1999/credentials-49 in kv/ is missing",
        )
        peak = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10
        print(f"[{len(json.dumps(before)) >> 20} MiB of JSON; largest process {peak} MiB] ", end="", file=sys.stderr)

    def test_namespaces_of_openbao(self):
        older = self.start(bao_group.program(OLDER))
        older.ask("POST", "sys/namespaces/team", {})
        older.ask("POST", "team/sys/namespaces/inner", {})
        older.ask("POST", "team/inner/sys/mounts/kv", {"type": "kv"})
        for name in ("a%20b/c%3Fd%25", "e"):
            older.ask("POST", f"team/inner/kv/{name}", {"value": "1"})
        before = take(older)
        newer = self.copy_of(older, NEWER)
        self.assertEqual(words(compare(before, newer), "Blocks"), [])
        newer.ask("DELETE", "team/inner/kv/a%20b/c%3Fd%25")
        self.assertEqual(words(compare(before, newer), "Blocks"), ["The secret a b/c?d% in team/inner/kv/ is missing."])

    def test_an_empty_vault_is_only_read_and_a_rate_limit_is_waited_for(self):
        vault = self.start(vault_program.program(vault_program.NEWEST))
        vault.ask("POST", "sys/quotas/rate-limit/slow", {"rate": 12})
        index = index_of(vault)
        before = take(vault)
        self.assertNotRegex(json.dumps(before), "unknown|unread")
        self.assertEqual(
            until("the limit to pass", lambda: vault.endpoint.call("GET", "sys/leader")[1].get("raft_applied_index")),
            index,
        )


if __name__ == "__main__":
    alone_with_vault.main()
