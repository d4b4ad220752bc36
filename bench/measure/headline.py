"""The figures of the top README.md: which parts of bench/run they come from, and their sentences.

They are for Service NAME-active, which every cluster has. The README's sample has no Service NAME-public.
"""

from string import Template

from bench.measure import table

# The name in SENTENCES -> the part, and its row.
ROWS = {
    "lost": ("in-place", "in place: acknowledged writes lost"),
    "upgrade_gap": ("in-place", "in place: writer's longest gap at -active"),
    "failover": ("failover", "leader killed hard -> writes again at -active"),
    "restore": ("restore", "small restore, request to healthy voters"),
    "memory": ("memory", "RSS with 100 clusters"),
    "image": ("image", "image"),
}
PARTS = list(dict.fromkeys(part for part, _what in ROWS.values()))
SENTENCES = Template("""\
| What | Measured |
|---|---|
| Acknowledged writes lost in rolling upgrades, with a client that writes every 20 ms | $lost |
| That client's longest wait in an upgrade, through Service `vault-active` (median) | $upgrade_gap |
| From a killed leader until writes succeed again, through Service `vault-active` (median) | $failover |
| A restore of a small snapshot, until all servers vote again (median) | $restore |
| The operator's memory with 100 clusters | $memory |
| The operator's image, to pull | $image |""")


def as_markdown(parts: list[table.Part]) -> str:
    """REQUIRES: the parts in PARTS are of one commit and one machine."""
    rows = {(part["name"], row["what"]): row for part in parts for row in part["rows"]}
    if missing := [f"{part}: {what}" for part, what in ROWS.values() if (part, what) not in rows]:
        raise SystemExit(f"Nothing was published, because README.md needs these rows: {'; '.join(missing)}")
    figures = {name: table.number(rows[key]["measured"], rows[key]["unit"]) for name, key in ROWS.items()}
    source = next(part for part in parts if part["name"] in PARTS)
    return f"Measured {table.origin(source)}.\n\n{SENTENCES.substitute(figures)}"
