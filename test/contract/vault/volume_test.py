"""Where a move finds every acknowledged write: in vault.db, and in the snapshot of a leader that is alone."""

import concurrent.futures
import contextlib
import io
import json
import os
import subprocess
import tarfile
import tempfile
import unittest
from pathlib import Path

from dev.stage.clients.openbao import Endpoint
from dev.stage.services import vault_data, vault_program
from dev.stage.services.sandbox import PROGRAMS
from dev.stage.services.vault_server import Server
from dev.stage.waiting import until
from test.contract.vault import alone_with_vault

READER = "127.0.5.1"
AUTOPILOT = "sys/storage/raft/autopilot/state"


def files_in(snapshot):
    with tarfile.open(fileobj=io.BytesIO(snapshot)) as archive:
        return {member.name: archive.extractfile(member).read() for member in archive}


def from_volume(server):
    with tempfile.TemporaryDirectory() as work:
        environment = {"POD_IP": READER, "RAFT_STORE": str(server.directory / "data/vault.db")}
        command = [PROGRAMS / "baokeeper", "mover", "serve", f"--directory={work}"]
        with subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL) as reader:
            try:
                until("the store", Path(work, "store.json").exists)
                store = json.loads(Path(work, "store.json").read_text())
                return files_in(Endpoint(READER, store["ca"], READER, store["port"]).snapshot(store["accessKey"]))
            finally:
                reader.terminate()


def write_until_failure(vault, writer, acknowledged):
    for number in range(10**6):
        if vault.endpoint.call("PUT", f"many/<{writer}-{number}>", {"value": "x"}, vault.token)[0] != 204:
            return
        acknowledged.append(f"<{writer}-{number}>")


def await_rest(vault):
    """Until two looks in a row show the same data, and a log that is ahead of it."""
    applied = []

    def rests():
        shown = vault.ask("GET", "sys/leader")
        applied.append(shown["raft_applied_index"])
        return applied.count(applied[-1]) > 1 and shown["raft_committed_index"] > applied[-1]

    until("the leader to come to rest", rests, 10, every=0.3)


class Volume(unittest.TestCase):
    def test_it_has_what_a_snapshot_has(self):
        for version in vault_program.VERSIONS:
            with self.subTest(version), tempfile.TemporaryDirectory() as home, Server(vault_program.program(version), home) as vault:
                vault_data.fill(vault.endpoint, vault.token)
                vault.ask("POST", "sys/mounts/many", {"type": "kv"})
                for number in range(600):  # branches, and values of many pages
                    vault.ask("PUT", f"many/{number}", {"value": os.urandom(number**2 // 4).hex()})
                for number in range(0, 600, 3):  # free pages with old entries
                    vault.ask("DELETE", f"many/{number}")

                def pair():
                    own, read = files_in(vault.endpoint.snapshot(vault.token)), from_volume(vault)
                    return json.loads(own["meta.json"])["Index"] == json.loads(read["meta.json"])["Index"] and (own, read)

                own, read = until("both at one index", pair)
                self.assertTrue(own["state.bin"] == read["state.bin"])
                self.assertLessEqual(json.loads(read["meta.json"]).items(), json.loads(own["meta.json"]).items())

    def test_a_killed_leader_has_every_acknowledged_write(self):
        for version in vault_program.VERSIONS:
            with self.subTest(version), tempfile.TemporaryDirectory() as home, Server(vault_program.program(version), home) as vault:
                vault.ask("POST", "sys/mounts/many", {"type": "kv"})
                acknowledged = []
                with concurrent.futures.ThreadPoolExecutor(8) as writers:
                    for writer in range(8):
                        writers.submit(write_until_failure, vault, writer, acknowledged)
                    until("some writes", lambda: len(acknowledged) > 300)
                    vault.stop()
                state = from_volume(vault)["state.bin"]
                self.assertEqual([name for name in acknowledged if name.encode() not in state], [])


class Alone(unittest.TestCase):
    def test_a_leader_finishes_the_snapshot_that_it_began_after_its_standby_stopped(self):
        for version in vault_program.VERSIONS:
            program = vault_program.program(version)
            with self.subTest(version), tempfile.TemporaryDirectory() as home, Server(program, home, multiplier=5) as vault:
                with Server(program, home, join=vault) as standby, concurrent.futures.ThreadPoolExecutor(4) as writers:
                    vault.ask("POST", "sys/mounts/many", {"type": "kv"})
                    for number in range(30):  # more than the buffers of a connection
                        vault.ask("PUT", f"many/{number}", {"value": os.urandom(300_000).hex()})
                    until("the standby's vote", lambda: len(vault.ask("GET", AUTOPILOT)["data"]["voters"]) == 2, 60)
                    acknowledged = []
                    for writer in range(4):
                        writers.submit(write_until_failure, vault, writer, acknowledged)
                    until("some writes", lambda: len(acknowledged) > 100)
                    standby.stop()
                    await_rest(vault)
                    with contextlib.closing(vault.endpoint.connect(60)) as connection:
                        connection.request("GET", "/v1/sys/storage/raft/snapshot", headers={"X-Vault-Token": vault.token})
                        answer = connection.getresponse()
                        until("the leader to step down", lambda: "leadership lost" in vault.log())
                        files = files_in(answer.read())
                self.assertEqual([name for name in acknowledged if name.encode() not in files["state.bin"]], [])
                after = until("an answer again", lambda: vault.endpoint.call("GET", "sys/leader")[1])
                self.assertFalse(after["is_self"])
                self.assertEqual(json.loads(files["meta.json"])["Index"], after["raft_applied_index"])
                self.assertGreater(after["raft_committed_index"], after["raft_applied_index"])


if __name__ == "__main__":
    alone_with_vault.main()
