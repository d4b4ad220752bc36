"""Shows that each check finds what it forbids and lets pass what it should."""

import pathlib
import unittest

from test.layers import check_layers, check_rules

LAYERS = """
base:
async: base
kube_types: base
kube: base async kube_types
api: base kube_types
workload: base async api kube kube_types
operations: base async api kube kube_types
pure: api/ decide.cpp *_fsm.cpp
"""


def rules(code, path="src/workload/observe.cpp"):
    return [complaint.split(": ", 1)[1] for complaint in check_rules.check_file(path, "{\n" + code)]


class Rules(unittest.TestCase):
    def test_forbidden_lambda_coroutines(self):
        for code in (
            "group.spawn([this]() -> async::Task<void> { co_await run(); });",
            "auto f = [&] { co_await run(); };",
            "auto f = [x](int a) mutable { if (a) { co_return; } };",
            "auto f = [=](std::function<void(int)> g) -> asio::awaitable<int> { return other(); };",
        ):
            self.assertTrue(any("lambda" in complaint for complaint in rules(code)), code)

    def test_only_one_file_reads_and_changes_raft(self):
        for code in ("co_await bao.demote(at, token, id);", "auto read = client->raft_configuration(at, token);"):
            self.assertTrue(any("past the gate" in complaint for complaint in rules(code)), code)
            self.assertEqual(rules(code, "src/servers/raft.cpp"), [])

    def test_allowed_shapes(self):
        for code in (
            "co_await run();",
            "const auto got = co_await run();",
            "x = co_await run();",
            "(void)co_await run();",
            "if (ready) co_await run();",
            "if (ready) { co_await run(); } else co_await rest();",
            "do co_await run(); while (ready);",
            "co_return co_await run();",
            "switch (x) { case Phase::A: co_await run(); break; default: co_await run(); }",
            "auto f = [this](std::exception_ptr thrown) { report(thrown); };",
            "const auto [error, count] = co_await read();",
            "int x = values[3]; { co_await run(); }",
            "if (co_await ready()) return;",
            "send(name, co_await render());",
            "// a comment\n/* asio::detached */ const char* s = \"detached\";",
        ):
            self.assertEqual(rules(code), [], code)

    def test_other_rules(self):
        for code, word in (
            ("asio::co_spawn(x, f(), asio::detached);", "detached"),
            ("auto t = std::chrono::steady_clock::now();", "clock"),
            ("auto t = std::chrono::system_clock::now ();", "clock"),
            ("auto t = time(nullptr);", "clock"),
            ("#include <boost/asio/experimental/awaitable_operators.hpp>", "awaitable_operators"),
            ("alignas(64) char x[64];", "alignas"),
            ("class StringUtils {};", "says nothing"),
            ("class ConnectionManager {", "says nothing"),
            ("namespace baokeeper::common {", "says nothing"),
            ("void string_helper(int);", "says nothing"),
            ("x\n" * 501, "lines"),
        ):
            self.assertTrue(any(word in complaint for complaint in rules(code)), code)
        self.assertEqual(rules("std::string field_manager; bool commonly = manager_of(x); clock.now();"), [])
        self.assertEqual(rules("auto t = std::chrono::steady_clock::now();", "src/async/clock.cpp"), [])
        self.assertTrue(rules("", "src/net/http_utils.cpp"))
        self.assertEqual(rules("", "src/net/http_client.cpp"), [])

    def test_lines_are_right_after_comments_and_raw_strings(self):
        text = '/* a\nb */\nconst char* s = R"x(\ndetached\n)x";\nspawn(detached);\n'
        self.assertEqual({complaint.split(":")[1] for complaint in check_rules.check_file("src/a/b.cpp", text)}, {"6"})


class Layers(unittest.TestCase):
    def setUp(self):
        self.allowed, self.pure = check_layers.read_layers(LAYERS)

    def complaints(self, path, text):
        return check_layers.check_file(pathlib.PurePath(path), text, self.allowed, self.pure)

    def test_edges(self):
        self.assertTrue(self.complaints("src/workload/a.cpp", '#include "baokeeper/operations/lock.hpp"'))
        self.assertTrue(self.complaints("src/operations/a.cpp", '#include "baokeeper/workload/plan.hpp"'))
        self.assertTrue(self.complaints("include/baokeeper/base/a.hpp", '#include "baokeeper/async/clock.hpp"'))
        self.assertTrue(self.complaints("src/api/a.cpp", '#include "baokeeper/kube/api.hpp"'))
        self.assertTrue(self.complaints("src/unknown/a.cpp", ""))
        self.assertEqual(self.complaints("src/api/a.cpp", '#include "baokeeper/kube/object.hpp"'), [])
        self.assertEqual(self.complaints("src/workload/a.cpp", '#include "baokeeper/kube/api.hpp"\n#include "plan.hpp"'), [])
        self.assertEqual(self.complaints("src/base/a.cpp", '// #include "baokeeper/async/clock.hpp"'), [])
        self.assertTrue(self.complaints("include/baokeeper/kube/object.hpp", '#include "baokeeper/async/clock.hpp"'))

    def test_pure_files(self):
        self.assertTrue(self.complaints("src/workload/decide.cpp", "#include <boost/asio/post.hpp>"))
        self.assertTrue(self.complaints("src/kube/watcher_fsm.cpp", '#include "baokeeper/async/clock.hpp"'))
        self.assertTrue(self.complaints("include/baokeeper/api/a.hpp", "#include <boost/beast/http.hpp>"))
        self.assertTrue(self.complaints("src/workload/decide.cpp", "const auto t = clock.now();"))
        self.assertEqual(self.complaints("src/workload/decide.cpp", "#include <boost/json.hpp>\n// now()"), [])
        self.assertEqual(self.complaints("src/workload/reconcile.cpp", "#include <boost/asio/post.hpp>"), [])

    def test_links(self):
        self.assertEqual(check_layers.check_links("baokeeper_module(kube DEPENDS async kube_types)", self.allowed), [])
        self.assertTrue(check_layers.check_links("baokeeper_module(workload DEPENDS base\n operations)", self.allowed))


if __name__ == "__main__":
    unittest.main()
