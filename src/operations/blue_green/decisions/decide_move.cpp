// The phases in which the servers' votes, leadership and clients move from Blue to Green.
#include "../volumes/decide.hpp"
#include "decide_phases.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

Step remove_workload(const BlueGreenStatus& status, const Observation& seen) {
  if (status.removing != Side::Blue) {
    Step step = note(Note::BeginRemoval,
                     fmt::format("No server of {} is in Raft any more. Their StatefulSet is "
                                 "deleted, their volumes are kept.",
                                 shown(status, Side::Blue)));
    step.side = Side::Blue;
    return step;
  }
  const auto& workload = seen.blue.stateful_set;
  if (workload && !workload->ours) {
    return wait("WorkloadNotOwned",
                "The StatefulSet of Blue is not this cluster's any more, so it is left alone.");
  }
  if (workload && !workload->deleting) {
    Step step = act(Act::DeleteWorkload, "Delete the StatefulSet of Blue.");
    step.side = Side::Blue;
    return step;
  }
  if (workload || !seen.blue.pods.empty()) {
    return wait_for_pods(seen, Side::Blue, "CleanupFailed", "The pods of Blue are ending.");
  }
  Step step;
  step.kind = Step::Kind::Done;
  return step;
}

}  // namespace

std::optional<Step> decide_green_cannot_lead(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  const auto leader = mesh.leader();
  const auto trouble = mesh.failed_setup(Side::Green);
  const bool moves_votes =
      status.phase == BlueGreenPhase::Promoting || status.phase == BlueGreenPhase::DemotingBlue;
  if (!trouble || !moves_votes || !leader || leader->side != Side::Blue ||
      is_closed(status, seen)) {
    return std::nullopt;
  }
  return unwind_if(seen.wish.back_on_job_failure, record, seen, trouble->reason, trouble->message);
}

Step decide_promoting(const Record& record, const Observation& seen) {
  if (is_job_done(*record.blue_green, seen)) {
    return advance(BlueGreenPhase::DemotingBlue);
  }
  const auto dropped = decide_dropped_green(record, seen);
  return dropped ? *dropped : begin_job(record, seen);
}

Step decide_demoting(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  if (is_job_done(status, seen)) {
    return advance(mesh.single() ? BlueGreenPhase::Rejoining : BlueGreenPhase::Cleanup);
  }
  if (mesh.leader() && !mesh.all_vote(Side::Green)) {
    return advance(BlueGreenPhase::Promoting);  // somebody took a vote away
  }
  return missing_commit(mesh).value_or(begin_job(record, seen));
}

Step decide_cleanup(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  const auto leader = mesh.leader();
  if (!leader) {
    return wait(mesh.leader_trouble());
  }
  if (leader->side != Side::Green || !mesh.votes_exactly(Side::Green)) {
    return mesh.any_voter(Side::Blue) || !mesh.all_vote(Side::Green)
               ? advance(BlueGreenPhase::DemotingBlue)  // a vote came back behind our back
               : wait("VotersNotSettled", mesh.vote_trouble(Side::Green));
  }
  if (status.traffic != Side::Green) {
    Step step = note(Note::SwitchTraffic,
                     fmt::format("{} leads, and only servers of {} vote: the Services move.",
                                 mesh.name(*leader),
                                 shown(status, Side::Green)));
    step.side = Side::Green;
    return step;
  }
  if (!services_select(seen, Side::Green)) {
    return wait("TrafficNotMoved", "Not every Service selects Green yet.");
  }
  const WallTime drained = status.traffic_since.value_or(status.phase_started_at) + kDrain;
  if (seen.now < drained) {
    Step step = wait("TrafficNotMoved", "Connections to Blue drain.");
    step.until = drained;
    return step;
  }
  return mesh.any_listed(Side::Blue) ? begin_job(record, seen) : remove_workload(status, seen);
}

}  // namespace baokeeper::operations::blue_green
