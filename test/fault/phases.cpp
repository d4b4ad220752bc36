#include "fault/phases.hpp"

#include <fmt/format.h>

#include <initializer_list>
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
    return named("restore test", "Begun");
  }
  const auto phase = restore.empty() ? "" : phase_of_restore(restore);
  return named("restore test", phase.empty() ? "Cleanup" : phase);
}

}  // namespace

std::vector<std::string> all_phases() {
  std::vector<std::string> all;
  const auto add = [&all](std::string_view operation, std::initializer_list<const char*> phases) {
    for (const auto* phase : phases) {
      all.push_back(named(operation, phase));
    }
  };
  for (const auto* operation : {"move-in", "blue-green"}) {
    add(operation,
        {"Preflight",
         "DeployingGreen",
         "JoiningMesh",
         "Syncing",
         "AwaitingPromotion",
         "Promoting",
         "DemotingBlue",
         "Cleanup",
         "RollingBack",
         "RollbackCleanup"});
  }
  add("move-in", {"AwaitingRelease"});
  add("blue-green", {"Snapshot"});
  add("key rotation", {"NewKeyKnown", "NewKeyUsed", "NewKeyAlone", "OldSecretLeaves"});
  add("seal change", {"BothSeals", "NewSeal"});
  add("rolling upgrade",
      {"Preflight", "Snapshot", "PullImage", "PlaceLeader", "AcceptTemplate", "Pods", "Converge"});
  for (const auto* operation : {"restore", "restore test"}) {
    add(operation,
        {"Pending", "Validating", "Prepared", "Committed", "Created", "TerminalObserved"});
  }
  add("from bucket", {"Empty", "Restored"});
  add("restore", {"Unknown"});
  add("restore test", {"Begun", "Cleanup"});
  return all;
}

std::string phase_of(scenario::World& world, const std::string& cluster) {
  const auto object = world.object(kube::kOpenBaoClusters, cluster);
  const kube::Object& status = kube::object_at(object, {"status"});
  if (auto phase = phase_of_restores(world, cluster); !phase.empty()) {
    return phase;
  }
  if (const auto stage = text_at(status, {"workload", "restoreFrom", "stage"});
      !stage.empty() && stage != "Done") {
    return named("from bucket", stage);
  }
  if (const auto phase = phase_of_two_sets(kube::object_at(status, {"moveIn"})); !phase.empty()) {
    return named("move-in", phase);
  }
  if (const auto phase = phase_of_two_sets(kube::object_at(status, {"blueGreen"}));
      !phase.empty()) {
    return named("blue-green", phase);
  }
  if (const auto phase = text_at(status, {"upgrade", "phase"}); !phase.empty()) {
    return named("rolling upgrade", phase);
  }
  if (const auto stage = text_at(status, {"workload", "keyRotation", "stage"}); !stage.empty()) {
    return named("key rotation", stage);
  }
  if (const auto stage = text_at(status, {"workload", "sealChange", "stage"}); !stage.empty()) {
    return named("seal change", stage);
  }
  const auto& test = kube::object_at(status, {"backup", "restoreTest", "active"});
  return test.empty() ? std::string() : phase_of_test(world, test);
}

}  // namespace baokeeper::fault
