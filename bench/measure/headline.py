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
# Measured on three workers, so it has a table and a commit of its own.
WORKERS_PART, WORKERS_ROW = "dead-node", "the leader's node fails -> the last failed write at -active"
WORKERS_SENTENCE = (
    "From a leader's node that dies or is cut off until the last failed write through Service `vault-active`, "
    "also with the operator on that node (the worst of four)"
)
SHOWN = [*PARTS, WORKERS_PART]
SENTENCES = Template("""\
| What | Measured |
|---|---|
| Acknowledged writes lost in rolling upgrades, with a client that writes every 20 ms | $lost |
| That client's longest wait in an upgrade, through Service `vault-active` (median) | $upgrade_gap |
| From a killed leader until writes succeed again, through Service `vault-active` (median) | $failover |
| A restore of a small snapshot, until all servers vote again (median) | $restore |
| The operator's memory with 100 clusters | $memory |
| The operator's image, to pull | $image |""")


def on_workers(part: table.Part) -> str:
    (figure,) = (table.number(row["measured"], row["unit"]) for row in part["rows"] if row["what"] == WORKERS_ROW)
    head = f"With three worker nodes on one machine, measured {table.origin(part)}."
    return f"{head}\n\n| What | Measured |\n|---|---|\n| {WORKERS_SENTENCE} | {figure} |"


def as_markdown(parts: list[table.Part]) -> str:
    """REQUIRES: the parts in PARTS are of one commit and one machine."""
    rows = {(part["name"], row["what"]): row for part in parts for row in part["rows"]}
    if missing := [f"{part}: {what}" for part, what in ROWS.values() if (part, what) not in rows]:
        raise SystemExit(f"Nothing was published, because README.md needs these rows: {'; '.join(missing)}")
    figures = {name: table.number(rows[key]["measured"], rows[key]["unit"]) for name, key in ROWS.items()}
    source = next(part for part in parts if part["name"] in PARTS)
    more = [on_workers(part) for part in parts if part["name"] == WORKERS_PART]
    return "\n\n".join([f"Measured {table.origin(source)}.", SENTENCES.substitute(figures), *more])
