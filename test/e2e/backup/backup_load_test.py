"""Backups while a client writes all the time: it notices nothing, and each is of one moment."""

import time

from dev.stage.cases.backup_story import BackupStory
from dev.stage.cases.story import main
from dev.stage.clients import backing_up, restoring
from dev.stage.clients.writer import KEYS, Writer
from dev.stage.waiting import until


def first_writes(count):
    """What the keys of a Writer hold after so many writes and no more."""
    values: list[int | None] = [None] * KEYS
    for number in range(1, count + 1):
        values[number % KEYS] = number
    return values


class BackupLoad(BackupStory):
    def test_exactly_the_writes_up_to_the_snapshot(self):
        self.create()
        with Writer(self.vault) as writer:
            until("each key to be written", lambda: writer.newest() > KEYS, 120)
            began = time.monotonic()
            for count in (1, 2, 3):
                before = writer.newest()
                backing_up.ask(self.vault, f"number {count}")
                found = backing_up.wait_good(self.vault, count)
                after = writer.newest()
            gap, failed = writer.gap_since(began)
            time.sleep(1)  # writes that the last snapshot has not got
        self.record(write_gap_seconds=gap, failed_writes=failed, writes=writer.newest())
        self.assertEqual(writer.lost(), [])
        self.assertEqual(failed, 0, "a backup cost a client a write")
        self.check_snapshot(found)

        restoring.create(self.vault, "undo", self.store, found["lastBackupName"])
        restoring.wait_over(self.vault, "undo")
        self.vault.forget_login()
        there = writer.found()
        last = max(number for number in there if number is not None)
        print(f"  asked for after {before}, good after {after}, restored up to {last}", flush=True)
        self.assertTrue(before <= last <= after + 1, (before, last, after))
        self.assertEqual(there, first_writes(last), "it is not the state of one moment")


if __name__ == "__main__":
    main()
