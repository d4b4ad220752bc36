"""Renders docs/reference/reasons.md from config/reasons: a section for each file, an anchor for each reason."""

import itertools
import posixpath
from pathlib import Path
from typing import Any

from dev.schemagen import reasons as catalog

Entry = dict[str, Any]
ROOT = Path(__file__).resolve().parents[2]
PAGE = "docs/reference/reasons.md"
# What `under` may name besides the conditions of a cluster.
PLACES = {
    "log": "The operator's audit log",
    "wait": "A step of the operator that waits; status shows only its message",
    "Event": "An Event. Every reason of Degraded=True can be one, too",
    "OpenBaoRestore": "The status of a restore, or the start of its Event RestoreFailed",
    "OpenBaoTenant": "Condition Provisioned of a tenant",
    "OpenBaoAccess": "Condition Ready of an access",
    "OpenBaoConfiguration": "Condition Ready of a configuration, or `state` of one of its items",
    "status.problems": "Only the list of problems",
    "status.backup": "`blocked.reason` or `lastFailureReason`",
    "status.backup.restoreTest": "Condition Passed, or `last.reason`",
    "status.upgrade": "What a rolling upgrade checks or waits for",
    "status.blueGreen": "What a blue-green upgrade waits for",
    "status.rehearsal": "The result of a rehearsal",
    "status.moveIn": "What a move waits for",
    "Job": "The result of a Job, which its backup, restore or upgrade reports",
    "Request": "A failed request, in Degraded, in the result of a Job or in the log",
}
CLASSES = {
    "DataAtRisk": "data at risk",
    "Outage": "outage",
    "StoppedOperation": "stopped operation",
    "ReducedRedundancy": "reduced redundancy",
    "Notice": "notice",
}
HEAD = """\
# Reasons

<!-- Rendered from config/reasons by dev/schema. Do not edit. -->

Search this page for the reason that you see. The message beside it names the pod, field or error.

- A stopped upgrade needs a [retry](../operations/rolling-upgrade.md#it-stopped) after the fix. A failed restore must be deleted and created again.
- Before you delete or replace a PVC, a key or a CA, [give a reason](../install.md#changes-by-hand), or the admission policies refuse it.

| Where | Stands for |
|---|---|
| Type=Status | A [condition](../conditions.md) of the cluster. Ready=False and Stalled=True repeat the reasons of the others |
"""


def sections() -> list[dict[str, Any]]:
    """The parsed files, ordered by title."""
    return sorted(catalog.sections(ROOT), key=lambda section: section["title"])


def entries() -> list[tuple[str, Entry]]:
    return [entry for section in sections() for entry in section["reasons"].items()]


def places(reason: Entry) -> list[str]:
    """`under`, without what the head of the page says once for all reasons."""
    implied = {"Ready=False"} | ({"Stalled=True", "Event"} if "Degraded=True" in reason["under"] else set())
    return [place for place in reason["under"] if place not in implied] or reason["under"]


def texts(entry: tuple[str, Entry]) -> list[str]:
    """The cells for meaning and action. Neighbours with equal cells share a row."""
    _, reason = entry
    means, action = reason["means"], reason.get("do", "")
    if "from" in reason:
        means += f" (From {reason['from']}.)"
    if "recovery" in reason:
        action += f" [Blue-green runbook]({posixpath.relpath(reason['recovery'], posixpath.dirname(PAGE))})."
    return [" ".join(cell.split()).replace("|", "\\|") for cell in (means, action)]


def table(reasons: dict[str, Entry], ranked: dict[str, Entry]) -> str:
    lines = ["| Reason, and where | Meaning | What to do |", "|---|---|---|"]
    for (means, action), neighbours in itertools.groupby(reasons.items(), texts):
        group = dict(neighbours)
        names = ", ".join(f'<a id="{name.lower()}"></a>**{name}**' for name in group)
        where = ", ".join(dict.fromkeys(place for reason in group.values() for place in places(reason)))
        classes = dict.fromkeys(CLASSES[ranked[name]["class"]] for name in group if name in ranked)
        where += f"<br>Class: {', '.join(classes)}" if classes else ""
        lines.append(f"| {names}<br>{where} | {means} | {action} |")
    return "\n".join(lines)


def text() -> str:
    legend = "".join(f"| {place} | {meaning} |\n" for place, meaning in PLACES.items())
    ranked = dict(catalog.rankings(ROOT))
    return HEAD + legend + "".join(f"\n## {section['title']}\n\n{table(section['reasons'], ranked)}\n" for section in sections())
