"""How the operator gets into a cluster that initialised itself: what its first server was told."""

import base64
import json
import re

from dev.stage.clients import api

PASSWORD = "peer"  # of user `op` in test/takeover
# What releases from 0.6 on add to the policy in test/takeover. HCL in HCL: quotes have backslashes.
LATER_RIGHTS = (
    ("sys/storage/raft/configuration", "read"),
    ("sys/storage/raft/remove-peer", "update"),
    ("sys/storage/raft/autopilot/state", "read"),
)


def _der(tag, content):
    size = len(content)
    length = size.to_bytes((size.bit_length() + 7) // 8 or 1, "big")
    return bytes([tag]) + (b"" if size < 128 else bytes([0x80 | len(length)])) + length + content


def _number(text):
    value = int.from_bytes(base64.urlsafe_b64decode(text + "=" * (-len(text) % 4)), "big")
    return _der(2, value.to_bytes(value.bit_length() // 8 + 1, "big"))


def _pem(key):
    """An RSA key of a JWKS as `openssl` writes it."""
    algorithm = _der(0x30, bytes.fromhex("06092a864886f70d0101010500"))
    public = _der(0x30, _number(key["n"]) + _number(key["e"]))
    body = base64.encodebytes(_der(0x30, algorithm + _der(3, b"\0" + public))).decode()
    return f"-----BEGIN PUBLIC KEY-----\n{body}-----END PUBLIC KEY-----\n"


def _document(path):
    _status, answer = api.connect().send("GET", path)
    return json.loads(answer)


def adapt(configuration, uid, target):
    """The same requests for this API server; `target`: as releases from 0.6 on write them."""
    keys = _document("/openid/v1/jwks")["keys"]
    issuer = _document("/.well-known/openid-configuration")["issuer"]
    pems = json.dumps([_pem(key) for key in keys if key["kty"] == "RSA"])
    text = re.sub(r"(jwt_validation_pubkeys = ).*", lambda found: found[1] + pems, configuration)
    text = re.sub(r"(bound_issuer +=).*", lambda found: f'{found[1]} "{issuer}"', text)
    if target:
        head, role, rest = text.partition('request "create-operator-role"')
        own = rest.replace("openbao-internal", f"urn:openbao:controller:{uid}", 1)
        last = r'autopilot/configuration\" { capabilities = [\"read\", \"update\"] }'
        more = "".join(rf'\npath \"{path}\" {{ capabilities = [\"{right}\"] }}' for path, right in LATER_RIGHTS)
        text = head.replace(last, last + more) + role + own
    return text


def sign_in(cluster):
    """As the administrator that spec.selfInit.requests made."""
    leader = cluster.leader_endpoint()
    body = {"password": PASSWORD}
    status, answer = leader.call("POST", "auth/userpass/login/op", body) if leader else (0, None)
    if status != 200:
        return False
    cluster.sign_in(answer["auth"]["client_token"])
    return True
