"""Three servers of OpenBao's own Helm chart become a Baokeeper cluster while a client writes (dev/stage/cases/move_story.py)."""

from dev.sandbox import world
from dev.stage.cases import move_story
from dev.stage.clients import moving_in, secrecy
from dev.stage.clients.writer import Writer
from dev.stage.services import certificates, vault_program
from dev.stage.services.old_cluster import OldCluster
from dev.stage.services.vault_release import VaultRelease
from test.live.live_story import LiveStory, main

PUBLIC_NAME = "keys.example.org"


class PubliclyNamed(OldCluster):
    """Its certificate has none of the names of Kubernetes. Its configuration declares an audit device."""

    def _names(self):
        return [PUBLIC_NAME]

    def _name_of(self, host):
        return PUBLIC_NAME

    def _config(self):
        text = super()._config().replace("retry_join {\n", f'retry_join {{\n    leader_tls_servername = "{PUBLIC_NAME}"\n')
        return text + 'audit "file" "out" {\n  options {\n    file_path = "stdout"\n  }\n}\n'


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

    def test_a_certificate_with_only_a_public_name_and_a_declared_audit_device(self):
        old = PubliclyNamed(f"{self.vault.namespace}-old", "static").create()
        old.write(old.leader_endpoint(), "before", "yes")
        device = {"path": "out", "type": "file", "options": {"file_path": "stdout"}}
        self.vault.create(3, audit=[device], **moving_in.spec(self.vault, old))
        self.vault.sign_in(old.token())
        told = lambda: str(moving_in.status(self.vault))
        moving_in.MOVE.wait(self.vault, "list the names", lambda: f"the certificate is for 127.0.0.1, {PUBLIC_NAME})" in told())
        self.assertNotIn("remove-peer", told())
        with Writer(old, "") as writer:
            self.vault.change(moveFrom={"tlsServerName": PUBLIC_NAME})
            self.promote("AwaitingPromotion")
            moving_in.wait_word(self.vault, "AwaitingRelease")
            writer.go_to(self.vault)
            moving_in.ask(self.vault, "promote")
            self.finish(old)
        self.assertEqual(writer.lost(), [])
        devices = self.vault.leader_endpoint().call("GET", "sys/audit", token=old.token())[1]["data"]
        self.assertEqual(list(devices), ["out/"])

    def test_a_vault_whose_version_could_be_openbaos_is_not_joined(self):
        if lacking := vault_program.lacks(vault_program.NEWEST):
            self.skipTest(lacking)
        old = VaultRelease(f"{self.vault.namespace}-old", version=vault_program.NEWEST, pre_stop=0).create()
        self.addCleanup(old.stop)
        certificates.put(self.vault.namespace, moving_in.TOKEN, {"token": old.token().encode()})
        self.vault.create(3, moveFrom={"addresses": old.addresses(), "tokenSecretRef": {"name": moving_in.TOKEN}})
        moving_in.wait_word(self.vault, "OldServersRunVault")
        self.assertIn("kubectl baokeeper move", str(moving_in.status(self.vault)))
        self.assertEqual(self.vault.pods(), [])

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
