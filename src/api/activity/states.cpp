// When a cluster is in each state, and what people are told of it. Nothing else derives these from
// spec and status. It is asked often, so it reads single fields and parses no whole block. Pure.
#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/rehearsal/rehearsal.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {
namespace cluster_states {

using schema::kStatus;

/// "" while nobody has the lock.
std::string_view locked_for(const Cluster& cluster) {
  return text_at(cluster.status, kStatus.operationLock.holder).empty()
             ? std::string_view()
             : text_at(cluster.status, kStatus.operationLock.operation);
}

/// An upgrade that failed has left the servers as they were if it never accepted its target. On the
/// way back, the target is also the version from which it began.
bool has_touched_servers(const Cluster& cluster, const UpgradeStatus& upgrade) {
  const auto release = cluster.release();
  const auto is_release = [&release](const std::string& version, const std::string& image) {
    return release && release->version == version && release->image == image;
  };
  return !is_release(upgrade.from_version, upgrade.from_image) ||
         is_release(upgrade.target_version, upgrade.target_image);
}

std::optional<State> rolling_state(const Cluster& cluster) {
  const auto upgrade =
      object_at(cluster.status, kStatus.upgrade).empty() ? std::nullopt : upgrade_status(cluster);
  if (!upgrade) {
    return std::nullopt;
  }
  if (upgrade->failure) {
    return has_touched_servers(cluster, *upgrade) ? State::RollingStoppedMidway
                                                  : State::RollingStopped;
  }
  const bool checks = upgrade->phase.value_or(UpgradePhase::Preflight) == UpgradePhase::Preflight;
  return checks ? State::RollingChecks : State::RollingUpgrade;
}

/// A phase that this release does not know counts as stopped: nobody here can go on with it.
std::optional<State> blue_green_state(const Cluster& cluster) {
  const auto colours = blue_green_colours(cluster);
  if (!colours || colours->phase == BlueGreenPhase::Idle) {
    return std::nullopt;
  }
  if (colours->phase == BlueGreenPhase::Preflight) {
    return State::BlueGreenChecks;
  }
  const bool failed = !object_at(cluster.status, kStatus.blueGreen.failure).empty() &&
                      text_at(cluster.status, kStatus.blueGreen.wayBack) != "Closed";
  if (!colours->phase || failed || flag_at(cluster.status, kStatus.breakGlass.active)) {
    return State::BlueGreenStopped;
  }
  return locked_for(cluster) == kUpgradeOperation ? State::BlueGreen : State::BlueGreenWaits;
}

bool is_reserved(const Cluster& cluster) {
  const std::string_view operation = locked_for(cluster);
  if (operation != kUpgradeOperation) {
    return !operation.empty() && operation != kBackupOperation && operation != kRestoreOperation;
  }
  const auto rolling = rolling_state(cluster);
  const auto colours = blue_green_state(cluster);
  return rolling != State::RollingChecks && rolling != State::RollingUpgrade &&
         colours != State::BlueGreenChecks && colours != State::BlueGreen;
}

/// status names a holder for programs: "openbaocluster/backup", "openbaorestore/NAME".
std::string holder_in_words(const OperationLock& lock) {
  constexpr std::string_view kRestore = "openbaorestore/";
  if (lock.holder.starts_with(kRestore)) {
    return "OpenBaoRestore " + lock.holder.substr(kRestore.size());
  }
  for (const auto& [holder, words] : {std::pair{kBackupHolder, "a backup"},
                                      {kUpgradeHolder, "an upgrade"},
                                      {kMoveHolder, "the move of spec.moveFrom"},
                                      {kRecoveryHolder, "a recovery"}}) {
    if (lock.holder == holder) {
      return words;
    }
  }
  return fmt::format("operation {} of {}", lock.operation, lock.holder);
}

bool has_taken_all_votes(const Cluster& cluster) {
  const auto move = move_in_status(cluster);
  return move && move->leading_since &&
         (move->phase == BlueGreenPhase::DemotingBlue || move->phase == BlueGreenPhase::Cleanup);
}

bool wants_blue_green(const Cluster& cluster) {
  return text_at(cluster.spec, schema::kSpec.upgrade.strategy) == "BlueGreen";
}

/// No quorum needs a standby's servers, so they need nothing before another version.
bool stands_before_upgrade(State state, const Cluster& cluster, const Circumstances& known) {
  if (follows_peer(cluster)) {
    return false;
  }
  switch (state) {
    case State::TwoServers:
      return cluster.replicas() == 2 && !wants_blue_green(cluster);
    case State::Shrinking:
      return known.servers.value_or(number_at(cluster.status, kStatus.readyReplicas)) >
             cluster.replicas();
    case State::SealPluginFirst:
      return lacks_seal_plugin(cluster);
    default:
      return wants_blue_green(cluster) ? known.restart_pending : known.audit_pending;
  }
}

struct Words {
  State state;
  Reason reason;
  std::string_view what;  // {0}: the peer's name, {1}: its namespace, {2}: a restore that waits
  std::string_view advice;
  std::string_view meaning;
};

// clang-format off
constexpr auto kWords = std::to_array<Words>({
  {State::Paused, "Paused", "is paused", "Set spec.paused to false.",
   "`spec.paused` is true."},
  {State::Fenced, "RecoveringQuorum", "is being recovered", "",
   "A recovery has stopped the servers, and the new ones do not run yet."},
  {State::Restoring, "RestoreInProgress", "is being restored",
   "Condition Restoring says more.",
   "A restore has the lock, or holds the cluster until you have decided what became of it."},
  {State::SwitchingOver, "SwitchingOver", "is switching over with {0}",
   "Afterwards the primary takes backups and restores.",
   "The votes are moving between this cluster and its peer."},
  {State::Standby, "ClusterIsStandby", "is a standby, which gets its data from its primary",
   "Backups and restores go to the primary: cluster {0} in namespace {1}.",
   "The cluster follows its primary without votes."},
  {State::AwaitingSnapshot, "ClusterNotInitialized",
   "waits for the snapshot of its spec.restoreFrom", "To get another snapshot, name it there.",
   "The cluster is empty, and waits for the snapshot of `spec.restoreFrom`."},
  {State::MovingVotes, "MovingIn", "is moving in",
   "The servers of spec.moveFrom share its data.",
   "During a move, the votes are on their way to the new servers or back."},
  {State::MovingIn, "MovingIn", "is moving in",
   "The servers of spec.moveFrom share its data.",
   "A move from the servers of `spec.moveFrom` has not ended."},
  {State::OldServersVote, "MovingIn", "is moving in",
   "The servers of spec.moveFrom share its data, and may still elect a leader.",
   "During a move, the old servers have votes."},
  {State::Returning, "ClusterNotInitialized",
   "has the data of an earlier cluster, and no server leads on it yet", "",
   "The cluster was applied again over its earlier volumes, and no server leads yet."},
  {State::Starting, "ClusterNotInitialized", "has not been initialized yet", "",
   "The cluster has no data yet. A corrected version applies to it without an upgrade."},
  {State::Surveying, "RecoveringQuorum", "has no leader, and a recovery was asked for",
   "A restore needs a leader, so finish the recovery, and then ask again.",
   "A recovery surveys the volumes, or waits for your approval."},
  {State::Recovering, "RecoveringQuorum", "is being recovered",
   "Its new servers are starting.",
   "The new servers of a recovery are starting and joining."},
  {State::HasStandby, "Leading", "is the primary, and {0} is its standby", "",
   "The cluster is the primary of a standby. For another seal or key, remove the standby first."},
  {State::RollingChecks, "UpgradeInProgress", "is being upgraded", "",
   "A rolling upgrade runs its checks."},
  {State::RollingUpgrade, "UpgradeInProgress", "is being upgraded", "",
   "A rolling upgrade has passed its checks."},
  {State::RollingStoppedMidway, "UpgradeInProgress",
   "is in an upgrade that has stopped", "status.problems says how to go on.",
   "A rolling upgrade has stopped, and some servers may have the new version."},
  {State::RollingStopped, "UpgradeInProgress",
   "is in an upgrade that has stopped", "status.problems says how to go on.",
   "A rolling upgrade has stopped before it changed a server."},
  {State::Replacing, "ReplacingVolumes", "is moving to new volumes",
   "Condition ReplacingVolumes says more.",
   "[Volumes are replaced](volumes.md)."},
  {State::ReplacementStopped, "ReplacingVolumes", "is in a replacement of volumes that has stopped",
   "Condition ReplacingVolumes says how to go on.",
   "A replacement of volumes has stopped with old and new servers in place."},
  {State::BlueGreenChecks, "UpgradeInProgress", "is being upgraded", "",
   "A blue-green upgrade runs its checks."},
  {State::BlueGreen, "UpgradeInProgress", "is being upgraded", "",
   "A blue-green upgrade has passed its checks, or is being rolled back."},
  {State::BlueGreenWaits, "UpgradeInProgress",
   "is in an upgrade that waits", "Condition Upgrading says what it waits for.",
   "A blue-green upgrade has released the lock, as when it waits for you to promote it."},
  {State::BlueGreenStopped, "UpgradeInProgress",
   "is in an upgrade that has stopped", "status.problems says how to go on.",
   "A blue-green upgrade has stopped with both sets of servers in place."},
  {State::ChangingSeal, "ChangingSeal", "is changing its seal", "",
   "The data is moving to another seal."},
  {State::RotatingKey, "ChangingSeal", "is rotating its unseal key", "",
   "The static seal is getting another key."},
  {State::BackingUp, "OperationLockBlocked", "is being backed up", "",
   "A backup runs."},
  {State::Reserved, "OperationLockBlocked", "is reserved by another operation", "",
   "Another operation has the lock, such as a move while it changes something."},
  {State::TwoServers, "UpgradeNeedsQuorum",
   "has two servers, and would lose its quorum at each restart",
   "Set spec.replicas to 3, or spec.upgrade.strategy to BlueGreen.",
   "`spec.replicas` is 2 and upgrades are rolling. Add a server, or choose `BlueGreen`."},
  {State::Shrinking, "ServersLeaving",
   "first removes the servers that spec.replicas does not ask for", "",
   "More servers run than `spec.replicas` asks for."},
  {State::SealPluginFirst, "SealPluginFirst",
   "first restarts its servers with the seal's plugin, which the new version needs", "",
   "The version in `spec.version` needs the seal as a plugin, which the servers do not run yet."},
  {State::RestartFirst, "RestartInProgress",
   "first restarts its servers with changed settings", "",
   "Servers have yet to restart for `spec.audit`, or with strategy `BlueGreen` for any setting."},
  {State::RestoreFirst, "RestoreInProgress", "is restored first, by OpenBaoRestore {2}",
   "Delete that if you no longer want it.",
   "An OpenBaoRestore waits for its turn, and no upgrade has begun."},
  {State::Rehearsing, "Rehearsing", "has its upgrade rehearsed on a copy",
   "status.rehearsal shows how far that is.",
   "An upgrade waits for its [rehearsal](rehearsal.md)."},
  {State::RehearsalStopped, "RehearsalFailed", "has an upgrade whose rehearsal failed",
   "status.problems says how to go on.",
   "A rehearsal has failed, so its upgrade does not begin."},
  {State::ReplacementDue, "ReplacementPending", "is about to move to new volumes", "",
   "`spec.storage.replace` has a new request, and the replacement is about to begin."},
});
// clang-format on

static_assert(std::ranges::equal(kWords, kAllStates, {}, &Words::state),
              "kWords needs one row for each State, in the order of the enum");

}  // namespace cluster_states

