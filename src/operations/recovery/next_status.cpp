#include "next_status.hpp"

#include "../phased/progress.hpp"
#include "../standby/next_status.hpp"
#include "decide.hpp"

#include "baokeeper/base/version.hpp"

namespace baokeeper::operations::recovery {
namespace {

void release_lock(Record& record) {
  if (record.lock && record.lock->holder == api::kRecoveryHolder) {
    record.lock.reset();
  }
}

/// No earlier version can lead on data that a later one has led on, and which server led last is
/// not known. So the later one runs, unless it never came that far.
void choose_release(api::Release& release, const Record& record) {
  const auto use = [&release](const std::string& version, const std::string& image) {
    release.version = version;
    release.image = image;
  };
  if (const auto& upgrade = record.upgrade) {
    const bool never_led = upgrade->way_back == api::WayBack::Open && upgrade->failure &&
                           upgrade->completed_pods.empty();
    if (never_led || is_newer(upgrade->from_version, release.version)) {
      use(upgrade->from_version, upgrade->from_image);
    }
  }
  const auto& colours = record.blue_green;
  if (colours && colours->phase >= api::BlueGreenPhase::Promoting &&
      !colours->green.image.empty() && !is_newer(release.version, colours->green.version)) {
    use(colours->green.version, colours->green.image);
  }
}

}  // namespace

api::RecoveryStatus& recovery_of(Record& record) {
  return record.recovery ? *record.recovery : record.recovery.emplace();
}

api::RecoveryStatus with_only_generation(const api::RecoveryStatus& status) {
  api::RecoveryStatus kept;
  kept.generation = status.generation;
  kept.request = status.request;
  return kept;
}

void enter(api::RecoveryStatus& status, api::RecoveryPhase phase, WallTime now) {
  status.phase = phase;
  phased::start_phase(status, now);
  status.nonce.clear();
}

Record surveying(Record record, const Observation& seen) {
  api::RecoveryStatus& status = recovery_of(record);
  const std::string last = status.operation_id;
  status = with_only_generation(status);
  status.request = seen.request;
  status.refused_approval = seen.approval;
  status.operation_id = new_nonce(seen.cluster_uid, last, seen.now);
  enter(status, api::RecoveryPhase::Survey, seen.now);
  release_lock(record);
  return record;
}

Record ended(Record record, const Observation& seen, std::string message) {
  api::RecoveryStatus& status = recovery_of(record);
  if (status.phase == api::RecoveryPhase::Idle) {
    status = with_only_generation(status);
  }
  enter(status, api::RecoveryPhase::Idle, seen.now);
  status.request = seen.request;
  status.next_generation = 0;
  status.message = std::move(message);
  release_lock(record);
  return record;
}

Record completed(Record record, const Observation& seen, std::string message) {
  const WallTime now = std::chrono::floor<std::chrono::seconds>(seen.now);
  api::RecoveryStatus& status = recovery_of(record);
  enter(status, api::RecoveryPhase::Idle, now);
  status.completed_at = now;
  status.message = std::move(message);
  if (record.backup.next_scheduled && !status.rejoin) {
    record.backup.next_scheduled = now;  // no snapshot has the new history yet
  }
  return record;
}

Record with_next_generation(Record record, const Observation& seen) {
  api::RecoveryStatus& status = recovery_of(record);
  status.generation = std::exchange(status.next_generation, 0);
  if (record.release) {
    choose_release(*record.release, record);
  }
  api::BlueGreenStatus colours;
  colours.phase = api::BlueGreenPhase::Idle;
  colours.blue_revision = api::revision_of_generation(status.generation);
  if (record.blue_green) {
    colours.retired = record.blue_green->retired;
    colours.replacement = record.blue_green->replacement;  // or its request would count as new
  }
  // A request that still waits may name a server that is gone now.
  const api::WantedVolumes& wanted = seen.wanted_volumes;
  if (api::is_new_request(wanted, colours.replacement)) {
    api::Replacement& answered = colours.replacement.emplace();
    answered.request = wanted.request;
    answered.requested = true;
    answered.server = wanted.server;
    answered.size = wanted.size;
    answered.storage_class = wanted.storage_class;
  }
  // One that has failed would go on asking for what the recovery has just done.
  if (auto& last = colours.replacement;
      last && (last->result == api::Replacement::Result::Running ||
               last->result == api::Replacement::Result::Failed)) {
    last->result = api::Replacement::Result::Cancelled;
    last->reason = "RecoveringQuorum";
    last->message = "A recovery has given the servers new volumes instead.";
    last->ended_at = std::chrono::floor<std::chrono::seconds>(seen.now);
  }
  record.blue_green = std::move(colours);
  if (auto& move = record.move_in; move && api::is_active(*move)) {
    // The old servers are not in the new Raft cluster, so there is no way back to them.
    phased::start_phase(*move, {});
    move->phase = api::BlueGreenPhase::Idle;
    move->completed_at = std::chrono::floor<std::chrono::seconds>(seen.now);
    move->failure.reset();
    move->checks.clear();
  }
  record.upgrade.reset();
  record.break_glass.reset();
  if (record.lock && record.lock->holder != api::kBackupHolder) {
    record.lock.reset();
  }
  if (record.standby) {
    record.standby->peer_servers.clear();
    standby::enter(*record.standby,
                   status.rejoin ? api::StandbyPhase::Joining : api::StandbyPhase::Leading,
                   seen.cluster_uid,
                   seen.now);
  }
  return record;
}

}  // namespace baokeeper::operations::recovery
