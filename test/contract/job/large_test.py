"""Snapshots of more than 8 GiB, stored and put back by the Jobs with the memory that they are given.

usage: large_test.py BAOKEEPER SANDBOX [unittest arguments]

BAOKEEPER_LARGE_GIB (9) is the size. The snapshot is made while it is sent and never lies on a disk as a
whole, but for the scratch file of the restore: that one holds a compressed form of the same, unless
BAOKEEPER_LARGE_ON_DISK is set and there is room for all of it. Exit code 77: skipped.
"""

import json
import os
import pathlib
import resource
import subprocess
import sys
import tempfile
import unittest

from dev.stage import alone
from dev.stage.services import bao_group
from test.contract.job import restore_test
from test.contract.job.issuer import Issuer
from test.contract.job.large_world import Snapshot, World

GIB = 1 << 30
SIZE = int(os.environ.get("BAOKEEPER_LARGE_GIB", "9")) * GIB
ON_DISK = bool(os.environ.get("BAOKEEPER_LARGE_ON_DISK"))
KEY = "ns/c/2027-01-15T03-00-00Z-1a2b3c4d.snap"
PART_MIB, AT_ONCE = 10, 3
MEMORY = (PART_MIB * AT_ONCE + 64) << 20  # as resources/jobs/store_job.cpp gives it
PROGRAM = None


class LargeSnapshot(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory(prefix="large-")
        self.addCleanup(scratch.cleanup)
        self.directory = pathlib.Path(scratch.name)
        (self.directory / "jwt").write_text(Issuer(self.directory).token("c-backup", "bao"))
        (self.directory / "accessKeyId").write_text("an-id")
        (self.directory / "secretAccessKey").write_text("a-secret")

    def job(self, action, flags, **more):
        """Its report. It may allocate no more than a pod may, so that it fails instead of being killed."""
        environment = {
            "CLUSTER_NAMESPACE": "ns",
            "CLUSTER_NAME": "c",
            "CLUSTER_REPLICAS": "1",
            "BACKUP_PROVIDER": "s3",
            "BACKUP_ENDPOINT": f"http://{bao_group.address(0)}:8200",
            "BACKUP_BUCKET": "backups",
            "BACKUP_USE_PATH_STYLE": "true",
            "BACKUP_PART_SIZE": str(PART_MIB << 20),
            "BACKUP_CONCURRENCY": str(AT_ONCE),
            "BACKUP_JWT_AUTH_ROLE": action,
            "BACKUP_CREDENTIALS_PATH": str(self.directory),
            "JWT_TOKEN_PATH": str(self.directory / "jwt"),
        }
        message = self.directory / "message"
        command = [PROGRAM, "job", action, "--no-tls", "--allow-local-endpoint", f"--message-file={message}"]
        done = subprocess.run(
            [*command, *flags],
            env=environment | more,
            capture_output=True,
            text=True,
            check=False,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_DATA, (MEMORY, MEMORY)),
        )
        self.assertEqual(done.returncode, 0, message.read_text() + done.stdout + done.stderr)
        return json.loads(message.read_text())

    def back_up(self, world):
        flags = ["--operation=1a2b3c4d", "--type=manual", "--timeout=3h"]
        report = self.job("snapshot", flags, BACKUP_KEY=KEY)
        stored = world.objects[f"/backups/{KEY}"]
        self.assertEqual(report["size"], stored if isinstance(stored, int) else len(stored))
        return report

    def test_backup(self):
        with World(bao_group.address(0), Snapshot(SIZE, 0)) as world:
            report = self.back_up(world)
            self.assertGreater(report["size"], SIZE)
            sizes = {size for number, size in world.uploading.items() if number < len(world.uploading)}
            self.assertEqual(sizes, {PART_MIB << 20}, "some stores take no parts of different sizes")

    def test_restore(self):
        with World(bao_group.address(0), Snapshot(SIZE, 0 if ON_DISK else 1)) as world:
            taken = self.back_up(world)
            kube = restore_test.Kube(self.directory)
            self.addCleanup(kube.stop)
            uid = kube.request("large", KEY)
            pod = {"metadata": {"annotations": {"openbao.org/request-read-seconds": "3600"}}}
            kube.patch("/api/v1/namespaces/ns/pods/c-0", pod)
            flags = [f"--scratch={self.directory}", f"--kubeconfig={kube.kubeconfig}", "--timeout=3h"]
            report = self.job(
                "restore",
                [*flags, f"--largest-size={2 * SIZE}", "--deadline=2099-01-01T00:00:00Z"],
                RESTORE_REQUEST_UID=uid,
                RESTORE_REQUEST_NAME="large",
                RESTORE_KEY=KEY,
                POD_NAME="pod",
                POD_UID="pod-uid",
            )
            self.assertTrue(report["verified"])
            self.assertEqual((report["size"], world.received), (taken["size"], taken["size"]))
            self.assertEqual(report["digest"], taken["digest"])


if __name__ == "__main__":
    PROGRAM, restore_test.SANDBOX = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
    if not alone.enter(bao_group.names(1)):
        print("skipped: no network namespace can be made here")
        sys.exit(77)
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]], verbosity=1)
