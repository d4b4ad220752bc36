"""The previous release is put back after an upgrade, good or bad: clusters go on, and no server restarts."""

import subprocess
import time

from dev import ROOT
from dev.releasing import version
from dev.stage import installation
from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.installation import helm
from dev.stage.waiting import until
from test.release import next_version

NEWER = next_version.TREE


def upgrade(chart, *words, fails=False):
    seconds = "40s" if fails else "120s"
    return helm("upgrade", installation.RELEASE, str(chart), "--reset-then-reuse-values", "--wait", "--timeout", seconds,
                *words, fails=fails)


def back():
    helm("rollback", installation.RELEASE, "--wait", "--timeout", "120s")
    installation.wait_ready()


def newer_release():
    """Today's sources as the next version: its chart, and the tag of its image, which the node has then."""
    number = next_version.build()
    archive = NEWER / "image.tar"
    repository = installation.image().rpartition(":")[0]
    for command in (
        ["dev/image", "--binary", "build/release/baokeeper", "--tag", f"{repository}:{number}", archive],
        ["dev/cluster/load", archive],
    ):
        subprocess.run(command, cwd=NEWER, check=True)
    return NEWER / "helm/baokeeper", number


class OperatorRollback(Story):
    def setUp(self):
        super().setUp()
        installation.install()
        self.image = self.operator_image()
        self.vault = self.cluster().create().wait_running()
        self.vault.wait_voters(3)
        self.before = self.vault.identities()

    def tearDown(self):
        installation.install()
        # The newer release said in the definitions that they are its own. On this stage it never was.
        note = {"metadata": {"annotations": {"openbao.org/schema-version": version.version()}}}
        for definition in (ROOT / "helm/baokeeper-crds/crds").glob("*.yaml"):
            where = f"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{definition.stem}.openbao.org"
            api.must("PATCH", where, note, api.MERGE_PATCH)
        super().tearDown()

    def operator_image(self):
        deployment = api.get("Deployment", installation.NAMESPACE, installation.RELEASE)
        return deployment["spec"]["template"]["spec"]["containers"][0]["image"]

    def assert_works(self, who):
        """What is deleted comes back."""
        api.delete("Service", self.namespace, "vault")
        until(f"{who} to work", lambda: api.get("Service", self.namespace, "vault"), 60)

    def assert_went_on(self, writer, began):
        gap, failed = writer.gap_since(began)
        self.record(write_gap_seconds=gap, failed_writes=failed)
        self.assertEqual(failed, 0)
        self.assertEqual(self.vault.identities(), self.before, "a server restarted")
        self.vault.wait_running()

    def test_after_a_good_upgrade(self):
        chart, number = newer_release()
        with Writer(self.vault) as writer:
            began = time.monotonic()
            upgrade(chart, "--set", f"image.tag={number}")
            installation.wait_ready()
            self.assertTrue(self.operator_image().endswith(f":{number}"))
            self.assert_works("the newer operator")
            back()
            self.assertEqual(self.operator_image(), self.image)
            self.assert_works("the previous operator")
            self.assert_went_on(writer, began)
        # It can also change what the newer one looked after.
        earlier = self.vault.pods()
        self.vault.change(configuration={"logLevel": "debug"})
        for pod in earlier:
            self.vault.wait_restarted(pod)

    def test_after_a_bad_upgrade(self):
        chart = ROOT / "helm/baokeeper"
        with Writer(self.vault) as writer:
            began = time.monotonic()
            # An image that cannot be had: the Job with the definitions fails, and nothing has changed.
            upgrade(chart, "--set", "image.tag=never-pushed", fails=True)
            self.assertEqual(self.operator_image(), self.image)
            self.assert_works("the operator of before")
            back()
            # An operator that does not start: the one of before stays until it does.
            upgrade(chart, "--set", "extraArguments={--no-such-flag}", fails=True)
            self.assert_works("the operator of before")
            back()
            self.assert_works("the previous operator")
            self.assert_went_on(writer, began)


if __name__ == "__main__":
    main()
