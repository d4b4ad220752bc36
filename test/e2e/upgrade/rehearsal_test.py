"""An upgrade is rehearsed on a copy of real data, and real breaks between versions stop it before any server changes.

Each test ends with a search for the values and tokens in logs, Events, status and pods.
"""

import subprocess
import time

from dev import ROOT
from dev.stage.cases.story import Story, main
from dev.stage.clients import api, blue_green, isolation, one_secret, plugin, self_init, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.services import vault_data
from dev.stage.waiting import stays, until

# It cannot delete a namespace that an earlier version made: OpenBao's issue 4201.
BROKEN_VERSION = "2.7.1"
# What a network plugin does for the copy's policy, as far as the copy's check sees it.
BLOCK = ["ipproto", "tcp", "dport", "8299", "prohibit"]


class Rehearsal(Story):
    def setUp(self):
        super().setUp()
        if isolation.spec():  # in the sandbox's own network
            subprocess.run(["ip", "rule", "add", *BLOCK], check=True)
            self.addCleanup(subprocess.run, ["ip", "rule", "del", *BLOCK], check=True)

    def create(self, replicas, **spec):
        self.vault = self.cluster().create(replicas, service={"type": "ClusterIP"}, **spec)
        self.vault.wait_running().wait_voters(replicas)
        until("Ready", lambda: self.vault.condition("Ready").get("status") == "True", 180, last=self.vault.describe)
        self.servers = self.vault.identities()

    def put(self, path, /, **body):
        status, answer = self.vault.leader_endpoint().call("POST", path, body, self.vault.token(), 60)
        self.assertIn(status, (200, 204), f"{path}: {answer}")

    def run_plugin(self, words, code=0):
        done = one_secret.Person(self.vault, "").shell(f"kubectl baokeeper {words}")
        said = done.stdout + done.stderr
        print(f"$ {plugin.PROGRAM.name} {words}\n{said}", flush=True)
        self.secrets.hear("the plugin", said)
        self.assertEqual(done.returncode, code, said)
        return " ".join(said.split())

    def rehearsal(self):
        return self.vault.status().get("rehearsal", {})

    def wait_result(self, version):
        """Also looks for secrets in the examiner's log, which goes with it."""
        began, phases = time.monotonic(), {}

        def ended():
            found = self.rehearsal()
            phase = found.get("phase") if found.get("targetVersion") == version else None
            if phase and phase not in phases:
                phases[phase] = round(time.monotonic() - began, 1)
                self.secrets.look()
            return found if phase in ("Passed", "Failed") else None

        result = until(f"the rehearsal of {version} to end", ended, 420, 0.2, last=self.rehearsal)
        print(f"  phases began at {phases}\n{api.dump(result)}", flush=True)
        self.record(rehearsal_seconds=time.monotonic() - began)
        return result

    def wait_nothing_left(self):
        def left():
            kinds = (*one_secret.KINDS, "StatefulSet", "Service", "ConfigMap")
            names = (f"{kind} {one['metadata']['name']}" for kind in kinds for one in api.items(kind, self.namespace))
            return [name for name in names if "-trial-" in name]

        until("the copy to be gone", lambda: not left(), 120, last=left)

    def assert_untouched(self):
        self.wait_nothing_left()
        stays("no server changes", lambda: self.vault.identities() == self.servers, 3)
        self.assertEqual(set(upgrading.versions(self.vault).values()), {VERSION})

    def test_a_clean_upgrade_of_varied_data(self):
        self.create(3, upgrade={"rehearsal": {}}, audit=[{"type": "file", "path": "out", "fileOptions": {"filePath": "stdout"}}])
        kept = vault_data.fill(self.vault.leader_endpoint(), self.vault.token())
        for number, value in enumerate(kept.secrets()):
            self.secrets.know(f"value {number}", value)
        self.put("sys/namespaces/team")
        self.put("team/sys/mounts/kv", type="kv")
        self.put("team/kv/a", value=kept.setting)
        self.put("sys/quotas/rate-limit/slow", path="transit/", rate=1)
        # Nobody answers there, and the copy is shut in anyway.
        self.put("sys/mounts/database", type="database")
        self.put("database/config/shop", plugin_name="postgresql-database-plugin", verify_connection=False,
                 connection_url="postgresql://{{username}}:{{password}}@127.0.0.1:1/shop", username="bao", password=kept.setting)
        for seconds in range(5, 65, 2):  # some of them expire between the two inventories
            self.put("auth/token/create-orphan", policies=["shop"], ttl=f"{seconds}s")
            self.put(f"sys/policies/acl/for-{seconds}s", policy=vault_data.TEAM_POLICY, ttl=f"{seconds}s")
        with Writer(self.vault) as writer:
            self.vault.change(version=NEWER_VERSION)
            result = self.wait_result(NEWER_VERSION)
            self.assertEqual(result["reason"], "RehearsalPassed", result)
            upgrading.wait_at(self.vault, NEWER_VERSION)
        self.assertEqual(writer.lost(), [])
        for start in ("before", "after"):
            self.assertGreater(result[start]["startSeconds"], 0)
            self.assertGreater(result[start]["memoryBytes"], 0)
        same = next(one["message"] for one in result["findings"] if one["message"].startswith("These are the same"))
        for words in ("the cluster ID", "1 namespace", "2 PKI issuers", "quota", "connection"):
            self.assertIn(words, same)
        self.wait_nothing_left()

    def test_an_ldap_mount_whose_check_was_skipped(self):
        self.create(1, upgrade={"skipChecks": ["MountsSupported"]})
        self.put("sys/auth/ldap", type="ldap")
        began = time.monotonic()
        said = self.run_plugin(f"upgrade vault {NEWER_VERSION} --rehearse --wait", 1)
        self.record(rehearsal_seconds=time.monotonic() - began)
        self.assertIn("auth/ldap/ does not answer any more", said)
        stalled = self.vault.wait_condition("Stalled", "RehearsalDiffers", "True")
        self.assertIn("auth/ldap/", stalled["message"])
        ways = self.vault.status()["problems"][0]["waysOut"]
        self.assertIn("spec.upgrade.skipChecks", [way.get("subject") for way in ways])
        self.assertIn("RehearsalFailed", [event["reason"] for event in self.vault.events()])
        self.assert_untouched()

        status, _ = self.vault.leader_endpoint().call("DELETE", "sys/auth/ldap", None, self.vault.token())
        self.assertEqual(status, 204)
        self.assertIn("nothing differs", self.run_plugin("upgrade retry vault --wait"))
        upgrading.wait_at(self.vault, NEWER_VERSION)

    def test_namespaces_that_cannot_be_deleted(self):
        """Blue-green, without a root token."""
        if not isolation.spec():
            subprocess.run([ROOT / "dev/cluster/openbao-image", BROKEN_VERSION], check=True)
        self_init.make_account(self.namespace)
        self.create(1, selfInit=self_init.spec(self.namespace), upgrade={"strategy": "BlueGreen", "rehearsal": {}})
        self.put("sys/namespaces/team")
        self.vault.change(version=BROKEN_VERSION)
        result = self.wait_result(BROKEN_VERSION)
        self.assertEqual(result["reason"], "RehearsalDiffers", result)
        self.assertIn("cannot delete a namespace", result["message"])
        self.assert_untouched()
        self.assertNotIn("phase", self.vault.status().get("blueGreen", {}))

        self.vault.change(version=NEWER_VERSION)
        self.assertEqual(self.wait_result(NEWER_VERSION)["reason"], "RehearsalPassed")
        until("Green to serve", lambda: blue_green.is_at(self.vault, NEWER_VERSION), 420, last=self.vault.describe)

    def test_only_the_rehearsal_of_what_cannot_all_be_read(self):
        self.create(1, upgrade={"skipChecks": ["MountsSupported"]})
        self.put("sys/namespaces/closed")
        self.put("sys/namespaces/api-lock/lock/closed")
        said = self.run_plugin(f"upgrade vault {NEWER_VERSION} --rehearse --dry-run")
        self.assertEqual(self.rehearsal()["reason"], "RehearsalIncomplete")
        self.assertRegex(said, "unknown Inventory Nothing in the namespace closed/ could be read")
        self.assertEqual(said.count("unknown Inventory"), 1)
        self.assertEqual(self.vault.object()["spec"]["version"], VERSION)
        self.assert_untouched()


if __name__ == "__main__":
    main()
