// The operator in the model: what it sees, what its acts do, what it stores, and its mistakes.
#include "../../../../src/operations/blue_green/by_hand.hpp"
#include "../../../../src/operations/blue_green/decisions/decide.hpp"
#include "world.hpp"

#include <algorithm>

namespace baokeeper::operations::blue_green::model {
namespace {

using api::BlueGreenPhase;
using std::chrono::hours;
using std::chrono::seconds;

const WallTime kT0{seconds(1'790'000'000)};
constexpr std::string_view kId = "bg-v2-00000000";

std::string green_version(const Setting& setting) { return setting.one_way ? "2.7.2" : "2.6.2"; }
// With one version on both sides the images differ; release says which is there.
std::string image_of(std::string_view version) { return "bao:" + std::string(version); }

std::string name_of(const std::string& workload, int ordinal) {
  return workload + "-" + std::to_string(ordinal);
}

void see_server(ServerSet& view,
                const std::string& workload,
                const std::string& version,
                const World& world,
                int server,
                const Look& look) {
  const int ordinal = server % kPerSide;
  view.name = workload;
  servers::PodView pod;
  pod.name = name_of(workload, ordinal);
  pod.uid = "u";
  pod.ready = pod.running = world.has(server, kUp);
  if (!pod.ready && look.crash_loop) {
    pod.waiting_reason = "CrashLoopBackOff";
  }
  view.pods.emplace(ordinal, std::move(pod));
  servers::ServerView found;
  found.answered = world.has(server, kUp);
  found.initialized = true;
  // One that has not joined yet cannot unseal. One that was removed looks as well as any.
  found.sealed = !world.has(server, kJoined);
  found.active = world.has(server, kLeads);
  found.version = version;
  found.applied_index = world.has(server, kWhole) ? 1000 : 0;
  found.commit_after_start = 500;
  view.servers.emplace(ordinal, std::move(found));
}

StatefulSetView workload_view(const std::string& image) {
  StatefulSetView view;
  view.uid = "w";
  view.image = image;
  view.replicas = view.ready_replicas = kPerSide;
  view.ours = view.status_is_current = true;
  return view;
}

Job job_of(const Record& record, const Step&) {
  const auto& status = *record.blue_green;
  switch (*status.job) {
    case api::MeshAction::Join:
      return Job::Join;
    case api::MeshAction::Promote:
      return Job::Promote;
    case api::MeshAction::Demote:
      return Job::Demote;
    case api::MeshAction::RepairConsensus:
      return Job::Repair;
    case api::MeshAction::RemovePeers:
      return status.phase == BlueGreenPhase::Cleanup ? Job::RemoveBlue : Job::RemoveGreen;
    case api::MeshAction::Measure:
      break;  // the model has only upgrades
  }
  return Job::None;
}

}  // namespace

Record first_record(const Setting& setting) {
  Record record;
  record.release = api::Release{"2.6.2", image_of("2.6.2"), true};
  record.current_version = "2.6.2";
  (void)setting;
  return record;
}

Observation observe(const Setting& setting, const World& world, const Record& record, Look look) {
  Observation seen;
  seen.cluster = "c";
  seen.cluster_uid = "u1";
  seen.now = kT0 + (look.time == 0 ? seconds(1) : look.time == 1 ? seconds(30) : hours(24));
  seen.watching_since = kT0 - hours(1);
  seen.looked_again = seen.now;
  seen.initialized = true;
  const auto& status = record.blue_green;
  const std::string revision = api::revision_of(green_version(setting), kTargetImage, kPerSide);
  const std::string green = api::workload_name("c", revision);
  seen.serving = {"", "2.6.2", image_of("2.6.2"), kPerSide};
  Wish& wish = seen.wish;
  wish.version = world.wish == 0 ? green_version(setting) : world.wish == 1 ? "2.6.2" : "2.7.3";
  wish.image = world.wish == 0   ? std::string(kTargetImage)
               : world.wish == 1 ? image_of("2.6.2")
                                 : image_of("2.7.3");
  wish.raw_image = wish.image;
  wish.executor_role = "openbao-operator-upgrade";
  wish.auto_promote = !setting.manual;
  wish.max_job_failures = 2;
  wish.back_on_job_failure = setting.automatic_back;
  wish.requests = {
      world.ask_retry ? "1" : "", world.ask_promote ? "1" : "", world.ask_rollback ? "1" : "", ""};
  wish.ack = world.ack ? "nonce" : "";
  const int leader = world.leader();
  for (int s = 0; s < kServers; ++s) {
    const bool of_green = is_green(s);
    if (of_green ? world.green_set : world.blue_set) {
      see_server(of_green ? seen.green : seen.blue,
                 of_green ? green : "c",
                 of_green ? green_version(setting) : "2.6.2",
                 world,
                 s,
                 look);
    }
    if (world.has(s, kVolume)) {
      ClaimView claim;
      claim.bound = claim.ours = true;
      (of_green ? seen.green : seen.blue).claims.emplace(s % kPerSide, claim);
    }
    if (leader >= 0 && world.has(s, kMember)) {
      if (!seen.raft) {
        seen.raft.emplace();
        seen.raft->read_from = name_of(is_green(leader) ? green : "c", leader % kPerSide);
      }
      seen.raft->peers.push_back({name_of(of_green ? green : "c", s % kPerSide),
                                  world.has(s, kVoter),
                                  world.has(s, kLeads),
                                  world.has(s, kWished)});
    }
  }
  if (world.blue_set) {
    seen.blue.stateful_set = workload_view(image_of("2.6.2"));
  }
  if (world.green_set) {
    seen.green.stateful_set = workload_view(std::string(kTargetImage));
  }
  if (leader >= 0) {
    seen.versions_led = {"2.6.2"};
    if (world.green_led && setting.one_way) {
      seen.versions_led->push_back("2.7.2");
    }
  }
  if (world.job_state != JobState::None && !look.job_hidden) {
    JobView job;
    job.state = world.job_state == JobState::Running     ? JobView::State::Running
                : world.job_state == JobState::Succeeded ? JobView::State::Succeeded
                                                         : JobView::State::Failed;
    job.name = "job";
    job.lacks_rights = setting.forbidden && job.state == JobView::State::Failed;
    seen.job = job;
  }
  seen.services = {{"c-public", world.clients_to_green ? Side::Green : Side::Blue}};
  if (status && status->phase == BlueGreenPhase::Preflight) {
    seen.room = RoomView{true, {}};
    seen.autopilot = upgrade::AutopilotView{true, 1};
    seen.login = upgrade::LoginView{true, {}};
    seen.seal_type = "static";
    seen.mounts.emplace();
    seen.config_keys.emplace();
  }
  return seen;
}

Outcome::Kind perform(const Setting& setting,
                      World& world,
                      const Step& step,
                      const Record& record,
                      std::string_view& broken) {
  const bool blind = setting.seed == Seed::AbortsWheneverGreenDies ||
                     setting.seed == Seed::RevertDeletesGreen ||
                     setting.seed == Seed::DeletesVolumesEarly;
  const bool touches = step.act == Act::CreateJob || step.act == Act::DeleteJob ||
                       step.act == Act::DeleteWorkload || step.act == Act::DeleteVolumes;
  if (touches && !(record.lock && record.lock->operation == api::kUpgradeOperation)) {
    broken = "5: something is done without the lock";
  }
  const auto gone_from_raft = [&](Side side) {
    if (world.leader() < 0 || is_green(world.leader()) == (side == Side::Green)) {
      return false;
    }
    for (int s = 0; s < kServers; ++s) {
      if (is_green(s) == (side == Side::Green) && world.has(s, kMember)) {
        return false;
      }
    }
    return true;
  };
  switch (step.act) {
    case Act::CreateJob:
      if (world.job_state == JobState::None) {
        world.job = job_of(record, step);
        world.job_state = JobState::Running;
      }
      return Outcome::Kind::Done;
    case Act::DeleteJob:
      world.job = Job::None;
      world.job_state = JobState::None;
      return Outcome::Kind::Done;
    case Act::DeleteWorkload: {
      if (!blind && !gone_from_raft(step.side)) {
        return Outcome::Kind::Refused;
      }
      (step.side == Side::Green ? world.green_set : world.blue_set) = false;
      for (int s = 0; s < kServers; ++s) {
        if (is_green(s) == (step.side == Side::Green)) {
          world.clear(s, kUp | kWhole | kLeads);
        }
      }
      settle(world);
      return Outcome::Kind::Done;
    }
    case Act::DeleteVolumes:
      if (!blind && (!gone_from_raft(Side::Green) || world.green_set)) {
        return Outcome::Kind::Refused;
      }
      for (int s = kPerSide; s < kServers; ++s) {
        if (setting.seed == Seed::DeletesVolumesEarly) {
          world.clear(s, kVolume | kWhole);
        } else {
          world.servers[static_cast<std::size_t>(s)] = 0;
        }
      }
      settle(world);
      return Outcome::Kind::Done;
    default:
      return Outcome::Kind::Done;
  }
}

Record normalised(Record record) {
  record.backup = {};
  record.handled = {};
  if (record.lock) {
    record.lock->operation_id = kId;
    record.lock->message.clear();
    record.lock->acquired_at = record.lock->renewed_at = kT0;
  }
  if (record.break_glass && !record.break_glass->active) {
    record.break_glass.reset();
  }
  if (record.break_glass) {
    record.break_glass->message.clear();
    record.break_glass->steps.clear();
    record.break_glass->refused_ack.clear();
    record.break_glass->entered_at = kT0;
  }
  if (!record.blue_green) {
    return record;
  }
  auto& status = *record.blue_green;
  const auto moment = [](std::optional<WallTime>& time) {
    if (time) {
      time = kT0;
    }
  };
  status.operation_id = kId;
  status.started_at = status.phase_started_at = kT0;
  moment(status.promotion_approved_at);
  moment(status.job_started_at);
  moment(status.synced_since);
  moment(status.announced_at);
  moment(status.traffic_since);
  status.rollback_started_at.reset();
  status.rollback_reason.clear();
  status.rollback_message.clear();
  status.rollback_attempt = 0;
  status.job_attempt = std::min(status.job_attempt, 1);
  status.last_job_failure.clear();
  status.waiting_for.clear();
  if (status.waiting_reason != kRightsMissing || status.job_failures == 0) {
    status.waiting_reason.clear();  // nothing else is decided by it
  }
  status.waiting_since.reset();
  status.checks.clear();
  status.elections = 0;
  status.leader.clear();
  status.retired.clear();
  if (status.failure) {
    status.failure->message.clear();
    status.failure->at = kT0;
  }
  if (status.failed_target) {
    status.failed_target->reason.clear();
    status.failed_target->message.clear();
    status.failed_target->at = kT0;
  }
  return record;
}

Brief brief(const Record& record) {
  Brief brief;
  if (record.blue_green) {
    brief.job = record.blue_green->job;
    brief.active = is_active(*record.blue_green);
    brief.failed_target = record.blue_green->failed_target.has_value();
  }
  brief.glass = record.break_glass && record.break_glass->active;
  return brief;
}

void stored(World& world,
            const Brief& before,
            const Brief& after,
            std::uint8_t answered,
            std::string_view& broken) {
  if (before.job && before.job != after.job) {
    if (world.job_state == JobState::Running) {
      world.orphan = world.job;
    }
    world.job = Job::None;
    world.job_state = JobState::None;
  }
  world.ask_rollback = world.ask_rollback && (answered & kRollback) == 0;
  world.ask_promote = world.ask_promote && (answered & kPromote) == 0;
  if (world.ask_retry && (answered & kRetry) != 0) {
    world.ask_retry = false;
    world.failed_before = false;
  }
  if (!before.active && after.active && world.failed_before) {
    broken = "6: a target that failed is started again by itself";
  }
  if (before.active && !after.active && after.failed_target && world.wish == 0) {
    world.failed_before = true;
  }
  world.ack = world.ack && after.glass;
}

std::string_view resting(const World& world, const Record& record) {
  const bool active = record.blue_green && is_active(*record.blue_green);
  if (!active) {
    const bool arrived = record.release->image == kTargetImage;
    if (arrived || world.wish == 2) {
      return "over";
    }
    if (record.blue_green && record.blue_green->failed_target && !world.ask_retry &&
        world.wish == 0) {
      return "given up";
    }
    return world.wish == 1 && !record.lock && !world.ask_retry ? "over" : "";
  }
  if (record.break_glass && record.break_glass->active) {
    return world.ack ? "" : "break glass";
  }
  const auto& status = *record.blue_green;
  if (status.failure) {
    return world.ask_retry || world.ask_rollback ? "" : "stands";
  }
  if (status.manual_promotion && status.phase == BlueGreenPhase::Syncing && status.synced_since &&
      !status.promotion_approved_at && !record.lock && world.wish == 0 && !world.ask_promote &&
      !world.ask_rollback) {
    return "waits for promotion";
  }
  return {};
}

}  // namespace baokeeper::operations::blue_green::model
