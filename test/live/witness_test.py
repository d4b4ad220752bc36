"""The witness passes a cluster that serves, and fails one that only says so.

Without an operator, status stays Ready whatever happens to the servers.
"""

import contextlib
import os
import signal
import unittest

from dev.sandbox import world
from dev.stage import node
from dev.stage.clients import api, openbao
from dev.stage.waiting import until
from dev.stage.witness import check
from dev.stage.witness.story import Witnessed
from dev.stage.witness.subject import Subject
from test.live.live_story import LiveStory, main


class Witness(LiveStory):
    def verdict(self, grace=check.GRACE_SECONDS):
        return check.check(Subject(self.vault.namespace, self.vault.name), grace=grace)

    def assert_fails(self, words):
        verdict = self.verdict(grace=1)
        self.assertEqual(verdict.outcome, "FAILED", verdict)
        self.assertRegex(str(verdict), words)

    def ask(self, path, body):
        status, answer = self.vault.leader_endpoint().call("POST", path, body, self.vault.token(), 30)
        self.assertIn(status, (200, 204), answer)

    def a_story_fails_for_a_demoted_server(self, follower):
        class Forgetful(Witnessed):
            namespace = self.vault.namespace

            def test_nothing(self):
                pass

        self.ask("sys/storage/raft/demote", {"server_id": follower})
        until("the demotion", lambda: self.vault.peers().get(follower) is False)
        result = unittest.TestResult()
        with contextlib.redirect_stdout(None):  # its line must not be counted
            Forgetful("test_nothing").run(result)
        self.assertEqual((len(result.failures), result.errors), (1, []))
        self.assertRegex(result.failures[0][1], rf"the voters are \[[^]]*\], but should be .*{follower}")
        self.ask("sys/storage/raft/promote", {"server_id": follower})
        self.vault.wait_voters(3)

    def it_fails_for_a_server_that_stands_still(self, follower):
        process = node.server_process(api.get("Pod", self.vault.namespace, follower))
        os.kill(process, signal.SIGSTOP)
        try:
            self.assert_fails(f"{follower} has not applied index")
        finally:
            os.kill(process, signal.SIGCONT)
        self.vault.wait_following()

    def it_fails_for_a_service_that_leads_nowhere(self):
        select = lambda value: api.merge("Service", self.vault.namespace, "vault-active", {"spec": {"selector": {"no": value}}})
        select("pod")
        until("the Service to be empty", lambda: self.vault.service("-active").health()[0] == 0)
        self.assert_fails("the Service does not lead to the leader")
        select(None)

    def it_says_what_it_could_not_check(self):
        root = self.vault.token()
        api.delete("Secret", self.vault.namespace, "vault-root-token")
        self.assertRegex(str(self.verdict()), "^passed checked=write,votes,applied .*a token of the story")
        openbao.accepted_tokens.clear()
        self.assertRegex(str(self.verdict()), "^passed checked=applied unchecked=write,votes,kill .*no token may write")
        self.vault.sign_in(root)

    def test_ready_has_to_be_true(self):
        self.vault.create(3).wait_running().wait_voters(3)
        self.vault.wait_condition("Ready", "AsSpecified", "True")
        self.assertRegex(str(self.verdict()), "^passed checked=write,votes,applied .*the root token")
        follower = lambda: next(name for name in self.vault.servers() if name != self.vault.leader())
        with world.without_operator():
            self.a_story_fails_for_a_demoted_server(follower())
            self.it_fails_for_a_server_that_stands_still(follower())
            self.it_fails_for_a_service_that_leads_nowhere()
            self.it_says_what_it_could_not_check()
            subject = Subject(self.vault.namespace, self.vault.name)
            verdict = check.check(subject)
            check.kill_leader(subject, verdict)
            self.assertRegex(str(verdict), "^passed checked=write,votes,applied,kill .*writes went on")
        self.vault.wait_running()


if __name__ == "__main__":
    main()
