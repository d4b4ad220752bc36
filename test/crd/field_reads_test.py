"""The sources read our specs through path constants, and each path starts at the block that it is applied to.

This is a search of the text, one function at a time. It knows what a variable holds from its name, from its
initializer, or from another read of it.
"""

import re
import unittest
from pathlib import Path

from dev.schemagen import cpp, source

ROOT = Path(__file__).resolve().parents[2]
STRUCTS = cpp.Structs(source.load(ROOT / "config/schema").values()).members
OBJECT = r"((?:[\w.*]|->|\(\))+)"
CONSTANT = r"(?:schema::)?k([A-Z]\w*)((?:\s*\.\w+)+)"
TYPED_READ = re.compile(rf"\b(?:\w+_at|at|text|count|is_missing)\(\s*{OBJECT},\s*{CONSTANT}")
STRING_READ = re.compile(rf'\b(?:\w+_at|at|text|count)\(\s*{OBJECT},\s*\{{?"(\w+)"(?:,\s*"(\w+)")?')
STRING_MEMBER = re.compile(rf'(?<![\w.>]){OBJECT}(?:\[|(?:\.|->)(?:at|contains|if_contains|find|erase)\()"(\w+)"()')
BINDING = re.compile(rf"(\w+) [=:]\s+(?:object_|array_|make_)?at\(\s*{OBJECT},\s*{CONSTANT}\)")
ALIAS = re.compile(r"(\w+) =\s+((?:[\w.]|->)+?)(?:\.(?:if|get|as)_object\(\))?[;)]")
BY_NAME = {
    r".*cluster(_|\(\))?(\.|->)spec": "Spec",
    r".*restore(_|\(\))?(\.|->)spec": "RestoreSpec",
    "cluster": "OpenBaoCluster",
    "restore": "OpenBaoRestore",
    "tenant": "OpenBaoTenant",
    "access": "OpenBaoAccess",
    "configuration": "OpenBaoConfiguration",
}


def variable(expression):
    return re.sub(r"^\*|\.(get|as)_object\(\)$", "", expression)


def block_in(expression, known):
    name = variable(expression)
    return known.get(name) or next((block for pattern, block in BY_NAME.items() if re.fullmatch(pattern, name)), None)


def blocks_of_variables(function):
    known = {}
    for name, _, block, steps in BINDING.findall(function):
        for step in re.findall(r"\w+", steps):
            block = STRUCTS.get(block, {}).get(step.rstrip("_"), "").removeprefix("ListOf<").removesuffix(">")
        if block in STRUCTS:
            known[name] = block
    for name, other in ALIAS.findall(function):
        if block := block_in(other, known):
            known[name] = block
    for expression, block, _ in TYPED_READ.findall(function):
        if block in STRUCTS and not block_in(expression, known):
            known[variable(expression)] = block
    return known


def findings(text):
    for function in re.sub(r"(?m)^\s*//.*", "", text).split("\n}\n"):
        if "spec" not in function and "schema::" not in function:
            continue
        known = blocks_of_variables(function)
        for expression, start, _ in TYPED_READ.findall(function):
            if start in STRUCTS and start != (block := block_in(expression, known)):
                yield f"{expression} holds a {block}: start the path with schema::k{block}, not k{start}"
        for expression, first, second in STRING_READ.findall(function) + STRING_MEMBER.findall(function):
            block = block_in(expression, known) or ""
            in_spec = first == "spec" and second if block.startswith("OpenBao") else block and "Status" not in block
            if in_spec:
                yield f'{expression} is read by the string "{first}": use a path that starts with schema::k{block}'


class FieldReads(unittest.TestCase):
    maxDiff = None

    def test_the_sources_use_path_constants(self):
        files = [path for folder in ("src", "include") for path in sorted((ROOT / folder).rglob("*.?pp"))]
        self.assertGreater(len(files), 500)
        found = [f"{path.relative_to(ROOT)}: {finding}" for path in files for finding in findings(path.read_text())]
        self.assertEqual(len(found), 0, "\n" + "\n".join(found))

    def test_mistakes_are_found(self):
        for code in (
            'kube::text_at(pass.cluster.spec, {"backup", "schedul"});',
            'flag_at(restore->spec,\n {"force"});',
            'cluster.spec.contains("backup");',
            'text_at(tenant, {"spec", "targetNamespace"});',
            'const auto& spec = cluster.spec; at(spec, {"tls"});',
            'const auto& from = object_at(cluster.spec, schema::kSpec.backup); text_at(from, {"schedule"});',
            'for (auto& e : array_at(cluster.spec, kSpec.audit)) { auto* d = e.if_object(); at(*d, {"type"}); }',
            'text_at(device, schema::kAuditDevice.type); text_at(device, {"path"});',
            "text_at(cluster.spec, schema::kBackup.schedule);",
            "auto& from = object_at(cluster.spec, kSpec.backup); text_at(from, kSpec.backup.schedule);",
        ):
            self.assertEqual(len(list(findings(code))), 1, code)

    def test_other_objects_and_maps_may_be_read_by_string(self):
        for code in (
            'kube::number_at(deployment, {"spec", "replicas"});',
            'at(cluster, schema::kOpenBaoCluster.spec); text_at(cluster, {"metadata", "name"});',
            'auto& options = object_at(device, schema::kAuditDevice.options); text_at(options, {"prefix"});',
        ):
            self.assertEqual(list(findings(code)), [], code)


if __name__ == "__main__":
    unittest.main()
