// Declared audit devices: OpenBao keeps them in its data, and a server leads only if that fits its
// configuration. resources/audit_history.hpp depends on each of these.
#include "story.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace baokeeper::contract {
namespace audit_test {

class BaoAudit : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoAudit,
                         testing::ValuesIn(subjects({"2.6.2", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

/// A directory for audit files that can be taken away, from real and simulated servers alike.
class LogDirectory {
 public:
  LogDirectory() { provide(); }
  LogDirectory(const LogDirectory&) = delete;
  LogDirectory& operator=(const LogDirectory&) = delete;
  ~LogDirectory() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }

  void provide() {
    std::filesystem::remove_all(path_);
    std::filesystem::create_directory(path_);
  }
  /// A file takes its place, so that not even root can make it again.
  void take_away() {
    std::filesystem::remove_all(path_);
    std::ofstream(path_).put('\n');
  }
  std::string file() const { return path_ / "audit.log"; }

  /// A server with these blocks. A real one ignores the attribute (sim/bao/audit.hpp).
  StartOptions with(const std::string& devices) const {
    StartOptions options;
    const bool there = std::filesystem::is_directory(path_);
    options.more = fmt::format(
        "{}simulated_directories = [\"{}\"]\n", devices, there ? path_.string() : "/nowhere");
    return options;
  }

 private:
  std::filesystem::path path_ =
      std::filesystem::temp_directory_path() / fmt::format("baokeeper-audit-{}", ::getpid());
};

std::string device(std::string_view path, std::string_view file) {
  return fmt::format(
      "audit \"file\" \"{}\" {{\n  options = {{\n    file_path = \"{}\"\n  }}\n}}\n", path, file);
}

/// Starts server 0 anew. The paths of its devices once it leads; "no leader" if it does not. A
/// single real server leads two seconds after its first answer, and gets much longer where it
/// `should_lead`.
async::Task<std::string> devices_after_start(World* world,
                                             bao::Token root,
                                             StartOptions options,
                                             bool should_lead) {
  constexpr int kLooks = 300;
  const int looks_at_standby = should_lead ? kLooks : 40;
  world->kill(0);
  bool started = false;
  for (int look = 0, standby = 0; look < kLooks && standby < looks_at_standby; ++look) {
    co_await world->clock().sleep_for(std::chrono::milliseconds{200});
    if (!started) {
      started = world->exit_code(0).has_value();
      if (started) {
        world->start(0, options);
      }
      continue;
    }
    const auto health = co_await world->client().health(world->endpoint(0));
    if (!health.ok() || health->sealed) {
      continue;
    }
    if (health->standby) {
      ++standby;
      continue;
    }
    const auto devices = co_await world->client().audit_devices(world->endpoint(0), root);
    if (devices.ok()) {
      std::string paths;
      for (const auto& listed : *devices) {
        paths += listed.path;
      }
      co_return paths;
    }
  }
  co_return "no leader";
}

CONTRACT_STORY(BaoAudit, AStoredDeviceCannotChangeButAnotherPathReplacesIt) {
  const LogDirectory logs;
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const std::vector<std::pair<std::string, std::string>> steps{
      {device("log", logs.file()), "log/"},
      {device("log", "discard"), "no leader"},
      {device("log/below", "discard"), "no leader"},
      {device("log-2", "discard"), "log-2/"},
      {"", ""}};
  for (const auto& step : steps) {
    auto starting =
        devices_after_start(world.get(), root, logs.with(step.first), step.second != "no leader");
    const std::string found = co_await std::move(starting);
    EXPECT_EQ(found, step.second) << step.first;
  }
}

CONTRACT_STORY(BaoAudit, OneStoredDeviceHasToOpenAlsoWhenItIsNoLongerDeclared) {
  struct Step {
    bool has_directory;
    std::string devices;
    std::string wanted;
  };
  LogDirectory logs;
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const std::string file = device("log", logs.file());
  const std::string other = device("other", "discard");
  const std::vector<Step> steps{{false, file, "no leader"},
                                {true, file, "log/"},
                                {false, other, "no leader"},
                                {true, file + other, "log/other/"},
                                {false, other, "other/"}};
  for (const Step& step : steps) {
    if (step.has_directory) {
      logs.provide();
    } else {
      logs.take_away();
    }
    auto starting =
        devices_after_start(world.get(), root, logs.with(step.devices), step.wanted != "no leader");
    const std::string found = co_await std::move(starting);
    EXPECT_EQ(found, step.wanted) << step.devices;
  }
}

}  // namespace audit_test
}  // namespace baokeeper::contract
