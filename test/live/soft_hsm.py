"""An HSM for servers, which SoftHSM plays: a token with one AES key, and an image that reaches it."""

import hashlib
import os
import secrets
import subprocess
from pathlib import Path

from dev import ROOT
from dev.sandbox import DATA, images

CACHE = Path(os.environ.get("HSM_CACHE", os.path.expanduser("~/.cache/hsm")))
# To try OpenBao's own plugin, name it in HSM_PLUGIN.
PLUGIN = Path(os.environ.get("HSM_PLUGIN", CACHE / "openbao-plugin-kms-pkcs11"))
IMAGE = "registry.example.com/openbao-with-hsm"
PLUGIN_IMAGE = "registry.example.com/openbao-plugin-kms-pkcs11"  # with the plugin and nothing else
TOKENS = DATA / "hsm"
LIBRARY, TOKEN, KEY = "/usr/lib/softhsm/libsofthsm2.so", "openbao", "unseal"
SETTINGS = f"directories.tokendir = {TOKENS}\n"


def lacks():
    """Builds the plugin; why it cannot be had, or ""."""
    build = [ROOT / "dev" / "hsm" / "build"]
    done = subprocess.run(build, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 77):
        raise RuntimeError(done.stdout + done.stderr)
    return done.stdout.strip().removeprefix("skipped: ")


def make_token(pin):
    """Every server reaches the same token, as it would over a network."""
    TOKENS.mkdir()
    settings, key = TOKENS / "softhsm2.conf", TOKENS / "key"
    settings.write_text(SETTINGS)
    key.write_text(secrets.token_hex(16))  # SoftHSM reads it up to the first zero byte
    initialize = ["--init-token", "--free", "--label", TOKEN, "--so-pin", secrets.token_hex(4)]
    bring_key = ["--import", key, "--aes", "--token", TOKEN, "--label", KEY, "--id", "01"]
    for wish in (initialize, bring_key):
        command = ["softhsm2-util", *wish, "--pin", pin]
        where = {**os.environ, "SOFTHSM2_CONF": str(settings)}
        subprocess.run(command, env=where, check=True, capture_output=True)
    baked = ["--ro-bind", PLUGIN, f"/openbao/plugins/{PLUGIN.name}"]
    images.made_from_openbao[IMAGE] = [*baked, "--bind", TOKENS, TOKENS]
    images.made_from_scratch[PLUGIN_IMAGE] = ["--ro-bind", PLUGIN, f"/{PLUGIN.name}"]


def servers(version, **comes_from):
    """What spec says of servers that have the plugin; from their own image by default."""
    digest = hashlib.sha256(PLUGIN.read_bytes()).hexdigest()
    plugin = {"type": "kms", "name": "pkcs11", "sha256sum": digest}
    plugin |= comes_from or {"command": PLUGIN.name}
    return {"version": version, "image": f"{IMAGE}:{version}", "plugins": [plugin]}
