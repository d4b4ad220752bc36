"""Porcupine, with the model of the chaos story, accepts right histories and rejects each kind of wrong one. It needs Go."""

import subprocess
import tempfile
import unittest
from pathlib import Path

from dev import ROOT
from dev.stage.chaos import judge
from dev.stage.clients.history import Call, narrowed

UNKNOWN = None


def write(at, value, key="k", ended=0, expects=None):
    return Call("write", at, at + 1 if ended == 0 else ended, key, value, expects)


def delete(at, key="k", ended=0):
    return Call("delete", at, at + 1 if ended == 0 else ended, key)


def read(at, value, key="k"):
    return Call("read", at, at + 1, key, value)


RESTORED = [Call("backup", 10, 20), Call("restore", 30, 40)]


class Judge(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        if why := judge.build():
            raise AssertionError(why)

    def verdict(self, *calls, seconds=60):
        with tempfile.TemporaryDirectory() as directory:
            return judge.judge(narrowed(calls), Path(directory) / "history.jsonl", seconds)

    def accepts(self, *calls):
        self.assertTrue(self.verdict(*calls).passed)

    def rejects(self, *calls, key="k"):
        verdict = self.verdict(*calls)
        self.assertEqual((verdict.passed, verdict.rejected, verdict.undecided), (False, [key], []))

    def test_a_right_history(self):
        token = [write(0, "valid", "token/0"), read(2, "valid", "token/0"), delete(4, "token/0"), read(6, "", "token/0")]
        self.accepts(read(0, ""), write(2, "a"), write(4, "b", ended=9), read(5, "a"), read(7, "b"), delete(10), read(12, ""), *token)

    def test_a_lost_write(self):
        self.rejects(write(0, "a"), read(2, ""), write(0, "a", "other"), read(2, "a", "other"))

    def test_a_stale_read(self):
        self.rejects(write(0, "a"), write(2, "b"), read(4, "a"), read(6, "b"))

    def test_a_deleted_key_that_is_back(self):
        self.rejects(write(0, "a"), delete(2), read(4, ""), read(6, "a"))

    def test_a_revoked_token_that_works(self):
        self.rejects(write(0, "valid", "token/0"), delete(2, "token/0"), read(4, "valid", "token/0"), key="token/0")

    def test_a_key_that_nobody_wrote(self):
        self.rejects(read(0, "a"))

    def test_two_leaders_that_give_out_one_version(self):
        self.rejects(write(0, "1", expects=""), write(0, "1", expects=""))
        self.accepts(write(0, "1", expects=""), write(0, "1", expects="", ended=UNKNOWN), write(2, "2", expects="1"), read(4, "2"))

    def test_a_request_without_an_answer_takes_effect_once_or_never(self):
        unanswered = [write(0, "a"), write(2, "b", ended=UNKNOWN)]
        self.accepts(*unanswered, read(10, "a"))
        self.accepts(*unanswered, read(10, "a"), read(20, "b"))
        self.rejects(*unanswered, read(10, "b"), read(20, "a"))
        self.rejects(read(0, "b"), write(2, "b", ended=UNKNOWN))
        self.rejects(write(0, "valid"), delete(2, ended=UNKNOWN), read(10, ""), read(20, "valid"))

    def test_a_restore_brings_back_exactly_its_backup(self):
        self.accepts(*RESTORED, write(0, "a"), write(22, "b"), read(25, "b"), read(50, "a"))
        self.accepts(*RESTORED, write(0, "valid"), delete(22), read(25, ""), read(50, "valid"))
        self.rejects(*RESTORED, write(0, "a"), read(50, ""))
        self.rejects(*RESTORED, write(0, "a"), write(22, "b"), read(50, "b"))
        self.rejects(*RESTORED, write(0, "a"), write(22, "b"), read(25, "a"))
        self.rejects(*RESTORED, write(42, "a"), read(50, ""))

    def test_a_restore_takes_effect_for_all_keys_at_once(self):
        def outcome(*kept):
            times = zip(("added/0", "added/1"), (32, 36), kept)
            return [call for key, at, value in times for call in (write(at, "x", key), read(50, value, key))]

        self.accepts(*RESTORED, *outcome("", "x"))
        self.rejects(*RESTORED, *outcome("x", ""), key="added/0")

    def test_running_out_of_time_is_no_pass(self):
        hard = [write(number, str(number), ended=UNKNOWN) for number in range(60)]
        verdict = self.verdict(*hard, read(100, "never written"), write(0, "a", "other"), seconds=0.5)
        self.assertEqual((verdict.passed, verdict.undecided), (False, ["k"]))

    def test_an_empty_or_malformed_history_is_no_pass(self):
        self.assertFalse(self.verdict().passed)
        for call in (Call("rename", 0, 1, "k"), Call("read", 1, 0, "k")):
            self.assertRaises(subprocess.CalledProcessError, self.verdict, call)


if __name__ == "__main__":
    if subprocess.run([ROOT / "dev/golang"], stdout=subprocess.DEVNULL, check=False).returncode:
        print("SKIPPED: this machine lacks Go")
        raise SystemExit(77)
    unittest.main()
