"""The Vault that other stories move away from is one: it serves, keeps its data, and can be imported."""

from pathlib import Path

from dev.stage import installation
from dev.stage.clients import plugin
from dev.stage.clients.writer import Writer
from dev.stage.services import vault_data, vault_program
from dev.stage.services.key_store import KeyStore
from dev.stage.services.vault_release import VaultRelease
from dev.stage.waiting import until
from test.live import live_story


class Releases(live_story.LiveStory):
    def serve(self, **how):
        release = VaultRelease(self.namespace, pre_stop=0, **how).create()
        self.addCleanup(release.stop)
        kept = vault_data.fill(release.leader_endpoint(), release.token())
        with Writer(release) as writer:
            until("writes", lambda: len(writer.succeeded) > 5)
        self.assertEqual(writer.lost(), [])
        kubeconfig = str(Path(installation.operator_log).with_name("kubeconfig"))
        imported = plugin.run("import", "vault", "-n", self.namespace, KUBECONFIG=kubeconfig)
        self.assertIn("kind: OpenBaoCluster", imported.stdout, imported.stderr)
        self.assertIn("OpenBao instead of Vault", " ".join(imported.stderr.split()))
        return release, kept

    def test_file_storage_through_an_upgrade(self):
        release, kept = self.serve(version=vault_program.OLDEST, storage="file", audit=True)
        release.upgrade(vault_program.NEWEST)
        self.assertEqual(release.leader_endpoint().health()[1]["version"], vault_program.NEWEST)
        self.assertEqual(kept.prove(release.service()), [])

    def test_three_servers_with_tls(self):
        release, kept = self.serve(replicas=3, tls=True)
        self.assertEqual(kept.prove(release.service("-active")), [])
        release.ask("DELETE", "sys/mounts/transit")
        failed = [words.split(":")[0] for words in kept.prove(release.service("-active"))]
        self.assertEqual(failed, ["the old ciphertext decrypts", "the rotated key encrypts"])

    def test_a_transit_seal(self):
        release, kept = self.serve(key_store=KeyStore(self.namespace))
        release.stop()
        release.start()
        self.assertEqual(kept.prove(release.leader_endpoint()), [])


if __name__ == "__main__":
    live_story.main(lacks=lambda: vault_program.lacks(*vault_program.VERSIONS))
