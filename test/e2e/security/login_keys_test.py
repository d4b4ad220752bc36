"""The API server signs with another key: logins go on, and clusters that cannot follow say so."""

import subprocess

from dev import ROOT
from dev.stage.cases.story import Story, main
from dev.stage.clients import api, plugin, self_init
from dev.stage.waiting import until

# What the operator could do in clusters that were made before it followed the keys.
EARLIER_POLICY = """path "sys/storage/raft/autopilot/configuration" { capabilities = ["read", "update"] }
path "sys/storage/raft/configuration" { capabilities = ["read"] }"""


def autopilot(trailing):
    return {"raft": {"autopilot": {"maxTrailingLogs": trailing}}}


class LoginKeys(Story):
    def setUp(self):
        super().setUp()
        self_init.make_account(self.namespace)
        # With spec.configuration from the start. Adding it later brings its defaults, which restart the server, and a pod
        # cannot come back while the API server restarts with another key.
        self.vault = self.cluster().create(1, selfInit=self_init.spec(self.namespace), configuration=autopilot(2000))
        wanted = self_init.spec(self.namespace)
        wanted["requests"] += [
            {
                "name": "earlier-policy",
                "operation": "update",
                "path": "sys/policies/acl/openbao-operator",
                "policy": {"policy": EARLIER_POLICY},
            },
            {
                "name": "no-second-way-in",
                "operation": "update",
                "path": "auth/jwt-operator-discovery/role/openbao-operator",
                "data": {"role_type": "jwt", "user_claim": "sub", "bound_subject": "nobody"},
            },
        ]
        self.earlier = self.cluster("earlier").create(1, selfInit=wanted)
        for cluster in self.clusters:
            cluster.wait_running()
        self.template = self.vault.stateful_set()["spec"]["template"]
        self.administrator = self.earlier.token()

    def known_keys(self):
        return api.at(self.vault.status(), "workload", "loginKeysHash")

    def change_key(self, step):
        subprocess.run([ROOT / "dev" / "cluster" / "signing-key", step], check=True)

    def wait_new_keys(self, before):
        self.vault.touch()
        until("OpenBao to have the new keys", lambda: self.known_keys() not in (None, before), 60)

    def check_login(self, trailing):
        """The operator changes a setting of the servers, which needs a login of now."""
        self.vault.change(configuration=autopilot(trailing))
        where = "sys/storage/raft/autopilot/configuration"

        def sent():
            leader = self.vault.leader_endpoint()
            _, answer = leader.call("GET", where, token=self.vault.token())
            return api.at(answer, "data", "max_trailing_logs") == trailing

        until("the operator to send a setting", sent, 60)
        self.assertEqual(self.vault.condition("Degraded")["status"], "False")
        self.vault.wait_running()
        self.assertEqual(self.vault.stateful_set()["spec"]["template"], self.template, "the setting restarts the server")

    def run_advice(self, reason):
        """What an administrator does: the way out that status names."""
        self.assertEqual(self.earlier.ways_out(reason), ["CreateLogin"])
        words = ("create-login", self.earlier.name, "-n", self.earlier.namespace)
        done = plugin.run(*words, BAO_TOKEN=self.administrator)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_signing_key_changes(self):
        until("OpenBao to have today's keys", self.known_keys, 60)
        self.earlier.wait_condition("Degraded", "LoginKeysNotFollowed", "True", 60)

        before = self.known_keys()
        self.change_key("publish")
        self.wait_new_keys(before)
        self.change_key("sign")
        self.check_login(2001)

        # Nobody ran the command in time: it brings the keys and the right.
        self.earlier.touch()
        self.earlier.wait_condition("Degraded", "OperatorLoginRefused", "True", 120)
        self.run_advice("OperatorLoginRefused")
        until(
            "the earlier cluster to follow",
            lambda: self.earlier.condition("Degraded")["status"] == "False",
            120,
        )

        # Signed with a key that nobody could know before: the second way in is left.
        before = self.known_keys()
        self.change_key("sign")
        self.wait_new_keys(before)
        self.check_login(2002)


if __name__ == "__main__":
    main()
