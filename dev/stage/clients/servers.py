"""The OpenBao servers of one Raft group, whoever made them: who leads, who votes, what they hold."""

import abc
import time

from dev.stage.clients import api
from dev.stage.waiting import until


class Servers(abc.ABC):
    @abc.abstractmethod
    def servers(self):
        """Pod name -> endpoint of each pod that has an address."""

    @abc.abstractmethod
    def service(self, suffix):
        """Through a Service, with the name that clients in the cluster use."""

    @abc.abstractmethod
    def token(self):
        """An administrator's."""

    @abc.abstractmethod
    def describe(self):
        """One line for the message of a wait that failed."""

    def leaders(self):
        """Names of the pods that answer as active."""
        return [name for name, server in self.servers().items() if server.health()[0] == 200]

    def leader(self):
        """The one active pod's name, or None."""
        active = self.leaders()
        return active[0] if len(active) == 1 else None

    def cluster_ids(self):
        return {
            name: (server.health()[1] or {}).get("cluster_id")
            for name, server in self.servers().items()
        }

    def peers(self, leader=None):
        """Node id -> whether it votes, from the active server; {} when there is none.

        Whoever has to see each moment names the `leader`: to find it, every server is asked, and
        one that is gone lets wait.
        """
        name = leader or self.leader()
        if not name:
            return {}
        server = self.servers()[name]
        status, answer = server.call("GET", "sys/storage/raft/configuration", token=self.token())
        if status != 200:
            return {}
        listed = answer["data"]["config"]["servers"]
        if not any(peer["leader"] for peer in listed):
            return {}
        return {peer["node_id"]: peer["voter"] for peer in listed}

    def wait_voters(self, count, seconds=120):
        def all_vote():
            found = self.peers()
            return len(found) == count and all(found.values())

        until(f"{count} voters in {self}", all_vote, seconds, 0.2, last=self.peers)

    def wait_following(self, seconds=120):
        """Until every server has applied a commit made now: Ready alone does not say so."""

        def wrote():
            leader = self.leader_endpoint()
            return leader if self.write(leader, "following", str(time.time_ns())) else None

        leader = until(f"the leader of {self} to take a write", wrote, 60, 0.2, last=self.describe)
        target = leader.call("GET", "sys/leader")[1]["raft_applied_index"]

        def reached():
            indexes = [server.call("GET", "sys/leader")[1] for server in self.servers().values()]
            return all((i or {}).get("raft_applied_index", 0) >= target for i in indexes)

        until(f"every server of {self} to follow", reached, seconds, 0.2)

    def leader_endpoint(self):
        name = until(f"a leader in {self}", self.leader, 60, last=self.describe)
        return self.servers()[name]

    # --- data -------------------------------------------------------------------------------

    def enable_store(self):
        """A key-value store at kv/; there may be one already. The leader may be changing just now."""
        last = []

        def there():
            leader, token = self.leader_endpoint(), self.token()
            last[:] = leader.call("POST", "sys/mounts/kv", {"type": "kv"}, token)
            return last[0] == 204 or "already in use" in str(last[1])

        until(f"kv/ to be mounted in {self}", there, 60, 0.2, last=lambda: last)

    def write(self, endpoint, key, value):
        """Whether the write succeeded."""
        self.enable_store()
        return endpoint.call("PUT", f"kv/{key}", {"value": value}, self.token())[0] == 204

    def read(self, endpoint, key):
        _status, answer = endpoint.call("GET", f"kv/{key}", token=self.token())
        return api.at(answer, "data", "value")
