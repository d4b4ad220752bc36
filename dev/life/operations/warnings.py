"""A warning from inside OpenBao comes and goes: docs/operations/warnings.md."""

from dev.life.operation import Operation
from dev.life.scene import Scene
from dev.stage.clients import leases


def warn(scene: Scene) -> None:
    site, mount = scene.primary, f"pki-{scene.number()}"

    def must(method: str, path: str, body: leases.Json | None = None) -> None:
        leases.must(site.cluster.leader_endpoint(), scene.person.token, method, path, body)

    must("POST", f"sys/mounts/{mount}", {"type": "pki"})
    must("POST", f"{mount}/root/generate/internal", {"common_name": mount, "key_type": "ec", "ttl": "240h"})
    for _ in range(3):
        must("POST", "auth/token/create", {"ttl": "1h", "policies": ["default"]})
    site.change(warnings={"issuerDays": 30, "leases": 2})
    wanted = {"IssuerExpiring", "TooManyLeases"}
    scene.wait(f"{site} to warn", lambda: wanted <= {reason for reason, _ in leases.warnings(site.cluster)}, 180)
    scene.settle()
    must("DELETE", f"sys/mounts/{mount}")
    site.change(warnings={"issuerDays": None, "leases": None})
    scene.wait("the warnings to end", lambda: "warnings" not in site.cluster.status(), 180)


WARNINGS = Operation("warnings", warn, 60, rows=("warnings",), fields=("warnings",))
