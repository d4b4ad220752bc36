"""The base of contracts of executor Jobs: three real OpenBao servers, a real object store with TLS, a
login, and the Job as a process with names in its environment and the rest as flags.

Everything runs in a network namespace with nothing but loopback.
"""

import contextlib
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import typing
import unittest

from dev.stage import alone
from dev.stage.services import bao_group, versitygw
from test.contract.job.issuer import Issuer

VERSIONS = ["2.6.2", "2.7.2"]
PROXY, SLOW = "127.0.4.1", "127.0.4.2"
NAMES = {**bao_group.names(3), **bao_group.names(1, "p", lambda _: PROXY)}
NAMES |= bao_group.names(1, "q", lambda _: SLOW)
STORE_SECRET = "a-store-secret/+"
KEY = "prod/ns/c/2027-01-15T03-00-00Z-{}.snap"
BUCKET = "backups"


class Result:
    def __init__(self, code, message, log):
        self.code, self.report, self.said = code, json.loads(message), message + log
        self.error, self.reason = self.report["error"], self.report["reason"]


class JobContract(unittest.TestCase):
    program = None  # the binary under test
    directory: pathlib.Path
    stack: contextlib.ExitStack
    group: bao_group.Group
    store: versitygw.Store
    issuer: Issuer
    proxy: typing.Any  # between the Job and one server, where a test needs one
    version = VERSIONS[-1]
    action = role = None  # "snapshot", and the role that it logs in with
    policy = ""
    exit_codes = {}
    seconds = 600
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.stack = contextlib.ExitStack()
        cls.addClassCleanup(cls.stack.close)
        scratch = tempfile.TemporaryDirectory(prefix=f"{cls.action}-job-")
        cls.directory = pathlib.Path(cls.stack.enter_context(scratch))
        for name in ("bao", "store", "credentials"):
            (cls.directory / name).mkdir()
        cls.before_the_servers()
        cls.group = cls.stack.enter_context(bao_group.start(cls.version, cls.directory / "bao", 3))
        cls.store = versitygw.start(
            "127.0.0.1", cls.directory / "store", "an-id", STORE_SECRET, [BUCKET], tls=True
        )
        cls.stack.callback(cls.store.stop)
        cls.issuer = Issuer(cls.directory)
        cls.make_roles()
        cls.write_credentials(STORE_SECRET)

    @classmethod
    def before_the_servers(cls):
        pass

    @classmethod
    def make_roles(cls):
        """The role of the action, and one that lets in and allows nothing."""
        write = cls.group.write
        write("sys/auth/jwt-operator", {"type": "jwt"})
        config = {"bound_issuer": "https://cluster", "jwt_validation_pubkeys": [cls.issuer.public]}
        write("auth/jwt-operator/config", config)
        write(f"sys/policies/acl/{cls.role}", {"policy": cls.policy})
        for name, policies in ((cls.role, [cls.role]), ("nothing", ["default"])):
            role = {"role_type": "jwt", "user_claim": "sub", "bound_audiences": ["bao"]}
            role |= {"bound_subject": f"system:serviceaccount:ns:c-{cls.role}"}
            write(f"auth/jwt-operator/role/{name}", role | {"token_policies": policies})
        write("sys/mounts/kv", {"type": "kv"})

    @classmethod
    def write_credentials(cls, secret):
        directory = cls.directory / "credentials"
        (directory / "accessKeyId").write_text("an-id\n")
        (directory / "secretAccessKey").write_text(secret)
        (directory / "caCert").write_text(cls.store.ca_file.read_text())

    def setUp(self):
        self.id = f"{abs(hash(self.id())) % 0xFFFFFFFF:08x}"
        self.key = KEY.format(self.id)
        self.jwt = self.issuer.token(f"c-{self.role}", "bao")
        (self.directory / "jwt").write_text(self.jwt)

    def environment(self):
        return {
            "CLUSTER_NAMESPACE": "ns",
            "CLUSTER_NAME": "c",
            "STATEFULSET_NAME": "c",
            "CLUSTER_REPLICAS": "3",
            "BACKUP_PROVIDER": "s3",
            "BACKUP_ENDPOINT": self.store.endpoint,
            "BACKUP_BUCKET": BUCKET,
            "BACKUP_USE_PATH_STYLE": "true",
            "BACKUP_JWT_AUTH_ROLE": self.role,
            "BACKUP_CREDENTIALS_PATH": str(self.directory / "credentials"),
            "JWT_TOKEN_PATH": str(self.directory / "jwt"),
            "TLS_CA_PATH": str(self.group.ca_file),
        }

    def begin(self, flags, environment):
        (self.directory / "message").unlink(missing_ok=True)
        command = [self.program, "job", self.action, "--allow-local-endpoint"]
        command += [f"--message-file={self.directory / 'message'}", *flags]
        return subprocess.Popen(
            [str(word) for word in command],
            env=self.environment() | environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def end(self, process):
        """Its result, which tells no secret and has the exit code of its kind."""
        log, _ = process.communicate(timeout=self.seconds)
        message = (self.directory / "message").read_text()
        result = Result(process.returncode, message, log)
        for secret in (STORE_SECRET, self.jwt, self.group.root_token, "hvs.", '"s.', "X-Vault"):
            self.assertNotIn(secret, result.said)
        if process.returncode >= 0:  # else it was killed
            self.assertEqual(result.code, self.exit_codes.get(result.error, 0), result.said)
        return result

    def object(self, ending=""):
        return self.store.directory / "objects" / BUCKET / (self.key + ending)


def main(arguments):
    """Of unittest; in a namespace of its own, or skipped with the reason."""
    lacking = [v for v in VERSIONS if not bao_group.program(v).exists()]
    why = f"OpenBao {', '.join(lacking)} is not here" if lacking else None
    why = why or (None if os.environ.get(alone.MARK) else versitygw.build())
    if why or not alone.enter(NAMES):
        print("skipped:", why or "no network namespace can be made here")
        sys.exit(77)
    unittest.main(argv=[sys.argv[0], *arguments], verbosity=1)
