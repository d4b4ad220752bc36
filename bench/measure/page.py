"""The figures of bench/README.md, rendered from stored results. The page takes only a whole run on one commit."""

import re
import shutil
from typing import Any

from bench.measure import table
from dev import ROOT

PAGE = ROOT / "bench" / "README.md"
FIGURES = re.compile(r"(?s)(?<=<!-- bench/run --publish -->\n).*(?=\n\n<!-- end -->)")

Part = dict[str, Any]  # what Table.save() stores


def as_markdown(parts: list[Part]) -> str:
    if not parts:
        return "Nothing was measured."
    commits = ", ".join(sorted({_commit(part) for part in parts}))
    machine = parts[-1]["machine"]
    lines = [
        f"Commit {commits}, on {machine['cores']} cores ({machine['cpu']}) with {machine['memory_gib']} GiB.",
        "",
        "| Part | Work | At most | Measured | |",
        "|---|---|---|---|---|",
    ]
    for part in parts:
        for index, stored in enumerate(part["rows"]):
            name = "" if index else f"`{part['name']}`"
            limit = "" if stored["at_most"] is None else table.number(stored["at_most"], stored["unit"])
            measured = table.number(stored["measured"], stored["unit"])
            note = f" ({stored['note']})" if stored["note"] else ""
            verdict = stored["verdict"].replace("MISSES", "**misses**")
            lines.append(f"| {name} | {stored['what']} | {limit} | {measured}{note} | {verdict} |")
    return "\n".join(lines)


def why_not_one_run(parts: list[Part], names: list[str]) -> str:
    """Empty if `parts` has every name, and all were measured on one commit and one machine."""
    if missing := [name for name in names if name not in {part["name"] for part in parts}]:
        return f"these parts were not measured: {', '.join(missing)}"
    if changed := [part["name"] for part in parts if not part.get("commit")]:
        return f"these parts were measured with uncommitted changes: {', '.join(changed)}"
    for key in ("commit", "machine"):
        if others := [part["name"] for part in parts if part[key] != parts[0][key]]:
            return f"these parts are of another {key} than {parts[0]['name']}: {', '.join(others)}"
    return ""


def publish(names: list[str]) -> None:
    parts = [part for part in table.load() if part["name"] in names]
    if why := why_not_one_run(parts, names):
        raise SystemExit(f"bench/README.md was not written, because {why}. Run bench/run.")
    before, after = FIGURES.split(PAGE.read_text())
    PAGE.write_text(before + as_markdown(parts) + after)
    shutil.copy(table.DIRECTORY / "load.svg", PAGE.parent)


def _commit(part: Part) -> str:
    return (part.get("commit") or "")[:8] or "unknown"