bool is_in(State state, const Cluster& cluster, const Circumstances& known) {
  using namespace cluster_states;
  switch (state) {
    case State::Paused:
      return cluster.paused();
    case State::Fenced:
      return are_servers_fenced(cluster);
    case State::Restoring:
      return !cluster.annotation(kRestoreHoldAnnotation).empty() ||
             (!known.takes_lock && locked_for(cluster) == kRestoreOperation);
    case State::SwitchingOver:
      return follows_peer(cluster) && !has_no_votes(cluster);
    case State::Standby:
      return has_no_votes(cluster);
    case State::AwaitingSnapshot:
      return awaits_snapshot(cluster);
    case State::MovingVotes:
      return are_votes_moving(cluster);
    case State::MovingIn:
      return reaches_old_servers(cluster);
    case State::OldServersVote:
      return reaches_old_servers(cluster) && !has_taken_all_votes(cluster);
    case State::Returning:
      return is_returning(cluster);
    case State::Starting:
      return !cluster.initialized() && !is_returning(cluster) && !awaits_snapshot(cluster);
    case State::Surveying:
      return recovery_phase(cluster) == RecoveryPhase::Survey ||
             recovery_phase(cluster) == RecoveryPhase::AwaitingApproval;
    case State::Recovering:
      return recovery_phase(cluster) >= RecoveryPhase::Recovering;
    case State::HasStandby:
      return !follows_peer(cluster) && peer_site(cluster).has_value();
    case State::RollingChecks:
    case State::RollingUpgrade:
    case State::RollingStoppedMidway:
    case State::RollingStopped:
      return rolling_state(cluster) == state;
    case State::BlueGreenChecks:
    case State::BlueGreen:
    case State::BlueGreenWaits:
    case State::BlueGreenStopped:
      return blue_green_state(cluster) == state;
    case State::Replacing:
    case State::ReplacementStopped:
      return is_replacing(cluster) && (blue_green_state(cluster) == State::BlueGreenStopped) ==
                                          (state == State::ReplacementStopped);
    case State::ReplacementDue:
      // What a replacement waits for may need restarts.
      return has_new_request(cluster) && !is_blocked(Action::ReplaceVolumes, cluster, known);
    case State::ChangingSeal:
      return seal_change(cluster.status).has_value();
    case State::RotatingKey:
      return key_rotation(cluster.status).has_value();
    case State::BackingUp:
      return !known.takes_lock && (locked_for(cluster) == kBackupOperation ||
                                   !object_at(cluster.status, kStatus.backup.active).empty());
    case State::Reserved:
      return !known.takes_lock && is_reserved(cluster);
    case State::TwoServers:
    case State::Shrinking:
    case State::SealPluginFirst:
    case State::RestartFirst:
      return stands_before_upgrade(state, cluster, known);
    case State::RestoreFirst:
      return !known.waiting_restore.empty();
    case State::Rehearsing:
    case State::RehearsalStopped:
      // Whatever a rehearsal waits for may need restarts, so it must not wait for the rehearsal.
      return rehearsal_need(cluster) ==
                 (state == State::Rehearsing ? RehearsalNeed::Due : RehearsalNeed::Stopped) &&
             !is_blocked(Action::Rehearse, cluster, known);
  }
  return false;
}

