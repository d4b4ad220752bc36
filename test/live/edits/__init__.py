"""The table of edits that edits_test.py plays with real servers.

To add a field, add a row to the group of its kind, or a reason to not_played.py. To add a group,
write a module with a GROUP and list it here.
"""

from test.live.edits import audit, plugins, seals, settings

_ALL = audit.GROUP, settings.GROUP, settings.NEWER, plugins.GROUP, seals.GROUP
GROUPS = {group.name: group for group in _ALL}
