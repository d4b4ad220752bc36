"""What the operator still knows of policies, mounts and deletions after status was lost, or a snapshot restored."""

from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.shared_cluster import READER, SharedCluster, main, write

DELETE = {"deletionPolicy": "Delete"}
SLASHES = "allow_slashes_in_identity_templates"


class Remembered(SharedCluster):
    def test_a_setting_that_leaves_together_with_status_is_reset(self):
        self.declare(policies=[{**READER, "config": {SLASHES: True}}], mounts=[{"path": "kv", "type": "kv", "config": {"max_lease_ttl": "1h"}}])
        with self.status_lost(policies=[READER], mounts=[{"path": "kv", "type": "kv"}]):
            pass
        self.assertFalse(self.read("sys/policies/acl/reader").get(SLASHES))
        self.assertEqual(self.read("sys/mounts")["kv/"]["config"]["max_lease_ttl"], 0)
        self.assert_rests()

    def test_a_setting_that_a_restore_brings_back_is_reset_again(self):
        self.declare(policies=[{**READER, "config": {SLASHES: True}}], mounts=[{"path": "kv", "type": "kv", "config": {"max_lease_ttl": "1h"}}])
        snapshot = self.server.snapshot(self.token)
        self.declare(policies=[READER], mounts=[{"path": "kv", "type": "kv"}])
        self.restore(snapshot)
        self.assertFalse(self.read("sys/policies/acl/reader").get(SLASHES))
        self.assertEqual(self.read("sys/mounts")["kv/"]["config"]["max_lease_ttl"], 0)
        self.assert_rests()

    def test_another_configuration_takes_over_without_a_write(self):
        self.use("kv")
        self.declare(policies=[READER])
        self.configuration.delete()
        self.configuration.merge(metadata={"finalizers": None})
        self.wait("the Event about its items", lambda: any(f"{self.configuration.name} is deleted" in one["note"] for one in api.items("Event", self.namespace)))
        before = self.read("sys/policies/acl/reader"), self.read("sys/mounts")["kv/"]
        self.configuration = accesses.Configuration(self.vault, "successor")
        self.declare(policies=[READER])
        self.assertEqual((self.read("sys/policies/acl/reader"), self.read("sys/mounts")["kv/"]), before)

    def test_a_setting_of_an_item_that_has_left_is_reported_and_not_reset(self):
        self.declare(mounts=[{"path": "kv", "type": "kv", "config": {"max_lease_ttl": "1h"}}])
        self.declare()
        self.declare(mounts=[{"path": "kv", "type": "kv"}], reason="UndeclaredChange")
        self.assertEqual(self.read("sys/mounts")["kv/"]["config"]["max_lease_ttl"], 3600)

    def test_report_does_not_undo_a_deletion_after_status_was_lost(self):
        self.use("kv")
        self.declare(policies=[READER], drift="Report")
        self.ask("DELETE", "sys/policies/acl/reader")
        self.ask("DELETE", "sys/mounts/kv")
        with self.status_lost():
            pass
        for name in ("reader", "kv"):
            self.assertIn("no longer has", self.assert_state(name, "Drifted"))
        self.assertEqual((self.read("sys/policies/acl/reader"), "kv/" in self.read("sys/mounts")), (None, False))
        self.declare(policies=[READER], drift="Correct")
        self.wait_event("MountRecreated", "mount kv")

    def test_what_a_restore_brings_back_goes_again_if_it_grants_access_and_is_told_if_not(self):
        self.use("auth/approle")
        role = write("auth/approle/role/ci")
        answer = {"name": "ci", "keys": ["role_id", "secret_id"]}
        writes = [write("auth/approle/role/old", **DELETE), write("auth/approle/role/ci/secret-id", toSecret=answer, **DELETE),
                  write("identity/mfa/method/totp/name/phone", {"issuer": "Example"}, **DELETE)]
        self.declare(role, *writes, policies=[{**READER, **DELETE}], mounts=[*self.mounts, {"path": "kv", "type": "kv", **DELETE}])
        snapshot = self.server.snapshot(self.token)
        self.declare(role)
        self.declare(role, write("auth/approle/role/old", {"misspelt": 1}), reason="UnknownField")
        self.declare(role)
        self.assert_rests()
        self.restore(snapshot)
        for name in ("kv", writes[2]["path"]):
            self.assert_state(name, "ItemReturned")
        self.assertEqual((self.keys("auth/approle/role"), self.log_in("approle/login", **self.secret("ci"))), (["ci"], None))
        self.assertIsNone(self.read("sys/policies/acl/reader"))

        self.ask("DELETE", "sys/mounts/kv")
        self.declare(role, writes[2])
        self.declare(role)
        self.assert_rests()

    def test_a_returned_item_is_another_configurations_in_any_letter_case(self):
        self.declare(write("identity/group/name/Staff", **DELETE))
        snapshot = self.server.snapshot(self.token)
        self.declare()
        other = accesses.Configuration(self.vault, "other")
        other.apply(writes=[write("identity/group/name/staff")])
        other.wait_ready()
        self.restore(snapshot)
        self.settle()
        self.assertEqual(len(self.keys("identity/group/name")), 1)
        self.assertEqual(len(self.events("ItemDeleted")), 1)

    def test_below_a_mount_that_has_moved_only_what_grants_access_and_is_not_declared_there_goes(self):
        self.use("auth/approle", "kv")
        self.declare(write("auth/approle/role/ci"), write("auth/approle/role/old"), write("kv/a", {"b": "c"}, **DELETE))
        self.ask("POST", "sys/remount", {"from": "auth/approle", "to": "auth/moved"})
        self.ask("POST", "sys/remount", {"from": "kv", "to": "moved"})
        self.wait("the mounts to be moved", lambda: all(self.call("GET", f"{path}?list=true")[0] == 200 for path in ("auth/moved/role", "moved")))
        self.declare(write("auth/moved/role/ci"), mounts=[{"path": "auth/moved", "type": "approle"}, {"path": "moved", "type": "kv"}])
        self.wait_event("MountDiffers", "has moved to moved")
        self.assertEqual((self.keys("auth/moved/role"), self.keys("moved")), (["ci"], ["a"]))

    def test_what_a_person_makes_after_a_deletion_is_theirs(self):
        self.declare(policies=[{**READER, **DELETE}])
        self.declare()
        self.ask("POST", "sys/policies/acl/reader", {"policy": READER["rules"]})
        self.assert_rests()
        self.assertIsNotNone(self.read("sys/policies/acl/reader"))

    def test_the_deletion_of_a_policy_names_a_role_that_still_has_it(self):
        self.use("auth/approle")
        role = write("auth/approle/role/ci", {"token_policies": ["reader"]})
        self.declare(role, policies=[{**READER, **DELETE}])
        self.declare(role)
        self.wait_event("ItemDeleted", "still names it in auth/approle/role/ci")


class OnTheNewerVersion(Remembered):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
