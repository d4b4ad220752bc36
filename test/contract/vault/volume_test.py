"""What a move believes of vault.db: it has what Vault's own snapshot has, and every acknowledged write."""

import concurrent.futures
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

                def write(writer):
                    for number in range(10**6):
                        if vault.endpoint.call("PUT", f"many/<{writer}-{number}>", {"value": "x"}, vault.token)[0] != 204:
                            return
                        acknowledged.append(f"<{writer}-{number}>")

                with concurrent.futures.ThreadPoolExecutor(8) as writers:
                    writers.map(write, range(8))
                    until("some writes", lambda: len(acknowledged) > 300)
                    vault.stop()
                state = from_volume(vault)["state.bin"]
                self.assertEqual([name for name in acknowledged if name.encode() not in state], [])


if __name__ == "__main__":
    alone_with_vault.main()
