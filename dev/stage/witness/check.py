"""What Ready promises, checked at the servers.

A write through Service NAME-active succeeds, exactly the wanted servers vote, and each server has applied that write.
On request the leader is killed, and writes have to go on. A standby's write goes through its primary's Service, and
none of its servers may vote.

The write goes to the token's cubbyhole: it is an entry of the Raft log like any other, needs no mount, and every token
with the policy `default` may make it.
"""

import dataclasses
import time
from collections.abc import Callable, Sequence
from typing import Any

from dev.stage.clients import api
from dev.stage.witness.subject import Answer, Subject

# How long a cluster may be Ready and fail a check. It covers an election, or the ten seconds in which a leader sends
# nothing to a server that has just restarted. It must stay far below anything that a person would call an outage.
GRACE_SECONDS = 20.0
# How long a cluster that is neither Ready nor Stalled gets to become Ready. No promise is open in that time.
SETTLE_SECONDS = 20.0
FAILOVER_SECONDS = 45.0
POLL_SECONDS = 0.25
CHECKS = ("write", "votes", "applied", "kill")


class Broken(Exception):
    """A promise is not kept just now."""


@dataclasses.dataclass
class Verdict:
    outcome: str  # passed, FAILED or not-ready
    checked: list[str] = dataclasses.field(default_factory=list)
    notes: list[str] = dataclasses.field(default_factory=list)
    token: str | None = dataclasses.field(default=None, repr=False)  # the one that wrote
    leader: str | None = None  # where it is one of this cluster's servers

    def __str__(self) -> str:
        unchecked = [name for name in CHECKS if name not in self.checked]
        lists = f"checked={','.join(self.checked) or '-'} unchecked={','.join(unchecked) or '-'}"
        return f"{self.outcome} {lists} ({'; '.join(self.notes)})"


def _words(answer: Answer) -> str:
    errors = " ".join(" ".join(api.at(answer[1], "errors", default=[])).split())
    return f"{answer[0]} {errors}".strip() if answer[0] else "no answer"


def _leader_of(subject: Subject) -> str | None:
    active = [name for name in subject.pods if api.at(subject.ask_server(name, "sys/leader")[1], "is_self")]
    if len(active) > 1:
        raise Broken(f"{' and '.join(active)} both say that they lead")
    return active[0] if active else None


def _find_leader(subject: Subject, others: Sequence[Subject]) -> tuple[Subject, str]:
    """The cluster that has the leader, which is the peer for a standby, and the leader's pod."""
    peers = [one for one in others if one is not subject and one.cluster.name == subject.spec("standby", "peer", "name")]
    for site in (subject, *peers):
        if site is not subject:
            site.refresh()
        leader = _leader_of(site)
        if leader:
            return site, leader
    raise Broken("no server leads")


def _write(primary: Subject, token: str) -> Answer:
    return primary.ask_service("PUT", "cubbyhole/witness", token, {"at": str(time.time_ns())})


def _first_allowed(what: str, tokens: dict[str, str], ask: Callable[[str], Answer]) -> tuple[str | None, Any]:
    """The first token that the server does not refuse, and its answer. Only a refusal excuses a failure."""
    for token in tokens:
        answer = ask(token)
        if api.at(answer[1], "wrap_info"):  # a control group holds the request back
            continue
        if answer[0] in (200, 204):
            return token, answer[1]
        if answer[0] != 403 and "only supported by \"service\" type tokens" not in _words(answer):
            raise Broken(f"{what} through the Service failed: {_words(answer)}")
    return None, None


def _check_votes(subject: Subject, follows: bool, configuration: Any) -> None:
    servers = configuration["data"]["config"]["servers"]
    voters = sorted(one["node_id"] for one in servers if one["voter"])
    absent = sorted(set(subject.pods) - {one["node_id"] for one in servers})
    if absent:
        raise Broken(f"Raft does not know {absent}")
    if follows and set(voters) & set(subject.pods):
        raise Broken(f"the voters are {voters}, but no server of a standby should vote")
    if not follows and voters != subject.members():
        raise Broken(f"the voters are {voters}, but should be {subject.members()}")


