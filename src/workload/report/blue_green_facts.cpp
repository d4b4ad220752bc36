#include "blue_green_facts.hpp"

#include "upgrade_ways.hpp"

#include "baokeeper/api/operation.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;
using api::Remedy;
using api::Side;
using State = status::Upgrade::State;

constexpr Reason kAwaitingPromotion = "AwaitingPromotion";

std::string way(const BlueGreenStatus& upgrade) {
  return fmt::format(
      "The upgrade from {} to {}", shown(upgrade, Side::Blue), shown(upgrade, Side::Green));
}

bool goes_back(const BlueGreenStatus& upgrade) {
  return upgrade.phase == BlueGreenPhase::RollingBack ||
         upgrade.phase == BlueGreenPhase::RollbackCleanup;
}

status::Upgrade broken_glass(const api::BreakGlass& glass) {
  status::Upgrade facts;
  facts.state = State::Failed;
  facts.reason = glass.reason;
  facts.degraded_reason = "BreakGlassRequired";
  facts.message =
      with_cause("The rollback has failed. Follow status.breakGlass.steps. ", glass.message);
  facts.ways = {{.action = Remedy::Acknowledge}};
  return facts;
}

/// It stands midway until a person asks; where only one direction is left it goes on when it can.
status::Upgrade stopped(const api::Cluster& cluster, const BlueGreenStatus& upgrade) {
  status::Upgrade facts;
  const auto& failure = *upgrade.failure;
  facts.degraded_reason = failure.reason;
  facts.ways = ways_forward(cluster, failure.reason);
  const std::string target = shown(upgrade, Side::Green);
  if (upgrade.way_back == api::WayBack::Closed) {
    facts.state = State::Running;
    facts.message =
        with_cause(fmt::format("The upgrade to {} is held up, and has no way back: ", target),
                   failure.message);
    return facts;
  }
  facts.state = State::Failed;
  facts.reason = failure.reason;
  facts.message =
      with_cause(fmt::format("The upgrade to {} has stopped: ", target), failure.message);
  // The Jobs of a rollback would be refused as well.
  const bool lacks_login =
      failure.reason == "ExecutorLoginRefused" || failure.reason == "ExecutorRightsMissing";
  if (!goes_back(upgrade) && !lacks_login) {
    facts.ways.push_back(
        {.action = Remedy::Rollback, .when = "To stay with " + shown(upgrade, Side::Blue)});
  }
  return facts;
}

status::Upgrade awaiting_promotion(const BlueGreenStatus& upgrade) {
  status::Upgrade facts;
  facts.state = State::Running;
  facts.reason = kAwaitingPromotion;
  facts.message =
      fmt::format("The new servers of {} have all data, and wait for you to promote them.",
                  shown(upgrade, Side::Green));
  facts.ways = {{.action = Remedy::Promote},
                {.action = Remedy::Rollback, .when = "To stay with " + shown(upgrade, Side::Blue)}};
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
    return awaiting_promotion(upgrade);
  }
  if (goes_back(upgrade)) {
    facts.reason = "RollingBack";
    facts.message = with_cause(
        fmt::format("{} is being rolled back ({}): ", way(upgrade), upgrade.rollback_reason),
        upgrade.rollback_message);
    return facts;
  }
  const char* back = upgrade.way_back == api::WayBack::Open ? "It can still be rolled back."
                                                            : "It cannot be rolled back any more.";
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
      "Another operator or a newer release has left a blue-green upgrade in phase {}. Let that one "
      "finish it.",
      upgrade.unknown_phase);
  facts.ways = {{.action = Remedy::Repair}};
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
  facts.message =
      with_cause(fmt::format("The upgrade to {} {}: ",
                             target.version,
                             target.revision.empty() ? "did not start" : "was rolled back"),
                 target.message,
                 begins_again(target.reason, checks));
  facts.ways = ways_forward(cluster, target.reason, checks);
  if (asked_for) {
    facts.ways = {{.action = Remedy::Retry, .when = "To upgrade after all"}};
  }
  if (const auto running = cluster.release()) {
    facts.ways.insert(asked_for ? facts.ways.begin() : facts.ways.end(),
                      way_to(cluster, *running, "To stay with " + running->version));
  }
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
    return broken_glass(*glass);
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
