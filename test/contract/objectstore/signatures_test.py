"""Signs many made-up requests here and with the providers' own Python code, and compares.

usage: run.py signatures SIGNER_PROGRAM, which fetches that code
"""

import base64
import datetime
import json
import random
import string
import subprocess
import sys
from unittest import mock

import azure.core.pipeline
import azure.core.pipeline.transport
import botocore.auth
import botocore.awsrequest
import botocore.credentials
from azure.storage.blob._shared.authentication import SharedKeyCredentialPolicy
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from google.auth import jwt
from google.auth.crypt import RSASigner

ROUNDS = 400
ODD = string.ascii_letters + string.digits + " -_.~!$&'()*,;=:@+%\"<>#?^`{|}öß雪"


class Signer:
    """The program under test."""

    def __init__(self, program):
        self.process = subprocess.Popen(
            [program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )

    def sign(self, **asked):
        self.process.stdin.write(json.dumps(asked) + "\n")
        self.process.stdin.flush()
        return self.process.stdout.readline().rstrip("\n")


def word(chance, alphabet=ODD, most=12):
    return "".join(chance.choice(alphabet) for _ in range(chance.randint(1, most)))


def check(name, ours, theirs, asked):
    if ours != theirs:
        raise SystemExit(f"{name}: signed differently\n ours   {ours}\n theirs {theirs}\n {asked}")


def s3(signer, chance):
    moment = datetime.datetime(2026, 1, 1) + datetime.timedelta(seconds=chance.randrange(10**8))
    path = "/" + "/".join(word(chance) for _ in range(chance.randint(1, 4)))
    query = [["list-type", "2"], ["prefix", word(chance)], ["zz" + word(chance, "abc"), ""]]
    value = word(chance, string.printable[:95]).strip() or "x"
    headers = [["x-amz-meta-" + word(chance, "abc"), value]]
    if chance.random() < 0.5:
        headers.append(["if-none-match", "*"])
    token = word(chance, string.ascii_letters) if chance.random() < 0.5 else None
    payload = f"{chance.getrandbits(256):064x}"
    key_id = word(chance, string.ascii_uppercase)
    secret = word(chance, string.ascii_letters + "/+", 40)

    escaped = botocore.auth.quote(path.encode(), safe="/~")
    url = f"https://bucket.s3.eu-west-1.amazonaws.com{escaped}?" + "&".join(
        "=".join(botocore.auth.quote(part, safe="-_.~") for part in pair) for pair in query
    )
    request = botocore.awsrequest.AWSRequest(method="PUT", url=url, headers=dict(headers))
    request.headers["X-Amz-Content-SHA256"] = payload
    credentials = botocore.credentials.Credentials(key_id, secret, token)
    theirs = botocore.auth.S3SigV4Auth(credentials, "s3", "eu-west-1")
    with mock.patch.object(theirs, "payload", return_value=payload):
        with mock.patch("botocore.auth.get_current_datetime", return_value=moment):
            theirs.add_auth(request)
    sent = [*headers, ["host", "bucket.s3.eu-west-1.amazonaws.com"]]
    sent += [["x-amz-content-sha256", payload], ["x-amz-date", moment.strftime("%Y%m%dT%H%M%SZ")]]
    sent += [["x-amz-security-token", token]] if token else []
    asked = {
        "kind": "s3",
        "method": "PUT",
        "path": path,
        "query": query,
        "headers": sent,
        "payload_hash": payload,
        "id": key_id,
        "secret": secret,
        "region": "eu-west-1",
        "service": "s3",
        "time": int(moment.replace(tzinfo=datetime.timezone.utc).timestamp()),
    }
    check("S3", signer.sign(**asked), request.headers["Authorization"], asked)


def azure_blob(signer, chance):
    key = base64.b64encode(chance.randbytes(64)).decode()
    path = "/container/" + "/".join(botocore.auth.quote(word(chance), safe="~") for _ in range(2))
    query = [["comp", "block"], ["blockid", base64.b64encode(chance.randbytes(9)).decode()]]
    headers = [["x-ms-version", "2021-12-02"], ["x-ms-date", "Sun, 06 Nov 1994 08:49:37 GMT"]]
    headers += [["x-ms-meta-" + word(chance, "abc"), word(chance, string.ascii_letters)]]
    headers += [["Content-MD5", base64.b64encode(chance.randbytes(16)).decode()]]
    if chance.random() < 0.5:
        headers.append(["If-None-Match", "*"])
    if chance.random() < 0.5:
        headers.append(["x-ms-range", "bytes=7-"])
    length = chance.choice([0, 1, 5 << 20])
    url = f"https://account.blob.core.windows.net{path}?" + "&".join(
        f"{n}={botocore.auth.quote(v, safe='')}" for n, v in query
    )
    request = azure.core.pipeline.transport.HttpRequest("PUT", url, headers=dict(headers))
    request.headers["Content-Length"] = str(length)
    theirs = azure.core.pipeline.PipelineRequest(request, azure.core.pipeline.PipelineContext(None))
    SharedKeyCredentialPolicy("account", key).on_request(theirs)
    asked = {
        "kind": "azure",
        "method": "PUT",
        "path": path,
        "query": query,
        "headers": headers,
        "length": length,
        "account": "account",
        "key": key,
    }
    check("Azure", signer.sign(**asked), request.headers["Authorization"], asked)


def google(signer, chance):
    key = rsa.generate_private_key(65537, 2048)
    form = serialization.PrivateFormat
    pem = key.private_bytes(
        serialization.Encoding.PEM,
        chance.choice([form.PKCS8, form.TraditionalOpenSSL]),
        serialization.NoEncryption(),
    ).decode()
    moment = 1_790_000_000 + chance.randrange(10**6)
    asked = {
        "kind": "google",
        "account": "a@b.iam.gserviceaccount.com",
        "key_id": word(chance, string.hexdigits),
        "key": pem,
        "audience": "https://oauth2.googleapis.com/token",
        "time": moment,
    }
    ours = signer.sign(**asked)
    public = key.public_key().public_bytes(
        serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    )
    with mock.patch("google.auth.jwt._verify_iat_and_exp"):
        claims = jwt.decode(ours, certs=public, audience=asked["audience"])
    signed, _, signature = ours.rpartition(".")
    theirs = RSASigner.from_string(pem).sign(signed.encode())  # RS256 leaves nothing to chance
    check("Google", signature, base64.urlsafe_b64encode(theirs).decode().rstrip("="), signed)
    header = {"alg": "RS256", "typ": "JWT", "kid": asked["key_id"]}
    check("Google", jwt.decode_header(ours), header, signed)
    if claims["iat"] != moment or claims["exp"] != moment + 3600:
        raise SystemExit(f"Google: the claims are {claims}")


def main(program):
    chance = random.Random(2026)
    signer = Signer(program)
    for _ in range(ROUNDS):
        s3(signer, chance)
        azure_blob(signer, chance)
    for _ in range(8):
        google(signer, chance)
    print(f"{ROUNDS} requests to S3 and to Azure and 8 assertions for Google: signed alike")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        raise SystemExit(__doc__)
    main(sys.argv[1])