bool is_locked(const Cluster& cluster) { return !cluster_states::locked_for(cluster).empty(); }

std::string lock_message(const OperationLock& lock) {
  return fmt::format("The cluster has been reserved for {} since {}.{}{}",
                     cluster_states::holder_in_words(lock),
                     format_rfc3339(lock.acquired_at),
                     lock.message.empty() ? "" : " ",
                     lock.message);
}

Blocker report_of(State state, const Cluster& cluster, const Circumstances& known) {
  const auto& words = cluster_states::kWords.at(static_cast<std::size_t>(state));
  const PeerSite peer = peer_site(cluster).value_or(PeerSite{});
  Blocker told{.state = state,
               .refused = false,
               .reason = words.reason,
               .what = fmt::format(
                   fmt::runtime(words.what), peer.name, peer.namespace_, known.waiting_restore),
               .advice = fmt::format(fmt::runtime(words.advice), peer.name, peer.namespace_)};
  if (const auto lock = state == State::Reserved ? operation_lock(cluster) : std::nullopt) {
    told.advice = lock_message(*lock);
  }
  return told;
}

std::string Blocker::message() const {
  return fmt::format("The cluster {}.{}{}", what, advice.empty() ? "" : " ", advice);
}

std::string_view meaning(State state) {
  return cluster_states::kWords.at(static_cast<std::size_t>(state)).meaning;
}

const OperationKind* busy_operation(const Cluster& cluster) {
  const auto* const found = std::ranges::find_if(kOperationKinds, [&](const OperationKind& kind) {
    return kind.busy && is_in(*kind.busy, cluster);
  });
  return found == kOperationKinds.end() ? nullptr : found;
}

}  // namespace baokeeper::api
