"""When clients may fail although status says Ready. Pure.

While the API server is away, neither status nor a Service can change. If a server is lost then, the Services go on leading to it.
A client at the servers' own addresses has to be served all the same.
"""

import dataclasses
from collections.abc import Sequence

from dev.stage.chaos import plan
from dev.stage.chaos.availability import Span

# No election replaces such a leader, and its pod does not kill it if another was killed in the last ten minutes.
MAY_KEEP_THE_LEADER = ("disk_fills", "disk_stalls")


@dataclasses.dataclass(frozen=True)
class Struck(Span):
    fault: str = ""  # its name in the plan; "" if it found no victim
    cluster: str = ""


def _without_api(faults: Sequence[Struck], cluster: str) -> list[tuple[Struck, Struck]]:
    """Each absence of the API server with the fault that took a server of the cluster in it, or just before."""
    losses = [one for one in faults if one.fault in plan.OF_NODES or (one.fault in plan.OF_SERVERS and one.cluster == cluster)]
    return [
        (away, loss)
        for away in faults
        for loss in losses
        if away.fault in plan.TAKE_THE_API and away.overlaps(Span(loss.began, loss.ended + max(plan.WITH_KUBERNETES_SECONDS)))
    ]


def excused_at_services(faults: Sequence[Struck], cluster: str) -> list[Span]:
    """Until the API server is back: a server that returns may have another address."""
    return [Span(max(away.began, loss.began), away.ended) for away, loss in _without_api(faults, cluster)]


def excused_at_servers(faults: Sequence[Struck], cluster: str) -> list[Span]:
    pairs = [(away, loss) for away, loss in _without_api(faults, cluster) if loss.fault in MAY_KEEP_THE_LEADER and away.overlaps(loss)]
    return [Span(max(away.began, loss.began), min(away.ended, loss.ended)) for away, loss in pairs]
