"""Manifests that cannot work: refused in words that name the field; nothing made, nobody hurt."""

import copy

from dev.stage import installation
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import OWNED_KINDS, manifest
from dev.stage.waiting import until


def backup(schedule="0 3 * * *", **target):
    """With a way to log in, and a store whose name nobody answers to."""
    there = {"endpoint": "https://s3.example.com", "bucket": "backups", "region": "r"}
    return {
        "schedule": schedule,
        "jwtAuthRole": "backup",
        "target": {**there, **target},
    }


ACME = {"directoryURL": "http://acme.example.com/directory", "domains": ["vault.example.com"]}
CLAIMS = {"claims": [{"name": "hsm"}]}
# What is wrong -> the field that the answer must name, and how the smallest manifest is spoilt.
BAD = {
    "version that is none": ("version", {"version": "latest-ish!"}),
    "unknown enum": ("profile", {"profile": "Production"}),
    "size that is no quantity": ("storage.size", {"storage": {"size": "10 gigabytes"}}),
    "negative size": ("storage.size", {"storage": {"size": "-1Gi"}}),
    "no server": ("replicas", {"replicas": 0}),
    "rotation period that is none": (
        "tls.rotationPeriod",
        {"tls": {"enabled": True, "rotationPeriod": "a month"}},
    ),
    "cron of four fields": ("backup.schedule", {"backup": backup("0 3 * *")}),
    "31 February": ("backup.schedule", {"backup": backup("0 3 31 2 *")}),
    "step of nothing": ("backup.schedule", {"backup": backup("*/0 3 * * *")}),
    "bucket with a slash": ("backup.target.bucket", {"backup": backup(bucket="a/b")}),
    "store on this machine": (
        "backup.target.endpoint",
        {"backup": backup(endpoint="https://127.0.0.1:9000")},
    ),
    "store at a link-local address": (
        "backup.target.endpoint",
        {"backup": backup(endpoint="http://169.254.169.254")},
    ),
    # A cluster that the operator initializes gets a login by itself.
    "backup without a login": ("spec.backup", {"selfInit": {"enabled": True}, "backup": {**backup(), "jwtAuthRole": ""}}),
    "ACME without a directory": ("tls.acme", {"tls": {"enabled": True, "mode": "ACME"}}),
    "ACME without TLS to the directory": (
        "tls.acme.directoryURL",
        {"tls": {"enabled": True, "mode": "ACME", "acme": ACME}},
    ),
    "device claims": ("spec.resources.claims", {"resources": CLAIMS}),
    "wrong type": ("replicas", {"replicas": "three"}),
    "unknown field": ("replica", {"replica": 3}),
}


