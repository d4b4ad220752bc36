#include "scenario/commands/warning_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"
#include "sim/bao/telemetry/metrics.hpp"

#include <fmt/format.h>

namespace baokeeper::scenario {
namespace {

/// logins NAME MOUNT TTL RATE DURATION [COUNT]: clients log in so often each second, with tokens in
/// that range of TTLs. The leases grow by as many, up to COUNT where old ones expire.
std::string logins(Stage& stage, std::istringstream& arguments) {
  constexpr int kStepSeconds = 5;
  constexpr int kWritesOfLogin = 3;
  std::string name;
  std::string mount;
  std::string ttl;
  std::int64_t rate = 0;
  std::string duration;
  std::int64_t most = 0;
  arguments >> name >> mount >> ttl >> rate >> duration >> most;
  World& world = stage.world();
  const async::TimePoint end = world.clock.now() + duration_of(duration);
  std::string trace;
  for (bool goes_on = true; goes_on;) {
    goes_on = world.clock.now() < end;
    const sim::Server* leader = world.fleet.active(fmt::format("{}/{}", World::kNamespace, name));
    if (leader == nullptr) {
      return trace + "nobody leads\n";
    }
    auto& group = *leader->data().group;
    const auto stored =
        group.storage().get(std::string(sim::kMetricsRecord), leader->data().applied_index);
    kube::Object record = stored ? stored->as_object() : kube::Object();
    const std::int64_t made = goes_on ? rate * kStepSeconds : 0;
    const std::int64_t leases = kube::number_at(record, {"leases"}) + made;
    record["leases"] = most > 0 ? std::min(leases, most) : leases;
    record["created"] = made * 2;
    record["mount"] = mount;
    record["ttl"] = ttl;
    // More would only make the story slow.
    for (std::int64_t write = 0; write < std::min<std::int64_t>(made * kWritesOfLogin, 60);
         ++write) {
      group.append([](sim::Storage& /*storage*/, sim::Index /*index*/) {});
    }
    group.append([record](sim::Storage& storage, sim::Index index) {
      storage.put(std::string(sim::kMetricsRecord), record, index);
    });
    trace += goes_on ? stage.perform(fmt::format("run {}s", kStepSeconds)) : "";
  }
  return trace;
}

/// starts-take DURATION: servers that start from now on need so much longer until they listen.
std::string starts_take(Stage& stage, std::istringstream& arguments) {
  std::string duration;
  arguments >> duration;
  stage.world().fleet.opening_data = duration_of(duration);
  return {};
}

}  // namespace

std::optional<std::string> perform_warning_command(Stage& stage,
                                                   const std::string& name,
                                                   std::istringstream& arguments) {
  if (name == "starts-take") {
    return starts_take(stage, arguments);
  }
  return name == "logins" ? std::optional(logins(stage, arguments)) : std::nullopt;
}

}  // namespace baokeeper::scenario
