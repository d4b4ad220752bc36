#include "fault/phases.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <string_view>

namespace baokeeper::fault {
namespace {

using kube::text_at;

std::string named(std::string_view operation, std::string_view phase) {
  return fmt::format("{}: {}", operation, phase);
}

/// Of a move or a blue-green upgrade. To wait for a person counts as a phase of its own.
std::string_view phase_of_two_sets(const kube::Object& status) {
  const auto waits = text_at(status, {"waitingReason"});
  const auto phase = text_at(status, {"phase"});
  if (waits == "AwaitingPromotion" || waits == "AwaitingRelease") {
    return waits;
  }
  return phase == "Idle" ? "" : phase;
}

/// "" once it is over.
std::string_view phase_of_restore(const kube::Object& restore) {
  const auto phase = text_at(restore, {"status", "phase"});
  if (phase == "Running") {
    return text_at(restore, {"status", "execution", "stage"});
  }
  if (phase == "Completed" || phase == "Failed") {
    return "";
  }
  return phase.empty() ? "Pending" : phase;
}

std::string phase_of_restores(scenario::World& world, const std::string& cluster) {
  for (const auto& restore :
       world.server.store().list(kube::kOpenBaoRestores, scenario::World::kNamespace)) {
    const auto phase = phase_of_restore(*restore);
    if (text_at(*restore, {"spec", "cluster"}) == cluster && !phase.empty()) {
      return named("restore", phase);
    }
  }
  return {};
}

std::string phase_of_test(scenario::World& world, const kube::Object& test) {
  const auto restore = world.server.object(
      {kube::kOpenBaoRestores,
       {std::string(text_at(test, {"namespace"})), std::string(text_at(test, {"name"}))}});
  if (restore.empty() && text_at(test, {"uid"}).empty()) {
    return named("restore-test", "Begun");
  }
  const auto phase = restore.empty() ? "" : phase_of_restore(restore);
  return named("restore-test", phase.empty() ? "Cleanup" : phase);
}

/// Of an operation that has no branch of its own in phase_of().
std::string phase_of_registered(const kube::Object& object) {
  const auto cluster = api::parse_cluster(object);
  const api::OperationKind* kind = cluster ? api::busy_operation(*cluster) : nullptr;
  if (kind == nullptr || kind->status == nullptr || kind->name == "standby") {
    return {};
  }
  const auto phase = text_at(object_at(cluster->status, *kind->status), {"phase"});
  // A rehearsal holds its upgrade back from the edit on, before status says anything of it.
  const bool is_due =
      kind->name == "rehearsal" && (phase.empty() || phase == "Passed" || phase == "Failed");
  return named(kind->name, is_due ? "Checking" : phase);
}

}  // namespace

std::string phase_of(scenario::World& world, const std::string& cluster) {
  const auto object = world.object(kube::kOpenBaoClusters, cluster);
  const kube::Object& status = kube::object_at(object, {"status"});
  if (auto phase = phase_of_restores(world, cluster); !phase.empty()) {
    return phase;
  }
  if (const auto phase = text_at(status, {"recovery", "phase"});
      !phase.empty() && phase != "Idle") {
    return named("recovery", phase);
  }
  if (const auto phase = text_at(status, {"standby", "phase"});
      phase == "Joining" || phase == "TakingOver") {
    return named("standby", phase);
  }
  if (const auto stage = text_at(status, {"workload", "restoreFrom", "stage"});
      !stage.empty() && stage != "Done") {
    return named("from-bucket", stage);
  }
  if (const auto phase = phase_of_two_sets(kube::object_at(status, {"moveIn"})); !phase.empty()) {
    return named("move-in", phase);
  }
  if (const auto phase = phase_of_two_sets(kube::object_at(status, {"blueGreen"}));
      !phase.empty()) {
    const bool replaces = text_at(status, {"blueGreen", "replacement", "result"}) == "Running";
    return named(replaces ? "volumes" : "blue-green", phase);
  }
  if (const auto phase = text_at(status, {"upgrade", "phase"}); !phase.empty()) {
    return named("rolling-upgrade", phase);
  }
  if (const auto stage = text_at(status, {"workload", "keyRotation", "stage"}); !stage.empty()) {
    return named("key-rotation", stage);
  }
  if (const auto stage = text_at(status, {"workload", "sealChange", "stage"}); !stage.empty()) {
    return named("seal-change", stage);
  }
  const auto& test = kube::object_at(status, {"backup", "restoreTest", "active"});
  return test.empty() ? phase_of_registered(object) : phase_of_test(world, test);
}

std::string situation_of(scenario::World& world, const std::string& cluster) {
  using enum api::State;
  const auto parsed = api::parse_cluster(world.object(kube::kOpenBaoClusters, cluster));
  if (!parsed || !parsed->release()) {
    return {};  // an edit is still a part of its first manifest
  }
  const auto first_of = [&](const auto& states) {
    for (const api::State state : states) {
      if (api::is_in(state, *parsed, circumstances_of(world, *parsed))) {
        return named("state", enum_name(state));
      }
    }
    return std::string();
  };
  // The phase of an upgrade does not say that it has stopped.
  std::string situation =
      first_of(std::array{RollingStopped, RollingStoppedMidway, BlueGreenStopped});
  situation = situation.empty() ? phase_of(world, cluster) : situation;
  situation = situation.empty() ? first_of(std::array{Shrinking}) : situation;
  situation = situation.empty() ? first_of(api::kAllStates) : situation;
  const auto restarting = api::read_condition(parsed->status, api::condition::kRestarting);
  const bool restarts = restarting && restarting->status == api::ConditionStatus::True;
  return situation.empty() && restarts ? named("state", "Restarting") : situation;
}

api::Circumstances circumstances_of(scenario::World& world, const api::Cluster& cluster) {
  const auto set = world.object(kube::kStatefulSets, api::stateful_set_name(cluster));
  return {.servers = kube::number_at(set, {"spec", "replicas"})};
}

}  // namespace baokeeper::fault
