"""What the operator tells a person to do is done word for word, and the cluster is whole again."""

import os
import re
import subprocess
import tempfile

from dev.stage import CLUSTER_CACHE
from dev.stage.cases.blue_green_story import BlueGreenStory
from dev.stage.cases.story import main
from dev.stage.clients import blue_green
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.waiting import until


class ByHand(BlueGreenStory):
    nonce = None  # of the last time

    def type(self, words, **more):
        """Runs the command that ends `words`, in a shell as a person has it."""
        command = re.search(r"(kubectl -n|echo ').*", words)[0]
        path = f"{CLUSTER_CACHE}/openbao-{VERSION}:{os.environ['PATH']}"
        environment = {**os.environ, "PATH": path, "TOKEN": self.vault.token(), **more}
        done = subprocess.run(
            ["bash", "-c", command], env=environment, capture_output=True, text=True, timeout=60
        )
        print(f"  $ {command[:100]}\n{done.stdout}{done.stderr}", flush=True)
        self.assertEqual(done.returncode, 0, f"{command}: {done.stderr}")
        return done.stdout

    def glass(self, reason):
        status = self.vault.status

        def is_broken():
            glass = status().get("breakGlass", {})
            return glass if glass.get("active") and glass["nonce"] != self.nonce else None

        glass = until("the glass to be broken", is_broken, 300, last=self.vault.describe)
        self.assertEqual(glass["reason"], reason)
        self.nonce = glass["nonce"]
        return glass["steps"]

    def step(self, steps, words):
        found = [step for step in steps if words in step]
        self.assertTrue(found, f"no step has the words {words!r}: {steps}")
        return found

    def test_break_glass(self):
        """Green has votes that nobody may take: first they are taken by hand, then the Jobs get
        their rights and do the rest."""
        vault = self.stand_and_wait()
        green = f"{vault.name}-{blue_green.status(vault)['greenRevision']}"
        for ordinal in range(3):
            self.give_vote(f"{green}-{ordinal}")
        vault.wait_voters(6)
        blue_green.ask(vault, "rollback")

        steps = self.glass("RollbackConsensusRepairFailed")
        self.type(self.step(steps, "Read why")[0])
        self.type(self.step(steps, "Look at the pods")[0])
        who_votes = self.step(steps, "See who votes")[0]
        self.assertIn(f"{green}-0", self.type(who_votes))
        for words in self.step(steps, "must not vote"):
            self.type(words)
        until("Green to have no vote",
              lambda: not re.search(rf"{green}-.* true", self.type(who_votes)), 60, 2)
        self.type(steps[-1])

        steps = self.glass("RollbackCleanupPeerRemovalFailed")
        self.type(self.step(steps, "lacks a right")[0])
        self.type(steps[-1])
        blue_green.wait_back(vault, VERSION)
        self.is_whole(vault, 3, VERSION)

    def test_remove_peers(self):
        """The same end, but Green's servers are removed by hand."""
        vault = self.stand_and_wait()
        blue_green.ask(vault, "rollback")
        steps = self.glass("RollbackCleanupPeerRemovalFailed")
        for words in self.step(steps, "must not be in Raft"):
            self.type(words)
        self.type(steps[-1])
        blue_green.wait_back(vault, VERSION)
        self.is_whole(vault, 3, VERSION)

    def test_rights_missing(self):
        """Jobs whose role lacks rights: the upgrade stands, says what to write, and goes on."""
        vault = self.vault = self.ready_cluster()
        self.take_rights()
        vault.change(version=NEWER_VERSION)
        failure = until("the upgrade to stand",
                        lambda: blue_green.status(vault).get("failure"), 300, last=vault.describe)
        self.assertEqual(failure["reason"], "ExecutorRightsMissing")
        self.assertEqual(len(vault.leaders()), 1)
        with tempfile.NamedTemporaryFile("w", suffix=".pem") as ca:
            ca.write(vault.ca())
            ca.flush()
            server = vault.leader_endpoint()
            self.type(failure["message"], BAO_TOKEN=vault.token(), BAO_CACERT=ca.name,
                      BAO_ADDR=f"https://{server.address}:8200",
                      BAO_TLS_SERVER_NAME=server.server_name)
        blue_green.ask(vault, "retry")
        blue_green.wait_at(vault, NEWER_VERSION)
        self.is_whole(vault, 3, NEWER_VERSION)


if __name__ == "__main__":
    main()
