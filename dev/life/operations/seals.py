"""A new static key, and the move between the static seal and Transit: docs/operations/seals.md."""

import secrets
from collections.abc import Callable

from dev.life.operation import Operation
from dev.life.operations import standby
from dev.life.scene import Scene
from dev.life.site import Json
from dev.life.state import STATIC, TRANSIT, Source, State
from dev.stage.clients import api
from dev.stage.services import key_store


def _edit(scene: Scene, unseal: Json, is_over: Callable[[Json], bool]) -> None:
    """`is_over` gets status.workload."""
    site = scene.primary
    site.change(unseal=unseal)
    if scene.standby:
        scene.wait("status to ask for the standby's removal", lambda: site.offers("EditSpec spec.standby null"), 120)
        standby.remove(scene)

    def has_ended() -> bool:
        notes = site.cluster.status().get("workload", {})
        return is_over(notes) and not {"sealChange", "keyRotation"} & set(notes)

    scene.wait(f"the data of {site} to have its new seal or key", has_ended, 720)
    scene.settle()


def rotate(scene: Scene) -> None:
    site, name = scene.primary, f"key-{scene.number()}"
    if own := api.at(site.spec(), "unseal", "credentialsSecretRef", "name"):
        site.keep(own, {"key": secrets.token_hex(32).encode()})
    before = site.cluster.secret("-unseal-key")["data"]["key"]
    _edit(scene, {"static": {"currentKeyID": name}}, lambda notes: notes.get("sealKeyID") == name)
    if site.cluster.secret("-unseal-key")["data"]["key"] == before:
        raise AssertionError("the key has a new name, but is the same")


def move_to(scene: Scene, unseal: Json) -> None:
    """`unseal` replaces spec.unseal."""
    seal = unseal.get("type", STATIC)
    _edit(scene, {**key_store.STATIC, "static": None, **unseal}, lambda notes: (notes.get("seal") or STATIC) == seal)


def change(scene: Scene) -> None:
    move_to(scene, scene.transit_seal() if scene.goal.seal == TRANSIT else {})


def _other_seal(now: State, _then: State, _source: Source) -> State:
    return now._replace(standby=0, seal=TRANSIT if now.seal == STATIC else STATIC)


KEY_ROTATION = Operation("key-rotation", rotate, 130, needs=lambda state: state.seal == STATIC,
                         leaves=lambda now, _then, _source: now._replace(standby=0))
SEAL_CHANGE = Operation("seal-change", change, 90, leaves=_other_seal)
