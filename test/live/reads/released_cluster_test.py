"""A cluster as the last release has left it goes on without a restart, and status names what waits for one."""

import os
import tempfile
from pathlib import Path

from dev.sandbox import API_ADDRESS, world
from dev.stage import STATE
from dev.stage.clients import api, elections
from dev.stage.clients.writer import Writer
from dev.stage.services import sandbox
from dev.stage.waiting import stays, until
from test.live.live_story import LiveStory, main
from test.live.management.earlier_operator_test import GIVEN, build_released

COMMIT = "bf5c938b"
FORWARDS = "openbao.org/forwards-reads"


class ReleasedCluster(LiveStory):
    def create_under_the_released_operator(self) -> None:
        programs = Path(GIVEN).resolve() if GIVEN else STATE / f"operator-{COMMIT}/build/dev"
        with world.without_operator(), tempfile.TemporaryDirectory() as logs:
            with sandbox.operator(Path(logs), os.environ["KUBECONFIG"], programs, api_address=API_ADDRESS):
                self.vault.create(3, service={}, readReplicas={"replicas": 1}).wait_running_pods(4)
                self.vault.wait_condition("Ready", "AsSpecified", "True", 120)

    def public_selector(self) -> dict[str, str]:
        return api.get("Service", self.namespace, "vault-public")["spec"]["selector"]

    def expect_label_to_follow_an_election(self) -> None:
        known = elections.Known(self.vault)
        former = until("a leader", known.leader)
        elections.steps_down(known, former)

        def labelled() -> set[str]:
            return {pod["metadata"]["name"] for pod in api.items("Pod", self.namespace, "openbao-active=true")}

        until("the label to follow", lambda: labelled() == {known.leader()} != {former}, last=labelled)
        self.assertNotIn("ActiveLabelCorrected", str(self.vault.events()))

    def test_it_goes_on_until_a_person_restarts_it(self) -> None:
        self.create_under_the_released_operator()
        before = self.vault.identities()
        with Writer(self.vault, "-public", period=0.2) as writer:
            waits = self.vault.wait_condition("Restarting", "NewerTemplateWaits", "False", 120)
            self.assertIn("old values", waits["message"])
            stays("every server to run on", lambda: self.vault.identities() == before, 30)
            self.assertNotIn(FORWARDS, self.public_selector())
            self.assertEqual(self.vault.condition("Ready")["status"], "True")
            self.expect_label_to_follow_an_election()

            self.vault.change(runtime={"restartAt": "2027-01-15T08:00:00Z"})
            until("the Service to leave the read replica out", lambda: FORWARDS in self.public_selector(), 300)
            self.vault.wait_without("Restarting", 300)
            self.vault.wait_running()
        self.expect_label_to_follow_an_election()
        self.assertNotIn("service_registration", self.vault.config())
        self.assertIn("disable_standby_reads", self.vault.config())
        self.assertEqual(writer.lost(), [])


if __name__ == "__main__":
    main(lacks=lambda: build_released(COMMIT))
