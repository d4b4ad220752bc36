// A copy that is kept meets the conditions of decide_isolation.cpp, too. Two pods of the restore's
// own prove that policies are enforced, because a server would repeat that check at every start.
// They do so before the cluster is created or changed, so that a refusal leaves nothing behind.
#include "decide_parts.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::restore {
namespace {

/// `what` goes on after "The restore waits for".
Step await_isolation(const api::Restore& restore, const Observation& seen, std::string what) {
  const WallTime since = std::max(restore.status.start_time.value_or(seen.now), seen.blocked_at);
  if (seen.now >= since + kStartPatience) {
    const std::string& trouble = seen.copy.proof.canary_trouble;
    return not_isolated(restore,
                        "IsolationNotProven",
                        fmt::format("The restore has waited {} minutes for {}{}{}.",
                                    kStartPatience.count(),
                                    what,
                                    trouble.empty() ? "" : ": ",
                                    trouble));
  }
  Step waiting = wait("CanaryStarting", fmt::format("The restore waits for {}.", what));
  // An operator that selects clusters by label hears nothing of a pod whose cluster is not there.
  waiting.until = seen.now + std::chrono::seconds{1};
  return waiting;
}

}  // namespace

std::optional<Step> decide_proof(const api::Restore& restore, const Observation& seen) {
  const CopyView& copy = seen.copy;
  if (!copy.proof.required) {
    return std::nullopt;
  }
  if (!copy.has_own_policy) {
    return not_isolated(restore,
                        "OtherPolicyAllowsEgress",
                        "The cluster's spec.network.policy is not Enabled, so the operator cannot "
                        "limit what its servers reach.");
  }
  Observation of_proof;
  of_proof.isolation = copy.proof;
  if (auto refusal = decide_own_policy(restore, of_proof)) {
    return refusal;
  }
  if (copy.proof.finding != IsolationView::Finding::None || !copy.proof.other_policies.empty()) {
    return decide_isolation(restore, of_proof);
  }
  const bool lacks_pod =
      !copy.proof.canary_exists || (!copy.proof.canary_address.empty() && !copy.checker_exists);
  return lacks_pod ? act(Act::CreateCanary)
                   : await_isolation(restore, seen, "the two pods of the isolation check");
}

std::optional<Step> decide_marks(const api::Restore& restore, const Observation& seen) {
  const CopyView& copy = seen.copy;
  if (copy.marked && api::replaces_original(restore) == true) {
    return act(Act::UnmarkCopy);
  }
  if (!copy.wanted || (copy.marked && copy.policy_isolates)) {
    return std::nullopt;
  }
  return copy.marked ? await_isolation(restore,
                                       seen,
                                       "the NetworkPolicy that isolates the cluster, which is not "
                                       "written while the cluster is paused or invalid")
                     : act(Act::MarkCopy);
}

bool marked_in_vain(const api::Restore& restore, const Observation& seen) {
  const auto& status = restore.status;
  return seen.copy.marked_by_it &&
         (status.phase == api::RestorePhase::Failed || !status.execution) &&
         (!status.submission_claim || status.failure_reason == "SealMismatch");
}

bool brings_own_data_back(const api::Restore& restore, const Observation& seen) {
  const bool has_own_data = seen.report && seen.cluster &&
                            seen.report->original_uid == seen.cluster->uid &&
                            api::replaces_original(restore) != false;
  return seen.copy.marked && (seen.copy.is_undone || has_own_data);
}

std::optional<Act> decide_final_marks(const api::Restore& restore, const Observation& seen) {
  if (marked_in_vain(restore, seen)) {
    return Act::UnmarkCopy;
  }
  if (restore.status.phase != api::RestorePhase::Completed || !seen.copy.marked) {
    return std::nullopt;
  }
  if (brings_own_data_back(restore, seen)) {
    return Act::UnmarkCopy;
  }
  if (!seen.copy.marked_by_it || !seen.report || seen.report->copy_of.empty()) {
    return std::nullopt;
  }
  // The key named a copy. Only the snapshot's manifest has named the original.
  const std::string& original = seen.report->copy_of;
  if (original == restore.cluster().text()) {
    return api::replaces_original(restore) == false ? std::nullopt : std::optional(Act::UnmarkCopy);
  }
  return original == seen.copy.marked_original ? std::nullopt : std::optional(Act::MarkCopy);
}

}  // namespace baokeeper::operations::restore
