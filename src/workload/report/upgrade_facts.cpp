#include "upgrade_facts.hpp"

#include "blue_green_facts.hpp"

#include "baokeeper/api/activity/awaited_check.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/rehearsal/rehearsal.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/circumstances.hpp"

#include <fmt/format.h>

#include <optional>

namespace baokeeper::workload {
namespace {

using State = status::Upgrade::State;

/// The lock, where it is not an upgrade's.
std::optional<api::OperationLock> lock_in_the_way(const api::Cluster& cluster) {
  auto lock = api::operation_lock(cluster);
  const bool ours =
      lock && lock->operation == api::kUpgradeOperation && lock->holder == api::kUpgradeHolder;
  return ours ? std::nullopt : std::move(lock);
}

void note_lock(const api::OperationLock& lock, status::Upgrade& upgrade) {
  upgrade.lock_reason = lock.operation == "Backup"    ? Reason("HeldByBackup")
                        : lock.operation == "Restore" ? Reason("HeldByRestore")
                                                      : Reason("HeldByOperation");
  upgrade.lock_message = "The upgrade waits. " + api::lock_message(lock);
}

status::Upgrade under_way(const api::Cluster& cluster, const api::UpgradeStatus& progress) {
  status::Upgrade upgrade;
  // Short of details that change with every server: those are in status.upgrade.
  const std::string way =
      fmt::format("from {} to {}", progress.from_version, progress.target_version);
  if (progress.failure) {
    upgrade.state = State::Failed;
    upgrade.reason = upgrade.degraded_reason = progress.failure->reason;
    upgrade.message = fmt::format("The upgrade {} stopped: {}", way, progress.failure->message);
    if (const auto check = api::awaited_check(upgrade.reason, progress.checks); !check.empty()) {
      upgrade.message += fmt::format(" It begins again by itself when check {} passes.", check);
    } else if (api::retry_may_help(upgrade.reason)) {
      upgrade.message += " To try again, set spec.upgrade.requests.retry to a new value.";
    }
    return upgrade;
  }
  const auto lock = lock_in_the_way(cluster);
  if (lock) {
    note_lock(*lock, upgrade);
  }
  upgrade.state = progress.paused_at ? State::Paused : State::Running;
  upgrade.message = progress.paused_at
                        ? fmt::format("The upgrade {} is paused. {}", way, progress.waiting_for)
                        : fmt::format(
                              "The upgrade {} is under way; status.upgrade shows where it "
                              "is and what it waits for.",
                              way);
  return upgrade;
}

/// Of an upgrade that waits for its rehearsal, or that one has stopped.
std::optional<status::Upgrade> rehearsal_facts(const api::Cluster& cluster) {
  const bool stopped = api::is_in(api::State::RehearsalStopped, cluster);
  if (!stopped && !api::is_in(api::State::Rehearsing, cluster)) {
    return std::nullopt;
  }
  const auto rehearsal = api::rehearsal_status(cluster);
  status::Upgrade upgrade;
  if (stopped && rehearsal && !api::overrides_rehearsal(cluster)) {
    upgrade.state = State::Failed;
    upgrade.reason = upgrade.degraded_reason = rehearsal->reason;
    upgrade.message = fmt::format(
        "The rehearsal of the upgrade from {} to {} failed, and no server has changed: {} {}",
        rehearsal->from_version,
        rehearsal->target_version,
        rehearsal->message,
        api::ways_out_of(*rehearsal));
  } else {
    upgrade.state = State::Running;
    upgrade.reason = "Rehearsing";
    upgrade.message = fmt::format(
        "The upgrade to {} is rehearsed on a copy first; status.rehearsal shows where that is.",
        cluster.version());
  }
  return upgrade;
}

}  // namespace

status::Upgrade upgrade_facts(const api::Cluster& cluster,
                              std::string_view repository,
                              bool refused,
                              const api::Circumstances& known) {
  if (const auto progress = api::upgrade_status(cluster)) {
    return under_way(cluster, *progress);
  }
  if (auto facts = refused ? std::nullopt : rehearsal_facts(cluster)) {
    return std::move(*facts);
  }
  if (auto facts = blue_green_facts(cluster, repository)) {
    const auto progress = api::blue_green_status(cluster);
    const auto lock = lock_in_the_way(cluster);
    if (lock && progress && api::is_active(*progress) && !api::replaces_volumes(*progress) &&
        needs_lock(*progress)) {
      note_lock(*lock, *facts);
    }
    return std::move(*facts);
  }
  status::Upgrade upgrade;
  if (!servers::wants_other_release(cluster, repository)) {
    return upgrade;
  }
  const auto running = cluster.release();
  const api::Release wanted = api::wanted_release(cluster, repository);
  const auto lock = lock_in_the_way(cluster);
  api::Circumstances asking = known;
  asking.takes_lock = !lock;  // one that an earlier upgrade has left is taken over
  const auto blocker = api::blocker(api::Action::Upgrade, cluster, asking);
  std::string why;
  if (refused) {
    why = "a field of spec is refused; condition Degraded names it.";
  } else if (!blocker) {
    upgrade.begins = true;
    return upgrade;
  } else if (lock && !blocker->refused && blocker->state != api::State::Paused) {
    note_lock(*lock, upgrade);
    why = fmt::format("the cluster {}. Condition OperationLockBlocked says more.", blocker->what);
  } else {
    why = fmt::format(
        "the cluster {}.{}{}", blocker->what, blocker->advice.empty() ? "" : " ", blocker->advice);
    upgrade.refusal = blocker->refused ? blocker->reason : Reason();
  }
  upgrade.state = State::Waiting;
  upgrade.message = fmt::format(
      "spec asks for version {} ({}), the servers run {} ({}). The upgrade has not begun: {}",
      wanted.version,
      wanted.image,
      running->version,
      running->image,
      why);
  return upgrade;
}

}  // namespace baokeeper::workload
