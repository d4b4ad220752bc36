#include "transitions.hpp"

#include "baokeeper/api/supported.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

void tell_transitions(Pass& pass, const kube::Object& before, const kube::Object& after) {
  const auto phase_before = kube::text_at(before, {"phase"});
  const auto phase_now = kube::text_at(after, {"phase"});
  // Upgrades and backups tell themselves how they begin and end.
  const auto told = [](std::string_view phase) {
    return phase == "Upgrading" || phase == "Replacing" || phase == "BackingUp";
  };
  const bool stopped = !pass.facts.upgrade.degraded_reason.empty();
  const bool begins = phase_before.empty() && phase_now == "Initializing";  // as everybody expects
  if (!phase_now.empty() && phase_before != phase_now && !told(phase_before) && !told(phase_now) &&
      !stopped && !begins) {
    const bool bad = phase_now == "Failed" || phase_now == "Recovering";
    pass.event(bad,
               Reason::from_text(phase_now),
               "Reconcile",
               phase_before.empty()
                   ? fmt::format("The cluster is {}.", phase_now)
                   : fmt::format("The cluster went from {} to {}.", phase_before, phase_now));
  }
  const auto find = [](const kube::Object& status, std::string_view type) {
    const auto found = api::read_condition(status, type);
    return !found ? api::Condition{} : *found;
  };
  const auto degraded_before = find(before, api::condition::kDegraded);
  const auto degraded = find(after, api::condition::kDegraded);
  if (stopped && degraded.reason == pass.facts.upgrade.degraded_reason) {
    // told with its end
  } else if (degraded.status == api::ConditionStatus::True &&
             (degraded_before.status != degraded.status ||
              degraded_before.reason != degraded.reason ||
              (pass.facts.refused && degraded_before.message != degraded.message))) {
    pass.event(true, degraded.reason, "Reconcile", degraded.message);
  } else if (degraded_before.status == api::ConditionStatus::True &&
             degraded.status != api::ConditionStatus::True && !pass.facts.paused) {
    pass.event(false, "Recovered", "Reconcile", fmt::format("{} is over.", degraded_before.reason));
  }
  const auto images = find(after, api::condition::kImagesVerified);
  if (images.status == api::ConditionStatus::False && images.reason != degraded.reason &&
      images.message != find(before, api::condition::kImagesVerified).message) {
    pass.event(true, images.reason, "VerifyImages", images.message);
  }
  // Every new cluster lacks a kit, so that is no news.
  const auto kit = find(after, api::condition::kRecoveryKitReady);
  if (kit.status == api::ConditionStatus::False && kit.reason != "RecoveryKitMissing" &&
      kit.reason != find(before, api::condition::kRecoveryKitReady).reason) {
    pass.event(true, kit.reason, "Backup", kit.message);
  }
  const auto is_true = [&find, &after](std::string_view type) {
    return find(after, type).status == api::ConditionStatus::True;
  };
  // The last server is back a moment after nothing is left to restart.
  pass.memory.report.restarted =
      pass.memory.report.restarted || is_true(api::condition::kRestarting);
  if (pass.memory.report.restarted && is_true(api::condition::kReady)) {
    pass.memory.report.restarted = false;
    pass.event(
        false,
        "ServersRestarted",
        "Restart",
        pass.facts.replicas == 1
            ? std::string("The server runs with the changed settings.")
            : fmt::format("All {} servers run with the changed settings.", pass.facts.replicas));
  }
  const auto upgrading = find(after, api::condition::kUpgrading);
  if (upgrading.reason == "UpgradePending" &&
      find(before, api::condition::kUpgrading).message != upgrading.message) {
    pass.event(true, upgrading.reason, "Upgrade", upgrading.message);
  }
}

void tell_notices(Pass& pass, const kube::Object& before) {
  if (!pass.facts.observed ||
      kube::number_at(before, {"observedGeneration"}) == pass.cluster.generation) {
    return;
  }
  for (const auto& notice : api::notices(pass.cluster)) {
    pass.event(true, notice.reason, "Reconcile", notice.message);
  }
}

}  // namespace baokeeper::workload
