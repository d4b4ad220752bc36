"""Checks the rules of docs/coroutines.md and the naming and size rules that a text search can see, in src/ and include/."""

import pathlib
import re
import sys

from test.layers import cpp_text

LAMBDA = re.compile(r"\]\s*(?=\(|\{|mutable\b|->)")
DETACHED = re.compile(r"\bdetached\b")
OR_AWAIT = re.compile(r"awaitable_operators")
NOW = re.compile(r"\b\w*[cC]lock(?:_type)?::now\s*\(|\bgettimeofday\b|\bclock_gettime\b|\btime\s*\(\s*(?:nullptr|NULL|0)\s*\)")
ALIGNAS = re.compile(r"\balignas\s*\(")
BAD_TYPE = re.compile(r"\b(?:class|struct|union|enum|namespace)\s+(?:class\s+)?(?:\w+::)*"
                      r"(?:\w*(?:Util|Helper|Manager|Common|Misc)s?(?![a-z])|(?:utils?|helpers?|manager|common|misc)\b)")
BAD_FUNCTION = re.compile(r"\b(\w*_)?(utils?|helpers?|misc)(_\w*)?\s*\(")
BAD_FILE = re.compile(r"(^|_)(utils?|helpers?|manager|common|handle|process|misc)(_|$)")
LIMIT = 500

# Where a rule's subject is at home.
# The last three run without a reactor.
CLOCKS = {"src/async/clock.cpp", "src/telemetry/log.cpp", "src/pod/hold.cpp", "src/pod/server_notes.cpp",
          "src/plugin/clock.cpp"}
SPAWNS = {"src/async/task_group.cpp"}


def lambda_bodies(code):
    """Offset and body of every lambda expression."""
    for match in LAMBDA.finditer(code):
        offset = match.end()
        if code[offset] == "(":
            offset = cpp_text.closing(code, offset) + 1
        body = re.compile(r"[^;{}()=]*\{").match(code, offset)  # mutable, noexcept, -> type
        if body:
            opening = body.end() - 1
            yield match.start(), code[opening:cpp_text.closing(code, opening)], code[offset:opening]


def check_coroutines(code):
    for offset, body, tail in lambda_bodies(code):
        if re.search(r"\b(?:co_await|co_return|co_yield)\b", body) or re.search(r"->\s*[\w:]*(?:Task|awaitable)\s*<", tail):
            yield offset, "a lambda that is a coroutine: write a named function (G3)"


def check_file(path, text):
    """The complaints about one file; `path` is relative to the root, with slashes."""
    code = cpp_text.blanked(text)
    found = list(check_coroutines(code))

    def forbid(pattern, what, source=code):
        found.extend((match.start(), what) for match in pattern.finditer(source))

    if path not in SPAWNS:
        forbid(DETACHED, "asio::detached: every task has a TaskGroup")
    if path not in CLOCKS:
        forbid(NOW, "reads a clock: take an async::Clock&")
    forbid(OR_AWAIT, "awaitable_operators: use with_deadline or TaskGroup (A6)", cpp_text.blanked(text, keep_strings=True))
    forbid(ALIGNAS, "alignas: coroutine frames do not keep it (G7)")
    forbid(BAD_TYPE, "a name that says nothing")
    forbid(BAD_FUNCTION, "a name that says nothing")
    complaints = [f"{path}:{cpp_text.line_of(code, offset)}: {what}" for offset, what in sorted(found)]
    if BAD_FILE.search(pathlib.PurePath(path).stem):
        complaints.append(f"{path}: a file name that says nothing")
    lines = text.count("\n")
    if lines > LIMIT:
        complaints.append(f"{path}: {lines} lines, more than {LIMIT}")
    return complaints


def main(root):
    root = pathlib.Path(root)
    complaints, count = [], 0
    for path in cpp_text.sources(root, "src", "include"):
        complaints += check_file(path.relative_to(root).as_posix(), path.read_text())
        count += 1
    print("\n".join(complaints) or f"{count} files keep to the rules")
    return 1 if complaints or count == 0 else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1] if len(sys.argv) > 1 else "."))
