"""`kubectl wait` and Helm 4's `--wait` return when the servers run what was delivered, and fail when they never will."""

import subprocess

from dev.stage.cases.delivery_story import CHART, DeliveryStory, main
from dev.stage.services import gitops


def verdict(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode == 0, (done.stdout + done.stderr).strip()


class WaitingTools(DeliveryStory):
    def test_kubectl(self):
        def deliver(text):
            path = self.directory / "vault.json"
            path.write_text(text)
            gitops.kubectl("apply", "-f", path)
            # It waits for one condition, and knows no failure but the end of its time.
            for _ in range(20):
                well, words = verdict("kubectl", "wait", "-f", path, "--for=condition=Ready", "--timeout=15s")
                if well or self.vault.condition("Stalled").get("status") == "True":
                    break
            return well, words

        self.assert_tells_the_truth(deliver)

    def test_helm(self):
        def deliver(text):
            self.git.commit({"Chart.yaml": CHART, "templates/vault.yaml": text})
            release = ["platform", self.git.tree, "--namespace", self.namespace]
            return verdict("helm4", "upgrade", "--install", *release, "--wait", "--timeout=3m")

        self.assert_tells_the_truth(deliver)


if __name__ == "__main__":
    main("helm4")
