"""What is built, fetched or started once for all tests of a run. A test names a step with the label `needs=STEP`."""

from dev.stage import background
from dev.testing.jobs import PREPARE, Command, Job

NODE_PARTS = ["kubernetes", "static_binary", "openbao", "versitygw"]


def _step(name: str, script: str, *needs: str) -> Job:
    return Job(name, PREPARE, lambda: Command(["bash", "-ec", script]), {"cpu": 1}, list(needs), low_priority=True)


def steps(sanitize_all: bool, with_own_node: list[str]) -> list[Job]:
    """The node's steps come first, because its stories are the longest chain of a run.

    A machine has room for one node, so the common one starts after the tests `with_own_node`.
    """
    # The node's daemons inherit the priority of this step.
    node = Command(["dev/python", "dev/stage", "up"], timeout=2400)
    return [
        _step("kubernetes", "dev/cluster/build"),
        _step("static_binary", "dev/build --preset release baokeeper"),
        _step("openbao", background.FETCH_OPENBAO),
        _step("versitygw", background.BUILD_STORE),
        _step("newest_kubernetes", "CLUSTER_KUBERNETES=1.37 dev/cluster/build kube", "kubernetes"),
        Job("node", PREPARE, lambda: node, {}, NODE_PARTS, after=with_own_node),
        _step("programs", "dev/build --preset deep baokeeper baokeeper-sandbox kubectl-baokeeper"),
        # If a store cannot be fetched, its test is skipped and says why.
        _step("object_stores", "dev/objectstore/build || [ $? = 77 ]", "versitygw"),
        _step("fault_program", "dev/build --preset deep fault_test", "programs"),
        _step("test_programs", "dev/build --preset deep", "fault_program"),
        _step("helm4", "dev/cluster/build helm4", "kubernetes"),
        # Flux shares most of its Go packages with Helm 4.
        _step("flux", "dev/cluster/build flux", "helm4"),
        _step("argocd", "dev/cluster/build argocd", "kubernetes"),
        _step("external_secrets", "dev/cluster/build external-secrets", "kubernetes"),
        _step("next_version", "dev/python test/release/next_version.py", "static_binary"),
        _step("shipped_files", "dev/python test/release/shipped.py"),
        _step("sanitized_programs", "dev/build --preset sanitizer" + ("" if sanitize_all else " tests_with_state")),
    ]
