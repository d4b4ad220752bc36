"""Every field of spec has a row in the table of edits, or a reason why not. It needs no server."""

import unittest

from dev import ROOT
from dev.life import operations
from test.live.edits import GROUPS, not_played
from test.live.edits.table import fields_of


def listed_fields():
    """Field -> whether it holds a value, and not just other fields."""
    rows = [row.split() for row in (ROOT / "test/crd/paths.txt").read_text().splitlines()]
    return {
        row[1].removeprefix("spec."): row[2] not in ("object", "[object]")
        for row in rows
        if row[:1] == ["OpenBaoCluster"] and row[1].startswith("spec.")
    }


def stands_for(entry, field):
    if entry.endswith("*"):
        return field.startswith(entry[:-1])
    return field == entry or field.startswith((entry + ".", entry + "[]"))


class Table(unittest.TestCase):
    fields = listed_fields()
    excused = (*not_played.NOT_IN_CONFIGURATION, *not_played.REASONS, *operations.FIELDS)
    played = frozenset(
        field
        for group in GROUPS.values()
        for edit in group.edits
        for field in (*fields_of(edit.first), *fields_of(edit.second))
    )

    def test_every_field_has_a_row_or_a_reason(self):
        missing = [
            field
            for field, holds_value in self.fields.items()
            if holds_value
            and field not in self.played
            and not any(stands_for(entry, field) for entry in self.excused)
        ]
        advice = "add a row in test/live/edits, a reason in not_played.py, or the field to its Operation in dev/life/operations"
        self.assertEqual(missing, [], advice)

    def test_every_reason_is_about_a_field_without_a_row(self):
        unplayed = [name for name, holds in self.fields.items() if holds and name not in self.played]
        needless = [
            entry
            for entry in self.excused
            if not any(stands_for(entry, field) for field in unplayed)
        ]
        self.assertEqual(needless, [])

    def test_every_step_of_a_group_is_an_edit(self):
        for group in GROUPS.values():
            self.assertNotEqual(group.spec("first"), group.spec("second"), group.name)
            self.assertNotEqual(group.spec("second"), group.spec("removed"), group.name)


if __name__ == "__main__":
    unittest.main()
