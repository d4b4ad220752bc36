"""Publishes stored results: bench/published.json keeps them, and both READMEs show them.

It takes a whole run or some of its parts, and either only from one machine and one state of the
product. A part whose script had to be mended can be measured again without the others; the table then names both commits.
"""

import json
import math
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

from bench.measure import headline, table
from bench.measure.table import PUBLISHED, Part
from dev import ROOT

# Room for the difference between two runs of the same code.
MARGIN = 1.1
# These files measure the product and are no part of it.
SCRIPTS = ("bench/measure", "dev/cluster/floor*")
FIGURES = re.compile(r"(?s)(?<=<!-- bench/run --publish -->\n).*(?=\n\n<!-- end -->)")


def shown_rows(part: Part) -> list[dict[str, Any]]:
    """The rows that have a target, explain one or are in the top README.md, and those that such a row refers to."""
    rows = part["rows"]
    shown = set()
    for index, row in enumerate(rows):
        if row["at_most"] is None and not row.get("explains") and (part["name"], row["what"]) not in headline.ROWS.values():
            continue
        continued = max((at for at in range(index + 1) if not rows[at]["what"].startswith("...")), default=index)
        shown |= {index, continued}
        if "times that" in row["what"]:
            shown.add(index - 1)
    return [row for index, row in enumerate(rows) if index in shown]


def origins(parts: list[Part]) -> list[str]:
    names: dict[str, list[str]] = {}
    for part in parts:
        names.setdefault(table.origin(part), []).append(f"`{part['name']}`")
    if len(names) == 1:
        return [f"All rows were measured {origin}." for origin in names]
    return [f"- Measured {origin}: {', '.join(listed)}." for origin, listed in names.items()]


def as_markdown(parts: list[Part]) -> str:
    if not parts:
        return "Nothing was measured."
    lines = [*origins(parts), "", "| Part | Work | At most | Measured | |", "|---|---|---|---|---|"]
    for part in parts:
        for index, stored in enumerate(shown_rows(part)):
            name = "" if index else f"`{part['name']}`"
            limit = "" if stored["at_most"] is None else table.number(stored["at_most"], stored["unit"])
            measured = table.number(stored["measured"], stored["unit"])
            note = f" ({stored['note']})" if stored["note"] else ""
            verdict = stored["verdict"].replace("MISSES", "**misses**")
            lines.append(f"| {name} | {stored['what']} | {limit} | {measured}{note} | {verdict} |")
    return "\n".join(lines)


def is_same_product(first: str, second: str, root: Path) -> bool:
    """Whether two commits differ in nothing but the scripts that measure. A commit that git does not know differs."""
    command = ["git", "-C", str(root), "diff", "--quiet", first, second, "--", *(f":!{path}" for path in SCRIPTS)]
    return first == second or subprocess.run(command, capture_output=True, check=False).returncode == 0


def why_not_one_run(parts: list[Part], names: list[str], root: Path = ROOT) -> str:
    """Empty if `parts` has every name, and all measured the same product on one machine."""
    if missing := [name for name in names if name not in {part["name"] for part in parts}]:
        return f"these parts were not measured: {', '.join(missing)}"
    if changed := [part["name"] for part in parts if not part.get("commit")]:
        return f"these parts were measured with uncommitted changes: {', '.join(changed)}"
    if others := [part["name"] for part in parts if not is_same_product(parts[0]["commit"], part["commit"], root)]:
        return f"these parts are of another commit than {parts[0]['name']}: {', '.join(others)}"
    if others := [part["name"] for part in parts if part["machine"] != parts[0]["machine"]]:
        return f"these parts are of another machine than {parts[0]['name']}: {', '.join(others)}"
    return ""


def published(root: Path = ROOT) -> list[Part]:
    return list(json.loads((root / PUBLISHED).read_text()))


def pages(parts: list[Part], root: Path = ROOT) -> dict[str, str]:
    """The text of both READMEs with these figures."""
    made = {}
    for name, figures in (("README.md", headline.as_markdown(parts)), ("bench/README.md", as_markdown(parts))):
        before, after = FIGURES.split((root / name).read_text())
        made[name] = before + figures + after
    return made


def with_renewed_limits(parts: list[Part]) -> list[Part]:
    """The limits that only guard against growth become what was measured, and a margin."""

    def renewed(row: dict[str, Any]) -> dict[str, Any]:
        if not row.get("guards"):
            return row
        return {**row, "at_most": math.ceil(round(row["measured"] * MARGIN, 3)), "verdict": "ok"}

    return [{**part, "rows": [renewed(row) for row in part["rows"]]} for part in parts]


def publish(stored: list[Part], names: list[str], root: Path = ROOT) -> None:
    """Replaces the published parts that are in `names`. The others stay, with their own commit."""
    fresh = [part for part in stored if part["name"] in names]
    if why := why_not_one_run(fresh, names, root):
        raise SystemExit(f"Nothing was published, because {why}. Run the same command without --publish first.")
    by_name = {part["name"]: part for part in published(root) + fresh}
    kept = ("name", "commit", "machine", "rows")
    parts = [{key: by_name[name][key] for key in kept} for name in table.ORDER if name in by_name]
    if why := why_not_one_run([part for part in parts if part["name"] in headline.PARTS], headline.PARTS, root):
        raise SystemExit(f"Nothing was published, because README.md shows one run, and {why}. Use --readme.")
    for name, text in (pages(parts, root) | {PUBLISHED: as_json(parts)}).items():
        (root / name).write_text(text)
    if "load" in names:
        shutil.copy(table.DIRECTORY / "load.svg", root / "bench")


def as_json(parts: list[Part]) -> str:
    """One line for each row, so that the difference between two runs can be read."""
    texts = []
    for part in parts:
        about = json.dumps({key: value for key, value in part.items() if key != "rows"})
        rows = ",\n".join(f"  {json.dumps(row)}" for row in part["rows"])
        texts.append(f'{about[:-1]}, "rows": [\n{rows}\n]}}')
    return "[\n" + ",\n".join(texts) + "\n]\n"
