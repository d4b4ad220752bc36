"""The sandbox swaps all files of a Secret at once: nobody reads a new certificate with an old key."""

import sys
import tempfile
import unittest
from pathlib import Path

from dev.sandbox.volumes import fill


class Fill(unittest.TestCase):
    def setUp(self):
        self.path = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def shown(self):
        files = [file for file in self.path.iterdir() if not file.name.startswith("..")]
        return {file.name: file.read_bytes() for file in files}

    def test_files_are_never_seen_mixed(self):
        old, new = {"tls.crt": b"1", "tls.key": b"1"}, {"tls.crt": b"2", "tls.key": b"2"}
        fill(self.path, old)
        seen = []

        def read_between_lines(_frame, _event, _argument):
            seen.append(self.shown())
            return read_between_lines

        sys.settrace(read_between_lines)
        try:
            fill(self.path, new)
        finally:
            sys.settrace(None)
        self.assertEqual((seen[0], seen[-1]), (old, new))
        self.assertEqual([files for files in seen if files not in (old, new)], [])

    def test_keys_come_and_go(self):
        fill(self.path, {"a": b"1", "b": b"1"})
        fill(self.path, {"b": b"2", "c": b"2"})
        self.assertEqual(self.shown(), {"b": b"2", "c": b"2"})
        self.assertEqual(len(list(self.path.glob("..*"))), 2, "the link and one directory")

    def test_the_same_files_touch_nothing(self):
        fill(self.path, {"a": b"1"})
        before = (self.path / "a").resolve()
        fill(self.path, {"a": b"1"})
        self.assertEqual((self.path / "a").resolve(), before)


if __name__ == "__main__":
    unittest.main()
