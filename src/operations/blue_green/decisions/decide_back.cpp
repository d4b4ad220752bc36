// The way back: Blue votes and leads again before anything of Green goes.
#include "../volumes/decide.hpp"
#include "decide_phases.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

Step end(const BlueGreenStatus& status) {
  Step step;
  if (status.phase == BlueGreenPhase::RemovingGreen) {
    step.kind = Step::Kind::Done;
    return step;
  }
  step.kind = Step::Kind::GiveUp;
  step.reason = Reason::from_text(status.rollback_reason);
  step.message = status.rollback_message;
  return step;
}

Step remove_volumes(const BlueGreenStatus& status, const Observation& seen) {
  const auto& claims = seen.green.claims;
  const bool any_ours = std::any_of(
      claims.begin(), claims.end(), [](const auto& entry) { return entry.second.ours; });
  const auto verdict = may(
      servers::quorum_of({&seen.blue}, seen.raft), servers::Change::Retire, seen.green.pod_name(0));
  if (!any_ours || verdict.reason == "VolumesDeleted") {
    return end(status);  // a last copy or a foreign volume stays, in the way of the next attempt
  }
  Step step = act(Act::DeleteVolumes, "Delete the volumes of Green.");
  step.side = Side::Green;
  step.revision = status.green.revision;
  step.replicas = status.green.replicas;
  return step;
}

Step remove_green(const BlueGreenStatus& status, const Observation& seen) {
  if (status.removing != Side::Green) {
    Step step =
        note(Note::BeginRemoval, "No Green server is in Raft any more, so Green is deleted.");
    step.side = Side::Green;
    return step;
  }
  const auto& workload = seen.green.stateful_set;
  if (workload && workload->ours && !workload->deleting) {
    Step step = act(Act::DeleteWorkload, "Delete the StatefulSet of Green.");
    step.side = Side::Green;
    return step;
  }
  if (workload && workload->ours) {
    return wait(row_of(*status.phase).reason, "The StatefulSet of Green is ending.");
  }
  if (workload) {
    return end(status);  // of somebody else: with its pods and volumes it is left alone
  }
  if (!seen.green.pods.empty()) {
    return wait_for_pods(
        seen, Side::Green, row_of(*status.phase).reason, "The pods of Green are ending.");
  }
  return remove_volumes(status, seen);
}

}  // namespace

Step decide_rolling_back(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  if (is_closed(status, seen)) {
    Step step = advance(BlueGreenPhase::Promoting);
    step.announce = fmt::format(
        "A server of {} became leader during the rollback. The upgrade cannot be rolled back any "
        "more, so it goes on.",
        status.green.version);
    return step;
  }
  if (status.traffic != Side::Blue) {
    Step step = note(Note::SwitchTraffic, "The Services move back to Blue first.");
    step.side = Side::Blue;
    return step;
  }
  if (!services_select(seen, Side::Blue)) {
    return wait("TrafficNotMoved", "Not every Service selects Blue yet.");
  }
  if (is_job_done(status, seen)) {
    return advance(status.phase == BlueGreenPhase::DemotingGreen ? BlueGreenPhase::RemovingGreen
                                                                 : BlueGreenPhase::RollbackCleanup);
  }
  return missing_commit(mesh).value_or(begin_job(record, seen));
}

Step decide_rollback_cleanup(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  const auto leader = mesh.leader();
  if (!leader) {
    return wait(mesh.leader_trouble());
  }
  const bool removes = status.removing == Side::Green;  // the workload pass mends later demotions
  if (leader->side == Side::Green || mesh.any_voter(Side::Green) ||
      (!removes && mesh.any_demoted(Side::Blue))) {
    return advance(status.phase == BlueGreenPhase::RemovingGreen ? BlueGreenPhase::DemotingGreen
                                                                 : BlueGreenPhase::RollingBack);
  }
  if (mesh.any_listed(Side::Green)) {
    return begin_job(record, seen);
  }
  if (!removes && !mesh.votes_exactly(Side::Blue)) {
    // Whether a majority of Blue can stand alone shows only after a commit.
    return missing_commit(mesh).value_or(wait("VotersNotSettled", mesh.vote_trouble(Side::Blue)));
  }
  return remove_green(status, seen);
}

}  // namespace baokeeper::operations::blue_green
