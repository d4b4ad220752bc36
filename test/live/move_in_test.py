"""Three servers of OpenBao's own Helm chart become a Baokeeper cluster while a client writes (dev/stage/cases/move_story.py)."""

from dev.sandbox import world
from dev.stage.cases import move_story
from dev.stage.clients import moving_in, secrecy
from test.live.live_story import LiveStory, main


class MoveIn(LiveStory, move_story.MoveStory):
    def setUp(self):
        super().setUp()
        self.secrets = secrecy.Watcher(self.vault.namespace)

    def kill_operator(self):
        world.kill_operator()

    def test_transit(self):
        self.move("transit")

    def test_static_key_without_tls(self):
        self.move("static", tls=False)

    def test_people_unseal_the_old_servers_and_the_operator_is_killed(self):
        self.kill_in_each_phase("shamir")

    def test_people_unseal_the_old_servers_and_all_new_voters_restart(self):
        """Three of six voters are sealed then, so nobody leads until the operator unseals them."""
        old = self.begin("shamir")
        self.ask_to_move(old)
        self.promote("AwaitingPromotion")
        moving_in.wait_phase(self.vault, "DemotingBlue")
        for pod in self.vault.pods():
            self.vault.kill_pod(pod)
        self.promote("AwaitingRelease")
        self.finish(old)

    def test_the_operator_is_killed_in_each_phase(self):
        self.kill_in_each_phase("static")

    def test_people_unseal_the_old_servers_and_take_the_move_back(self):
        """Before a new server leads; an old one that restarts opens with the same keys as ever."""
        old = self.go_back_from("AwaitingPromotion", "shamir")
        self.vault.kill_pod(old.pods()[2])
        old.unseal(2)
        old.wait_voters(3)


if __name__ == "__main__":
    main()
