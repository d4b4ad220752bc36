"""Change spec.version, go home: in place and by replacement, while clients write."""

import time

from dev.stage import node
from dev.stage.cases.story import Story, main
from dev.stage.clients import api, audit, self_init, upgrading
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.clients.watching import Watch
from dev.stage.clients.writer import Writer
from dev.stage.waiting import until


class Upgrade(Story):
    def ready_cluster(self, replicas=3, **spec):
        vault = self.cluster().create(replicas, service={"type": "ClusterIP"}, **spec)
        vault.wait_running()
        vault.wait_voters(replicas)
        vault.wait_following()
        return vault

    def upgrade(self, vault, name, version, **spec):
        """Under two writers; gives what was seen of it. Everything that must hold in any mode."""
        replicas = vault.object()["spec"]["replicas"]
        with upgrading.Upgrading(vault) as seen:
            with Writer(vault) as writer, Writer(vault, "-public") as public:
                since, began = audit.mark(), time.monotonic()
                vault.change(version=version, **spec)
                upgrading.wait_at(vault, version)
                took = time.monotonic() - began
                sent = [r for r in audit.requests(since) if r.namespace in ("", self.namespace)]
                vault.wait_following()
                gap, failed = writer.gap_since(began)
                public_gap, public_failed = public.gap_since(began)
        self.record(
            **{
                f"{name}_seconds": took,
                f"{name}_requests_of_the_operator": len(sent),
                f"{name}_write_gap_seconds": gap,
                f"{name}_failed_writes": failed,
                f"{name}_write_gap_seconds_at_public": public_gap,
                f"{name}_failed_writes_at_public": public_failed,
                **{f"{name}_{phase}": spent for phase, spent in seen.split().items()},
            }
        )
        self.assertIsNone(seen.broken())
        self.assertEqual(writer.lost() + public.lost(), [], "acknowledged writes are gone")
        self.assertEqual(set(upgrading.versions(vault).values()), {version})
        self.assertEqual(upgrading.images(vault), {version})
        self.assertEqual(len(upgrading.revisions(vault)), 1, "the StatefulSet is not converged")
        self.assertEqual(len(set(vault.cluster_ids().values())), 1)
        self.assertGreaterEqual(seen.fewest, replicas - 1, "two servers were away at once")
        reasons = [event["reason"] for event in vault.events()]
        for reason in ("UpgradeStarted", "UpgradeComplete"):
            self.assertIn(reason, reasons)
        self.secrets.look()
        return seen

    def test_in_place(self):
        vault = self.ready_cluster()
        before = vault.identities()
        addresses = []
        selector = f"kubernetes.io/service-name%3D{vault.name}-active"
        with Watch("EndpointSlice", self.namespace, lambda _change, found, _at: addresses.append(len(found.get("endpoints") or [])), selector):
            self.upgrade(vault, "in_place", NEWER_VERSION)
        self.assertGreater(min(addresses), 0, "kube-proxy refuses connections for a second once a Service was empty")
        for name, (uid, restarts) in vault.identities().items():
            self.assertEqual(uid, before[name][0], f"{name} was replaced")
            self.assertEqual(restarts, before[name][1] + 1, f"{name} did not restart once")

    def test_replace(self):
        vault = self.ready_cluster()
        before = vault.identities()
        self.upgrade(vault, "replace", NEWER_VERSION, upgrade={"podUpdate": "Replace"})
        after = vault.identities()
        self.assertTrue(all(after[name][0] != before[name][0] for name in before))

    def test_other_init_image(self):
        """More than the server's image differs, so pods are replaced, and status says why."""
        vault = self.ready_cluster()
        before = vault.identities()
        other = api.at(vault.pod(0), "spec", "initContainers", 0, "image") + "-twin"
        node.tag_image(other.removesuffix("-twin"), other)
        with upgrading.Upgrading(vault):
            vault.change(version=NEWER_VERSION, initContainer={"enabled": True, "image": other})
            until("the mode's reason", lambda: upgrading.upgrade(vault).get("modeReason"), 60, 0.02)
            self.assertEqual(upgrading.upgrade(vault)["mode"], "Replace")
            upgrading.wait_at(vault, NEWER_VERSION)
        after = vault.identities()
        self.assertTrue(all(after[name][0] != before[name][0] for name in before))
        self.assertEqual(len(upgrading.revisions(vault)), 1)

    def test_patch_version_with_a_login_of_the_operator(self):
        """The cluster initialised itself: no root token, and a Job that moves leadership."""
        self_init.make_account(self.namespace)
        vault = self.ready_cluster(
            version=OLDER_VERSION, selfInit=self_init.spec(self.namespace)
        )
        # Leadership on a server that is not updated last.
        if vault.leader() == "vault-0":
            vault.kill_pod(vault.pod(0))
            until("another leader", lambda: (vault.leader() or "vault-0") != "vault-0", 60)
            vault.wait_running()
            vault.wait_following()
        seen = self.upgrade(vault, "patch_version", VERSION)
        self.assertIn("PlaceLeader", [phase for _at, phase, *_rest in seen.steps])

    def test_one_server(self):
        vault = self.ready_cluster(1)
        self.upgrade(vault, "one_server", NEWER_VERSION)


if __name__ == "__main__":
    main()
