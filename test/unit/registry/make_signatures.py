"""Makes signatures.json: what the real cosign leaves in a registry, in both of its forms.

    micromamba create -p /tmp/cosign -c conda-forge cosign
    PATH=$PATH:/tmp/cosign/bin dev/python test/unit/registry/make_signatures.py

Tests read the file, so nobody else needs cosign. The private keys are thrown away.
"""

import base64
import json
import os
import subprocess
import tempfile
from pathlib import Path

from dev.stage.services.image_registry import Registry

HERE = Path(__file__).resolve().parent
KEYS = {
    "ecdsa": ["-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"],
    "ed25519": ["-algorithm", "ED25519"],
    "rsa": ["-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:3072"],
}
FORMS = {"payload": ["--new-bundle-format=false"], "bundle": []}
NAME = "openbao/openbao"


def run(*command):
    env = os.environ | {"COSIGN_PASSWORD": ""}
    subprocess.run(command, env=env, check=True, capture_output=True, timeout=60)


def signature(registry, kind):
    """The layer with the signature, and what it names."""
    for where, content in registry.manifests.values():
        for layer in json.loads(content).get("layers", []) if "manifest" in where else []:
            if kind in layer["mediaType"]:
                notes = layer.get("annotations", {})
                content = registry.blobs[layer["digest"]].decode()
                return {"content": content, "signature": notes.get(SIGNATURE, "")}
    raise SystemExit(f"cosign left no {kind}")


SIGNATURE = "dev.cosignproject.cosign/signature"


def signed(algorithm):
    run("openssl", "genpkey", *KEYS[algorithm], "-out", "key.pem")
    run("openssl", "pkey", "-in", "key.pem", "-pubout", "-out", "key.pub")
    run("cosign", "import-key-pair", "--yes", "--key", "key.pem", "--output-key-prefix", algorithm)
    found = {"publicKey": Path("key.pub").read_text(encoding="ascii")}
    for form, options in FORMS.items():
        registry = Registry("127.0.0.1")
        found["digest"] = registry.push(NAME, "2.7.2", "signed")
        image = f"{registry.host}/{NAME}@{found['digest']}"
        offline = ["--use-signing-config=false", "--tlog-upload=false"]
        key = ["--key", f"{algorithm}.key"]
        run("cosign", "sign", "--yes", *key, *offline, *options, image)
        found[form] = signature(registry, "simplesigning" if form == "payload" else "bundle")
        registry.close()
    return found


def attested():
    """A statement about an image, with the key that signs images: no signature of the image."""
    Path("sbom.json").write_text("{}", encoding="ascii")
    registry = Registry("127.0.0.1")
    image = f"{registry.host}/{NAME}@{registry.push(NAME, '2.7.2', 'signed')}"
    offline = ["--use-signing-config=false", "--tlog-upload=false", "--key", "ecdsa.key"]
    run("cosign", "attest", "--yes", *offline, "--predicate", "sbom.json", image)
    found = signature(registry, "bundle")
    registry.close()
    return found


def main():
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        found = {algorithm: signed(algorithm) for algorithm in KEYS}
        found["ecdsa"]["attestation"] = attested()
    payload = json.loads(found["ecdsa"]["bundle"]["content"])["dsseEnvelope"]["payload"]
    assert found["ecdsa"]["digest"][7:] in base64.b64decode(payload).decode()
    text = json.dumps(found, indent=1) + "\n"
    (HERE / "signatures.json").write_text(text, encoding="ascii")


if __name__ == "__main__":
    main()
