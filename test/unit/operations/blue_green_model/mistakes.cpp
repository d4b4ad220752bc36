// Mistakes that are put into the machine on purpose, the bugs of an existing operator first.
#include "../../../../src/operations/blue_green/decisions/decide.hpp"
#include "parts.hpp"

namespace baokeeper::operations::blue_green::model {
namespace {

bool is_back(const api::BlueGreenStatus& status) {
  return status.phase == BlueGreenPhase::RollingBack ||
         status.phase == BlueGreenPhase::RollbackCleanup;
}

Step take_back(BlueGreenPhase to, std::string reason) {
  Step step;
  step.kind = Step::Kind::TakeBack;
  step.phase = to;
  step.reason = Reason::from_text(reason);
  return step;
}

Step delete_green() {
  Step step = act(Act::DeleteWorkload);
  step.side = Side::Green;
  return step;
}

/// Every Green server shown as caught up, whatever it says itself.
Observation with_old_lag(Observation seen) {
  for (auto& [ordinal, server] : seen.green.servers) {
    server.answered = server.initialized = true;
    server.sealed = false;
    server.applied_index = 1000;
  }
  for (auto& [ordinal, pod] : seen.green.pods) {
    pod.ready = pod.running = true;
  }
  return seen;
}

/// Every Green server shown as a voter.
Observation with_believed_votes(Observation seen) {
  if (seen.raft) {
    for (auto& peer : seen.raft->peers) {
      if (peer.name.size() > 5) {  // c-<revision>-<n>
        peer.voter = true;
        peer.wished = true;
      }
    }
  }
  return seen;
}

/// Nothing shown that closes the way back.
Record with_open_way(Record record) {
  record.blue_green->way_back = api::WayBack::Open;
  return record;
}

}  // namespace

Step decide_with(const Setting& setting, const Record& record, const Observation& seen) {
  const bool active = record.blue_green && is_active(*record.blue_green);
  const bool asked = seen.wish.requests.rollback == "1";
  const api::BlueGreenStatus none;
  const auto& status = active ? *record.blue_green : none;
  const auto phase = status.phase.value_or(BlueGreenPhase::Idle);
  const bool deployed = active && seen.green.stateful_set.has_value();
  switch (setting.seed) {
    case Seed::AbortsWheneverGreenDies:
      for (const auto& [ordinal, pod] : seen.green.pods) {
        if (deployed && !pod.waiting_reason.empty()) {
          return delete_green();
        }
      }
      break;
    case Seed::RevertDeletesGreen:
      if (deployed && seen.wish.version == "2.6.2" && setting.one_way) {
        return delete_green();
      }
      break;
    case Seed::RestartsFailedTarget:
      if (!active && record.blue_green && record.blue_green->failed_target) {
        return note(Note::ForgetTarget);
      }
      break;
    case Seed::LeavesGreenPeers:
      if (phase == BlueGreenPhase::RollbackCleanup) {
        Step step;
        step.kind = Step::Kind::GiveUp;
        return step;
      }
      break;
    case Seed::TrustsOldLag:
      if (phase >= BlueGreenPhase::Syncing && phase <= BlueGreenPhase::Promoting) {
        return decide(record, with_old_lag(seen));
      }
      break;
    case Seed::SkipsTheWait:
      if (phase == BlueGreenPhase::JoiningMesh || phase == BlueGreenPhase::Syncing) {
        return advance(BlueGreenPhase::Promoting);
      }
      if (phase == BlueGreenPhase::Promoting) {
        return decide(record, with_old_lag(seen));
      }
      break;
    case Seed::BelievesPromotion:
      if (phase == BlueGreenPhase::Promoting && !status.job && status.job_attempt > 0) {
        return decide(record, with_believed_votes(seen));
      }
      if (phase == BlueGreenPhase::DemotingBlue) {
        return decide(record, with_believed_votes(seen));
      }
      break;
    case Seed::MovesTrafficEarly:
      if (phase == BlueGreenPhase::DemotingBlue && status.traffic != Side::Green) {
        Step step = note(Note::SwitchTraffic);
        step.side = Side::Green;
        return step;
      }
      break;
    case Seed::RemovesBeforeTraffic:
      if (phase == BlueGreenPhase::Cleanup && status.traffic != Side::Green && !status.job) {
        Step step = note(Note::BeginJob);
        step.action = api::MeshAction::RemovePeers;
        return step;
      }
      break;
    case Seed::RollsBackAfterBlueLeft:
      if (asked && phase == BlueGreenPhase::Cleanup && !status.job && !status.removing) {
        return take_back(BlueGreenPhase::RollingBack, "RollbackRequested");
      }
      if (is_back(status)) {
        return decide(with_open_way(record), seen);
      }
      break;
    case Seed::RollsBackAfterGreenLed:
      if (asked && phase == BlueGreenPhase::DemotingBlue && !status.job) {
        return take_back(BlueGreenPhase::RollingBack, "RollbackRequested");
      }
      if (phase == BlueGreenPhase::RollingBack && !status.job) {
        Step step = note(Note::BeginJob);
        step.action = api::MeshAction::RepairConsensus;
        return step;
      }
      break;
    case Seed::RollsBackAgain: {
      Observation again = seen;
      if (!active) {
        break;
      }
      again.wish.requests.rollback = "1";
      return decide(record, again);
    }
    case Seed::DeletesVolumesEarly:
      if (phase == BlueGreenPhase::RollbackCleanup && !seen.green.claims.empty()) {
        Step step = act(Act::DeleteVolumes);
        step.side = Side::Green;
        return step;
      }
      break;
    default:
      break;
  }
  return decide(record, seen);
}

}  // namespace baokeeper::operations::blue_green::model
