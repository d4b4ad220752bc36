"""What an application keeps in a Vault or an OpenBao, and the proofs that all of it still works.

    kept = vault_data.fill(endpoint, token)
    ...
    assert kept.prove(another_endpoint) == []

An endpoint is anything with the `call` of clients/openbao.py. The proofs write, and can be repeated.
"""

import base64
import secrets
import subprocess
import tempfile
from pathlib import Path

from dev.stage.clients.openbao import Endpoint
from dev.stage.services.vault_chart import Json
from dev.stage.waiting import until

ISSUER = "https://vault.example.com:8200"
ENGINES = {
    "settings": {"type": "kv"},
    "secret": {"type": "kv", "options": {"version": "2"}},
    "pki": {"type": "pki", "config": {"max_lease_ttl": "87600h"}},
    "pki-services": {"type": "pki", "config": {"max_lease_ttl": "43800h"}},
    "transit": {"type": "transit"},
    "ssh": {"type": "ssh"},
}
SHOP_POLICY = """path "secret/data/shop/*" { capabilities = ["read"] }
path "transit/+/orders" { capabilities = ["update"] }
path "pki-services/issue/shop" { capabilities = ["update"] }
path "identity/oidc/token/shop" { capabilities = ["read"] }
"""
TEAM_POLICY = 'path "settings/*" { capabilities = ["read", "list"] }\n'


class Refused(AssertionError):
    pass


def _must(endpoint: Endpoint, token: str | None, method: str, path: str, body: Json | None = None) -> Json:
    status, answer = endpoint.call(method, path, body, token, 60)
    if status // 100 != 2:
        raise Refused(f"{method} {path}: {status} {(answer or {}).get('errors')}")
    return answer or {}


def _verifies(root: str, between: str, leaf: str) -> bool:
    with tempfile.TemporaryDirectory() as made:
        for name, text in (("root", root), ("between", between), ("leaf", leaf)):
            (Path(made) / name).write_text(text)
        command = ["openssl", "verify", "-no-CApath", "-CAfile", "root", "-untrusted", "between", "leaf"]
        return subprocess.run(command, cwd=made, capture_output=True, check=False).returncode == 0


