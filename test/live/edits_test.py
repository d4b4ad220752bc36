"""Every field that reaches the servers' configuration is set, changed, removed and set again on three
real servers, while a client writes. Then come an election, a backup, a restore test and the upgrade.

    edits_test.py [GROUP]

The table is in edits/, and edits_table_test.py checks that it is complete.
"""

import base64
import re
import sys
import time
from pathlib import Path

from test.live.live_story import LiveStory, main

# isort: split
from dev.stage import installation
from dev.stage.clients import api, backing_up, drilling, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until
from test.live.edits import GROUPS
from test.live.edits.table import filled, patch

ROLLOUT_SECONDS = 420
WRITE_SECONDS = 0.3  # at the usual pace the writes take more CPU time than the edits
BACKUP_POLICY = 'path "sys/storage/raft/snapshot" { capabilities = ["read"] }'


class Edits(LiveStory):
    def play(self, group):
        self.group, self.elsewhere = group, f"{self.vault.namespace}-drill"
        drilling.make_namespace(self.elsewhere, self.vault.namespace)
        self.store = self.enterContext(backing_up.ObjectStore())
        for namespace in (self.vault.namespace, self.elsewhere):
            self.store.credentials(namespace)
        self.values = group.prepare(self)
        self.applied = filled(group.spec("removed"), self.values)
        self.vault.create(3, **self.applied).wait_running().wait_voters(3)
        self.vault.wait_following()
        with Writer(self.vault, period=WRITE_SECONDS) as writer:
            for step in ("first", "second", "removed", "first"):
                self.timed(writer, step, lambda step=step: self.edit(step))
            self.timed(writer, "election", self.elect)
            self.timed(writer, "backup and restore test", self.back_up_and_test)
            if "version" not in group.base:
                self.timed(writer, "upgrade", self.upgrade)
        self.assertEqual(writer.lost(), [])

    def timed(self, writer, name, step):
        began = time.monotonic()
        step()
        until("writes to go on", lambda: writer.resumed_after(began), 60)
        took, (gap, _failed) = time.monotonic() - began, writer.gap_since(began)
        print(f"  {self.group.name}: {name}: {took:.0f} s, {gap:.1f} s without a write", flush=True)
        # Whatever the machine's load, no server may have failed to take the lead or a setting.
        for log in Path(installation.operator_log).parent.glob(f"{self.vault.namespace}_vault-?_*.log"):
            text = log.read_text(errors="replace")
            pattern = r".*(?:unknown or unsupported field|failed to .* audit device).*"
            self.assertEqual(re.findall(pattern, text)[:3], [], log.name)

    def edit(self, step):
        before = {uid for uid, _restarts in self.vault.identities().values()}
        wanted = filled(self.group.spec(step), self.values)
        generation = self.vault.change(**patch(self.applied, wanted))
        self.applied = wanted

        def is_rolled_out():
            ready, refused = self.vault.condition("Ready"), self.vault.condition("Stalled")
            if refused.get("status") == "True" and refused["observedGeneration"] == generation:
                self.fail(f"{step}: {refused['message']}")
            now = {uid for uid, _restarts in self.vault.identities().values()}
            settled = ready.get("status") == "True" and ready["observedGeneration"] == generation
            return settled and not now & before and self.vault.is_running()

        until(f"the edit {step}", is_rolled_out, ROLLOUT_SECONDS, 0.5, last=self.vault.describe)
        self.vault.wait_following()
        self.check(step)

    def check(self, step):
        config = self.vault.config()
        for edit in self.group.edits:
            first, second = edit.shows
            for pattern in {"first": first, "second": second}.get(step, ()):
                self.assertRegex(config, pattern)
            for pattern in (*first, *second) if step == "removed" else ():
                self.assertNotRegex(config, pattern)
            edit.verify(self, step)

    def elect(self):
        was = self.vault.leader()

        def another_leads():
            # A server that has stepped down can win the next election, so it is asked again.
            leader = self.vault.leader()
            if leader == was:
                status, _answer = self.vault.servers()[was].call("PUT", "sys/step-down", token=self.vault.token())
                self.assertEqual(status, 204)
                until("the leader to step down", lambda: self.vault.leader() != was, 60, 0.2)
            return leader not in (None, was)

        until("another leader", another_leads, 90, 0.2)
        self.vault.wait_following()

    def backup_login(self):
        leader, root = self.vault.leader_endpoint(), self.vault.token()
        leader.call("PUT", "sys/policies/acl/backup", {"policy": BACKUP_POLICY}, root)
        _status, made = leader.call("POST", "auth/token/create", {"policies": ["backup"]}, root)
        token = base64.b64encode(made["auth"]["client_token"].encode()).decode()
        metadata = {"name": "backup-token", "namespace": self.vault.namespace}
        api.create({"kind": "Secret", "metadata": metadata, "data": {"token": token}})
        return {"name": "backup-token"}

    def back_up_and_test(self):
        test = drilling.spec(self.elsewhere)
        test["clusterTemplate"].update(filled(self.group.copy, self.values))
        backup = {"schedule": backing_up.NIGHTLY, "target": self.store.target(), "restoreTest": test}
        self.vault.change(backup={**backup, "tokenSecretRef": self.backup_login()})
        backing_up.ask(self.vault, "now")
        backing_up.wait_good(self.vault, 1)
        drilling.wait_over(self.vault)
        passed = drilling.passed(self.vault)
        self.assertEqual(passed["status"], "True", passed)

    def upgrade(self):
        self.vault.change(version=NEWER_VERSION)
        upgrading.wait_at(self.vault, NEWER_VERSION)
        self.assertEqual(set(upgrading.versions(self.vault).values()), {NEWER_VERSION})
        self.vault.wait_following()
        self.check("first")


for _name, _group in GROUPS.items():
    setattr(Edits, f"test_{_name}", lambda self, group=_group: self.play(group))

if __name__ == "__main__":
    chosen = [word for word in sys.argv[1:] if word != "--inside"]
    if len(chosen) > 1 or not set(chosen) <= GROUPS.keys():
        raise SystemExit(f"usage: edits_test.py [{'|'.join(GROUPS)}]")
    main(VERSION, NEWER_VERSION, only=f"Edits.test_{chosen[0]}" if chosen else "", store=True)
