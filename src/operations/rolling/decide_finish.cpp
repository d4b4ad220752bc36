// The end of an upgrade, either way: convergence proven, or a clean stop.
#include "decide_phases.hpp"

#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::upgrade {
namespace {

using api::UpgradeMode;
using api::WayBack;

// Time that a stop may take to bring a pod back before it lets go of the lock.
constexpr std::chrono::seconds kCleanUpTime{120};

std::optional<Trouble> not_converged(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const auto& set = seen.stateful_set;
  // Pods that somebody added by hand may never be Ready, and then no revision becomes current.
  const bool has_surplus = set && set->replicas > upgrade.replicas;
  if (!set || !set->status_is_current || set->image != upgrade.target_image ||
      set->partition != 0 || (!has_surplus && set->current_revision != set->update_revision) ||
      set->ready_replicas < upgrade.replicas || set->updated_replicas < upgrade.replicas) {
    return Trouble{"NotConverged", "The StatefulSet does not call itself updated yet.", -1};
  }
  if (!leader_of(seen)) {
    return leader_trouble(seen);
  }
  const bool image_says_other = std::find(seen.wish.skip_checks.begin(),
                                          seen.wish.skip_checks.end(),
                                          "ImageMatchesVersion") != seen.wish.skip_checks.end();
  for (int ordinal = 0; ordinal < upgrade.replicas; ++ordinal) {
    if (auto trouble = not_up(seen, ordinal)) {
      return trouble;
    }
    const PodView& pod = seen.pods.at(ordinal);
    const bool at_target = pod.revision == set->update_revision &&
                           may_stand_for(pod.image, upgrade.target_image) &&
                           (image_says_other ||
                            same_version(seen.servers.at(ordinal).version, upgrade.target_version));
    if (!at_target) {
      return Trouble{
          "NotConverged",
          fmt::format("{} does not run {}.", seen.pod_name(ordinal), upgrade.target_version),
          ordinal};
    }
    if (auto trouble = lacks_commit(seen, ordinal) ? std::nullopt : not_back(seen, ordinal)) {
      return trouble;
    }
  }
  return std::nullopt;
}

/// The failure raised the partition above the pod that was in flight.
bool is_taken_back(const api::UpgradeStatus& upgrade, int ordinal) {
  return !upgrade.current_pod.empty() && upgrade.current_partition == ordinal + 1;
}

Step take_back(const Record& record, const Observation& seen, int ordinal) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const auto& set = seen.stateful_set;
  if (!set || set->partition < upgrade.current_partition) {
    return wait(upgrade.failure->reason, "The partition is being raised, to take the pod back.");
  }
  const auto pod = seen.pods.find(ordinal);
  if (pod == seen.pods.end() || pod->second.deleting) {
    return wait(upgrade.failure->reason,
                fmt::format("{} is being taken back.", seen.pod_name(ordinal)));
  }
  // Once the last pod is Ready the StatefulSet forgets the old template, even if nobody leads. Then
  // only its image can go back.
  const bool forgotten = set->current_revision == set->update_revision;
  if (forgotten ? may_stand_for(pod->second.image, upgrade.from_image)
                : pod->second.revision == set->current_revision) {
    return act(Act::ReleaseLock);
  }
  const bool in_place = forgotten || upgrade.mode == UpgradeMode::InPlace;
  Step step =
      act_on(in_place ? Act::PatchPodInPlace : Act::DeletePod,
             ordinal,
             fmt::format("{} goes back to {}.", seen.pod_name(ordinal), upgrade.from_version));
  step.image = upgrade.from_image;
  step.revision = set->current_revision;
  return step;
}

}  // namespace

int target_of(const api::UpgradeStatus& upgrade) {
  return in_flight(upgrade) ? upgrade.current_partition
                            : std::min(upgrade.current_partition, upgrade.replicas) - 1;
}

bool in_flight(const api::UpgradeStatus& upgrade) { return !upgrade.current_pod.empty(); }

bool is_revert(const api::UpgradeStatus& upgrade) {
  return upgrade.target_version == upgrade.from_version &&
         upgrade.target_image == upgrade.from_image;
}

Step stop(const Record& record, const Observation& seen, Reason reason, std::string message) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const auto& set = seen.stateful_set;
  Step step = fail(std::move(reason), std::move(message));
  if (!in_flight(upgrade) || upgrade.phase != api::UpgradePhase::Pods) {
    return step;
  }
  const bool old_template_known = set && set->current_revision != set->update_revision;
  const bool can_go_back = old_template_known || (set && step.reason == servers::kCannotLead);
  if (can_go_back && upgrade.way_back == WayBack::Open && !is_revert(upgrade)) {
    step.partition = upgrade.current_partition + 1;
    // The message may be about another server than the one in flight.
    step.message += fmt::format(" {} is taken back to {}.",
                                step.reason == servers::kCannotLead ? upgrade.current_pod : "It",
                                upgrade.from_version);
  }
  return step;
}

Step clean_up(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const bool late = seen.now >= upgrade.failure->at + kCleanUpTime;
  for (int ordinal = 0; !late && ordinal < upgrade.replicas; ++ordinal) {
    if (upgrade.current_pod == seen.pod_name(ordinal) && is_taken_back(upgrade, ordinal)) {
      Step step = through_gate(take_back(record, seen, ordinal), record, seen);
      if (step.kind == Step::Kind::Wait) {
        step.until = upgrade.failure->at + kCleanUpTime;
      }
      if (step.kind != Step::Kind::Act || step.act != Act::ReleaseLock) {
        return step;
      }
    }
  }
  if (!late && !seen.pulls.empty()) {
    return act(Act::DeletePullPods);
  }
  if (const auto step = late ? std::nullopt : cancel_snapshot(record)) {
    return *step;
  }
  return act(Act::ReleaseLock);
}

Step decide_converge(const Record& record, const Observation& seen) {
  if (!seen.pulls.empty()) {
    return act(Act::DeletePullPods);
  }
  for (int ordinal = 0; ordinal < record.upgrade->replicas; ++ordinal) {
    if (lacks_commit(seen, ordinal) && leader_of(seen)) {
      return act_on(Act::MakeCommit, ordinal);
    }
  }
  if (const auto trouble = not_converged(record, seen)) {
    return wait(*trouble);
  }
  Step step;
  step.kind = Step::Kind::Done;
  step.message = fmt::format("All servers run {}.", record.upgrade->target_version);
  return step;
}

}  // namespace baokeeper::operations::upgrade
