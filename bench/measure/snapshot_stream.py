"""A snapshot of a gibibyte from a real OpenBao, in turn by curl into a file, by `baokeeper job snapshot`
into a real store beside it, and by that into one that costs this machine nothing. Runs alone
(dev/stage/alone.py) and prints JSON.

usage: snapshot_stream.py BAOKEEPER [ROUNDS [MEBIBYTES]]
"""

import base64
import concurrent.futures
import contextlib
import hashlib
import http.client
import json
import os
import pathlib
import ssl
import subprocess
import sys
import tempfile
import threading
import time

from dev.stage import alone
from dev.stage.services import bao_group, versitygw

VERSION = "2.7.2"
MIB = 1 << 20
VALUE = 380_000  # random bytes of one secret; base64 of it is what an entry of the log may hold
PART_MIB, CONCURRENCY = 10, 3
LOCAL = "127.0.2.10"  # as in the certificates of bao_group


def fill(group, mebibytes):
    """Secrets until the server's data, which are encrypted and do not compress, have that size."""
    group.write("sys/mounts/kv", {"type": "kv"})
    stored = len(base64.b64encode(bytes(VALUE)))

    def write(number):
        value = base64.b64encode(os.urandom(VALUE)).decode()
        group.write(f"kv/secret-{number}", {"value": value})

    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        list(pool.map(write, range(mebibytes * MIB // stored + 1)))


def peak_memory(process, found):
    """Highest resident memory that the kernel has counted, in bytes, read until the end."""
    status = pathlib.Path(f"/proc/{process.pid}/status")
    while process.poll() is None:
        try:
            text = status.read_text()
        except OSError:
            return
        if "VmHWM:" in text:
            found["peak"] = int(text.split("VmHWM:")[1].split()[0]) * 1024
        time.sleep(0.02)


def cpu_seconds(pid):
    """Of a process so far, by the kernel's clock ticks."""
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


class Target:
    """A store and how it is reached."""

    def __init__(self, process, endpoint, ca_file, directory, objects=None):
        self.process, self.endpoint, self.objects = process, endpoint, objects
        self.credentials = directory / f"credentials-{endpoint.rsplit(':', 1)[1]}"
        self.credentials.mkdir()
        keys = {"accessKeyId": "an-id", "secretAccessKey": "a-secret"}
        for name, text in {**keys, "caCert": ca_file.read_text()}.items():
            (self.credentials / name).write_text(text)

    def remove(self, key):
        if self.objects:
            (self.objects / key).unlink()
            os.sync()


class Bench:
    def __init__(self, program, directory, group):
        self.program, self.directory, self.group = program, directory, group
        (directory / "token").write_text(group.root_token)
        os.sync()

    def executor(self, number, target):
        key = f"ns/c/2027-01-15T03-00-{number:02}Z-1a2b3c4d.snap"
        message = self.directory / "message"
        command = [self.program, "job", "snapshot", "--operation=1a2b3c4d", f"--key={key}"]
        command += ["--namespace=ns", "--cluster=c", "--servers=1", "--provider=s3", "--path-style"]
        command += [f"--ca-file={self.group.ca_file}", f"--bao-token-file={self.directory / 'token'}"]
        command += [f"--endpoint={target.endpoint}", "--bucket=backups", "--allow-local-endpoint"]
        command += [f"--credentials-dir={target.credentials}", f"--message-file={message}"]
        command += [f"--part-size={PART_MIB * MIB}", f"--concurrency={CONCURRENCY}"]
        found = {}
        before = self.cpu(target)
        began = time.monotonic()
        process = subprocess.Popen(command, stderr=subprocess.PIPE)
        watching = threading.Thread(target=peak_memory, args=(process, found))
        watching.start()
        said = process.communicate()[1]
        found["seconds"] = time.monotonic() - began
        watching.join()
        if process.returncode:
            raise SystemExit(said.decode())
        found["cpu"] = self.used(before, target)
        found["size"] = json.loads(message.read_text())["size"]
        target.remove(key)
        return found

    def download(self):
        command = ["curl", "--silent", "--fail", "--cacert", self.group.ca_file]
        command += ["--header", f"X-Vault-Token: {self.group.root_token}"]
        return [*command, f"https://{next(iter(bao_group.names(1)))}:8200/v1/sys/storage/raft/snapshot"]

    def hashed(self, target):
        """The least that a checked backup does: a download, two passes of SHA-256 and an upload, side by side.

        One pass makes the digest, the other checks the content. Nothing is unpacked here.
        """
        context = ssl.create_default_context(cafile=self.group.ca_file)
        store = http.client.HTTPSConnection(target.endpoint.removeprefix("https://"), context=context)

        def upload(piece):
            store.request("PUT", "/backups/floor", piece)
            store.getresponse().read()

        works, pending = (hashlib.sha256().update, hashlib.sha256().update, upload), []
        began = time.monotonic()
        with (
            subprocess.Popen(self.download(), stdout=subprocess.PIPE, pipesize=MIB) as curl,
            concurrent.futures.ThreadPoolExecutor(len(works)) as pool,
            contextlib.closing(store),
        ):
            while (piece := curl.stdout.read(2 * MIB)) or pending:
                for work in pending:
                    work.result()
                pending = [pool.submit(work, piece) for work in works if piece]
        if curl.returncode:
            raise SystemExit(f"curl ended with {curl.returncode}")
        return {"seconds": time.monotonic() - began}

    def curl(self):
        file = self.directory / "curl.snap"
        before = self.cpu()
        began = time.monotonic()
        subprocess.run([*self.download(), "--output", file], check=True)
        seconds = time.monotonic() - began
        found = {"seconds": seconds, "cpu": self.used(before), "size": file.stat().st_size}
        file.unlink()
        os.sync()
        return found

    def cpu(self, target=None):
        """Seconds so far: of the server, of the store, of programs that were started and have ended."""
        of_children = os.times()
        return {
            "server": cpu_seconds(self.group.processes[0].pid),
            "store": cpu_seconds(target.process.pid) if target else 0,
            "client": of_children.children_user + of_children.children_system,
        }

    def used(self, before, target=None):
        return {name: round(value - before[name], 2) for name, value in self.cpu(target).items()}


def forgetful(directory, group):
    port = versitygw.free_port("127.0.0.1")
    program = pathlib.Path(__file__).with_name("forgetful_store.py")
    certificate, key = group.directory / "tls.crt", group.directory / "tls.key"
    process = subprocess.Popen([sys.executable, program, LOCAL, str(port), certificate, key])
    versitygw.wait_for(LOCAL, port, process, os.devnull)
    return Target(process, f"https://{LOCAL}:{port}", group.ca_file, directory)


def main(program, rounds=5, mebibytes=1024):
    if not alone.enter(bao_group.names(1)):
        raise SystemExit("no network namespace can be made here")
    with contextlib.ExitStack() as stack:
        scratch = tempfile.TemporaryDirectory(prefix="snapshot-bench-")
        directory = pathlib.Path(stack.enter_context(scratch))
        for name in ("bao", "store"):
            (directory / name).mkdir()
        group = stack.enter_context(bao_group.start(VERSION, directory / "bao", 1))
        fill(group, int(mebibytes))
        store = versitygw.start(
            LOCAL, directory / "store", "an-id", "a-secret", ["backups"], tls=True
        )
        stack.callback(store.stop)
        objects = directory / "store/objects/backups"
        beside = Target(store.process, store.endpoint, store.ca_file, directory, objects)
        elsewhere = forgetful(directory, group)
        stack.callback(elsewhere.process.wait)
        stack.callback(elsewhere.process.kill)
        bench = Bench(program, directory, group)
        bench.curl()  # what a first reading costs is not counted
        taken = {"curl": [], "hashed": [], "beside": [], "elsewhere": []}
        for number in range(int(rounds)):
            taken["curl"].append(bench.curl())
            taken["hashed"].append(bench.hashed(elsewhere))
            taken["elsewhere"].append(bench.executor(number, elsewhere))
            taken["beside"].append(bench.executor(number, beside))
            for name, rows in taken.items():
                print(name, rows[-1], file=sys.stderr, flush=True)
    memory = {"part_mib": PART_MIB, "concurrency": CONCURRENCY}
    print(json.dumps({**taken, **memory}))


if __name__ == "__main__":
    main(*sys.argv[1:])
