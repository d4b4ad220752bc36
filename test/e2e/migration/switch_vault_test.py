"""A HashiCorp Vault switches by one command, with a rehearsal under real network policies."""

import shlex

from dev.stage.cases.story import SKIPPED, Story, main
from dev.stage.clients import api, from_vault
from dev.stage.services import vault_data
from dev.stage.services.vault_release import VaultRelease
from dev.stage.waiting import until

BINDINGS = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings"


class SwitchVault(Story):
    def switch(self, replicas: int) -> None:
        from_vault.load_image()
        new = self.cluster("bao")
        old = VaultRelease(f"{self.namespace}-old", replicas=replicas, tls=True, audit=True)
        self.addCleanup(api.delete, "Namespace", None, old.namespace, missing_ok=True)
        kept = vault_data.fill(old.create().leader_endpoint(), old.token())
        # The release has no network policy, and so the new cluster gets none.
        api.delete("NetworkPolicy", self.namespace, "deny-all")
        person = from_vault.person(old, new)
        with from_vault.StubbornWriter(old, new) as writer:
            ended = person.run("--yes")
            self.assertEqual(ended.returncode, 0)
            until("a write to the new cluster", lambda: writer.at_new)
        self.record(**{f"seconds_without_service_with_{replicas}": writer.gap()})
        self.assertEqual(writer.lost(new.leader_endpoint()), [])
        self.assertEqual(kept.prove(new.service("-active")), [])
        self.assertEqual(old.pods(), [])
        self.assertEqual(len(api.items("PersistentVolumeClaim", old.namespace)), 2 * replicas)
        for secret in (old.token(), *old.keys, *kept.secrets()):
            self.assertNotIn(secret, person.heard)
        # As a helm upgrade does.
        api.merge("StatefulSet", old.namespace, "vault", {"spec": {"replicas": replicas}})
        gated = lambda: [api.at(pod, "status", "conditions")[0]["reason"] for pod in old.pods() if api.at(pod, "status", "conditions")]
        until("Vault's pods to be held back", lambda: gated() == ["SchedulingGated"] * replicas, 30, last=gated)
        self.assertEqual(person.run("--back", "--yes").returncode, 0)
        self.assertEqual(kept.prove(old.leader_endpoint()), [])

    def test_one_server(self) -> None:
        self.switch(1)

    def test_three_servers(self) -> None:
        self.switch(3)

    def test_the_way_back_where_admission_policies_deny(self) -> None:
        for binding in api.must("GET", BINDINGS)["items"]:
            where = f"{BINDINGS}/{binding['metadata']['name']}"
            self.addCleanup(api.must, "PATCH", where, {"spec": binding["spec"]}, api.MERGE_PATCH)
            api.must("PATCH", where, {"spec": {"validationActions": ["Deny"]}}, api.MERGE_PATCH)
        from_vault.load_image()
        new, old = self.cluster("bao"), VaultRelease(f"{self.namespace}-old")
        self.addCleanup(api.delete, "Namespace", None, old.namespace, missing_ok=True)
        api.delete("NetworkPolicy", self.namespace, "deny-all")
        person = from_vault.person(old.create(), new)
        person.kill_after("RAFT_STORE")  # the empty cluster runs
        self.assertEqual(person.run("--back", "--yes").returncode, 0)
        self.assertEqual(new.claims(), {})

        self.assertEqual(person.run("--yes").returncode, 0)
        person.heard = ""
        self.assertEqual(person.run("--back", "--yes").returncode, 0)
        self.assertIn("data-bao-0", new.claims())
        for line in person.heard.splitlines():
            if line.startswith("  kubectl "):
                self.assertNotIn("denied", person.kubectl(*shlex.split(line)[1:]))
        self.assertEqual(person.run("--check").returncode, 0)
        self.assertFalse(new.secret("-unseal-key-copy"))


if __name__ == "__main__":
    if lacking := from_vault.lacks():
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    main()
