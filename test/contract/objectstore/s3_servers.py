"""Stores that speak S3."""

import json
import os
import subprocess
import time

from dev.stage.services import versitygw
from test.contract.objectstore.proxy import Proxy
from test.contract.objectstore.server import ADDRESS, BUCKET, ROOT, Server, build, packages_environment, python


class VersityGw(Server):
    left_out = ("RefusesAnotherCertificate", "KeysOfAWebIdentity")
    tls = False
    store = None

    def start(self):
        build("versitygw")
        self.store = versitygw.start(
            ADDRESS, self.directory, "an-id", "a-secret/+", buckets=[BUCKET], tls=self.tls
        )

    def stop(self):
        if self.store:
            self.store.stop()

    def settings(self):
        return {
            "STORE_PROVIDER": "s3",
            "STORE_ENDPOINT": self.store.endpoint,
            "STORE_ID": "an-id",
            "STORE_SECRET": "a-secret/+",
            "STORE_CA": str(self.store.ca_file or ""),
            "STORE_FILES": str(self.directory / "objects" / BUCKET),
        }

    def leftovers(self):
        return self.store.leftovers(BUCKET)


class VersityGwTls(VersityGw):
    left_out = ("ListsMoreThanAPage", "KeysOfAWebIdentity")
    tls = True


class VersityGwProxy(VersityGwTls):
    """The same, reached through a proxy alone."""

    left_out = (*VersityGwTls.left_out, "SaysThatNobodyIsThere")
    proxy = None

    def start(self):
        super().start()
        self.proxy = Proxy(ADDRESS, ADDRESS)

    def settings(self):
        return {**super().settings(), "STORE_PROXY": self.proxy.url()}

    def leftovers(self):
        if not self.proxy.tunnels:
            return ["nothing went through the proxy"]
        return super().leftovers()


class S3Server(Server):
    """Speaks S3 over plain HTTP, and is asked for its bucket by boto3."""

    ID, SECRET = "an-id", "a-secret"

    def client(self, method, arguments):
        """One call of boto3, in a process of its own with those packages."""
        program = (
            "import boto3, json, sys; c = boto3.client('s3', endpoint_url=sys.argv[1],"
            " aws_access_key_id=sys.argv[4], aws_secret_access_key=sys.argv[5],"
            " region_name='us-east-1');"
            " print(json.dumps(getattr(c, sys.argv[2])(**json.loads(sys.argv[3])), default=str))"
        )
        call = [self.endpoint(), method, json.dumps(arguments), self.ID, self.SECRET]
        done = subprocess.run(
            ["/usr/bin/python3", "-c", program, *call],
            env=packages_environment(),
            capture_output=True,
            text=True,
            check=True,
        )
        return json.loads(done.stdout)

    def endpoint(self):
        return f"http://{ADDRESS}:{self.port}"

    def settings(self):
        return {
            "STORE_PROVIDER": "s3",
            "STORE_ENDPOINT": self.endpoint(),
            "STORE_ID": self.ID,
            "STORE_SECRET": self.SECRET,
        }

    def leftovers(self):
        told = self.client("list_multipart_uploads", {"Bucket": BUCKET})
        return [upload["Key"] for upload in told.get("Uploads", [])]


class Minio(S3Server):
    """Looks for updates of itself unless it is told not to: it gets no way out either."""

    needs = ("minio", "python")
    alone = True
    SECRET = "a-secret/+"
    left_out = (
        "RefusesAnotherCertificate",
        "KeysOfAWebIdentity",
        "WhatIsNoLongerWhatWasStoredIsNoticed",
    )

    def start(self):
        self.port = versitygw.free_port(ADDRESS)
        console = versitygw.free_port(ADDRESS)
        command = [versitygw.CACHE / "minio/bin/minio", "server", self.directory / "objects"]
        command += ["--address", f"{ADDRESS}:{self.port}"]
        command += ["--console-address", f"{ADDRESS}:{console}"]
        secrets = {"MINIO_ROOT_USER": self.ID, "MINIO_ROOT_PASSWORD": self.SECRET}
        quiet = {"MINIO_UPDATE": "off", "MINIO_BROWSER": "off", "MINIO_CALLHOME_ENABLE": "off"}
        self.run(command, {**os.environ, **secrets, **quiet, "HOME": str(self.directory)})
        self.create_bucket()

    def create_bucket(self):
        self.client("create_bucket", {"Bucket": BUCKET})


