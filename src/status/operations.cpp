// The conditions of operations. Each is absent while it has nothing to say.
#include "make_condition.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <optional>

namespace baokeeper::status {
namespace {

/// A condition without its type.
struct Said {
  bool is_true = false;
  Reason reason;
  std::string message;
};

std::optional<Said> upgrading(const Upgrade& upgrade) {
  switch (upgrade.state) {
    case Upgrade::State::Running:
      return Said{true, upgrade.reason.empty() ? "InProgress" : upgrade.reason, upgrade.message};
    case Upgrade::State::Paused:
      return Said{true, "UpgradePaused", upgrade.message};
    case Upgrade::State::Failed:
    case Upgrade::State::TakenBack:
      return Said{false, upgrade.reason, upgrade.message};
    case Upgrade::State::Waiting:
      return Said{false, "UpgradePending", upgrade.message};
    case Upgrade::State::None:
      break;
  }
  return std::nullopt;
}

std::optional<Said> backing_up(const Backup& backup) {
  switch (backup.state) {
    case Backup::State::Running:
      return Said{true, "InProgress", backup.message};
    case Backup::State::Blocked:
      return Said{false, "BackupBlocked", backup.message};
    case Backup::State::Failed:
      return Said{false, "BackupFailed", backup.message};
    case Backup::State::Idle:
      break;
  }
  return std::nullopt;
}

std::optional<Said> restoring(const Restoring& restore) {
  switch (restore.state) {
    case Restoring::State::Running:
      return Said{true, "InProgress", restore.message};
    case Restoring::State::Unknown:
      return Said{true, "RestoreUnknown", restore.message};
    case Restoring::State::Orphaned:
      return Said{true, "RestoreHoldOrphaned", restore.message};
    case Restoring::State::None:
      break;
  }
  return std::nullopt;
}

std::optional<Said> restarting(const Facts& facts) {
  if (!facts.restarting.empty()) {
    return Said{true, "RestartInProgress", facts.restarting};
  }
  if (facts.older_servers.empty()) {
    return std::nullopt;
  }
  return Said{
      false,
      "NewerTemplateWaits",
      fmt::format("Restart {} to get the fixes of this release of the operator.{}{}",
                  some_of(facts.older_servers),
                  facts.reads_briefly
                      ? " Until then a restore fails whose upload takes longer than 30 s."
                      : "",
                  facts.gives_old_values
                      ? " Until then standbys can give clients old values, and lose revocations."
                      : "")};
}

}  // namespace

void set_operations(const api::Cluster& cluster,
                    const Facts& facts,
                    std::vector<api::Condition>& list,
                    std::string_view now) {
  const auto set = [&](std::string_view type, std::optional<Said> said) {
    if (!said || said->reason.empty()) {
      api::remove_condition(list, type);
      return;
    }
    const auto status = said->is_true ? api::ConditionStatus::True : api::ConditionStatus::False;
    api::set_condition(list,
                       make_condition(type, status, said->reason, std::move(said->message)),
                       cluster.generation,
                       now);
  };
  set(api::condition::kUpgrading, upgrading(facts.upgrade));
  set(api::condition::kOperationLockBlocked,
      Said{true, facts.upgrade.lock_reason, facts.upgrade.lock_message});
  set(api::condition::kBackingUp, backing_up(facts.backup));
  set(api::condition::kRestoring, restoring(facts.restoring));
  set(api::condition::kRestarting, restarting(facts));
  set(api::condition::kPaused,
      Said{true,
           facts.paused ? Reason("Paused") : Reason(),
           "spec.paused is true: nothing is repaired, restarted or rotated."});
}

}  // namespace baokeeper::status
