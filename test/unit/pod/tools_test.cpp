// The commands that stand in for a shell's tools, each in a process of its own.
#include "baokeeper/pod/tools.hpp"

#include "unit/pod/forked.hpp"

#include <cstdio>

namespace baokeeper::pod {
namespace tools_test {

using Tools = DirectoryTest;

TEST_F(Tools, EnvTakesOneLineOfTheInputAndLeavesTheRest) {
  write("input", "s.token\nthe rest");
  const EnvOptions options{.variables = {"A=b=c"},
                           .from_input = "TOKEN",
                           .output = path("output"),
                           .command = {"sh", "-c", "echo $A $TOKEN; cat; exit 3"}};
  Forked tool(path("log"), [&] {
    const bool redirected = std::freopen(path("input").c_str(), "r", stdin) != nullptr;
    return redirected ? run_with_environment(options) : 1;
  });
  EXPECT_EQ(tool.wait(), 3);
  EXPECT_EQ(read("output"), "b=c s.token\nthe rest");
}

TEST_F(Tools, EnvSaysWhatIsWrongAndQuotesNoValue) {
  EnvOptions options;
  options.command = {"no-such-program"};
  EXPECT_EQ(Forked(path("log"), [&] { return run_with_environment(options); }).wait(), 127);
  options.variables = {"s.token"};
  EXPECT_EQ(Forked(path("log"), [&] { return run_with_environment(options); }).wait(), 2);
  EXPECT_NE(read("log").find("cannot run no-such-program"), std::string::npos);
  EXPECT_EQ(read("log").find("s.token"), std::string::npos);
}

TEST_F(Tools, CatPrintsEveryByte) {
  const std::string key = std::string("\0\n\xff", 3) + std::string(100'000, 'k');
  write("key", key);
  EXPECT_EQ(Forked(path("output"), [&] { return print_file(path("key")); }).wait(), 0);
  EXPECT_EQ(read("output"), key);
  EXPECT_EQ(Forked(path("log"), [&] { return print_file(path("none")); }).wait(), 1);
}

TEST_F(Tools, RotateLogRenamesAndThenSignals) {
  write("audit.log", "lines");
  Forked server(path("log"), [this] {
    std::signal(SIGHUP, SIG_DFL);
    write("started", "yes");
    return ::pause();
  });
  ASSERT_TRUE(comes_true([this] { return !read("started").empty(); }));
  EXPECT_EQ(rotate_log(path("audit.log"), server.pid()), 0);
  EXPECT_EQ(server.wait(), 1000 + SIGHUP);
  EXPECT_EQ(read("audit.log.1"), "lines");
}

}  // namespace tools_test
}  // namespace baokeeper::pod