class MinioLocked(Minio):
    """The same with versions, a lock on every object, and the lifecycle rule of our documentation.
    What is deleted is gone for us, and still there for whoever asks for versions."""

    DOCUMENTED = ROOT / "docs/operations/object-stores.md"

    def create_bucket(self):
        self.client("create_bucket", {"Bucket": BUCKET, "ObjectLockEnabledForBucket": True})
        retention = {"DefaultRetention": {"Mode": "GOVERNANCE", "Days": 1}}
        lock = {"ObjectLockEnabled": "Enabled", "Rule": retention}
        self.client(
            "put_object_lock_configuration", {"Bucket": BUCKET, "ObjectLockConfiguration": lock}
        )
        _, _, after = self.DOCUMENTED.read_text().partition("### Versions and locks")
        rules = json.loads(after.split("```json")[1].split("```")[0])
        self.client(
            "put_bucket_lifecycle_configuration",
            {"Bucket": BUCKET, "LifecycleConfiguration": rules},
        )

    def leftovers(self):
        page, hidden = {"Bucket": BUCKET}, []
        while page and not hidden:
            told = self.client("list_object_versions", page)
            hidden = told.get("DeleteMarkers", [])
            more = {"KeyMarker": "NextKeyMarker", "VersionIdMarker": "NextVersionIdMarker"}
            page = told.get("IsTruncated") and page | {name: told[of] for name, of in more.items()}
        return super().leftovers() + ([] if hidden else ["no version of what was deleted"])


class SeaweedFs(S3Server):
    """Its parts find each other at ports that follow from each other, hence a network of its own. A
    missing bucket is made for whoever may do everything, and refused to others as a missing right."""

    needs = ("seaweedfs", "python")
    alone = True
    port = 8333
    left_out = (
        "SaysThatTheBucketIsMissing",
        "RefusesAnotherCertificate",
        "KeysOfAWebIdentity",
        "WhatIsNoLongerWhatWasStoredIsNoticed",
    )

    def start(self):
        keys = [{"accessKey": self.ID, "secretKey": self.SECRET}]
        rights = [f"Admin:{BUCKET}", "Read", "Write", "List"]
        who = {"name": "us", "credentials": keys, "actions": rights}
        config = self.directory / "s3.json"
        config.write_text(json.dumps({"identities": [who]}))
        command = [versitygw.CACHE / "seaweedfs/bin/weed", "server", "-s3", f"-s3.config={config}"]
        command += [f"-dir={self.directory}", f"-ip={ADDRESS}", f"-ip.bind={ADDRESS}"]
        self.run(command)
        for tries in range(60):  # its volumes join after its gateway listens
            try:
                self.client("create_bucket", {"Bucket": BUCKET})
                self.client("put_object", {"Bucket": BUCKET, "Key": "first"})
                return
            except subprocess.CalledProcessError:
                if tries == 59:
                    raise
                time.sleep(0.5)


class Moto(S3Server):
    """Checks no signatures, speaks plain HTTP, and is slow."""

    left_out = (
        "SaysThatTheSecretIsWrong",
        "RefusesAnotherCertificate",
        "ListsMoreThanAPage",
        "WhatIsNoLongerWhatWasStoredIsNoticed",
    )

    def start(self):
        build("python")
        self.port = versitygw.free_port(ADDRESS)
        command = python("moto.server", "-H", ADDRESS, "-p", str(self.port))
        self.run(command, packages_environment())
        self.client("create_bucket", {"Bucket": BUCKET})
        (self.directory / "token").write_text("a.projected.token")

    def settings(self):
        return {**super().settings(), "STORE_TOKEN_FILE": str(self.directory / "token")}
