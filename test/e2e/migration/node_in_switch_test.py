"""A node dies while Vault is off, and another before the way back. A majority of Vault's servers suffices for both."""

import time

from dev.stage import workers
from dev.stage.cases.story import SKIPPED, main
from dev.stage.cases.workers_story import WorkersStory
from dev.stage.clients import api, from_vault
from dev.stage.services.vault_release import VaultRelease


class NodeInSwitch(WorkersStory):
    def kill_node_of(self, pod: str) -> None:
        workers.node_of(api.get("Pod", self.home, pod)).kill()

    def _clean_up(self) -> None:
        super()._clean_up()
        api.delete("Namespace", None, self.home, missing_ok=True)

    def test_the_mover_pod_and_then_a_new_server(self) -> None:
        from_vault.load_image()
        self.home = f"{self.namespace}-old"  # Vault's pods are not restricted
        old = VaultRelease(self.home, replicas=3).create()
        self.assertEqual(len({pod["spec"]["nodeName"] for pod in old.pods()}), 3)
        person = from_vault.person(old, self.cluster("bao", self.home))
        with from_vault.BusyClients(old) as clients:
            with person.at_a_terminal("--yes") as terminal:
                terminal.until("Vault is being stopped")
                self.kill_node_of("vault-mover")
                self.assertEqual(terminal.end(), 1)
            self.assertIn("The switch did not happen", " ".join(terminal.shown.split()))
            clients.await_service()
            self.record(seconds_without_service=clients.gap())
            workers.repair()
            old.unseal()
            self.assertEqual(person.run("--yes").returncode, 0)
            clients.await_service()
        self.assertEqual(clients.lost(), 0)
        self.kill_node_of("bao-0")
        with person.at_a_terminal("--back", "--yes") as terminal:
            began = time.monotonic()
            terminal.until("The old servers serve again")
            self.record(seconds_to_go_back=time.monotonic() - began)
            self.assertEqual(terminal.end(), 0)
        self.assertTrue(old.write(old.leader_endpoint(), "back", "yes"))


if __name__ == "__main__":
    if lacking := from_vault.lacks():
        print(f"SKIPPED: {lacking}")
        raise SystemExit(SKIPPED)
    main()
