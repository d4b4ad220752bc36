"""What the tokens of an OpenBaoAccess may do on a real server: after the access is created again, and for a PushSecret."""

import datetime
import hashlib

from dev.sandbox import world
from dev.stage.clients import accesses, api
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

MARK = {"custom_metadata": {"managed-by": "external-secrets"}}


class Accesses(LiveStory):
    version = VERSION

    def begin(self, kind="kv-v2", **paths):
        management = accesses.management(namespaces=[self.namespace])
        self.vault.create(1, version=self.version, management=management).wait_running()
        configuration = accesses.Configuration(self.vault)
        configuration.apply(mounts=[{"path": "secret", "type": kind}])
        configuration.wait_ready()
        accesses.make_tenant(self.namespace, "shop")
        self.access = accesses.Access(self.vault, self.namespace, "shop")
        self.access.apply("shop", **paths)
        self.access.wait_ready()

    def ask(self, method, path, body=None):
        return accesses.must(self.vault, self.vault.token(), method, path, body).get("data")

    def logged_in(self):
        application = self.access.application()
        self.assertEqual(application.log_in_as(self.namespace, "shop"), 200)
        return application

    def begin_with_secrets(self):
        self.begin(read=["db"])
        for name in ("db", "new"):
            self.ask("POST", f"secret/data/{self.namespace}/{name}", {"data": {"password": name}})

    def create_again(self):
        """No operator sees it gone."""
        with world.without_operator():
            self.access.remove()
            self.access.apply("shop", read=["db", "new"])
        self.access.wait_ready()

    def assert_cut_off(self, old):
        self.assertEqual([old.read("db")[0], old.read("new")[0]], [403, 403])
        self.assertEqual(self.logged_in().read("new"), (200, "new"))

    def restore(self, snapshot, old):
        """The snapshot has the old token and its policy, so it reads until the operator has looked."""
        with world.without_operator():
            self.assertEqual(self.vault.leader_endpoint().put_back(snapshot, self.vault.token()), 204)
            until("the old token to be back", lambda: old.read("db")[0] == 200, 60)
        until("the old token to lose its rights", lambda: old.read("db")[0] == 403, 60)
        fresh = self.access.application()
        until("a new login to read", lambda: fresh.log_in_as(self.namespace, "shop") == 200 and fresh.read("new")[0] == 200, 60)

    def test_an_access_that_is_created_again_revives_no_token(self):
        self.begin_with_secrets()
        first = self.logged_in()
        snapshot = self.vault.leader_endpoint().snapshot(self.vault.token())
        self.access.remove()
        until("the token to lose its rights", lambda: first.read("db")[0] == 403, 30)
        until("the token to end", lambda: first.server.call("GET", "auth/token/lookup-self", token=first.token)[0] == 403, 30)
        self.access.apply("shop", read=["db", "new"])
        self.access.wait_ready()
        self.assert_cut_off(first)
        second = self.logged_in()
        self.create_again()
        self.assert_cut_off(second)
        self.restore(snapshot, first)

    def test_all_that_a_person_changes_is_reset_and_the_tokens_of_that_change_end(self):
        self.begin_with_secrets()
        role, mount = f"auth/jwt-apps/role/{self.namespace}.shop", "sys/auth/jwt-apps/tune"
        policy = "sys/policies/acl/" + self.ask("GET", role)["token_policies"][0]
        settings = lambda: {path: {name: value for name, value in self.ask("GET", path).items() if name not in ("version", "modified")}
                            for path in (role, policy, mount, "auth/jwt-apps/config")}
        before, own = settings(), self.logged_in()
        accesses.make_tenant(self.namespace, "other")
        with world.without_operator():
            self.ask("POST", role, {"role_type": "jwt", "bound_subject": f"system:serviceaccount:{self.namespace}:other"})
            other = self.access.application()
            self.assertEqual(other.log_in_as(self.namespace, "other"), 200)
            self.ask("POST", role, {"role_type": "jwt", "bound_subject": before[role]["bound_subject"]})
            self.ask("POST", role, {"role_type": "jwt", "token_max_ttl": "500h"})
            renewed = self.logged_in()
            self.ask("POST", "auth/token/renew", {"token": renewed.token, "increment": "400h"})
            self.ask("POST", "sys/policies/acl/wide", {"policy": 'path "secret/*" { capabilities = ["read"] }'})
            self.ask("POST", role, {"role_type": "jwt", "token_policies": ["wide"]})
            wide = self.logged_in()
            self.assertEqual(wide.read("new")[0], 200)
            self.ask("POST", role, {"role_type": "jwt", "token_bound_cidrs": ["192.0.2.0/24"], "expiration_leeway": "8760h", "token_type": "batch",
                                    "bound_claims": {"a": "b"}, "token_no_default_policy": True, "claim_mappings": {"a": "b"}})
            self.ask("POST", policy, {"policy": before[policy]["policy"], "cas_required": True, "cas": 1, "ttl": "1h"})
            self.ask("POST", mount, {"max_lease_ttl": "1m", "default_lease_ttl": "1m", "token_type": "batch"})
            self.ask("POST", "auth/jwt-apps/config", {**before["auth/jwt-apps/config"], "jwt_supported_algs": ["EdDSA"], "default_role": "other"})
        until("the wide token to end", lambda: wide.read("new")[0] == 403, 30)
        until("the other two tokens to end", lambda: other.read("db")[0] == renewed.read("db")[0] == 403, 30)
        self.assertEqual(own.read("db"), (200, "db"))
        empty_alike = lambda all: {(path, name): value or None for path, one in all.items() for name, value in one.items() if value}
        self.assertEqual(empty_alike(settings()), empty_alike(before))
        self.assertEqual(self.logged_in().read("db"), (200, "db"))

    def give_the_role_to_another_account(self):
        """Gives ten of its tokens."""
        accesses.make_tenant(self.namespace, "other")
        self.ask("POST", f"auth/jwt-apps/role/{self.namespace}.shop",
                 {"role_type": "jwt", "bound_subject": f"system:serviceaccount:{self.namespace}:other"})
        others = [self.access.application() for _ in range(10)]
        self.assertEqual({one.log_in_as(self.namespace, "other") for one in others}, {200})
        return others

    def test_the_search_through_many_tokens_keeps_no_new_access_waiting(self):
        self.begin_with_secrets()
        quota = "sys/quotas/rate-limit/lookups"
        with world.without_operator():
            for _ in range(2000):
                self.ask("POST", "auth/token/create", {"ttl": "1h"})
            others = self.give_the_role_to_another_account()
            self.ask("POST", quota, {"path": "auth/token/lookup-accessor", "rate": 50})  # in the place of many more tokens
        until("the role to be repaired", lambda: self.access.application().log_in_as(self.namespace, "shop") == 200, 60)
        new = accesses.Access(self.vault, self.namespace, "other")
        new.apply("other", read=["db"])
        new.wait_ready()
        self.assertIn(200, {one.read("db")[0] for one in others})
        self.access.wait_reason("Revoking")
        with world.without_operator():  # the role is as declared, so only the stored duty tells the next operator
            self.ask("DELETE", quota)
        self.access.wait_ready()
        self.assertEqual({one.read("db")[0] for one in others}, {403})

    def test_a_search_for_tokens_that_is_refused_is_reported_and_tried_again(self):
        self.begin_with_secrets()
        with world.without_operator():
            self.ask("POST", "sys/policies/acl/no-lists", {"policy": 'path "auth/token/accessors/*" { capabilities = ["deny"] }'})
            for entity in self.ask("GET", "identity/entity/id?list=true")["keys"]:
                self.ask("POST", f"identity/entity/id/{entity}", {"policies": ["no-lists"]})
            others = self.give_the_role_to_another_account()
        self.access.wait_reason("RevocationFailed", 60)
        self.assertIn("RevocationFailed", [one["reason"] for one in self.vault.events()])
        self.ask("DELETE", "sys/policies/acl/no-lists")
        until("the tokens to end", lambda: {one.read("db")[0] for one in others} == {403}, 90)

    def make_it_earlier(self):
        """As a release left it whose policies had no UID in their names. Gives the policy's path."""
        role = f"auth/jwt-apps/role/{self.namespace}.shop"
        [name] = self.ask("GET", role)["token_policies"]
        former = f"openbao-access.{self.namespace}.shop.{hashlib.sha256(b'shop').hexdigest()[:12]}"
        self.ask("POST", f"sys/policies/acl/{former}", {"policy": self.ask("GET", f"sys/policies/acl/{name}")["policy"]})
        self.ask("DELETE", f"sys/policies/acl/{name}")
        self.ask("POST", role, {"role_type": "jwt", "token_policies": [former]})
        api.merge("ConfigMap", self.namespace, "shop-openbao", {"metadata": {"annotations": {"openbao.org/policy": None}}})
        return f"sys/policies/acl/{former}"

    def test_an_access_of_an_earlier_release_keeps_its_tokens_to_itself(self):
        self.begin_with_secrets()
        with world.without_operator():
            policy = self.make_it_earlier()
            old, before = self.logged_in(), self.ask("GET", policy)
            snapshot = self.vault.leader_endpoint().snapshot(self.vault.token())
            api.delete("ConfigMap", self.namespace, "shop-openbao")
            api.must("PATCH", api.path("OpenBaoAccess", self.namespace, "shop", "status"), {"status": None}, api.MERGE_PATCH)
        self.access.wait_ready()
        self.assertEqual((old.read("db"), self.ask("GET", policy)), ((200, "db"), before))
        self.access.apply("shop", read=["db", "new"])
        self.access.wait_ready()
        self.assertEqual(old.read("new"), (200, "new"))

        # A creationTimestamp has whole seconds, and no upgrade is as fast as this test.
        written = datetime.datetime.fromisoformat(before["modified"][:19] + "+00:00")
        until("the next second", lambda: (datetime.datetime.now(datetime.UTC) - written).total_seconds() > 1)
        self.create_again()
        self.assert_cut_off(old)
        self.restore(snapshot, old)

    def assert_answers(self, application, *requests):
        for method, path, body, status in requests:
            got, answer = application.server.call(method, f"secret/{path}", body, application.token)
            self.assertEqual(got, status, f"{method} {path}: {answer}")

    def test_the_requests_of_a_push_secret_on_version_2(self):
        """Those of External Secrets 2.9, in their order: a first push, a second with check-and-set, and a deletion."""
        self.begin(read=["tls/*"], write=["uploads/*"], push=["tls/*", "alone"])
        application = self.logged_in()
        for name in ("tls/web", "alone"):
            data, metadata = (f"{endpoint}/{self.namespace}/{name}" for endpoint in ("data", "metadata"))
            self.assert_answers(
                application,
                ("GET", data, None, 404),
                ("PUT", metadata, MARK, 204),
                ("PUT", data, {"data": {"a": "1"}, "options": {"cas": 0}}, 200),
                ("GET", data, None, 200),
                ("GET", metadata, None, 200),
                ("PUT", metadata, MARK, 204),
                ("PUT", data, {"data": {"a": "2"}, "options": {"cas": 1}}, 200),
                ("PUT", metadata, {**MARK, "max_versions": 1}, 403),
                ("PUT", f"destroy/{self.namespace}/{name}", {"versions": [1]}, 403),
                ("DELETE", data, None, 204),
                ("DELETE", metadata, None, 204),
                ("GET", metadata, None, 404),
            )
        self.assert_answers(
            application,
            ("GET", f"metadata/{self.namespace}/tls/?list=true&limit=5", None, 404),
            ("PUT", f"data/{self.namespace}/uploads/a", {"data": {"a": "1"}}, 200),
            ("PUT", f"metadata/{self.namespace}/uploads/a", MARK, 403),
            ("DELETE", f"metadata/{self.namespace}/uploads/a", None, 403),
            ("PUT", "metadata/other/tls/web", MARK, 403),
        )

    def test_the_requests_of_a_push_secret_on_version_1(self):
        """There the mark is a key of the secret."""
        self.begin("kv", push=["tls/*"])
        path = f"{self.namespace}/tls/web"
        self.assert_answers(
            self.logged_in(),
            ("GET", path, None, 404),
            ("PUT", path, {"a": "1", **MARK}, 204),
            ("GET", path, None, 200),
            ("PUT", path, {"a": "2", **MARK}, 204),
            ("DELETE", path, None, 204),
            ("GET", f"{self.namespace}/tls/?list=true", None, 403),
            ("PUT", f"{self.namespace}/db", {"a": "1"}, 403),
        )


class OnTheNewerVersion(Accesses):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
