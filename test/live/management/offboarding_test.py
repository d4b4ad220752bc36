"""One commit ends a login and its tokens, and no commit locks every administrator out."""

import tempfile
from pathlib import Path

from dev.sandbox import world
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management.oidc_provider import SigningKey
from test.live.management.shared_cluster import ADMIN, READER, ROOT_CA, SharedCluster, main, write

USERS, GROUP, ENTITY = "auth/userpass/users", "identity/group/name/admins", "identity/entity/name/bob"
SECRET = write("secret/data/shop", {"a": "b"})


class Offboarding(SharedCluster):
    def setUp(self):
        super().setUp()
        self.use("auth/userpass", "secret=kv-v2")
        self.policies = [READER, ADMIN]
        self.secret_word, self.source = self.password("people")

    def user(self, name, *policies, **more):
        return write(f"{USERS}/{name}", {"token_policies": list(policies)}, dataFrom=self.source, **more)

    def token_of(self, name):
        return self.token_from(f"userpass/login/{name}", password=self.secret_word)

    def can_log_in(self, name):
        return self.log_in(f"userpass/login/{name}", password=self.secret_word) is not None

    def test_one_commit_ends_a_login_and_its_tokens_whatever_else_fails_and_data_stays(self):
        alice, broken = self.user("alice", "admin"), write("nowhere/at-all")
        self.declare(alice, self.user("bob", "admin"), write(GROUP, {"policies": ["reader"]}), SECRET)
        alices, bobs = self.token_of("alice"), self.token_of("bob")
        self.policies = [ADMIN]
        self.apply(alice, broken)
        self.wait("bob's token to end", lambda: not self.works(bobs))
        self.declare(alice, reason="LeftBehind")
        self.assertEqual((self.can_log_in("bob"), self.works(alices)), (False, True))
        self.assertEqual((self.read(GROUP), self.read("sys/policies/acl/reader")), (None, None))
        self.assert_state(SECRET["path"], "LeftBehind")
        self.assert_rests()

    def test_a_right_waits_only_for_what_takes_its_place(self):
        entity = lambda name, login, *policies: write(
            f"identity/entity/name/{name}", {"policies": list(policies)}, aliases=[{"mount": "auth/userpass", "name": login}])
        users = [self.user("bob"), self.user("eve"), self.user("carol")]
        self.policies += [{**READER, "name": "unused"}]
        self.declare(*users, self.user("dan", "reader"), entity("bob", "bob", "admin"), entity("eve", "eve", "admin"), self.user("alice", "admin"))
        bobs, eves = self.token_of("bob"), self.token_of("eve")
        self.policies = [ADMIN, {"name": "renamed", "rules": "misspelt {"}]
        joins, renamed = entity("carol", "carol", "misspelt"), entity("eva", "eve", "misspelt")
        self.apply(*users, self.user("dan", "renamed"), joins, renamed, self.user("alice", "admin"))
        self.wait("bob's token to end", lambda: not self.works(bobs))
        self.wait("the unused policy to go", lambda: self.read("sys/policies/acl/unused") is None)
        self.compare()
        self.assertIn(f"{USERS}/dan", self.assert_state("reader", "DeletionWaits"))
        self.assertTrue(self.works(eves))

    def test_a_mistake_in_a_namesake_keeps_nobody_and_one_in_a_rename_locks_nobody_out(self):
        group = lambda name, member, **more: write(
            f"identity/group/name/{name}", {"policies": ["admin"], "member_entity_ids": [f"${{id:{ENTITY}-{member}}}"], **more})
        stay = [self.user("alice", "admin"), write(f"{ENTITY}-1"), write(f"{ENTITY}-2"), write(f"{ENTITY}-3")]
        self.declare(*stay, self.user("bob"), self.user("dan", "reader"), self.user("eve"), group("old", 1), group("gone", 2))
        namesakes = [write("secret/bob"), write("nowhere/roles/bob"), write(ENTITY, {"misspelt": "a"})]
        self.policies = [ADMIN, {**READER, "name": "renamed"}]
        dan, eve = self.user("dan", "renamed"), {**self.user("eve"), "path": "auth/misspelt/users/eve"}
        dan["data"]["misspelt"] = "a"
        self.apply(*stay, *namesakes, dan, eve, group("new", 1, misspelt="a"), group("other", 3, misspelt="a"))
        self.wait("bob and a group to go", lambda: not self.can_log_in("bob") and self.keys("identity/group/name") == ["old"])
        self.compare()
        for left, replacement in {"reader": dan["path"], f"{USERS}/eve": eve["path"], "identity/group/name/old": "name/new"}.items():
            self.assertIn(replacement, self.assert_state(left, "DeletionWaits"))

    def test_a_successor_with_fewer_rights_keeps_none_of_the_former_ones_alive(self):
        group = lambda name, policy, **more: write(
            f"identity/group/name/{name}", {"policies": [policy], "member_entity_ids": [f"${{id:{ENTITY}}}"], **more})
        stay = [self.user("alice", "admin"), write(ENTITY)]
        self.declare(*stay, self.user("bob", "admin"), group("admins", "admin"))
        self.apply(*stay, {**self.user("bob", "reader"), "path": "auth/misspelt/users/bob"}, group("readers", "reader", misspelt="a"))
        self.wait("both to go", lambda: not self.can_log_in("bob") and self.read(GROUP) is None)
        for fewer in ({"policies": ["misspelt"]}, {"policies": [], "polices": ["reader"]}):
            self.declare(*stay, group("admins", "admin", policies=["admin", "reader"]))
            self.apply(*stay, group("readers", "reader", **fewer))
            self.wait("the group to go", lambda: self.read(GROUP) is None)

    def test_a_policy_waits_with_the_group_that_has_it(self):
        group = lambda name: write(f"identity/group/name/{name}", {"policies": [name], "member_entity_ids": [f"${{id:{ENTITY}}}"]})
        self.declare(write(ENTITY), group("reader"))
        self.policies = [ADMIN, {"name": "renamed", "rules": "misspelt {"}]
        self.declare(write(ENTITY), group("renamed"), reason="RefusedByOpenBao")
        self.assertIn("identity/group/name/reader", self.assert_state("reader", "DeletionWaits"))
        self.policies = [ADMIN, {**READER, "name": "renamed"}]
        self.declare(write(ENTITY), group("renamed"))
        self.assertEqual((self.keys("identity/group/name"), self.read("sys/policies/acl/reader")), (["renamed"], None))

    def test_a_restore_brings_nobody_back_but_whom_retain_has_kept(self):
        self.declare(self.user("bob", "reader"), self.user("eve", "reader"))
        token, snapshot = self.token_of("bob"), self.server.snapshot(self.token)
        self.declare(self.user("bob", "reader"), self.user("eve", "reader", deletionPolicy="Retain"))
        self.declare()
        self.restore(snapshot)
        self.settle()
        self.assertEqual((self.works(token), self.keys(USERS), self.reason()), (False, ["eve"], "InSync"))
        self.ask("POST", f"{USERS}/bob", {"password": "made by hand"})
        self.settle()
        self.assertEqual(self.keys(USERS), ["bob", "eve"])

    def test_a_manifest_may_have_more_items_than_a_request_may_have_strings(self):
        groups = [write(f"{GROUP}-{number}") for number in range(300)]
        self.declare(*groups, self.user("bob", "reader"))
        with self.status_lost(writes=groups):
            pass
        self.settle()
        self.assertFalse(self.can_log_in("bob"))

    def test_it_needs_no_status(self):
        self.declare(self.user("bob", "reader"))
        token = self.token_of("bob")
        with self.status_lost(writes=[]):
            pass
        self.settle()
        self.assertEqual((self.works(token), self.can_log_in("bob")), (False, False))

    def test_what_was_never_sent_is_somebody_elses(self):
        self.declare()
        self.ask("POST", f"{USERS}/bob", {"password": self.secret_word})
        self.declare(self.user("bob", "misspelt"), reason="PolicyMissing")
        self.declare()
        self.assertTrue(self.can_log_in("bob"))

    def test_a_move_keeps_the_item_and_needs_no_approval(self):
        self.declare(self.user("bob", "admin"))
        token, former = self.token_of("bob"), self.configuration
        former.delete()
        self.configuration = accesses.Configuration(self.vault, "renamed")
        self.declare(self.user("bob", "admin"))
        self.wait("the former object to go", lambda: not former.get())
        self.assertTrue(self.works(token))

    def test_a_whole_object_waits_for_approval_and_stays_deleted_after_a_restore(self):
        self.declare(self.user("bob", "reader"), SECRET)
        token, snapshot = self.token_of("bob"), self.server.snapshot(self.token)
        self.configuration.delete()
        self.configuration.wait_reason("DeletionNeedsApproval", 30)
        self.assertTrue(self.works(token))
        self.configuration.remove()
        self.assertEqual((self.works(token), self.keys(USERS), self.keys("secret/metadata")), (False, [], ["shop"]))
        self.configuration = accesses.Configuration(self.vault, "other")
        self.configuration.apply()
        self.restore(snapshot)
        self.wait("the restored token to end", lambda: not self.works(token))
        self.assertEqual(self.keys(USERS), [])

    def test_who_left_an_object_before_its_deletion_does_not_return_with_a_restore(self):
        self.declare(self.user("bob", "reader"), self.user("eve", "reader"))
        token, snapshot = self.token_of("bob"), self.server.snapshot(self.token)
        self.declare(self.user("eve", "reader", deletionPolicy="Retain"))
        self.configuration.remove()
        self.configuration = accesses.Configuration(self.vault, "other")
        self.declare()
        self.compare()
        self.restore(snapshot)
        self.wait("the restored token to end", lambda: not self.works(token))
        self.assertEqual(self.keys(USERS), ["eve"])

    def test_an_alias_goes_also_where_the_next_one_is_taken(self):
        users = [self.user("bob"), self.user("eve")]
        oncall = lambda name: write(ENTITY, {"policies": ["reader"]}, aliases=[{"mount": "auth/userpass", "name": name}])
        self.declare(*users, oncall("bob"))
        token, _ = self.token_of("bob"), self.token_of("eve")
        self.declare(*users, oncall("eve"), reason="AliasTaken")
        self.wait("bob's token to end", lambda: not self.works(token))
        self.assertEqual(self.log_in("userpass/login/bob", password=self.secret_word), [])

    def test_without_its_finalizer_an_object_leaves_all_and_a_later_one_lists_it(self):
        self.declare(self.user("bob", "reader"))
        token = self.token_of("bob")
        self.configuration.delete()
        self.configuration.merge(metadata={"finalizers": None})
        told = lambda event: event["reason"] == "LeftBehind" and f"{self.configuration.name} is deleted" in event["note"]
        self.wait("the cluster's Event", lambda: any(map(told, api.items("Event", self.namespace))))
        self.declare(reason="LeftBehind")
        self.assert_rests()
        self.assertTrue(self.works(token))
        self.ask("DELETE", f"{USERS}/bob")
        self.settle()
        self.assertEqual((self.works(token), self.reason()), (False, "InSync"))

    def test_the_last_administrator_waits_for_another_or_for_approval(self):
        self.declare(self.user("alice", "admin"), self.user("bob", "admin"), self.user("eve", "reader"))
        self.declare(self.user("carol", "admin", "misspelt"), reason="PolicyMissing")
        self.configuration.wait_item(f"{USERS}/alice", "DeletionNeedsApproval")
        self.assertEqual(self.keys(USERS), ["alice", "bob"])
        self.declare(self.user("carol", "admin"))
        self.assertEqual(self.keys(USERS), ["carol"])
        self.policies = [READER]
        self.declare(self.user("carol", "admin"), reason="DeletionNeedsApproval")
        self.assertIn("approve-deletion=admin", self.assert_state("admin", "DeletionNeedsApproval"))
        self.configuration.approve_deletion("admin")
        self.wait("the policy to go", lambda: self.read("sys/policies/acl/admin") is None)

    def test_an_administrator_by_way_of_a_group_is_one(self):
        key = SigningKey(Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.use("auth/jwt")
        config = write("auth/jwt/config", {"jwt_validation_pubkeys": [key.public_pem()]})
        role = write("auth/jwt/role/people", {"role_type": "jwt", "user_claim": "sub", "groups_claim": "groups", "bound_audiences": ["openbao"]})
        external = write(f"{GROUP}-sso", {"type": "external", "policies": ["admin"]}, aliases=[{"mount": "auth/jwt", "name": "Admins"}])
        entity = write(ENTITY, aliases=[{"mount": "auth/userpass", "name": "bob"}])
        internal = write(GROUP, {"policies": ["admin"], "member_entity_ids": [f"${{id:{ENTITY}}}"]})
        self.declare(config, role, external, self.user("bob"), entity, internal)
        self.declare(config, external, entity, internal, reason="DeletionNeedsApproval")
        self.assertEqual((self.keys("auth/jwt/role"), self.keys(USERS)), (["people"], ["bob"]))
        self.declare(config, role, external, entity, internal)
        self.assertEqual(self.keys(USERS), [])

    def test_an_entity_that_may_have_mfa_keys_or_is_disabled_loses_its_rights_and_stays(self):
        others = [self.user("bob"), self.user("eve")]
        entity = lambda name, **more: write(f"identity/entity/name/{name}", {"policies": ["reader"], **more}, aliases=[{"mount": "auth/userpass", "name": name}])
        self.declare(*others, entity("bob"), entity("eve", disabled=True))
        token = self.token_of("bob")
        self.ask("POST", "identity/mfa/method/totp", {"issuer": "Example"})
        self.declare(*others, reason="LeftBehind")
        self.assertEqual((self.works(token), self.log_in("userpass/login/bob", password=self.secret_word)), (False, []))
        self.assertFalse(self.can_log_in("eve"))
        self.assert_state(ENTITY, "LeftBehind")

    def test_the_policies_of_a_user_and_an_alias_that_are_items_of_their_own(self):
        user, part = write(f"{USERS}/bob", dataFrom=self.source), write(f"{USERS}/bob/policies", {"token_policies": ["reader"]})
        entity = write("identity/entity/name/eve", {"policies": ["reader"]})
        alias = write("identity/entity-alias", {"name": "eve", "canonical_id": f"${{id:{entity['path']}}}", "mount_accessor": "${accessor:auth/userpass}"})
        self.declare(user, part, self.user("eve"), entity, alias)
        tokens = [self.token_of("bob"), self.token_of("eve")]
        self.apply(user, self.user("eve"), entity)
        self.wait("both tokens to end", lambda: not any(map(self.works, tokens)))
        self.assertEqual([self.log_in(f"userpass/login/{name}", password=self.secret_word) for name in ("bob", "eve")], [[], []])

    def test_what_cannot_be_revoked_is_named_with_its_end(self):
        self.use("pki")
        batch = write(f"{USERS}/bob", {"token_policies": ["reader"], "token_type": "batch", "token_ttl": "20s"}, dataFrom=self.source)
        ca = write("pki/root/generate/internal", ROOT_CA)
        self.declare(batch, ca, write("pki/roles/web", {"allow_any_name": True, "max_ttl": "25s"}))
        self.declare(ca, reason="NotRevocable")
        with world.without_operator():
            pass
        self.settle()
        self.assertRegex(self.assert_state(batch["path"], "NotRevocable"), r"Batch tokens .* ends at 20\d\d-")
        self.assertRegex(self.assert_state("pki/roles/web", "NotRevocable"), r"Certificates .* ends at 20\d\d-")
        self.configuration.wait_reason("InSync", 40)


class OnTheNewerVersion(Offboarding):
    version = NEWER_VERSION


if __name__ == "__main__":
    main()
