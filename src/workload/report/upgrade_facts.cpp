#include "upgrade_facts.hpp"

#include "blue_green_facts.hpp"
#include "upgrade_ways.hpp"

#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/rehearsal/rehearsal.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/servers/circumstances.hpp"

#include <boost/json/serialize.hpp>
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

/// The latest release that status knows of, which is the one that has led. After a way back that
/// was overtaken, status may know none.
api::WayOut way_on_after_revert(const api::Cluster& cluster, const api::UpgradeStatus& progress) {
  api::Release latest{progress.target_version, progress.target_image};
  for (const api::Release& other : {api::Release{progress.from_version, progress.from_image},
                                    cluster.release().value_or(api::Release{})}) {
    if (is_newer(other.version, latest.version)) {
      latest = other;
    }
  }
  return is_newer(latest.version, cluster.version())
             ? way_to(cluster, latest)
             : api::WayOut{.action = api::Remedy::EditSpec, .subject = "spec.version"};
}

std::vector<api::WayOut> ways_of_rolling(const api::Cluster& cluster,
                                         const api::UpgradeStatus& progress,
                                         const Reason& reason) {
  if (reason == "RevertRefused") {
    return {way_on_after_revert(cluster, progress)};
  }
  auto ways = ways_forward(cluster, reason, progress.checks);
  const api::Release from{progress.from_version, progress.from_image};
  const bool open = progress.way_back != api::WayBack::Closed;
  const bool goes_back =
      from.version == progress.target_version && from.image == progress.target_image;
  if (reason.needs_other_version()) {
    const api::Release stays = open ? from : cluster.release().value_or(from);
    ways.push_back(way_to(cluster, stays, "To stay with " + stays.version));
  } else if (open && !goes_back) {
    ways.push_back({.action = api::Remedy::Rollback, .when = "To stay with " + from.version});
  }
  return ways;
}

std::vector<api::WayOut> ways_of_rehearsal(const api::Cluster& cluster,
                                           const api::RehearsalStatus& failed) {
  auto ways = ways_forward(cluster, failed.reason);
  const bool target_is_bad =
      failed.reason == "RehearsalDiffers" || failed.reason == "RehearsalTargetFails";
  ways.insert(
      target_is_bad ? ways.begin() : ways.end(),
      api::WayOut{.action = api::Remedy::Rollback, .when = "To stay with " + failed.from_version});
  // The upgrade's own checks would refuse again whatever else has stopped it.
  if (std::string_view(failed.reason).starts_with("Rehearsal")) {
    kube::json::array skipped = array_at(cluster.spec, schema::kSpec.upgrade.skipChecks);
    skipped.emplace_back(api::kRehearsalCheck);
    ways.push_back({api::Remedy::EditSpec,
                    "spec.upgrade.skipChecks",
                    kube::json::serialize(skipped),
                    "To upgrade all the same, which cannot be undone"});
  }
  return ways;
}

status::Upgrade under_way(const api::Cluster& cluster, const api::UpgradeStatus& progress) {
  status::Upgrade upgrade;
  // Short of details that change with every server: those are in status.upgrade.
  const std::string way =
      fmt::format("from {} to {}", progress.from_version, progress.target_version);
  if (progress.failure) {
    upgrade.state = State::Failed;
    upgrade.reason = upgrade.degraded_reason = progress.failure->reason;
    upgrade.message =
        with_cause(fmt::format("The upgrade to {} has stopped: ", progress.target_version),
                   progress.failure->message,
                   begins_again(upgrade.reason, progress.checks));
    upgrade.ways = ways_of_rolling(cluster, progress, upgrade.reason);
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
    upgrade.message =
        with_cause(fmt::format("The rehearsal of {} failed, and no server has changed: ",
                               rehearsal->target_version),
                   rehearsal->message);
    upgrade.ways = ways_of_rehearsal(cluster, *rehearsal);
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
    if (blocker->state == api::State::TwoServers) {
      upgrade.ways = {{api::Remedy::EditSpec, "spec.replicas", "3"}};
    }
  }
  upgrade.state = State::Waiting;
  upgrade.message = fmt::format("The upgrade to {} has not begun: {}",
                                wanted.version == running->version ? wanted.image : wanted.version,
                                why);
  return upgrade;
}

}  // namespace baokeeper::workload
