"""`baokeeper job restore` as a process: from a real object store over TLS into real OpenBao servers, with
its claim in an API server in memory, and what is in the servers afterwards.

usage: restore_test.py BAOKEEPER SANDBOX [unittest arguments]

Everything runs in a network namespace with nothing but loopback. Exit code 77 (skipped) where the
machine lacks that, the servers or the store.
"""

import contextlib
import datetime
import hashlib
import json
import os
import pathlib
import signal
import subprocess
import sys
import time
import urllib.error
import urllib.request

from dev import ROOT
from dev.stage.services import bao_group
from test.contract.job.hanging_proxy import HangingProxy
from test.contract.job.job_contract import PROXY, SLOW, VERSIONS, JobContract, main
from test.contract.job.slow_way import SlowWay

CODES = {"Config": 1, "Login": 2, "Leader": 3, "Refused": 4, "Storage": 5, "Verification": 6, "Claim": 7}
CODES |= {"NotRestored": 8, "Unverified": 9, "Unknown": 10}
SLOW_SECONDS = int(os.environ.get("BAOKEEPER_SLOW_SECONDS", "40"))  # servers stop at 30 by default
POLICY = """
path "sys/storage/raft/snapshot" { capabilities = ["read", "update"] }
path "sys/storage/raft/snapshot-force" { capabilities = ["update"] }
"""


class Kube:
    """An API server in memory, with the schemas of the custom resources."""

    API = "/apis/openbao.org/v1alpha1/namespaces/ns/openbaorestores"

    def __init__(self, directory):
        self.kubeconfig = directory / "kubeconfig"
        command = [SANDBOX, "--pods=held", "--listen=127.0.5.1:8001", "--schemas=config/crd"]
        self._process = subprocess.Popen(
            [*command, f"--kubeconfig={self.kubeconfig}"], cwd=ROOT, stdout=subprocess.DEVNULL
        )
        end = time.monotonic() + 20
        while not self._up() and time.monotonic() < end:
            time.sleep(0.1)
        self.call("POST", "/api/v1/namespaces", {"metadata": {"name": "ns"}})
        for name, address in self._pods():
            pod = {"metadata": {"name": name}, "spec": {"containers": [{"name": "openbao", "image": "x"}]}}
            self.call("POST", "/api/v1/namespaces/ns/pods", pod)
            running = {"name": "openbao", "containerID": f"containerd://{name}", "image": "x"}
            status = {"podIP": address, "containerStatuses": [running]}
            self.patch(f"/api/v1/namespaces/ns/pods/{name}/status", {"status": status})

    @staticmethod
    def _pods():
        return [(f"c-{n}", bao_group.address(n)) for n in range(3)] + [("p-0", PROXY), ("q-0", SLOW)]

    def _up(self):
        with contextlib.suppress(OSError):
            return bool(self.call("GET", "/api/v1/namespaces"))
        return False

    def stop(self):
        self._process.kill()
        self._process.wait()

    def call(self, method, path, body=None, kind="application/json"):
        request = urllib.request.Request(
            f"http://127.0.5.1:8001{path}",
            method=method,
            headers={"Content-Type": kind, "Authorization": "Bearer sandbox"},
            data=None if body is None else json.dumps(body).encode(),
        )
        try:
            with urllib.request.urlopen(request, timeout=10) as answer:
                return json.loads(answer.read())
        except urllib.error.HTTPError as error:
            raise RuntimeError(f"{method} {path}: {error.code} {error.read()!r}") from error

    def patch(self, path, body):
        return self.call("PATCH", path, body, "application/merge-patch+json")

    def request(self, name, key, **spec):
        """An OpenBaoRestore that runs; its UID."""
        target = {"provider": "s3", "endpoint": "https://s3", "bucket": "backups"}
        spec = {"cluster": "c", "source": {"key": key, "target": target}} | spec
        body = {"apiVersion": "openbao.org/v1alpha1", "kind": "OpenBaoRestore", "spec": spec}
        made = self.call("POST", self.API, body | {"metadata": {"name": name}})
        uid = made["metadata"]["uid"]
        execution = {"operationID": uid, "stage": "Created", "jobName": "j", "jobUID": "u"}
        execution |= {"targetUID": "t", "preparedAt": "2027-01-15T03:00:00Z"}
        self.patch(f"{self.API}/{name}/status", {"status": {"phase": "Running", "execution": execution}})
        return uid

    def claim(self, name):
        return self.call("GET", f"{self.API}/{name}")["status"].get("submissionClaim")


