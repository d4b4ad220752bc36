"""Signs a release with cosign and a key of the publisher's. No registry, log or time stamp service is asked.

SHA256SUMS covers every other file. The image is not in a registry yet, so its signature is made here as two files, which
`cosign attach signature` puts beside it after the push. They have the form that cosign 2 and 3 and the operator verify.
"""

import json
import shutil
import subprocess
import tempfile
from pathlib import Path

from .image import as_bytes

SUMS_BUNDLE = "SHA256SUMS.sigstore.json"
IMAGE_PAYLOAD = "image-payload.json"
IMAGE_SIGNATURE = "image-payload.sig"


def bundle(content: bytes, key: str) -> bytes:
    """`key`: what cosign's --key takes. cosign reads the password from COSIGN_PASSWORD, or asks for it."""
    if not shutil.which("cosign"):
        raise SystemExit("dev/release: --key needs cosign 3 in PATH")
    with tempfile.TemporaryDirectory() as directory:
        signed, made = Path(directory) / "signed", Path(directory) / "bundle"
        signed.write_bytes(content)
        # With a signing configuration, even an empty one, cosign would ask Sigstore for its roots of trust.
        offline = ["--use-signing-config=false", "--tlog-upload=false"]
        command = ["cosign", "sign-blob", "--yes", "--key", key, *offline, "--bundle", made, signed]
        if subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode:
            raise SystemExit("dev/release: cosign could not sign with that key; its password is taken from COSIGN_PASSWORD")
        return made.read_bytes()


def signatures(sums: bytes, repository: str, digest: str, key: str) -> dict[str, bytes]:
    """File name -> content. They differ from run to run, so SHA256SUMS does not list them."""
    about = {
        "identity": {"docker-reference": repository},
        "image": {"docker-manifest-digest": digest},
        "type": "cosign container image signature",
    }
    payload = as_bytes({"critical": about, "optional": None})
    signature = json.loads(bundle(payload, key))["messageSignature"]["signature"]
    return {SUMS_BUNDLE: bundle(sums, key), IMAGE_PAYLOAD: payload, IMAGE_SIGNATURE: signature.encode()}
