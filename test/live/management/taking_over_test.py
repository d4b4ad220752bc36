"""Items that were there before their manifest, that pass to another one, or that get another name."""

from dev.sandbox import world
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.shared_cluster import ADMIN, READER, SharedCluster, main, write

ROLE = "auth/approle/role/ci"


def group(name, **more):
    return write(f"identity/group/name/{name}", {"type": "external"}, aliases=[{"mount": "auth/userpass", "name": "Staff"}], **more)


class TakingOver(SharedCluster):
    def test_under_report_an_edit_of_an_item_that_never_agreed_sends_only_itself(self):
        self.use("auth/approle")
        self.policies = [READER, ADMIN]
        self.declare()
        self.ask("POST", ROLE, {"token_policies": "admin", "token_ttl": "1h", "token_num_uses": 5})
        shown = lambda: [self.read(ROLE)[field] for field in ("token_policies", "token_ttl", "token_num_uses")]
        self.declare(write(ROLE, {"token_policies": "reader", "token_ttl": "1h", "token_num_uses": 1}), drift="Report", reason="Drifted")
        self.declare(write(ROLE, {"token_policies": "reader", "token_ttl": "2h"}), drift="Report", reason="Drifted")
        self.assertEqual(shown(), [["admin"], 7200, 5])
        self.declare(write(ROLE, {"token_policies": [], "token_ttl": "2h"}), drift="Report")
        self.assertEqual(shown(), [[], 7200, 5])

    def test_under_report_the_same_holds_for_a_policy_and_a_mount(self):
        self.ask("POST", "sys/policies/acl/reader", {"policy": ADMIN["rules"]})
        self.ask("POST", "sys/mounts/kv", {"type": "kv", "description": "by hand"})
        self.policies, self.mounts = [READER], [{"path": "kv", "type": "kv", "description": "from Git"}]
        self.declare(drift="Report", reason="Drifted")
        self.policies, self.mounts[0]["config"] = [{**READER, "rules": "# nothing"}], {"max_lease_ttl": "1h"}
        self.declare(drift="Report", reason="Drifted")
        self.assertEqual(self.read("sys/policies/acl/reader")["policy"], "# nothing")
        self.assertEqual([self.read("sys/mounts/kv/tune")[field] for field in ("description", "max_lease_ttl")], ["by hand", 3600])

    def test_under_report_a_lost_status_brings_no_deleted_role_back(self):
        self.use("auth/approle")
        self.declare(write(ROLE, {"token_ttl": "1h"}), drift="Report")
        self.ask("DELETE", ROLE)
        with self.status_lost():
            pass
        self.assert_state(ROLE, "Drifted")
        self.assertIsNone(self.read(ROLE))

    def test_what_was_retained_keeps_its_fields_under_a_later_item_which_reports_them(self):
        self.use("auth/approle", "kv")
        first = [write(ROLE, {"token_num_uses": 5}, deletionPolicy="Retain"), write("kv/app", {"a": "1"})]
        later = [write(ROLE, {"token_ttl": "1h"}, deletionPolicy="Retain"), write("kv/app", {"b": "2"})]
        self.declare(*first)
        self.declare()
        self.declare(*later, reason="UndeclaredChange")
        self.configuration.remove()
        self.configuration = accesses.Configuration(self.vault, "another")
        self.declare(write(ROLE, {"token_max_ttl": "2h"}), write("kv/app", {"c": "3"}), reason="UndeclaredChange")
        self.assertIn("token_num_uses, token_ttl", self.assert_state(ROLE, "UndeclaredChange"))
        self.assertEqual((self.read(ROLE)["token_num_uses"], self.read(ROLE)["token_ttl"]), (5, 3600))
        self.assertEqual(self.read("kv/app"), {"a": "1", "b": "2", "c": "3"})

    def test_the_mount_of_the_records_comes_back_and_no_password_is_sent_again(self):
        self.use("auth/userpass")
        _, source = self.password("bob")
        self.declare(write("auth/userpass/users/bob", dataFrom=source))
        self.ask("POST", "auth/userpass/users/bob/password", {"password": "his own"})
        self.ask("DELETE", "sys/mounts/openbao-operator-records")
        self.compare()
        self.assert_rests()
        self.assertEqual(self.log_in("userpass/login/bob", password="his own"), [])

    def test_a_secret_that_was_put_back_by_hand_takes_the_next_secret_id(self):
        self.use("auth/approle")
        items = [write(ROLE), write(f"{ROLE}/secret-id", toSecret={"name": "ci", "keys": ["role_id", "secret_id"]})]
        self.declare(*items)
        former, data = self.secret("ci"), api.get("Secret", self.namespace, "ci")["data"]
        with world.without_operator():
            api.delete("Secret", self.namespace, "ci")
            api.create({"kind": "Secret", "metadata": {"name": "ci", "namespace": self.namespace}, "data": data})
        self.compare()
        self.declare(items[0], {**items[1], "revision": "2"})
        self.assertEqual([self.log_in("approle/login", **one) for one in (former, self.secret("ci"))], [None, []])

    def test_a_group_can_get_another_name_and_keep_its_alias(self):
        self.use("auth/userpass")
        self.declare(group("former", deletionPolicy="Delete"))
        self.declare(group("new"))
        self.assertEqual((self.keys("identity/group/name"), self.read("identity/group/name/new")["alias"]["name"]), (["new"], "Staff"))

    def test_aliases_that_leave_while_status_is_lost_are_deleted(self):
        self.use("auth/userpass")
        self.declare(group("staff"))
        self.configuration.remove()
        self.declare(write("identity/group/name/staff", {"type": "external"}))
        self.assertEqual(self.read("identity/group/name/staff")["alias"], {})


class OnTheNewerVersion(TakingOver):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
