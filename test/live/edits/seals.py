"""From the static seal to the Transit engine of another OpenBao, other settings of it, and back."""

from dev.stage.clients import api
from dev.stage.services.key_store import KEY, NAME, SECRET, KeyStore
from test.live.edits.table import Edit, Group, line

CA_FILE = "/etc/bao/seal-creds/ca.crt"


def prepare(story):
    keys = KeyStore(story.vault.namespace)
    story.enterContext(keys)
    keys.keep(keys.token)
    data = api.get("Secret", story.vault.namespace, SECRET)["data"]
    metadata = {"name": SECRET, "namespace": story.elsewhere}
    api.create({"kind": "Secret", "metadata": metadata, "data": data})
    return {"address": keys.unseal()["transit"]["address"]}


def transit(**more):
    settings = {"address": "<address>", "keyName": KEY, "mountPath": "transit/", **more}
    unseal = {"type": "transit", "transit": settings, "credentialsSecretRef": {"name": SECRET}}
    return {"unseal": unseal}


def sealed_with(story, step):
    seals = {
        server.call("GET", "sys/seal-status")[1]["type"] for server in story.vault.servers().values()
    }
    story.assertEqual(seals, {"static" if step == "removed" else "transit"})


FIRST = transit(tlsCACert=CA_FILE, tlsServerName=f"openbao-cluster-{NAME}.local")
SECOND = transit(disableRenewal=True, tlsSkipVerify=True)
SHOWS = (line("tls_ca_cert", CA_FILE), r"tls_server_name"), (r"disable_renewal", r"tls_skip_verify")

GROUP = Group(
    "seals",
    (Edit(FIRST, SECOND, SHOWS, sealed_with),),
    base={"unseal": {"type": "static"}},
    copy=FIRST,
    prepare=prepare,
)
