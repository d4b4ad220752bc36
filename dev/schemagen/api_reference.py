"""docs/reference/api.md: every field of the API, what it means, and what shows that it works.

The words are those of config/schema. What shows a field is found in the tests themselves: manifests
whose rendering is kept (test/golden), stories that the operator is played through
(test/scenario/stories), and manifests that a real API server judges (test/crd/cases). Besides, each
field is tried with what its description offers (test/crd/explained.py).
"""

import json
import re
from pathlib import Path

import yaml

from dev.schemagen import features
from dev.schemagen.crd import without_marks

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs/reference/api.md"
LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)  # ten times as fast
KINDS = ("openbaoclusters", "openbaorestores", "openbaotenants", "openbaoaccesses", "openbaoconfigurations")

# Kubernetes' own types, which its documentation describes.
FOREIGN = {
    "affinity": "as in a Pod",
    "egressRules": "as in a NetworkPolicy",
    "ingressRules": "as in a NetworkPolicy",
    "resources": "as in a container",
    "scopeSelector": "as in a ResourceQuota",
    "securityContext": "as in a Pod",
    "tolerations": "as in a Pod",
    "topologySpreadConstraints": "as in a Pod",
    "trustedIngressPeers": "as in a NetworkPolicy",
}
# A cluster inside of another object.
TEMPLATE = "clusterTemplate"

HEAD = """# Every field

As `kubectl explain` has them, with the tests that show each one at work. `render` is a manifest whose objects are kept in `test/golden`,
`story` one of those that the operator is played through (`test/scenario`), `server` a manifest that a real API server judges
(`test/crd/cases`). `example`: it is tried with the values that its description offers, by the API server and by the operator.
[What restarts servers](../versions.md#which-fields-restart-servers).
"""


def type_of(schema):
    if schema.get("type") == "array":
        return "list of " + type_of(schema["items"])
    return schema.get("type") or "number or text"


def fields(schema, path=""):
    """(path, schema) of every property that is the API's own."""
    for name, child in schema.get("properties", {}).items():
        here = f"{path}.{name}" if path else name
        yield here, child
        if name not in FOREIGN and name != TEMPLATE:
            yield from fields(child, here)
            yield from fields(child.get("items", {}), here + "[]")


def paths_in(value, path=""):
    """Every field that a spec sets."""
    if isinstance(value, dict):
        for name, child in value.items():
            here = f"{path}.{name}" if path else str(name)
            yield here
            yield from paths_in(child, here)
    elif isinstance(value, list):
        for child in value:
            yield from paths_in(child, path + "[]")


def by_suite_and_name(file):
    """The folder of a feature does not count, so the page stays the same when a test moves to another one."""
    return file.relative_to(ROOT).parts[:3], file.name


def specs_of_manifests(folder):
    """(kind, spec, name of the file) of every manifest there."""
    for file in sorted((ROOT / folder).rglob("*.yaml"), key=by_suite_and_name):
        for document in yaml.load_all(file.read_text(), LOADER):
            if isinstance(document, dict) and isinstance(document.get("spec"), dict):
                yield document.get("kind", "OpenBaoCluster"), document["spec"], file.stem


def specs_of_stories():
    """The same of the commands in which a person writes a spec."""
    decoder = json.JSONDecoder()
    for file in sorted((ROOT / "test/scenario").glob("*/**/*.txt"), key=by_suite_and_name):
        for line in file.read_text().splitlines():
            found = re.match(r"(?!#)\S+ .*?(\{\"spec\": )", line)
            if found:
                written, _ = decoder.raw_decode(line[found.start(1) :])
                others = {"restore": "OpenBaoRestore", "tenant": "OpenBaoTenant", "quota": "ResourceQuota"}
                others |= {"apply-access": "OpenBaoAccess", "apply-configuration": "OpenBaoConfiguration"}
                kind = next((kind for word, kind in others.items() if line.startswith(word)), "OpenBaoCluster")
                yield kind, written["spec"], file.stem


def shown_by():
    """(kind, path) → the first test of each sort that sets the field."""
    found = {}
    sources = {
        "render": specs_of_manifests("test/golden"),
        "story": specs_of_stories(),
        "server": specs_of_manifests("test/crd/cases"),
    }
    for sort, specs in sources.items():
        for kind, spec, name in specs:
            for path in paths_in(spec):
                found.setdefault((kind, path), {}).setdefault(sort, name)
    return found


def row(kind, path, schema, shown):
    words = schema.get("description", "").replace("|", "\\|").replace("<", "&lt;").split()
    if "enum" in schema:
        words.append("One of: " + ", ".join(f"`{value}`" for value in schema["enum"]) + ".")
    name = path.rpartition(".")[2]
    kept = FOREIGN.get(name) or ("as OpenBaoCluster.spec" if name == TEMPLATE else "")
    tests = [f"{sort} `{test}`" for sort, test in shown.get((kind, path), {}).items()]
    meaning = " ".join(words) + (f" Its members: {kept}." if kept else "")
    return f"| `{path}` | {type_of(schema)} | {meaning} | {', '.join(tests) or 'example'} |"


def text():
    definitions = without_marks(features.load_schema(ROOT / "config/schema")[0])
    shown = shown_by()
    lines = [HEAD]
    for file in KINDS:
        definition = definitions[f"{file}.yaml"]["spec"]
        kind = definition["names"]["kind"]
        schema = definition["versions"][0]["schema"]["openAPIV3Schema"]
        spec = schema["properties"]["spec"]
        for name, child in spec["properties"].items():
            lines += [f"## {kind}: {name}", ""]
            lines += ["| Field | Type | Meaning | Shown by |", "|---|---|---|---|"]
            part = {"properties": {name: child}}
            lines += [row(kind, path, one, shown) for path, one in fields(part)]
            lines.append("")
    return "\n".join(lines)
