#include "restore_facts.hpp"

#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {

status::Restoring restore_facts(const api::Cluster& cluster,
                                const std::vector<api::Restore>& restores) {
  using State = status::Restoring::State;
  const std::string hold(cluster.annotation(std::string(api::kRestoreHoldAnnotation)));
  if (hold.empty()) {
    return {};
  }
  const auto found = std::find_if(restores.begin(), restores.end(), [&hold](const auto& restore) {
    return restore.uid == hold;
  });
  if (found == restores.end()) {
    return {State::Orphaned,
            "The cluster is reserved for a restore that does not exist any more, so the operator "
            "repairs nothing. Check the data, then end the reservation."};
  }
  if (found->status.phase == api::RestorePhase::Unknown) {
    // Before a decision that condition only has the command, which a problem has as a way out.
    const auto* next = api::find(found->status.conditions, api::condition::kRecoveryReleased);
    constexpr std::size_t kLongestWait = 200;
    return {found->status.restart ? State::Running : State::Unknown,
            fmt::format("Nobody knows whether OpenBaoRestore {} replaced the data. {}",
                        found->key.name,
                        next != nullptr && next->reason != "AwaitingAcknowledgement"
                            ? abridged(next->message, kLongestWait)
                            : "Check the data, then resume or abandon the restore.")};
  }
  return {State::Running,
          fmt::format("OpenBaoRestore {} replaces the data; nothing else touches the cluster.",
                      found->key.name)};
}

std::optional<api::Problem> restore_problem(const api::Cluster& cluster,
                                            const status::Restoring& facts,
                                            const std::vector<api::Restore>& restores) {
  using enum api::Remedy;
  using State = status::Restoring::State;
  if (facts.state == State::Orphaned) {
    return api::Problem{.reason = "RestoreHoldOrphaned",
                        .message = facts.message,
                        .needs_person = true,
                        .ways = {{Annotate,
                                  std::string(api::kRestoreHoldAnnotation),
                                  "",
                                  "Once you have checked the data"}}};
  }
  for (const api::Restore& restore : restores) {
    const std::string object = "openbaorestore/" + restore.key.name;
    if (facts.state == State::Unknown &&
        restore.uid == cluster.annotation(api::kRestoreHoldAnnotation)) {
      return api::Problem{
          .reason = "RestoreUnknown",
          .message = facts.message,
          .needs_person = true,
          .ways = {{ResumeRestore,
                    object,
                    "",
                    "To restart every server, and go on with the data that is there"},
                   {AbandonRestore, object, "", "To pause the cluster, and repair it yourself"}},
          .subjects = {restore.key.name}};
    }
    const auto* said = api::find(restore.status.conditions, api::condition::kRecoveryReleased);
    const auto& execution = restore.status.execution;
    if (said == nullptr || !api::is_stuck_job(said->reason) || !execution || restore.settled()) {
      continue;
    }
    const bool has_job = execution->stage != api::ExecutionStage::Prepared;
    api::Problem stuck{
        .reason = said->reason,
        .message = fmt::format("{}OpenBaoRestore {} cannot start. {}",
                               has_job ? "" : "The snapshot before ",
                               restore.key.name,
                               said->message),
        .ways = api::ways_to_start_job(said->reason, has_job ? execution->job_name : ""),
        .subjects = {restore.key.name}};
    stuck.ways.push_back({Delete, object, "", "To give the restore up; it has sent nothing"});
    return stuck;
  }
  return std::nullopt;
}

}  // namespace baokeeper::workload
