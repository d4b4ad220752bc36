"""Write and read a secret through the Services, from a pod, by name, as any client would."""

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import VERSION
from dev.stage.waiting import until

ROUNDS = 40

# Through -active every read sees the write before it; through -public a standby may answer from its
# own, older data, so a read there is repeated until it does.
SCRIPT = f"""
set -e
export BAO_CACERT=/ca/ca.crt
at() {{ BAO_ADDR=https://$1.$NAMESPACE.svc:8200; export BAO_ADDR; shift; bao "$@"; }}
i=0
until at vault-active status > /dev/null 2>&1; do  # a new pod is let in a moment after it starts
  i=$((i + 1))
  [ $i -lt 100 ] || {{ echo "no way to -active"; exit 1; }}
  /bin/busybox sleep 0.1
done
i=0
while [ $i -lt {ROUNDS} ]; do
  i=$((i + 1))
  at vault-active write kv/a value=$i > /dev/null
  [ "$(at vault-active read -field=value kv/a)" = $i ] || {{ echo "stale read at -active"; exit 1; }}
done
at vault-public write kv/b value=public > /dev/null
tries=0
until [ "$(at vault-public read -field=value kv/b 2> /dev/null)" = public ]; do
  tries=$((tries + 1))
  [ $tries -lt 100 ] || {{ echo "the write through -public is not readable"; exit 1; }}
done
for server in vault-0.vault vault-1.vault vault-2.vault; do
  at $server status > /dev/null || {{ echo "no answer from $server"; exit 1; }}
done
echo all good
"""


CLIENTS = {"podSelector": {"matchLabels": {"app": "client"}}}


def let_out(namespace):
    """What clients may connect to is for their owner to allow."""
    spec = {**CLIENTS, "policyTypes": ["Egress"], "egress": [{}]}
    metadata = {"name": "clients", "namespace": namespace}
    api.apply({"kind": "NetworkPolicy", "metadata": metadata, "spec": spec})


def client(namespace):
    hardened = {
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "readOnlyRootFilesystem": True,
    }
    token = {"secretKeyRef": {"name": "vault-root-token", "key": "token"}}
    container = {
        "name": "client",
        "image": f"docker.io/openbao/openbao:{VERSION}",
        "imagePullPolicy": "IfNotPresent",
        "command": ["/bin/busybox", "sh", "-c", SCRIPT],
        "env": [
            {"name": "NAMESPACE", "value": namespace},
            {"name": "HOME", "value": "/tmp"},
            {"name": "BAO_TOKEN", "valueFrom": {"secretKeyRef": token["secretKeyRef"]}},
        ],
        "securityContext": hardened,
        "volumeMounts": [
            {"name": "ca", "mountPath": "/ca"},
            {"name": "tmp", "mountPath": "/tmp"},
        ],
    }
    return {
        "kind": "Pod",
        "metadata": {"name": "client", "namespace": namespace, "labels": {"app": "client"}},
        "spec": {
            "restartPolicy": "Never",
            "automountServiceAccountToken": False,
            "securityContext": {
                "runAsNonRoot": True,
                "runAsUser": 1000,
                "seccompProfile": {"type": "RuntimeDefault"},
            },
            "containers": [container],
            "volumes": [
                {
                    "name": "ca",
                    "secret": {
                        "secretName": "vault-tls-ca",
                        "items": [{"key": "ca.crt", "path": "ca.crt"}],
                    },
                },
                {"name": "tmp", "emptyDir": {}},
            ],
        },
    }


class Services(Story):
    def test_write_and_read(self):
        vault = self.cluster()
        vault.create(service={"type": "ClusterIP"}, network={"trustedIngressPeers": [CLIENTS]})
        vault.wait_running()
        vault.enable_store()
        vault.wait_following()
        let_out(self.namespace)
        api.create(client(self.namespace))

        def ended():
            pod = api.get("Pod", self.namespace, "client")
            phase = api.at(pod, "status", "phase")
            return phase if phase in ("Succeeded", "Failed") else None

        phase = until("the client pod to end", ended, 180)
        words = api.pod_log(self.namespace, "client")
        self.assertEqual(phase, "Succeeded", words)
        self.assertIn("all good", words)

    def test_public_service_only_where_asked_for(self):
        vault = self.cluster().create(1).wait_running()
        self.assertIsNone(api.get("Service", self.namespace, "vault-public"))
        vault.change(service={"type": "ClusterIP"})
        until("vault-public", lambda: api.get("Service", self.namespace, "vault-public"), 60)
        vault.change(service=None)
        until(
            "vault-public to be gone",
            lambda: not api.get("Service", self.namespace, "vault-public"),
            60,
        )


if __name__ == "__main__":
    main()
