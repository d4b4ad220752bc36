"""Checks that modules include only what cmake/layers.txt allows, that CMake links nothing else, and that pure files stay pure."""

import fnmatch
import pathlib
import re
import sys

from test.layers import cpp_text

INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*[<"]([^>"]+)[>"]', re.MULTILINE)
MODULE = re.compile(r"baokeeper_module\(\s*(\w+)([^)]*)\)")
KUBE_TYPES = {"baokeeper/kube/object.hpp", "baokeeper/kube/resource.hpp"}
IMPURE = re.compile(r"^(boost/(asio|beast)|spdlog|baokeeper/(async|telemetry|net)/)")
NOW = re.compile(r"\bnow\s*\(")


def read_layers(text):
    """The allowed edges and the patterns of pure files."""
    allowed, pure = {}, []
    for line in text.splitlines():
        line = line.split("#")[0].strip()
        if not line:
            continue
        name, _, rest = line.partition(":")
        if name == "pure":
            pure = rest.split()
        else:
            allowed[name] = set(rest.split())
    for name, modules in allowed.items():
        for module in modules - set(allowed):
            raise SystemExit(f"cmake/layers.txt: {name} may include {module}, which is no module")
    return allowed, pure


def module_of_include(include):
    if include in KUBE_TYPES:
        return "kube_types"
    parts = include.split("/")
    return parts[1] if parts[0] == "baokeeper" and len(parts) > 2 else None


def module_of_file(path):
    """`path` is relative to the root: src/<module>/... or include/baokeeper/<module>/..."""
    parts = path.parts
    if parts[0] == "include":
        return module_of_include("/".join(parts[1:]))
    return parts[1]


def is_pure(path, patterns):
    directory = (path.parts[2] if path.parts[0] == "include" else path.parts[1]) + "/"
    return any(
        pattern == directory if pattern.endswith("/") else fnmatch.fnmatch(path.name, pattern) for pattern in patterns
    )


def check_file(path, text, allowed, pure_patterns):
    """The complaints about one file; `path` is relative to the root."""
    complaints = []
    module = module_of_file(path)
    if module == "boost":
        return complaints
    if module not in allowed:
        return [f"{path}: module {module} is not in cmake/layers.txt"]
    pure = is_pure(path, pure_patterns)
    code = cpp_text.blanked(text, keep_strings=True)
    for match in INCLUDE.finditer(code):
        where = f"{path}:{cpp_text.line_of(code, match.start())}"
        included = module_of_include(match.group(1))
        if included and included != module and included not in allowed[module]:
            complaints.append(f"{where}: {module} may not include {included} ({match.group(1)})")
        if pure and IMPURE.match(match.group(1)):
            complaints.append(f"{where}: a pure file includes {match.group(1)}")
    if pure:
        for match in NOW.finditer(cpp_text.blanked(text)):
            complaints.append(f"{path}:{cpp_text.line_of(text, match.start())}: a pure file asks the time")
    return complaints


def check_links(cmake, allowed):
    """The complaints about the edges that CMakeLists.txt links."""
    complaints = []
    for name, arguments in MODULE.findall(cmake):
        words = arguments.split()
        for other in words[words.index("DEPENDS") + 1:] if "DEPENDS" in words else []:
            if other != "boost" and other not in allowed.get(name, set()):
                complaints.append(f"CMakeLists.txt: {name} links {other}, which cmake/layers.txt does not allow")
    return complaints


def main(root):
    root = pathlib.Path(root)
    allowed, pure_patterns = read_layers((root / "cmake/layers.txt").read_text())
    complaints = check_links((root / "CMakeLists.txt").read_text(), allowed)
    count = 0
    for path in cpp_text.sources(root, "src", "include"):
        complaints += check_file(path.relative_to(root), path.read_text(), allowed, pure_patterns)
        count += 1
    print("\n".join(complaints) or f"{count} files keep to their layers")
    return 1 if complaints or count == 0 else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1] if len(sys.argv) > 1 else "."))
