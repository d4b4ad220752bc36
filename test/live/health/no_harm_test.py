"""Our checks take a server out of the Services only for one that does better, and take no error for a fact.

ONLY: NoHarm.test_NAME plays that one story.
"""

import contextlib
import hashlib
import os
import subprocess
import threading
import time

from dev.sandbox import DATA, images, volumes, world
from dev.stage import node
from dev.stage.clients import api, hanging
from dev.stage.clients.cluster import VERSION, is_ready
from dev.stage.clients.writer import Writer
from dev.stage.waiting import stays, until
from test.live.edits.collector import Collector
from test.live.live_story import LiveStory, main


class NoHarm(LiveStory):
    def create(self, servers=3, **spec):
        self.vault.create(servers, **spec).wait_running().wait_voters(servers)
        self.vault.wait_following()
        self.before = self.vault.identities()
        self.leader = self.vault.leader()
        self.followers = sorted(set(self.before) - {self.leader})

    def in_services(self):
        return {pod["metadata"]["name"] for pod in self.vault.pods() if is_ready(pod)}

    def wait_message(self, words):
        said = lambda: words in self.vault.condition("Degraded").get("message", "")
        until(f"status to say '{words}'", said, 120, last=self.vault.describe)

    def wait_ready(self, seconds=120):
        self.vault.wait_condition("Ready", "AsSpecified", seconds=seconds)

    def call(self, method, path, body=None, timeout=5):
        return self.vault.leader_endpoint().call(method, path, body, self.vault.token(), timeout)[0]

    @contextlib.contextmanager
    def dropping(self, pod, *packets):
        """These packets to the pod vanish, while its kubelet goes on."""
        process = node.server_process(api.get("Pod", self.namespace, pod))
        iptables = ["nsenter", f"--net=/proc/{process}/ns/net", "iptables", "-w"]
        if subprocess.run([*iptables, "-A", "INPUT", "-i", "eth0", *packets, "-j", "DROP"], check=False).returncode:
            self.skipTest("iptables does not work here")
        yield
        subprocess.run([*iptables, "-F", "INPUT"], check=True)

    def test_a_quota_refuses_the_operator(self):
        self.create()
        claims = lambda: {claim["metadata"]["uid"] for claim in api.items("PersistentVolumeClaim", self.namespace) if "deletionTimestamp" not in claim["metadata"]}
        before, leader, token = claims(), self.vault.leader_endpoint(), self.vault.token()
        self.assertEqual(self.call("PUT", "sys/quotas/config", {"rate_limit_exempt_paths": ["sys/quotas/rate-limit/all"]}), 204)
        self.assertEqual(self.call("PUT", "sys/quotas/rate-limit/all", {"rate": 200, "interval": "10s", "block_interval": "5m"}), 204)
        # Standbys that forward reads apply no quota themselves.
        limiting = self.vault.server(int(self.vault.leader()[-1]))
        until("the quota to block this address", lambda: "errors" in limiting.call("GET", "sys/health")[1], 60, 0)
        self.vault.touch()
        stays("every volume", lambda: claims() == before, 80, 1)
        self.assertEqual(leader.call("DELETE", "sys/quotas/rate-limit/all", None, token)[0], 204)
        self.wait_ready()
        self.assertEqual(self.vault.identities(), self.before)

    def test_all_disks_stall(self):
        if not hanging.can_freeze_disks():
            self.skipTest("a disk that hangs takes root and a loop device")
        hanging.use_disks(self.namespace)
        self.create()
        self.vault.enable_store()
        with contextlib.ExitStack() as disks:
            for pod in self.before:
                disks.enter_context(hanging.frozen_disk(self.vault, pod))
            stays("every server in the Services", lambda: len(self.in_services()) == 3, 40, 0.5)
            self.assertEqual(self.call("GET", "sys/mounts"), 200)
            self.assertEqual(self.vault.condition("Ready")["status"], "False")
            self.assertFalse(self.vault.evict(self.followers[0]))
            # What the manual says of OpenBao itself: a write that waits holds a lock that reads need.
            self.assertEqual(self.call("PUT", "kv/held", {"a": "b"}, 1), 0)
            self.assertEqual(self.call("GET", "kv/held", timeout=2), 0)
        self.wait_ready()
        self.assertEqual(self.vault.identities(), self.before)

    def test_a_full_follower_holds_up_a_drain(self):
        api.merge("Namespace", None, self.namespace, {"metadata": {"annotations": {volumes.SIZE_ANNOTATION: "128m"}}})
        self.create()
        full, other = self.followers
        filler = hanging.volume_of(self.vault, full) / "filler"
        room = os.statvfs(filler.parent)
        with world.without_operator():
            with contextlib.suppress(OSError):  # the server may take the last block first
                filler.write_bytes(bytes(room.f_bavail * room.f_frsize))
            until("it to leave the Services", lambda: self.in_services() == {self.leader, other})
            self.assertFalse(self.vault.evict(other))
        self.vault.wait_condition("Degraded", "VolumeFull", "True")
        filler.unlink()
        self.wait_ready()

    def test_a_plugin_hangs_at_its_start(self):
        program, image = DATA / "slow", "registry.example.com/openbao-with-plugin"
        program.write_text("#!/bin/sh\n[ -e /bao/data/hang ] && exec sleep 600\nexit 1\n")
        program.chmod(0o755)
        images.made_from_openbao[image] = ["--ro-bind", str(program), "/openbao/plugins/slow"]
        checksum = hashlib.sha256(program.read_bytes()).hexdigest()
        plugin = {"type": "secret", "name": "slow", "version": "v1.0.0", "binaryName": "slow", "command": "slow", "sha256sum": checksum}
        # With a device on the network the pod sends its request every ten seconds.
        collector = Collector(self)
        device = {"type": "socket", "path": "siem", "socketOptions": {"address": collector.tcp}}
        self.create(image=f"{image}:{VERSION}", plugins=[plugin], audit=[device])
        self.assertEqual(self.call("PUT", "sys/plugins/catalog/secret/by-hand", {"command": "slow", "sha256": checksum}), 204)
        hang = hanging.volume_of(self.vault, self.leader) / "hang"
        hang.touch()
        enabling = threading.Thread(target=self.call, args=("PUT", "sys/mounts/slow", {"type": "by-hand"}, 200))
        enabling.start()
        until("the mount table to be locked", lambda: self.call("GET", "sys/internal/ui/mounts", timeout=3) == 0)
        hang.unlink()
        logged = collector.received["tcp"]
        stays("the cluster to be Ready", lambda: self.vault.condition("Ready")["status"] == "True", 50, 1)
        print(f"  the checks of three servers logged {collector.received['tcp'] - logged} bytes in 50 s", flush=True)
        enabling.join()
        self.assertEqual(self.vault.identities(), self.before)

    def test_a_collector_that_never_answers_is_named_and_removed(self):
        collector = Collector(self)
        self.create(audit=[{"type": "http", "path": "siem", "httpOptions": {"uri": f"http://{collector.http}/"}}])
        collector.answering.clear()
        self.wait_message("audit device siem")
        self.vault.change(audit=None)
        began, cleared = time.monotonic(), []

        def serves():
            healthy = self.vault.condition("Degraded")["status"] == "False"
            works = self.vault.service("-active").call("GET", "sys/mounts", None, self.vault.token(), 2)[0] == 200
            cleared.extend([time.monotonic() - began] * (healthy and not works))
            return works

        until("a server to serve", serves, 400, last=self.vault.describe)
        print(f"  it serves {time.monotonic() - began:.0f} s after the edit", flush=True)
        self.assertEqual(cleared, [])
        self.wait_ready()

    def test_a_collector_that_is_down_for_all_gets_no_leader_killed(self):
        collector = Collector(self)
        self.create(audit=[{"type": "http", "path": "siem", "httpOptions": {"uri": f"http://{collector.http}/"}}])
        collector.refuse_connections()
        self.wait_message("too few of the other voters pass the same checks")
        stays("every server to run on", lambda: self.vault.identities() == self.before, 25)

    def test_datagrams_are_blocked(self):
        self.create()
        with self.dropping(self.followers[0], "-p", "udp"):
            stays("every server in the Services", lambda: len(self.in_services()) == 3, 20, 0.1)
            self.wait_message(f"from {self.followers[0]} on UDP port 8201")
        until("the report to end", lambda: self.vault.condition("Degraded")["status"] == "False")

    def test_the_port_of_raft_and_the_datagrams_are_blocked(self):
        self.create()
        with self.dropping(self.followers[0], "-p", "udp"):
            self.block_raft_of(self.followers[0])

    def test_only_the_port_of_raft_is_blocked(self):
        self.create()
        self.block_raft_of(self.followers[0])

    def block_raft_of(self, cut):
        with Writer(self.vault) as writer:
            stays("every server in the Services", lambda: len(self.in_services()) == 3, 10, 0.5)
            with self.dropping(cut, "-p", "tcp", "--dport", "8201"):
                began = time.monotonic()
                self.wait_message("it applies no writes of the leader")
                print(f"  status says so after {time.monotonic() - began:.1f} s", flush=True)
                until("it to leave the Services", lambda: self.in_services() == set(self.before) - {cut}, 60)
        self.wait_ready()
        self.assertEqual(writer.lost(), [])
        self.assertEqual(self.vault.identities(), self.before)

    def test_a_server_is_removed_from_raft_and_does_not_learn_of_it(self):
        self.create()
        removed = self.followers[0]
        with Writer(self.vault) as writer:
            with self.dropping(removed, "-p", "tcp", "--dport", "8201"):
                self.assertEqual(self.call("PUT", "sys/storage/raft/remove-peer", {"server_id": removed}), 204)
                until("it to leave the Services", lambda: self.in_services() == set(self.before) - {removed}, 60)
                self.vault.touch()
                self.wait_message(f"Raft no longer lists {removed}")
                self.assertEqual(self.vault.condition("Degraded")["reason"], "ServerNotInCluster")
                self.assertEqual(self.in_services(), set(self.before) - {removed})
            api.delete("PersistentVolumeClaim", self.namespace, f"data-{removed}")
            api.delete("Pod", self.namespace, removed)
            self.vault.wait_voters(3)
            self.wait_ready()
        self.assertEqual(writer.lost(), [])

    def test_the_network_of_a_server_fails_under_a_living_kubelet(self):
        self.create()
        lost = self.followers[0]
        with Writer(self.vault) as writer, self.dropping(lost):
            with world.without_operator():
                container = lambda: api.get("Pod", self.namespace, lost)["status"]["containerStatuses"][0]
                until("its own probe to fail", lambda: not container()["ready"])
                stays("it to stay out", lambda: self.in_services() == set(self.before) - {lost}, 10, 0.1)
            self.wait_message(f"no answer from {lost}")
        self.wait_ready()
        self.assertEqual(writer.lost(), [])

    def test_the_last_server_stays(self):
        self.create()
        with self.dropping(self.leader), self.dropping(self.followers[0]):
            stays("it to stay in", lambda: self.followers[1] in self.in_services(), 25, 0.1)
            self.wait_message("No server leads")
        self.wait_ready()


if __name__ == "__main__":
    main(only=os.environ.get("ONLY", ""))
