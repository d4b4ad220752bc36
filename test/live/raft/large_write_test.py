"""A recovery from a volume whose log ends with a write of several Raft entries that it has not applied."""

import contextlib
import http.client
import os
import signal
import threading

from dev.stage import node
from dev.stage.clients import api, recovering
from dev.stage.clients.cluster import NEWER_VERSION, VERSION
from dev.stage.clients.openbao import send
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

SELECTED_NODE = "volume.kubernetes.io/selected-node"


def put_unanswered(connection, body, token):
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(connection):
        send(connection, "PUT", "kv/large", body, token)


class LargeWrite(LiveStory):
    def recover_from_a_leader_with_an_open_write(self, version, annotations):
        """`annotations`: what Kubernetes would have put on the survivor's PVC. Gives those of the copy."""
        vault, large = self.vault, os.urandom(350_000).hex()
        slower = {"raft": {"performanceMultiplier": 4}}  # alone, the leader then keeps its lead for two seconds
        vault.create(3, version=version, configuration=slower).wait_running().wait_voters(3)
        self.assertTrue(vault.write(vault.leader_endpoint(), "kept", "yes"))
        vault.wait_following()
        name, leader, token = vault.leader(), vault.leader_endpoint(), vault.token()
        api.merge("PersistentVolumeClaim", vault.namespace, f"data-{name}", {"metadata": {"annotations": annotations}})
        others = [pod for pod in vault.pods() if pod["metadata"]["name"] != name]
        last_index = lambda: api.at(leader.call("GET", "sys/leader")[1], "raft_committed_index", default=0)
        before = last_index()
        connection = leader.connect(30)
        for process in [node.server_process(pod) for pod in others]:
            os.kill(process, signal.SIGSTOP)
        writer = threading.Thread(target=put_unanswered, args=(connection, {"value": large}, token))
        writer.start()
        until("both chunks to be in the leader's log", lambda: last_index() >= before + 2, 30, last=last_index)
        recovering.lose_volumes(vault, *[pod["metadata"]["name"] for pod in others])
        writer.join()
        vault.wait_condition("Stalled", "QuorumLost", "True", 180)

        self.assertEqual(recovering.survey(vault)["proposed"], name)
        recovering.approve(vault)
        recovering.wait_over(vault)
        vault.wait_running().wait_following()
        for server in vault.servers().values():
            self.assertEqual(vault.read(server, "kept"), "yes")
            self.assertTrue(vault.read(server, "large") == large, "the large write is whole")
        # The server has written to the log that the copy brought, and opens it again.
        first = api.get("Pod", vault.namespace, "vault-r1-0")
        vault.kill_pod(first)
        vault.wait_restarted(first)
        vault.wait_running().wait_following()
        return vault.claims()["data-vault-r1-0"]["metadata"]["annotations"], first["spec"]["nodeName"]

    def test_with_binding_mode_immediate(self):
        made = {"volume.kubernetes.io/storage-provisioner": "disks.example.com"}
        annotations, survivors_node = self.recover_from_a_leader_with_an_open_write(VERSION, made)
        self.assertEqual(annotations.get(SELECTED_NODE), survivors_node)

    def test_with_volumes_that_nobody_provisions(self):
        """With a node on the PVC the scheduler would not bind it to one of them."""
        annotations, _node = self.recover_from_a_leader_with_an_open_write(NEWER_VERSION, {})
        self.assertNotIn(SELECTED_NODE, annotations)


if __name__ == "__main__":
    main(VERSION, NEWER_VERSION)
