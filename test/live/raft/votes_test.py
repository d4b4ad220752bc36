"""A snapshot brings back OpenBao's list of non-voters. Whatever it says, exactly the wanted servers vote.

    votes_test.py [Votes.test_name]
"""

import sys

from dev.stage.cases.store_story import StoreStory
from dev.stage.clients import api, backing_up, blue_green, restoring, two_sites
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.waiting import stays, until
from test.live.live_story import main

# Autopilot follows a restored list within seconds, so right votes count only once they have lasted.
LASTING = 15


class Votes(StoreStory):
    def backup(self):
        return {"schedule": backing_up.NIGHTLY, "target": self.store.target()}

    def back_up(self, cluster):
        until("the Jobs' logins", lambda: api.at(cluster.status(), "workload", "loginKeysHash"), 120)
        backing_up.ask(cluster, "now")
        return backing_up.wait_good(cluster, 1, 240)["lastBackupName"]

    def restore(self, cluster, key):
        restoring.create(cluster, "back", self.store, key)
        restoring.wait_over(cluster, "back", seconds=180)

    def start_from_bucket(self, old, new, **spec):
        """`old` is lost, but for its seal key and its bucket."""
        key, token = old.secret("-unseal-key"), old.token()
        old.change(deletionPolicy="DeleteAll")
        old.delete()
        old.wait_gone(240)
        until("its pods and volumes to be gone", lambda: not old.pods() and not old.claims(), 240)
        labels = {**key["metadata"]["labels"], "openbao.org/cluster": new.name}
        metadata = {"name": f"{new.name}-unseal-key", "namespace": new.namespace, "labels": labels}
        api.apply({"kind": "Secret", "metadata": metadata, "data": key["data"]})
        new.sign_in(token)
        new.create(3, backup=self.backup(), restoreFrom={"cluster": old.name}, **spec)

    def check_votes(self, cluster):
        """Ready is said only with the right votes, and those last."""

        def voters():
            return sorted(name for name, votes in cluster.peers().items() if votes)

        cluster.wait_condition("Ready", "AsSpecified", "True", 300)
        wanted = [pod["metadata"]["name"] for pod in cluster.pods()]
        self.assertEqual(voters(), wanted)
        stays(f"only {wanted} vote", lambda: voters() in (wanted, []), LASTING)

    def pair(self, back_up_first=False):
        """Primary, standby, and a snapshot of the primary."""
        east = self.cluster("east").create(backup=self.backup()).wait_running(300)
        east.wait_voters(3)
        key = self.back_up(east) if back_up_first else None
        other = f"{self.namespace}-west"
        west = two_sites.add_standby(east, self.cluster("west", other))
        self.store.credentials(other)
        return east, west, key or self.back_up(east)

    def test_from_the_bucket_after_a_blue_green_upgrade(self):
        vault = self.cluster().create(backup=self.backup(), upgrade=blue_green.SPEC).wait_running(300)
        vault.wait_voters(3)
        until("the Jobs' logins", lambda: api.at(vault.status(), "workload", "loginKeysHash"), 120)
        vault.change(version=NEWER_VERSION)
        blue_green.wait_at(vault, NEWER_VERSION)
        self.back_up(vault)
        self.start_from_bucket(vault, vault, version=NEWER_VERSION)
        self.check_votes(vault)
        before = vault.leader()
        vault.kill_pod(api.get("Pod", self.namespace, before))
        until("another server to lead", lambda: vault.leader() not in (None, before), 60, last=vault.describe)

    def test_snapshot_taken_while_green_waited(self):
        manual = {**blue_green.SPEC, "blueGreen": {"autoPromote": False}}
        vault = self.cluster().create(backup=self.backup(), upgrade=manual).wait_running(300)
        vault.wait_voters(3)
        until("the Jobs' logins", lambda: api.at(vault.status(), "workload", "loginKeysHash"), 120)
        vault.change(version=NEWER_VERSION)
        blue_green.wait_waiting(vault, "AwaitingPromotion")
        key = self.back_up(vault)
        blue_green.ask(vault, "promote")
        blue_green.wait_at(vault, NEWER_VERSION)
        self.restore(vault, key)
        self.check_votes(vault)

    def test_restore_after_a_switch_over(self):
        east, west, key = self.pair()
        two_sites.ask(west, "switch-over")
        two_sites.wait_role(west, "Leading")
        two_sites.wait_role(east, "Following")
        self.restore(west, key)
        self.check_votes(west)

    def test_restore_to_before_the_standby(self):
        east, west, key = self.pair(back_up_first=True)
        self.restore(east, key)
        self.check_votes(east)
        two_sites.wait_role(west, "StandbyLoginRefused")  # so the primary did it alone

    def test_from_the_bucket_under_the_name_of_the_standby(self):
        east, west, _key = self.pair()
        west.change(deletionPolicy="DeleteAll")
        west.delete()
        west.wait_gone(240)
        new = self.cluster("west")
        self.start_from_bucket(east, new)
        self.check_votes(new)

    def test_demoted_by_hand(self):
        vault = self.cluster().create(**backing_up.spec(self.namespace, self.store)).wait_running(300)
        self.check_votes(vault)

        def call(path, body):
            status, answer = vault.leader_endpoint().call("PUT", path, body, vault.token())
            self.assertEqual(status, 204, answer)

        def demote(*names):
            for name in names:
                call("sys/storage/raft/demote", {"server_id": name})
            until("a vote to be gone", lambda: not all(vault.peers().values()), 60)
            vault.touch()  # instead of the next resync

        leader = vault.leader()
        other = next(name for name in vault.servers() if name != leader)
        demote(leader, other)
        vault.wait_voters(3)
        self.check_votes(vault)
        state = vault.leader_endpoint().call("GET", "sys/storage/raft/autopilot/state", token=vault.token())[1]
        self.assertEqual(state["data"]["servers"][leader]["node_type"], "voter")

        path = "sys/policies/acl/openbao-operator"
        policy = vault.leader_endpoint().call("GET", path, token=vault.token())[1]["data"]["policy"]
        call(path, {"policy": "\n".join(line for line in policy.splitlines() if "raft/promote" not in line)})
        demote(other)
        message = vault.wait_condition("Ready", "VotersMissing", "False", 120)["message"]
        advised = lambda: f"RunBao operator raft promote {other}" in vault.ways_out("VotersMissing")
        until("the command", advised, 60, last=lambda: message)
        call("sys/storage/raft/promote", {"server_id": other})
        self.check_votes(vault)

    def test_demoted_between_two_rounds_of_restarts(self):
        vault = self.cluster().create(**backing_up.spec(self.namespace, self.store)).wait_running(300)
        vault.wait_voters(3)

        def restart_all(level):
            before = vault.pods()
            vault.change(configuration={"logLevel": level})
            for pod in reversed(before):
                vault.wait_restarted(pod)
            self.check_votes(vault)

        restart_all("debug")
        other = next(name for name in ("vault-0", "vault-1") if name != vault.leader())
        status, answer = vault.leader_endpoint().call("PUT", "sys/storage/raft/demote", {"server_id": other}, vault.token())
        self.assertEqual(status, 204, answer)
        until("its vote to be gone", lambda: vault.peers().get(other) is False, 60)
        restart_all("info")
        reasons = [event["reason"] for event in vault.events() if event["reason"] in ("ServerPromoted", "RestartingServer")]
        self.assertEqual(reasons[-4:], ["ServerPromoted"] + 3 * ["RestartingServer"])


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION, only=sys.argv[1] if sys.argv[1:2] not in ([], ["--inside"]) else "", store=True)