class Refusal(Story):
    def setUp(self):
        super().setUp()
        self.neighbour = self.cluster("neighbour").create(1).wait_running()
        self.before = self.neighbour.identities()

    def tearDown(self):
        self.assertEqual(self.neighbour.identities(), self.before, "another cluster was hurt")
        self.assertTrue(self.neighbour.is_running())
        super().tearDown()

    def refused(self, body, *named):
        """How the manifest is refused: by the API server or by a condition and an Event."""
        name = body["metadata"]["name"]
        cluster = self.cluster(name)
        try:
            api.create(body)
        except api.Refused as refusal:
            for word in named:
                self.assertIn(word, refusal.message)
            return "at once: " + refusal.message

        def said():
            found = cluster.condition("Degraded")
            return found if found.get("status") == "True" else None

        found = until("the refusal", said, 60, last=cluster.describe)
        for word in named:
            self.assertIn(word, found["message"])
        until(
            "an Event that says the same",
            lambda: [e for e in cluster.events() if e["note"] == found["message"][:1024]],
            30,
            last=lambda: [e["note"] for e in cluster.events()],
        )
        self.assertEqual(cluster.owned(), [])
        self.assertEqual(cluster.pods(), [])
        self.assertEqual(self.secrets_and_volumes(name), [])
        self.assertNotEqual(cluster.status().get("phase"), "Running")
        return f"by condition {found['reason']}: {found['message']}"

    def secrets_and_volumes(self, name):
        """Not labelled alike, so by name."""
        found = api.items("Secret", self.namespace) + api.items(
            "PersistentVolumeClaim", self.namespace
        )
        names = [item["metadata"]["name"] for item in found]
        return [one for one in names if one.startswith((f"{name}-", f"data-{name}-"))]

    def test_fields(self):
        for number, (what, (field, spoilt)) in enumerate(BAD.items()):
            with self.subTest(what):
                body = manifest(self.namespace, f"bad-{number}", 1)
                body["spec"].update(copy.deepcopy(spoilt))
                print(f"  {what}: {self.refused(body, field)[:300]}", flush=True)

    def test_names(self):
        for what, name in (
            ("300 characters", "x" * 300),
            ("too long for its pods", "y" * 60),
            ("dots", "a.b"),
            ("capitals", "Vault"),
        ):
            with self.subTest(what):
                body = manifest(self.namespace, name, 1)
                print(f"  {what}: {self.refused(body, 'metadata.name')[:300]}", flush=True)

    def test_a_running_cluster_is_left_alone(self):
        vault = self.cluster().create(1).wait_running()
        objects = [
            (kind, name, api.get(kind, self.namespace, name)["metadata"]["resourceVersion"])
            for kind, name in vault.owned(set(OWNED_KINDS) - {"StatefulSet"})
        ]
        identities = vault.identities()
        vault.change(resources=CLAIMS, configuration={"logLevel": "debug"})
        found = vault.wait_condition("Degraded", "FieldNotSupported", "True")
        self.assertIn("spec.resources.claims", found["message"])
        for kind, name, version in objects:
            now = api.get(kind, self.namespace, name)["metadata"]["resourceVersion"]
            self.assertEqual(now, version, f"{kind} {name} was changed")
        self.assertEqual(vault.identities(), identities)
        vault.change(resources=None, configuration=None)
        vault.wait_running()
        self.assertEqual(vault.condition("Degraded")["status"], "False")

    def test_a_megabyte_of_annotations(self):
        body = manifest(self.namespace, "loud", 1)
        body["metadata"]["annotations"] = {f"example.org/a{i}": "x" * 1000 for i in range(1048)}
        print(f"  1 MiB: {self.refused(body, 'metadata.annotations')[:200]}", flush=True)
        # As much as the API server takes works.
        loud = self.cluster("loud")
        body["metadata"]["annotations"] = {f"example.org/a{i}": "x" * 1000 for i in range(250)}
        api.create(body)
        loud.wait_running()

    def test_namespace_that_is_being_deleted(self):
        holder = {
            "kind": "ConfigMap",
            "metadata": {
                "name": "holder",
                "namespace": self.ending(),
                "finalizers": ["example.org/held"],
            },
        }
        namespace = holder["metadata"]["namespace"]
        api.create(holder)
        vault = self.cluster("vault", namespace).create(1).wait_running()
        api.delete("Namespace", None, namespace)
        until("its cluster to be gone", lambda: not vault.object(), 120, last=vault.describe)
        try:
            api.create(manifest(namespace, "late", 1))
            self.fail("the API server took a cluster into a namespace that ends")
        except api.Refused as refusal:
            self.assertIn("being terminated", refusal.message)
        api.merge("ConfigMap", namespace, "holder", {"metadata": {"finalizers": None}})
        until("the namespace to end", lambda: not api.get("Namespace", None, namespace), 120)
        self.clusters = [cluster for cluster in self.clusters if cluster.namespace != namespace]

    def test_namespace_deleted_while_a_cluster_is_created(self):
        """Nothing holds the namespace, and the neighbour (tearDown) and new clusters are unhurt."""
        namespace = self.ending()
        vault = self.cluster("vault", namespace).create(3)
        until("its StatefulSet", vault.stateful_set, 60, last=vault.describe)
        api.delete("Namespace", None, namespace)
        gone = lambda: api.get("Namespace", None, namespace) is None
        until("the namespace to be gone", gone, 180, last=vault.describe)
        self.clusters.remove(vault)
        self.neighbour.touch()
        self.cluster("after").create(1).wait_running()

    def ending(self):
        name = self.namespace + "-ending"
        installation.ensure_namespace(name)
        return name


if __name__ == "__main__":
    main()
