"""A cluster that initialises itself and lets a ServiceAccount in as administrator."""

from dev.stage.clients import api

AUDIENCE = "openbao-internal"
ACCOUNT = "admin"
POLICY = 'path "*" { capabilities = ["create", "read", "update", "delete", "list", "sudo"] }'


def spec(namespace):
    """spec.selfInit: the operator's own login, and a role for ServiceAccount `admin`."""
    return {"enabled": True, "oidc": {"enabled": True}, "requests": _requests(namespace)}


def _requests(namespace):
    return [
        {
            "name": "admin-policy",
            "operation": "update",
            "path": "sys/policies/acl/admin",
            "policy": {"policy": POLICY},
        },
        {
            "name": "admin-role",
            "operation": "update",
            "path": "auth/jwt-operator/role/admin",
            "data": {
                "role_type": "jwt",
                "user_claim": "sub",
                "bound_audiences": [AUDIENCE],
                "bound_subject": f"system:serviceaccount:{namespace}:{ACCOUNT}",
                "token_policies": ["admin"],
            },
        },
    ]


def make_account(namespace):
    api.apply({"kind": "ServiceAccount", "metadata": {"name": ACCOUNT, "namespace": namespace}})


def login(namespace, endpoint):
    """A token of the administrator, or None while nobody answers."""
    wanted = {
        "kind": "TokenRequest",
        "apiVersion": "authentication.k8s.io/v1",
        "spec": {"audiences": [AUDIENCE]},
    }
    where = api.path("ServiceAccount", namespace, ACCOUNT, "token")
    jwt = api.must("POST", where, wanted)["status"]["token"]
    body = {"role": "admin", "jwt": jwt}
    status, answer = endpoint.call("POST", "auth/jwt-operator/login", body)
    return answer["auth"]["client_token"] if status == 200 else None
