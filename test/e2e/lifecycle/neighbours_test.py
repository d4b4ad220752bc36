"""Names that collide: clusters with a common prefix, and objects that belong to somebody else."""

import base64

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.waiting import stays, until


class Neighbours(Story):
    def test_prefixes(self):
        """`vault` and `vault-1`: pods vault-1-0 and vault-1 differ by a dash."""
        one, other = self.cluster("vault"), self.cluster("vault-1")
        one.create(3)
        other.create(1)
        one.wait_running()
        other.wait_running()
        one.wait_voters(3)
        self.assertNotEqual(one.cluster_ids()["vault-0"], other.cluster_ids()["vault-1-0"])
        self.assertEqual([p["metadata"]["name"] for p in other.pods()], ["vault-1-0"])
        before = one.identities()
        other.change(deletionPolicy="DeleteAll")
        other.delete()
        other.wait_gone()
        until("its pod to be gone", lambda: not other.pods(), 60)
        self.assertEqual(one.identities(), before)
        self.assertEqual(len(one.claims()), 3)
        one.wait_running()

    def test_a_cluster_named_like_another_ones_service(self):
        vault = self.cluster("vault").create(1).wait_running()
        service = api.get("Service", self.namespace, "vault-active")
        before = vault.identities()
        intruder = self.cluster("vault-active").create(1)
        found = intruder.wait_condition("Degraded", "ForeignObject", "True")
        self.assertIn("vault-active", found["message"])
        self.wait_told(intruder, "Service vault-active")
        stays("the first cluster stays as it is", vault.is_running, 5)
        now = api.get("Service", self.namespace, "vault-active")
        self.assertEqual(now["metadata"]["uid"], service["metadata"]["uid"])
        self.assertEqual(now["spec"], service["spec"])
        self.assertEqual(vault.identities(), before)

    def wait_told(self, cluster, name):
        """Until a warning Event about the cluster names the object that is in its way."""

        def told():
            about = [event for event in cluster.events() if name in event["note"]]
            return [event for event in about if event["type"] == "Warning"]

        notes = lambda: [event["note"] for event in cluster.events()]
        until(f"a warning that names {name}", told, 30, last=notes)

    def foreign_secret(self, suffix, data):
        """A Secret of somebody else is neither used nor changed; the condition names it."""
        name = "vault" + suffix
        encoded = {key: base64.b64encode(value).decode() for key, value in data.items()}
        metadata = {"name": name, "namespace": self.namespace}
        made = api.create({"kind": "Secret", "metadata": metadata, "data": encoded})
        vault = self.cluster().create(1)

        def said():
            found = vault.condition("Degraded")
            return found if found.get("status") == "True" and name in found["message"] else None

        found = until(f"a condition that names {name}", said, 90, last=vault.describe)
        self.wait_told(vault, name)
        now = api.get("Secret", self.namespace, name)
        self.assertEqual(now["metadata"]["resourceVersion"], made["metadata"]["resourceVersion"])
        self.assertFalse(vault.status().get("initialized"))
        # What the person does who reads the message.
        api.delete("Secret", self.namespace, name)
        vault.touch()
        vault.wait_running()
        return found

    def test_foreign_unseal_key(self):
        self.foreign_secret("-unseal-key", {"key": b"k" * 32})

    def test_foreign_certificates(self):
        self.foreign_secret("-tls-server", {"tls.crt": b"theirs", "tls.key": b"theirs-as-well"})

    def test_foreign_root_token(self):
        self.foreign_secret("-root-token", {"token": b"s.somebody-elses-token"})

    def test_foreign_service(self):
        body = {
            "kind": "Service",
            "metadata": {"name": "vault-active", "namespace": self.namespace},
            "spec": {"selector": {"app": "theirs"}, "ports": [{"port": 80}]},
        }
        made = api.create(body)
        vault = self.cluster().create(1)
        found = vault.wait_condition("Degraded", "ForeignObject", "True")
        self.assertIn("vault-active", found["message"])
        self.wait_told(vault, "Service vault-active")
        now = api.get("Service", self.namespace, "vault-active")
        self.assertEqual(now["spec"], made["spec"])
        api.delete("Service", self.namespace, "vault-active")
        vault.touch()
        vault.wait_running()


if __name__ == "__main__":
    main()
