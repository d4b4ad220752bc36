"""Delete or change every object that the operator owns, and see it back as it was."""

import time

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.cluster import OWNED_KINDS
from dev.stage.clients.writer import Writer
from dev.stage.waiting import stays, until


def essence(found):
    """What must be equal again after a repair: all but what the API server gives each object."""
    kept = {key: value for key, value in found.items() if key not in ("metadata", "status")}
    spec = dict(kept.get("spec", {}))
    for given in ("clusterIP", "clusterIPs", "healthCheckNodePort"):
        if spec.get(given) != "None" and spec.get(given) != ["None"]:
            spec.pop(given, None)
    if "spec" in kept:
        kept["spec"] = spec
    return {**kept, "labels": found["metadata"].get("labels")}


class Drift(Story):
    def setUp(self):
        super().setUp()
        self.vault = self.cluster().create(service={"type": "ClusterIP"}).wait_running()
        self.vault.wait_voters(3)

    def test_all_damage_is_repaired(self):
        for damage in (
            self.deleted_objects,
            self.changed_objects,
            self.removed_labels,
            self.deleted_secrets,
            self.deleted_root_token,
            self.deleted_stateful_set,
        ):
            with self.subTest(damage.__name__):
                damage()

    def deleted_objects(self):
        owned = [pair for pair in self.vault.owned() if pair[0] != "StatefulSet"]
        self.assertGreaterEqual({kind for kind, _ in owned}, set(OWNED_KINDS) - {"StatefulSet"})
        before, slowest = self.vault.identities(), 0.0
        for kind, name in owned:
            original = api.get(kind, self.namespace, name)
            api.delete(kind, self.namespace, name)
            began = time.monotonic()

            def back(kind=kind, name=name, uid=original["metadata"]["uid"]):
                found = api.get(kind, self.namespace, name)
                return found if found and found["metadata"]["uid"] != uid else None

            returned = until(f"{kind} {name} to be back", back, 60, 0.01)
            slowest = max(slowest, time.monotonic() - began)
            self.assertEqual(essence(returned), essence(original), f"{kind} {name}")
        self.record(objects_deleted_and_back=len(owned), slowest_seconds=slowest)
        self.vault.wait_running()
        self.assertEqual(self.vault.identities(), before, "a server restarted")

    def deleted_stateful_set(self):
        self.vault.write(self.vault.leader_endpoint(), "kept", "yes")
        self.secrets.look()
        original, ids = self.vault.stateful_set(), self.vault.cluster_ids()
        api.delete("StatefulSet", self.namespace, "vault")

        def back():
            found = self.vault.stateful_set()
            return found and found["metadata"]["uid"] != original["metadata"]["uid"]

        until("the StatefulSet to be back", back, 120)
        # The garbage collector takes the pods of the old one, up to a moment after the new one
        # stands: until they are gone everything looks as good as it did before.
        self.wait_pods_of(self.vault.stateful_set()["metadata"]["uid"])
        self.vault.wait_running()
        self.vault.wait_voters(3)
        # Its partition holds all pods until each was seen to have its template.
        as_before = lambda: essence(self.vault.stateful_set()) == essence(original)
        until("the StatefulSet to be as it was", as_before, 60, last=self.vault.stateful_set)
        self.assertEqual(self.vault.cluster_ids(), ids, "another cluster")
        self.assertEqual(self.vault.read(self.vault.leader_endpoint(), "kept"), "yes")

    def wait_pods_of(self, uid):
        """Until all three pods are of the StatefulSet with this UID, and Ready."""

        def theirs():
            owners = [pod["metadata"].get("ownerReferences", [{}])[0] for pod in self.vault.pods()]
            return [owner.get("uid") for owner in owners] == [uid] * 3

        until("the pods to be of the new StatefulSet", theirs, 120, last=self.vault.describe)
        self.vault.wait_running_pods(3)

    def changed_objects(self):
        def changed(kind, name, patch, wrong):
            """`wrong(object)`: whether the damage shows."""
            damaged = api.merge(kind, self.namespace, name, patch)
            self.assertTrue(wrong(damaged), f"{kind} {name} took no damage")
            until(
                f"{kind} {name} to be put right",
                lambda: not wrong(api.get(kind, self.namespace, name)),
                60,
            )

        changed(
            "Service",
            "vault-active",
            {"spec": {"selector": {"openbao-active": "false"}}},
            lambda o: o["spec"]["selector"]["openbao-active"] != "true",
        )
        changed(
            "ConfigMap",
            "vault-accepted",
            {"data": {"config.hcl": "ui = false\n"}},
            lambda o: "storage" not in o["data"]["config.hcl"],
        )
        changed("Role", "vault-serviceaccount-role", {"rules": []}, lambda o: not o["rules"])
        changed(
            "StatefulSet",
            "vault",
            {"spec": {"replicas": 1}},
            lambda o: o["spec"]["replicas"] != 3,
        )
        changed(
            "RoleBinding",
            "vault-serviceaccount-rolebinding",
            {"subjects": []},
            lambda o: not o.get("subjects"),
        )
        changed(
            "PodDisruptionBudget",
            "vault-pdb",
            {"spec": {"maxUnavailable": 3}},
            lambda o: o["spec"]["maxUnavailable"] != 1,
        )
        for _kind, name in self.vault.owned(("NetworkPolicy",)):
            changed(
                "NetworkPolicy",
                name,
                {"spec": {"ingress": [{}]}},
                lambda o: {} in o["spec"].get("ingress", []),
            )
        # It has nothing but its labels.
        changed(
            "ServiceAccount",
            "vault-serviceaccount",
            {"metadata": {"labels": {"app.kubernetes.io/name": "theirs"}}},
            lambda o: o["metadata"]["labels"].get("app.kubernetes.io/name") != "openbao",
        )
        self.assertEqual({kind for kind, _ in self.vault.owned()}, set(OWNED_KINDS))
        self.vault.wait_running()
        self.vault.wait_voters(3)
        self.vault.wait_following()

    def deleted_secrets(self):
        before = self.vault.identities()
        key = self.vault.secret("-unseal-key")["data"]
        ca = self.vault.secret("-tls-ca")["data"]["ca.crt"]
        with Writer(self.vault) as writer:
            began = time.monotonic()
            for suffix in ("-unseal-key", "-tls-server"):
                self.secrets.look()
                api.delete("Secret", self.namespace, "vault" + suffix)
                self.vault.touch()
                until(f"Secret vault{suffix} to be back", lambda s=suffix: self.vault.secret(s), 90)
            self.assertEqual(self.vault.secret("-unseal-key")["data"], key, "another seal key!")
            self.assertEqual(self.vault.secret("-tls-ca")["data"]["ca.crt"], ca)
            self.assertEqual(self.vault.identities(), before)
            self.assertGreater(writer.writes_since(began), 0)
        self.vault.wait_running()

    def deleted_root_token(self):
        """Nobody can make it again. Nothing else breaks, and no other is made up in its place."""
        original, before = self.vault.secret("-root-token"), self.vault.identities()
        data, ids = original["data"], self.vault.cluster_ids()
        self.secrets.look()
        with Writer(self.vault) as writer:
            api.delete("Secret", self.namespace, "vault-root-token")
            self.vault.touch()
            began = time.monotonic()
            stays(
                "no root token is made up",
                lambda: api.at(self.vault.secret("-root-token"), "data", default=data) == data,
                5,
            )
            self.assertGreater(writer.writes_since(began), 0)
        self.assertEqual(self.vault.identities(), before, "a server restarted")
        self.assertEqual(self.vault.cluster_ids(), ids)
        if not self.vault.secret("-root-token"):  # as a person does who has a copy
            kept = {key: original["metadata"].get(key) for key in ("name", "namespace", "labels")}
            api.create({"kind": "Secret", "metadata": kept, "data": data})
        self.vault.touch()
        self.vault.wait_running()
        self.vault.wait_voters(3)

    def removed_labels(self):
        """An object without our label is out of the watches' sight."""
        label = {"metadata": {"labels": {"app.kubernetes.io/managed-by": None}}}
        api.merge("Service", self.namespace, "vault-active", label)

        def back():
            found = api.get("Service", self.namespace, "vault-active")
            return found and "app.kubernetes.io/managed-by" in found["metadata"].get("labels", {})

        until("the label to be back", back, 60)


if __name__ == "__main__":
    main()