def _check_applied(subject: Subject, primary: Subject, leader: str) -> None:
    wanted = api.at(primary.ask_server(leader, "sys/leader")[1], "raft_applied_index")
    if not wanted:
        raise Broken(f"leader {leader} does not tell its index")
    # Followers learn of a commit with the next heartbeat. A new write for each try would keep them behind for ever.
    end = time.monotonic() + 3
    for name in subject.pods:
        while (index := api.at(subject.ask_server(name, "sys/leader")[1], "raft_applied_index", default=0)) < wanted:
            if time.monotonic() > end:
                raise Broken(f"{name} has not applied index {wanted}: {f'it is at {index}' if index else 'no answer'}")
            time.sleep(POLL_SECONDS)


def _check_once(subject: Subject, others: Sequence[Subject]) -> Verdict:
    if len(subject.members()) != subject.spec("replicas"):
        raise Broken(f"spec.replicas is {subject.spec('replicas')}, but the servers are {subject.members()}")
    primary, leader = _find_leader(subject, others)
    follows = primary is not subject
    verdict = Verdict("passed", leader=None if follows else leader)
    health = primary.ask_service("GET", "sys/health")
    if health[0] != 200:
        raise Broken(f"the Service does not lead to the leader: {_words(health)}")

    tokens = primary.tokens()
    verdict.token, _ = _first_allowed("a write", tokens, lambda token: _write(primary, token))
    if verdict.token:
        verdict.checked.append("write")
        verdict.notes.append(f"wrote with {tokens[verdict.token]}" + f" at primary {primary}" * follows)
    else:
        verdict.notes.append("no token may write, so it compared with the leader's last entry")
    ask = lambda token: primary.ask_service("GET", "sys/storage/raft/configuration", token)
    reader, configuration = _first_allowed("reading the voters", tokens, ask)
    if reader:
        _check_votes(subject, follows, configuration)
        verdict.checked.append("votes")
    else:
        verdict.notes.append("no token may read the voters")
    _check_applied(subject, primary, leader)
    verdict.checked.append("applied")
    return verdict


def check(subject: Subject, others: Sequence[Subject] = (), grace: float = GRACE_SECONDS) -> Verdict:
    """`others`: the story's clusters, among which a standby's primary is."""
    began = time.monotonic()
    broken_for, problem = 0.0, ""
    while True:
        tried = time.monotonic()
        subject.refresh()
        ready = subject.condition("Ready")
        if ready.get("status") != "True" or subject.is_leaving():
            rests = subject.condition("Stalled").get("status") == "True" or subject.spec("paused")
            if rests or subject.is_leaving() or tried - began - broken_for > SETTLE_SECONDS:
                before = [f"it was Ready for {broken_for:.0f} s while {problem}"] * bool(problem)
                return Verdict("not-ready", notes=[ready.get("reason", "no status for this spec"), *before])
            time.sleep(POLL_SECONDS)
            continue
        try:
            verdict = _check_once(subject, others)
        except Broken as broken:
            problem = str(broken)
            if broken_for >= grace:
                return Verdict("FAILED", notes=[f"Ready for {broken_for:.0f} s, but {problem}"])
            time.sleep(POLL_SECONDS)
            broken_for += time.monotonic() - tried
            continue
        verdict.notes += [f"for the first {broken_for:.0f} s {problem}"] * bool(problem)
        return verdict


def kill_leader(subject: Subject, verdict: Verdict) -> None:
    """Adds to the `verdict` of a cluster that has passed."""
    if not verdict.leader or len(subject.members()) < 3:
        verdict.notes.append("too few voters to lose one" if verdict.leader else "its primary has the leader")
        return
    subject.kill(verdict.leader)
    began, token = time.monotonic(), verdict.token
    while True:
        answer = _write(subject, token) if token else subject.ask_service("GET", "sys/health")
        waited = time.monotonic() - began
        if answer[0] in (200, 204):
            verdict.checked.append("kill")
            what = "writes went on" if token else "a server led again"
            verdict.notes.append(f"{what} {waited:.1f} s after {verdict.leader} was killed")
            return
        if waited > FAILOVER_SECONDS:
            verdict.outcome = "FAILED"
            verdict.notes.append(f"{waited:.0f} s after leader {verdict.leader} was killed: {_words(answer)}")
            return
        time.sleep(POLL_SECONDS)