class Kept:
    """What the application and its administrator remember. `token` is the application's service token."""

    def __init__(self, endpoint: Endpoint, admin: str) -> None:
        self._endpoint, self._admin = endpoint, admin
        self.passwords = [secrets.token_hex(12) for _ in range(3)]  # the versions of secret/shop/database
        self.setting, self.user_password, self.plaintext = (secrets.token_hex(12) for _ in range(3))
        for path, wish in ENGINES.items():
            self._put(f"sys/mounts/{path}", wish)
        self._put("sys/policies/acl/shop", {"policy": SHOP_POLICY})
        self._put("sys/policies/acl/team", {"policy": TEAM_POLICY})
        self._fill_pki()
        self._fill_keys()
        self._fill_logins()
        self._fill_identity()
        self._fill_values()  # last: a new KV 2 mount is busy at first

    def _put(self, path: str, body: Json | None = None, token: str | None = None) -> Json:
        return _must(self._endpoint, token or self._admin, "POST", path, body or {})

    def _data(self, path: str, token: str | None = None) -> Json:
        return _must(self._endpoint, token or self._admin, "GET", path)["data"]

    def _log_in(self, path: str, body: Json | None) -> Json:
        return _must(self._endpoint, None, "POST", f"auth/{path}", body)["auth"]

    # --- filling ----------------------------------------------------------------------------

    def _fill_values(self) -> None:
        self._put("settings/shop/mail", {"value": self.setting})
        until("KV 2 to serve", lambda: self._endpoint.call("GET", "secret/config", None, self._admin)[0] == 200, 60)
        for password in self.passwords:
            self._put("secret/data/shop/database", {"data": {"password": password}})
        self._put("secret/destroy/shop/database", {"versions": [1]})
        self._put("secret/data/shop/payments/provider", {"data": {"key": self.setting}})

    def _fill_pki(self) -> None:
        kind = {"key_type": "ec", "key_bits": 256}
        made = self._put("pki/root/generate/internal", {"common_name": "Example Root", "ttl": "87600h", **kind})
        self.root_certificate = made["data"]["certificate"]
        asked = self._put("pki-services/intermediate/generate/internal", {"common_name": "Example Services", **kind})
        signed = self._put("pki/root/sign-intermediate", {"csr": asked["data"]["csr"], "ttl": "43000h"})
        self.intermediate = signed["data"]["certificate"]
        self._put("pki-services/intermediate/set-signed", {"certificate": self.intermediate})
        self._put(
            "pki-services/roles/shop",
            {"allowed_domains": "example.com", "allow_subdomains": True, "ttl": "24h", **kind},
        )
        self.revoked = self._put("pki-services/issue/shop", {"common_name": "old.example.com"})["data"]["serial_number"]
        self._put("pki-services/revoke", {"serial_number": self.revoked})

    def _fill_keys(self) -> None:
        self._put("transit/keys/orders")
        encoded = base64.b64encode(self.plaintext.encode()).decode()
        self.ciphertext = self._put("transit/encrypt/orders", {"plaintext": encoded})["data"]["ciphertext"]
        self._put("transit/keys/orders/rotate")
        self.ssh_ca = self._put("ssh/config/ca", {"key_type": "ssh-ed25519"})["data"]["public_key"]
        self._put("ssh/roles/people", {"key_type": "ca", "allow_user_certificates": True, "allowed_users": "*"})

    def _fill_logins(self) -> None:
        for kind in ("approle", "userpass"):
            self._put(f"sys/auth/{kind}", {"type": kind})
        self._put("auth/approle/role/shop", {"token_policies": ["shop"], "token_ttl": "24h"})
        self.role_id = self._data("auth/approle/role/shop/role-id")["role_id"]
        self.secret_id = self._put("auth/approle/role/shop/secret-id")["data"]["secret_id"]
        self._put("auth/userpass/users/alice", {"password": self.user_password})
        login = self._log_in("approle/login", {"role_id": self.role_id, "secret_id": self.secret_id})
        self.token, self.entity = login["client_token"], login["entity_id"]
        make = lambda **wish: self._put("auth/token/create-orphan", {"policies": ["shop"], **wish})["auth"][
            "client_token"
        ]
        self.periodic_token, self.batch_token, self.revoked_token = (
            make(period="24h"),
            make(type="batch", ttl="24h"),
            make(),
        )
        self._put("auth/token/revoke", {"token": self.revoked_token})

    def _fill_identity(self) -> None:
        self.alice = self._put("identity/entity", {"name": "alice"})["data"]["id"]
        accessor = self._data("sys/auth")["userpass/"]["accessor"]
        self._put("identity/entity-alias", {"name": "alice", "canonical_id": self.alice, "mount_accessor": accessor})
        inner = self._put("identity/group", {"name": "developers", "member_entity_ids": [self.alice]})["data"]["id"]
        self._put("identity/group", {"name": "team", "policies": ["team"], "member_group_ids": [inner]})
        self._put("identity/oidc/config", {"issuer": ISSUER})
        self._put("identity/oidc/key/shop", {"algorithm": "ES256", "allowed_client_ids": ["*"]})
        self._put("identity/oidc/role/shop", {"key": "shop", "ttl": "12h"})
        self.id_token = self._data("identity/oidc/token/shop", self.token)["token"]

    def secrets(self) -> list[str]:
        """Every value that must never show in an inventory, a log or a report."""
        tokens = [self._admin, self.token, self.periodic_token, self.batch_token, self.id_token]
        return [
            *self.passwords,
            self.setting,
            self.user_password,
            self.plaintext,
            self.secret_id,
            self.role_id,
            *tokens,
        ]

    # --- proofs -----------------------------------------------------------------------------

    def prove(self, endpoint: Endpoint) -> list[str]:
        """The proofs that fail there, each with its reason."""
        self._endpoint, failed = endpoint, []
        for name in sorted(name for name in dir(self) if name.startswith("_that_")):
            words = name.removeprefix("_that_").replace("_", " ")
            try:
                if not getattr(self, name)():
                    failed.append(f"{words}: it is not so")
            except (Refused, KeyError, TypeError) as error:
                failed.append(f"{words}: {error!r}")
        return failed

    def _reads(self, token: str | None) -> bool:
        return self._data("secret/data/shop/database", token)["data"]["password"] == self.passwords[-1]

    def _status(self, path: str, token: str | None) -> int:
        return self._endpoint.call("GET", path, None, token, 60)[0]

    def _that_the_old_token_reads(self) -> bool:
        return self._reads(self.token)

    def _that_the_old_token_is_kept_to_its_policy(self) -> bool:
        return self._status("settings/shop/mail", self.token) == 403

    def _that_the_periodic_token_renews(self) -> bool:
        return self._put("auth/token/renew-self", token=self.periodic_token)["auth"]["lease_duration"] == 24 * 3600

    def _that_the_batch_token_reads(self) -> bool:
        return self._reads(self.batch_token)

    def _that_a_revoked_token_stays_revoked(self) -> bool:
        return self._status("auth/token/lookup-self", self.revoked_token) == 403

    def _that_an_old_version_reads(self) -> bool:
        return self._data("secret/data/shop/database?version=2")["data"]["password"] == self.passwords[1]

    def _that_a_destroyed_version_stays_destroyed(self) -> bool:
        return self._data("secret/metadata/shop/database")["versions"]["1"]["destroyed"]

    def _that_the_old_ciphertext_decrypts(self) -> bool:
        opened = self._put("transit/decrypt/orders", {"ciphertext": self.ciphertext}, self.token)
        return base64.b64decode(opened["data"]["plaintext"]).decode() == self.plaintext

    def _that_the_rotated_key_encrypts(self) -> bool:
        return self._put("transit/encrypt/orders", {"plaintext": "AA=="}, self.token)["data"]["ciphertext"].startswith(
            "vault:v2:"
        )

    def _that_a_new_certificate_chains_to_the_same_root(self) -> bool:
        issued = self._put("pki-services/issue/shop", {"common_name": "shop.example.com"}, self.token)
        return _verifies(self.root_certificate, self.intermediate, issued["data"]["certificate"])

    def _that_a_revoked_certificate_stays_revoked(self) -> bool:
        return self._data(f"pki-services/cert/{self.revoked}")["revocation_time"] > 0

    def _that_the_same_ssh_authority_signs(self) -> bool:
        signed = self._put("ssh/sign/people", {"public_key": self.ssh_ca, "valid_principals": "alice"})["data"][
            "signed_key"
        ]
        # The certificate has the key twice: as what is signed, and as who signs.
        key = base64.b64decode(self.ssh_ca.split()[1])[-32:]
        return base64.b64decode(signed.split()[1]).count(key) == 2

    def _that_the_old_secret_id_logs_in_as_the_same_entity(self) -> bool:
        login = self._log_in("approle/login", {"role_id": self.role_id, "secret_id": self.secret_id})
        return login["entity_id"] == self.entity and self._reads(login["client_token"])

    def _that_the_old_password_logs_in_with_the_rights_of_nested_groups(self) -> bool:
        login = self._log_in("userpass/login/alice", {"password": self.user_password})
        return (
            login["entity_id"] == self.alice
            and self._data("settings/shop/mail", login["client_token"])["value"] == self.setting
        )

    def _that_the_oidc_issuer_is_the_same(self) -> bool:
        return self._data("identity/oidc/config")["issuer"] == ISSUER

    def _that_the_old_id_token_is_valid(self) -> bool:
        return self._put("identity/oidc/introspect", {"token": self.id_token})["active"]


def fill(endpoint: Endpoint, token: str | None) -> Kept:
    """REQUIRES: `endpoint` is the active server, and has none of these mounts."""
    return Kept(endpoint, token)
