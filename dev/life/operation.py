"""The description of one operation. To add one, put an Operation into a file of operations/; nothing else lists them."""

import dataclasses
from collections.abc import Callable

from dev.life.scene import Scene
from dev.life.state import Source, State


@dataclasses.dataclass(frozen=True)
class Operation:
    name: str
    # What the person does, up to the checks that only this operation has. It tells the ledger which loss was approved.
    play: Callable[[Scene], None]
    seconds: int  # about how long that takes with three servers; only the planner's choices depend on it
    rows: tuple[str, ...] = ()  # the rows of the operator's registry that it plays
    # The top-level fields of spec that ask for it. The tests that edit every field leave these to the campaign.
    fields: tuple[str, ...] = ()
    needs: Callable[[State], bool] = lambda _state: True
    # The state afterwards, from the state before, the state when the kit or snapshot was taken, and the step's source.
    # The judge compares it with the real cluster.
    leaves: Callable[[State, State, Source], State] = lambda now, _then, _source: now
    sources: tuple[Source, ...] = (Source.NONE,)
    takes_kit: bool = False
    begins: bool = False  # it makes the cluster, so it can only come first
    quorum: bool = False  # with a single server it would prove too little
    two_sites: bool = False  # it is about a standby
