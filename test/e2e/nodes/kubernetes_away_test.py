"""Servers elect, restart and serve without the API server and DNS. When Kubernetes returns, labels follow, and nothing is done in haste."""

import contextlib
import errno
import socket
import time

from dev.stage import installation, workers
from dev.stage.cases.store_story import StoreStory
from dev.stage.cases.story import main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import api, backing_up, elections, outage, plugin, spread
from dev.stage.clients.cluster import VERSION, is_ready
from dev.stage.clients.watching import Watch
from dev.stage.clients.writer import Writer
from dev.stage.control_plane import API_REFUSES, API_SILENT, DNS_SILENT, KUBELETS_CUT_OFF, during
from dev.stage.more_nodes import nodes
from dev.stage.waiting import until

OUTAGE_SECONDS = 70
NEW_POD_SECONDS = 10  # a question to a silent DNS costs twice as much, or more
RESTART_SECONDS = 9  # the kubelet's shortest delay is ten
LONG_RUN_SECONDS = 3  # six shorter runs in a row are a crash loop
JOIN_SECONDS = 30  # one question of the leader to a silent DNS takes 40
# The operator gives up the Jobs on a node whose server is silent, too, 20 s after Kubernetes has noticed.
CALLED_DEAD_SECONDS = 30


class KubernetesAway(WorkersStory, StoreStory):
    def create(self, **spec):
        self.vault = self.cluster().create(**spread.SPEC, **spec)
        self.check_whole(self.vault)
        return elections.Known(self.vault)

    def labels(self):
        return {
            pod["metadata"]["name"]: {name: value for name, value in pod["metadata"]["labels"].items() if name.startswith("openbao-")}
            for pod in self.vault.pods()
        }

    def wait_labels(self, known):
        """As OpenBao's own service registration writes them."""
        same = {"openbao-sealed": "false", "openbao-initialized": "true", "openbao-version": VERSION, "openbao-perf-standby": "false"}

        def right():
            leader = known.leader()
            return leader and self.labels() == {name: {**same, "openbao-active": str(name == leader).lower()} for name in known.pods}

        until("the labels to be right", right, 60, 0.2, self.labels)

    def elect(self, known, name, lose):
        seen = elections.elect(known, lose)
        self.record(**{f"{name}_{lose.__name__}_at_a_server_seconds": seen.own_address, f"{name}_{lose.__name__}_at_active_seconds": seen.active})
        self.assertLess(max(seen.own_address, seen.active), elections.PATIENCE_SECONDS, known.describe())
        return seen

    def play_elections(self, name, fault, crash):
        """No operator runs, so the pods alone write the labels."""
        known = self.create()
        self.wait_labels(known)
        before = known.processes()
        with installation.away():
            with during(fault, DNS_SILENT):
                held = [self.elect(known, name, lose) for lose in (crash, elections.steps_down)]
                if known.leader() == held[0].former:  # its labels from before the outage would be right
                    held.append(self.elect(known, f"{name}_again", elections.steps_down))
                known.wait_following(60)
                self.assertNotEqual(known.leader(), held[0].former)
                running = known.processes()
            returned = time.monotonic()
            self.wait_labels(known)
            self.record(**{f"{name}_labels_after_seconds": time.monotonic() - returned})
        self.assertEqual({name for name in before if running[name] != before[name]}, {held[0].former})
        known.wait_back()
        self.assertEqual(known.restarted(running), [])
        self.assertEqual([write for seen in held for write in seen.lost()], [])

    def test_elections_while_the_api_server_refuses(self):
        self.play_elections("refusing", API_REFUSES, elections.crashes)

    def test_elections_while_the_api_server_is_silent(self):
        self.play_elections("silent", API_SILENT, elections.hangs_and_crashes)

    def test_a_server_crashes_again_and_again(self):
        """The kubelet would wait 10 s and then 20 s, while no Service can leave that server."""
        plugin.build()
        self.wait_labels(self.create())
        known = elections.Known(self.vault)
        with during(API_SILENT, DNS_SILENT):
            held = [self.elect(known, "first", elections.crashes)]
            for name in ("second", "third", "fourth"):
                held.append(self.elect(known, name, elections.crashes_again))
                self.assertLess(held[-1].active, RESTART_SECONDS, name)
        held.append(self.elect(known, "after_the_outage", elections.crashes_again))
        self.assertLess(held[-1].active, RESTART_SECONDS)
        running = known.processes()
        known.wait_back()
        self.assertEqual(known.restarted(running), [])
        self.assertEqual([write for seen in held for write in seen.lost()], [])

        def status():
            return plugin.run("status", self.vault.name, "-n", self.namespace).stdout

        until("status to count the crashes", lambda: "restarted 5 times, 4 inside its container" in status(), 60, 1, status)

    def test_a_leader_crashes_again_just_after_a_quiet_outage(self):
        """Its pod has made no request meanwhile, and the Services cannot change yet."""
        known, crashed = self.create(), set()
        while until("a leader", known.leader, 60) not in crashed:
            crashed.add(elections.elect(known, elections.crashes).former)
            known.wait_back()
        self.wait_labels(known)
        known = elections.Known(self.vault)
        with during(API_REFUSES):
            time.sleep(OUTAGE_SECONDS)
        held = [self.elect(known, f"after_a_quiet_outage_{name}", elections.crashes_again) for name in ("first", "second")]
        self.assertLess(max(seen.active for seen in held), RESTART_SECONDS)
        self.assertEqual([write for seen in held for write in seen.lost()], [])
        known.wait_back()
        self.assertEqual(api.at(api.get("Pod", self.namespace, held[0].former), "status", "containerStatuses", 0, "restartCount"), 1)

    def test_a_former_leader_crashes_again_and_again(self):
        """It has stepped down, and for all that its pod knows the Service has not followed."""
        plugin.build()
        self.wait_labels(self.create())
        known = elections.Known(self.vault)
        former = self.elect(known, "before_the_crashes", elections.steps_down).former
        for _ in range(6):
            before = known.processes()[former]
            elections.crashes_again(known, former)
            until(f"{former} to run again", lambda before=before: known.processes().get(former, before) != before, RESTART_SECONDS, 0.2)
            known.wait_following(30)
            time.sleep(LONG_RUN_SECONDS)
        known.wait_back()
        until("status to count them all", lambda: "restarted 6 times, 5 inside" in plugin.run("status", self.vault.name, "-n", self.namespace).stdout, 30)

    def test_some_pod_has_the_label_at_every_moment(self):
        """After an outage the EndpointSlice controller replays the pods' changes, and can stay at any of them for minutes."""
        self.wait_labels(self.create())
        for lose in (elections.crashes, elections.crashes_again, elections.steps_down):
            known = elections.Known(self.vault)
            labelled, history = {known.leader()}, []

            def note(_change, pod, _at, labelled=labelled, history=history):
                is_active = pod["metadata"]["labels"].get("openbao-active") == "true"
                (labelled.add if is_active else labelled.discard)(pod["metadata"]["name"])
                history.append(sorted(labelled))

            with Watch("Pod", self.namespace, note) as watch:
                self.elect(known, "with_kubernetes", lose)
                self.wait_labels(known)
            self.assertIsNone(watch.broken)
            self.assertTrue(history and all(history), history)
            known.wait_back()

    def test_a_new_pod_without_dns(self):
        """It hands requests on, and takes part in an election, as soon as it is Ready."""
        known = self.create()
        name = next(name for name in known.pods if name != known.leader())
        uid = known.pods[name]["metadata"]["uid"]
        with during(DNS_SILENT):
            api.delete("Pod", self.namespace, name)
            until("the new pod", lambda: any(is_ready(pod) for pod in self.vault.pods() if pod["metadata"]["name"] == name and pod["metadata"]["uid"] != uid))
            known = elections.Known(self.vault)
            until("a write at the new server", lambda: self.vault.write(known.service(name), "new", "yes"), NEW_POD_SECONDS)
            known.wait_following(60)
            self.assertLess(self.elect(known, "new_pod", elections.crashes).own_address, NEW_POD_SECONDS)
        known.wait_back()

    def test_all_pods_are_new_without_dns(self):
        """The first ones start while the last one has no address."""
        with self.assertRaises(OSError) as refused:  # what /etc/hosts has for the last one meanwhile
            socket.create_connection(("255.255.255.255", 8201), 1)
        self.assertEqual(refused.exception.errno, errno.ENETUNREACH)
        known = self.create()
        with during(DNS_SILENT):
            late = sorted(known.pods)[-1]
            worker = workers.node_of(known.pods[late])
            workers.cordon(worker)
            for name in known.pods:
                api.delete("Pod", self.namespace, name)
            former = {pod["metadata"]["uid"] for pod in known.pods.values()}

            def ready():
                return [pod for pod in self.vault.pods() if is_ready(pod) and pod["metadata"]["uid"] not in former]

            until("two new pods", lambda: len(ready()) == 2, every=0.5)
            workers.cordon(worker, False)
            until("the third", lambda: len(ready()) == 3, every=0.5)
            for name, server in self.vault.servers().items():
                until(f"a write at {name}", lambda server=server: self.vault.write(server, "new", "yes"), NEW_POD_SECONDS)
        known.wait_back()

    def grow(self, name):
        began = time.monotonic()
        self.vault.change(replicas=3)
        self.vault.wait_voters(3)
        for pod, server in self.vault.servers().items():
            until(f"a write at {pod}", lambda server=server: self.vault.write(server, "new", "yes"), NEW_POD_SECONDS)
        self.record(**{f"{name}_without_dns_seconds": time.monotonic() - began})
        self.assertLess(time.monotonic() - began, JOIN_SECONDS)

    def test_servers_are_added_without_dns(self):
        """At first the leader has never heard of their names. The second time they find their own removal in the log."""
        self.vault = self.cluster().create(1, **spread.SPEC)
        self.vault.wait_running()
        self.vault.enable_store()
        with during(DNS_SILENT):
            self.grow("added")
            self.vault.change(replicas=1)
            until("two servers to be gone", lambda: len(self.vault.pods()) == len(self.vault.claims()) == 1, every=0.2)
            self.grow("added_again")
            self.assertLess(self.elect(elections.Known(self.vault), "added", elections.crashes).own_address, NEW_POD_SECONDS)
        self.check_whole(self.vault)

    def wait_called_dead(self):
        """Until an operator is at work and has to see that."""
        until("Kubernetes to call the workers dead", lambda: not any(is_ready(api.get("Node", None, one.name)) for one in nodes()), every=1)
        installation.wait_at_work()

    def test_the_leader_keeps_its_clients_while_all_nodes_count_as_dead(self):
        """The API server stays, because after its outage Kubernetes may not get to changing any Service."""
        known = self.create()
        with Writer(known, elections.ACTIVE, mounted=True) as writer, during(KUBELETS_CUT_OFF):
            until("Service -public to be empty", lambda: not spread.endpoints(self.namespace, "vault-public"), every=1)
            emptied = time.monotonic()
            until("later writes", lambda: writer.writes_since(emptied + elections.QUIET_SECONDS), 10)
            self.assertEqual(spread.endpoints(self.namespace, "vault-active"), {known.leader()})
        self.assertEqual(writer.failed, [])
        known.wait_back()

    def test_kubelets_return_later_than_the_api_server(self):
        known = self.create(**backing_up.spec(self.namespace, self.store))
        until("the test of the store", lambda: "finishedAt" in backing_up.status(self.vault).get("storeCheck", {}), every=1)
        until("its pod to end", lambda: len([pod for pod in api.items("Pod", self.namespace) if pod["status"]["phase"] == "Running"]) == 3, every=1)
        running = known.processes()
        with contextlib.ExitStack() as late:
            late.enter_context(self.store.held())
            backing_up.ask(self.vault, "now")
            job = outage.running_job(self.vault, "backup")["metadata"]
            late.enter_context(during(KUBELETS_CUT_OFF))
            with during(API_REFUSES):
                time.sleep(OUTAGE_SECONDS)
            self.say("the API server is back")
            self.wait_called_dead()
            self.say("the workers count as dead")
            time.sleep(CALLED_DEAD_SECONDS)
            now = api.at(api.get("Pod", self.namespace, job["name"]), "metadata", default={})
            self.assertEqual((now.get("uid"), now.get("deletionTimestamp")), (job["uid"], None), backing_up.status(self.vault))
            self.assertFalse(backing_up.status(self.vault).get("consecutiveFailures"), backing_up.status(self.vault))
        self.assertNotIn("lastFailureMessage", backing_up.wait_good(self.vault, 1, 180))
        known.wait_back()
        self.assertEqual(known.restarted(running), [])
        self.wait_labels(known)


if __name__ == "__main__":
    main()
