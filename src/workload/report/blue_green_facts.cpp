#include "blue_green_facts.hpp"

#include "move_facts.hpp"

#include "baokeeper/api/activity/awaited_check.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/recovery_pages.hpp"
#include "baokeeper/base/manual.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;
using api::Side;
using State = status::Upgrade::State;

constexpr Reason kAwaitingPromotion = "AwaitingPromotion";

std::string way(const BlueGreenStatus& upgrade) {
  return fmt::format(
      "The upgrade from {} to {}", shown(upgrade, Side::Blue), shown(upgrade, Side::Green));
}

std::string more_about(const Reason& reason) {
  return fmt::format("More: {}.", manual_page(api::recovery_page(reason)));
}

bool goes_back(const BlueGreenStatus& upgrade) {
  return upgrade.phase == BlueGreenPhase::RollingBack ||
         upgrade.phase == BlueGreenPhase::RollbackCleanup;
}

status::Upgrade broken_glass(const api::Cluster& cluster, const api::BreakGlass& glass) {
  status::Upgrade facts;
  facts.state = State::Failed;
  facts.reason = glass.reason;
  facts.degraded_reason = "BreakGlassRequired";
  facts.message = fmt::format(
      "{} The operator does nothing until you have decided. Follow status.breakGlass.steps, then "
      "let it go on: kubectl -n {} patch openbaocluster {} --type merge -p "
      "'{{\"spec\":{{\"breakGlassAck\":\"{}\"}}}}'. {}",
      glass.message,
      cluster.key.namespace_,
      cluster.key.name,
      glass.nonce,
      more_about(glass.reason));
  return facts;
}

/// It stands midway until a person asks; where only one direction is left it goes on when it can.
status::Upgrade stopped(const api::Cluster& cluster, const BlueGreenStatus& upgrade) {
  status::Upgrade facts;
  const auto& failure = *upgrade.failure;
  facts.degraded_reason = failure.reason;
  if (upgrade.way_back == api::WayBack::Closed) {
    facts.state = State::Running;
    facts.message = fmt::format(
        "{} cannot be rolled back any more, and goes on as soon as it can: {} If it does not, try "
        "again: {}. {}",
        way(upgrade),
        failure.message,
        asking_for(cluster, "retry"),
        more_about(failure.reason));
    return facts;
  }
  facts.state = State::Failed;
  facts.reason = failure.reason;
  facts.message = fmt::format("{} has stopped: {} Try again: {}. Roll it back: {}. {}",
                              way(upgrade),
                              failure.message,
                              asking_for(cluster, "retry"),
                              asking_for(cluster, "rollback"),
                              more_about(failure.reason));
  return facts;
}

status::Upgrade awaiting_promotion(const api::Cluster& cluster, const BlueGreenStatus& upgrade) {
  status::Upgrade facts;
  facts.state = State::Running;
  facts.reason = kAwaitingPromotion;
  facts.message = fmt::format(
      "The new servers of {} have all data of those of {}, and wait for your decision. Promote "
      "them: {}. Remove them: {}. {}",
      shown(upgrade, Side::Green),
      shown(upgrade, Side::Blue),
      asking_for(cluster, "promote"),
      asking_for(cluster, "rollback"),
      more_about(kAwaitingPromotion));
  return facts;
}

status::Upgrade under_way(const api::Cluster& cluster, const BlueGreenStatus& upgrade) {
  if (upgrade.failure) {
    return stopped(cluster, upgrade);
  }
  status::Upgrade facts;
  facts.state = State::Running;
  if (upgrade.paused_at) {
    facts.state = State::Paused;
    facts.message = fmt::format("{} stands still. {}", way(upgrade), upgrade.waiting_for);
    return facts;
  }
  if (upgrade.waiting_reason == kAwaitingPromotion) {
    return awaiting_promotion(cluster, upgrade);
  }
  if (goes_back(upgrade)) {
    facts.reason = "RollingBack";
    facts.message =
        fmt::format("{} is being rolled back ({}): {} status.blueGreen shows how far it is.",
                    way(upgrade),
                    upgrade.rollback_reason,
                    upgrade.rollback_message);
    return facts;
  }
  const std::string back =
      upgrade.way_back == api::WayBack::Open
          ? fmt::format("To roll it back: {}.", asking_for(cluster, "rollback"))
          : std::string("It cannot be rolled back any more.");
  facts.message =
      fmt::format("{} is under way; status.blueGreen shows where it is and what it waits for. {}",
                  way(upgrade),
                  back);
  return facts;
}

/// Another operator's phase: whatever this one did could be wrong.
status::Upgrade not_understood(const BlueGreenStatus& upgrade) {
  status::Upgrade facts;
  facts.state = State::Failed;
  facts.reason = facts.degraded_reason = "PhaseUnknown";
  facts.message = fmt::format(
      "A blue-green upgrade is in phase {}, and another operator or a newer release of this one "
      "began it, so it is left as it is and no server is changed. Let that one end it: run the "
      "newer release, or give the clusters back to the other operator, as {} says.",
      upgrade.unknown_phase,
      manual_page("docs/takeover.md#the-way-back"));
  return facts;
}

/// Nothing is left of it. `checks` are those of its last Preflight.
status::Upgrade taken_back(const api::Cluster& cluster,
                           const api::FailedTarget& target,
                           const std::vector<api::UpgradeCheck>& checks) {
  const bool asked_for = target.reason == "RollbackRequested";
  status::Upgrade facts;
  facts.state = asked_for ? State::TakenBack : State::Failed;
  facts.reason = target.reason;
  facts.degraded_reason = asked_for ? Reason() : target.reason;
  std::string again;
  if (const auto check = api::awaited_check(target.reason, checks); !check.empty()) {
    again = fmt::format("It begins again by itself when check {} passes. ", check);
  } else if (api::retry_may_help(target.reason)) {
    again = fmt::format("To try again: {}. Or set spec.version and spec.image to another target. ",
                        asking_for(cluster, "retry"));
  }
  facts.message = fmt::format("The upgrade to {} {}. {} {}{}",
                              target.version,
                              target.revision.empty() ? "did not start, and nothing changed"
                                                      : "was rolled back; the old servers serve",
                              target.message,
                              again,
                              more_about(target.reason));
  return facts;
}

}  // namespace

bool needs_lock(const BlueGreenStatus& upgrade) {
  return upgrade.waiting_reason != kAwaitingPromotion;
}

std::optional<status::Upgrade> blue_green_facts(const api::Cluster& cluster,
                                                std::string_view repository) {
  const auto upgrade = api::blue_green_status(cluster);
  const auto glass = api::break_glass(cluster);
  if (glass && glass->active) {
    return broken_glass(cluster, *glass);
  }
  if (!upgrade) {
    return std::nullopt;
  }
  if (!upgrade->phase) {
    return not_understood(*upgrade);
  }
  if (api::is_active(*upgrade) && !api::replaces_volumes(*upgrade)) {
    return under_way(cluster, *upgrade);
  }
  const auto& failed = upgrade->failed_target;
  const api::Release wanted = api::wanted_release(cluster, repository);
  const bool still_wanted =
      failed && failed->version == wanted.version && failed->image == wanted.image;
  return still_wanted ? std::optional(taken_back(cluster, *failed, upgrade->checks)) : std::nullopt;
}

}  // namespace baokeeper::workload
