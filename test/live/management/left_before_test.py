"""The last release left users and tokens behind. The upgrade deletes none of them, lists them, and its advice ends them."""

from dev.stage.clients.cluster import NEWER_VERSION
from test.live.management import earlier_operator_test as earlier
from test.live.management.shared_cluster import ADMIN, READER, main, write

COMMIT = "bf5c938b"
USERS, ROLE = "auth/userpass/users", "auth/approle/role/ci"


class LeftBefore(earlier.AfterARelease):
    commit = COMMIT

    def test_nothing_that_had_left_is_deleted_or_revoked(self):
        self.use("auth/userpass", "auth/approle")
        self.policies = [READER, ADMIN]
        word, source = self.password("people")
        user = lambda name, *policies, **more: write(f"{USERS}/{name}", {"token_policies": list(policies)}, dataFrom=source, **more)
        others = [write(ROLE, {"token_policies": ["reader"]}), user("alice", "admin")]
        secret_id = write(f"{ROLE}/secret-id", toSecret={"name": "ci", "keys": ["role_id", "secret_id"]})
        with self.under_the_released_operator():
            self.declare(*others, secret_id, user("left", "admin"), user("narrowed", "admin"), user("deleted", deletionPolicy="Delete"), user("later"))
            tokens = {name: self.token_from(f"userpass/login/{name}", password=word) for name in ("left", "narrowed", "deleted", "later")}
            tokens["ci"] = self.token_from("approle/login", **self.secret("ci"))
            self.declare(*others, secret_id, user("narrowed"), user("later"), reason="LeftBehind")
            before = self.writes_so_far()
        self.assert_the_upgrade_writes_nothing(before)
        self.assertIn("Delete it there", self.assert_state(f"{USERS}/left", "LeftBehind"))
        self.assertIn("a new revision", self.assert_state(f"{USERS}/narrowed", "LeftBehind"))
        self.assertIn("declare it and remove it again", self.assert_state(f"{USERS}/deleted", "LeftBehind"))

        self.declare(*others, user("narrowed"), reason="LeftBehind")
        self.assertEqual([name for name, token in tokens.items() if self.works(token)], ["left", "narrowed", "deleted"])
        self.declare(*others, user("narrowed", revision="2"), user("left"), user("deleted"))
        self.declare(*others, user("narrowed", revision="2"), reason="InSync")
        self.assertFalse(any(map(self.works, tokens.values())))


class OnTheNewerVersion(LeftBefore):
    version = NEWER_VERSION


if __name__ == "__main__":
    main(lacks=lambda: earlier.build_released(COMMIT))