class RestoreJob(JobContract):
    action = role = "restore"
    policy = POLICY
    exit_codes = CODES
    foreign: bytes  # a snapshot of another cluster
    kube: Kube
    way: SlowWay

    @classmethod
    def before_the_servers(cls):
        for name in ("other", "scratch"):
            (cls.directory / name).mkdir()
        with bao_group.start(cls.version, cls.directory / "other", 1) as other:
            cls.foreign = cls.raw_snapshot(other)

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.kube = Kube(cls.directory)
        cls.stack.callback(cls.kube.stop)
        value = hashlib.shake_256(b"seed").hexdigest(250_000)
        for number in range(20):
            cls.group.write(f"kv/large-{number}", {"value": value[number:]})
        cls.proxy = cls.stack.enter_context(HangingProxy(PROXY, bao_group.plain(0)))
        cls.way = cls.stack.enter_context(SlowWay(SLOW, bao_group.plain(0)))

    @classmethod
    def raw_snapshot(cls, group):
        request = urllib.request.Request(
            f"http://{bao_group.plain(0)}:8200/v1/sys/storage/raft/snapshot",
            headers={"X-Vault-Token": group.root_token},
        )
        with urllib.request.urlopen(request, timeout=30) as answer:
            return answer.read()

    def setUp(self):
        super().setUp()
        self.proxy.start_over()
        self.name = f"r-{self.id}"
        self.wait_for_leader()

    def wait_for_leader(self):
        end = time.monotonic() + 60
        while self.group.call("GET", "sys/health")[0] != 200 and time.monotonic() < end:
            time.sleep(0.2)

    def take_snapshot(self):
        values = {"BACKUP_OPERATION": self.id, "BACKUP_KEY": self.key, "BACKUP_PATH_PREFIX": "prod"}
        command = [self.program, "job", "snapshot", "--type=manual", "--allow-local-endpoint"]
        command += ["--message-file=/dev/null"]
        done = subprocess.run(
            command, env=self.environment() | values, capture_output=True, text=True, check=False
        )
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def manifest(self, **changes):
        """Changes what the manifest says; of the file as it is now."""
        said = json.loads(self.object(".json").read_text()) | changes
        self.object(".json").unlink()  # and what the store knows of it
        self.object(".json").write_text(json.dumps(said))

    def start(self, *flags, uid=None, **environment):
        deadline = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=30)
        values = {
            "RESTORE_REQUEST_UID": uid or self.uid,
            "RESTORE_REQUEST_NAME": self.name,
            "RESTORE_KEY": self.key,
            "RESTORE_PREPARATION_DEADLINE": deadline.strftime("%Y-%m-%dT%H:%M:%SZ"),
            "RESTORE_FORCE": "",
            "POD_NAME": "restore-pod",
            "POD_UID": "restore-pod-uid",
        }
        own = [f"--scratch={self.directory / 'scratch'}", f"--kubeconfig={self.kube.kubeconfig}"]
        return self.begin([*own, *flags], values | environment)

    def end(self, process):
        result = super().end(process)
        result.submission = result.report["submission"]
        self.assertEqual(list((self.directory / "scratch").iterdir()), [])
        return result

    def restore(self, *flags, **environment):
        return self.end(self.start(*flags, **environment))

    def not_sent(self, result, error, reason=None):
        self.assertEqual((result.error, result.submission), (error, "not-sent"), result.said)
        if reason:
            self.assertEqual(result.reason, reason, result.said)

    def test_data_is_as_it_was_and_is_never_put_back_again(self):
        self.group.write("kv/before", {"value": "1"})
        self.take_snapshot()
        self.group.write("kv/after", {"value": "2"})
        self.uid = self.kube.request(self.name, self.key)
        began = time.monotonic()
        result = self.restore()
        taken = time.monotonic() - began
        self.assertEqual(result.code, 0, result.said)
        self.assertTrue(result.report["verified"])
        self.assertEqual((result.submission, result.report["version"]), ("accepted", self.version))
        self.assertEqual(self.group.call("GET", "kv/before")[0], 200)
        self.assertEqual(self.group.call("GET", "kv/after")[0], 404)
        self.assertGreater(taken, 4, "no server is that fast: its answer was taken for its effect")
        digest = "sha256:" + hashlib.sha256(self.object().read_bytes()).hexdigest()
        claim = self.kube.claim(self.name)
        self.assertEqual((claim["digest"], claim["size"]), (digest, self.object().stat().st_size))
        self.assertEqual(claim["podUID"], "restore-pod-uid")
        self.assertEqual(claim["targetPodIP"], bao_group.address(int(claim["targetPodName"][-1])))

        self.group.write("kv/after", {"value": "2"})
        self.not_sent(self.restore(), "Claim", "AlreadyClaimed")
        self.assertEqual(self.group.call("GET", "kv/after")[0], 200)

    def test_damaged_object(self):
        self.take_snapshot()
        self.uid = self.kube.request(self.name, self.key)
        damaged = bytearray(self.object().read_bytes())
        damaged[len(damaged) // 2] ^= 1
        for force in ([], ["--force"]):
            self.object().write_bytes(damaged)
            result = self.restore(*force)
            self.assertIn(result.error, ("Storage", "Verification"), result.said)
            self.assertEqual(result.submission, "not-sent")
        self.assertIsNone(self.kube.claim(self.name))

    def test_truncated_object(self):
        self.take_snapshot()
        self.uid = self.kube.request(self.name, self.key, force=True)
        half = self.object().read_bytes()[:-1000]
        self.object().unlink()
        self.object().write_bytes(half)
        self.not_sent(self.restore(RESTORE_FORCE="true"), "Verification", "Truncated")

    def test_snapshot_of_a_newer_version(self):
        self.take_snapshot()
        self.manifest(version="2.8.0" if self.version == "2.7.2" else "2.7.2")
        self.uid = self.kube.request(self.name, self.key)
        self.not_sent(self.restore(), "Verification", "SnapshotTooNew")
        self.assertIsNone(self.kube.claim(self.name))

    def test_snapshot_of_a_cluster_with_another_seal(self):
        self.take_snapshot()
        self.object().unlink()
        self.object().write_bytes(self.foreign)
        digest = "sha256:" + hashlib.sha256(self.foreign).hexdigest()
        self.manifest(size=len(self.foreign), digest=digest)
        self.uid = self.kube.request(self.name, self.key)
        result = self.restore()
        self.assertEqual((result.error, result.submission), ("Refused", "refused"), result.said)
        self.assertIn("another seal key", result.report["message"])
        self.assertEqual(self.group.call("GET", "sys/health")[0], 200)

    def test_object_that_is_not_there(self):
        self.uid = self.kube.request(self.name, self.key)
        self.not_sent(self.restore(), "Storage", "ObjectMissing")

    def test_login_without_the_right(self):
        self.take_snapshot()
        self.uid = self.kube.request(self.name, self.key)
        result = self.restore(BACKUP_JWT_AUTH_ROLE="nothing")
        self.assertEqual((result.error, result.submission), ("Refused", "refused"), result.said)

    def test_request_of_another_uid(self):
        self.take_snapshot()
        self.uid = self.kube.request(self.name, self.key)
        self.not_sent(self.restore(uid="another"), "Claim", "RequestReplaced")

    def restore_slowly(self, reading):
        """With an upload that takes SLOW_SECONDS, to a server that reads a request for so long."""
        self.group.write("kv/before", {"value": "1"})
        self.take_snapshot()
        self.after = f"kv/after-{self.id}"  # what other tests wrote is in the snapshot
        self.group.write(self.after, {"value": "2"})
        self.uid = self.kube.request(self.name, self.key)
        annotations = {"openbao.org/request-read-seconds": reading}
        self.kube.patch("/api/v1/namespaces/ns/pods/q-0", {"metadata": {"annotations": annotations}})
        self.way.bytes_per_second = self.object().stat().st_size / SLOW_SECONDS
        flags = ["--no-tls", "--stateful-set=q"]
        return self.restore(*flags, CLUSTER_REPLICAS="1", STATEFULSET_NAME="")

    def test_upload_that_takes_longer_than_a_server_reads_by_default(self):
        began = time.monotonic()
        result = self.restore_slowly("3600")
        self.assertEqual(result.code, 0, result.said)
        self.assertGreater(time.monotonic() - began, SLOW_SECONDS)
        self.assertEqual(self.group.call("GET", "kv/before")[0], 200)
        self.assertEqual(self.group.call("GET", self.after)[0], 404)

    def test_server_that_would_not_wait_for_the_upload(self):
        result = self.restore_slowly(None)
        self.not_sent(result, "Leader", "UploadTooSlow")
        self.assertIn('"restartAt"', result.report["message"])
        self.assertIsNone(self.kube.claim(self.name))
        self.assertEqual(self.group.call("GET", self.after)[0], 200)

    def hang(self):
        self.take_snapshot()
        self.uid = self.kube.request(self.name, self.key)
        flags = ["--no-tls", "--stateful-set=p"]
        process = self.start(*flags, CLUSTER_REPLICAS="1", STATEFULSET_NAME="")
        self.assertTrue(self.proxy.received.wait(60))
        return process

    def after_hanging(self, result, reason):
        self.assertEqual((result.error, result.submission), ("Unknown", "unknown"), result.said)
        if reason:
            self.assertEqual(result.reason, reason, result.said)
        self.assertEqual(self.proxy.submissions, 1)
        self.not_sent(self.restore(), "Claim", "AlreadyClaimed")

    def test_lost_answer(self):
        process = self.hang()
        self.proxy.release.set()
        self.after_hanging(self.end(process), None)

    def test_killed_while_it_waits_for_the_answer(self):
        process = self.hang()
        process.kill()
        self.after_hanging(self.end(process), "Ended")

    def test_told_to_stop_while_it_waits_for_the_answer(self):
        process = self.hang()
        process.send_signal(signal.SIGTERM)
        self.after_hanging(self.end(process), "Interrupted")


class RestoreJobOfAnOlderServer(RestoreJob):
    version = VERSIONS[0]


if __name__ == "__main__":
    JobContract.program, SANDBOX = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
    main(sys.argv[3:])
