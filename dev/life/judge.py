"""What has to be true after every step: the cluster is the planned one, the witness agrees, and no write is missing."""

from dev.life.scene import Scene
from dev.life.site import NAMESPACE, say
from dev.life.state import STATIC, State
from dev.stage.clients import api
from dev.stage.waiting import until
from dev.stage.witness import check
from dev.stage.witness.subject import Subject


def _check_state(scene: Scene) -> None:
    versions = {str(version) for site in scene.in_use() for version in site.versions()}
    seal = api.at(scene.primary.cluster.leader_endpoint().call("GET", "sys/seal-status")[1], "type", default=STATIC)
    standby = len(scene.standby.cluster.pods()) if scene.standby else 0
    found = State(" and ".join(sorted(versions)), len(scene.primary.cluster.pods()), standby, seal)
    if found != scene.goal:
        raise AssertionError(f"the cluster is Ready as {found}, but should be {scene.goal}")


def _check_writes(scene: Scene) -> None:
    if not scene.ledger.is_writing():
        raise AssertionError("the client has stopped writing")
    scene.write()
    wanted, wrong = scene.ledger.kept, list[str]()

    def is_whole() -> bool:
        servers = {name: server for site in scene.in_use() for name, server in site.cluster.servers().items()}
        wrong[:] = [f"{name} {words}" for name, server in servers.items() if (words := scene.ledger.mistakes(server, wanted))]
        return not wrong

    until("every server to have the right data", is_whole, check.GRACE_SECONDS, 0.5, lambda: "; ".join(wrong))


def judge(scene: Scene, kill: bool) -> None:
    """With `kill` the leader is killed at the end, so no step can follow."""
    scene.settle()
    subjects = [Subject(NAMESPACE, site.name, site.entered) for site in scene.in_use()]
    verdicts = []
    for subject in subjects:
        verdicts.append(verdict := check.check(subject, subjects))
        say(f"witness: {subject} {verdict}")
        if verdict.outcome != "passed" or not {"write", "votes", "applied"} <= set(verdict.checked):
            raise AssertionError(f"the witness says of {subject}: {verdict}")
    _check_state(scene)
    _check_writes(scene)
    if kill:
        check.kill_leader(subjects[0], verdicts[0])
        say(f"witness: {subjects[0]} {verdicts[0]}")
        if verdicts[0].outcome != "passed":
            raise AssertionError(f"the witness says of {subjects[0]}: {verdicts[0]}")
