#include "move_facts.hpp"

#include "baokeeper/api/move_in.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using api::BlueGreenPhase;
using api::MoveInStatus;
using MoveState = status::MovingIn::State;

status::MovingIn under_way(const api::Cluster& cluster, const MoveInStatus& move) {
  status::MovingIn facts{MoveState::Running, "InProgress", {}};
  const bool back =
      move.phase == BlueGreenPhase::RollingBack || move.phase == BlueGreenPhase::RollbackCleanup;
  if (move.paused_at) {
    facts.reason = "MovePaused";
    facts.message = "The move stands still. " + move.waiting_for;
  } else if (move.waiting_reason == "AwaitingPromotion") {
    facts.reason = "AwaitingPromotion";
    facts.message =
        fmt::format("{} Take over: {}", move.waiting_for, asking_for(cluster, "promote"));
  } else if (move.waiting_reason == "AwaitingRelease") {
    facts.reason = "AwaitingRelease";
    facts.serves = true;
    facts.message =
        fmt::format("{} Let them go: {}", move.waiting_for, asking_for(cluster, "promote"));
  } else if (back) {
    facts.reason = "RollingBack";
    facts.message = "The old servers take over again, and the new ones are removed.";
  } else {
    facts.message = fmt::format(
        "The data comes from the servers in spec.moveFrom. Phase {}; status.moveIn shows what it "
        "waits for.{}",
        api::to_string(move.phase),
        move.way_back == api::WayBack::Open
            ? fmt::format(" To go back: {}", asking_for(cluster, "rollback"))
            : std::string());
  }
  return facts;
}

/// People's unseal keys have become recovery keys, and the operator had them.
std::string about_keys(const api::MoveFrom& from, const MoveInStatus& move) {
  return move.seal != api::kShamir
             ? std::string()
             : fmt::format(
                   " The old unseal keys are the recovery keys now. Make new ones (bao "
                   "operator rotate-keys -target=recovery), because the operator had them, "
                   "and delete Secret {}.",
                   from.keys_secret);
}

status::MovingIn completed(const api::Cluster& cluster, const MoveInStatus& move) {
  const auto from = api::move_from(cluster);
  return {MoveState::Completed,
          "MoveCompleted",
          from
              ? fmt::format("The old servers have left: stop them. The operator has a login of its "
                            "own, so Secret {} is not needed any more: revoke its token (bao token "
                            "revoke), and delete the Secret.{} Then spec.moveFrom can go.",
                            from->token_secret,
                            about_keys(*from, move))
              : std::string("The old servers have left.")};
}

}  // namespace

std::string asking_for(const api::Cluster& cluster, std::string_view request) {
  return fmt::format(
      "kubectl -n {} patch openbaocluster {} --type merge -p "
      "'{{\"spec\":{{\"upgrade\":{{\"requests\":{{\"{}\":\"'$(date +%s)'\"}}}}}}}}'",
      cluster.key.namespace_,
      cluster.key.name,
      request);
}

status::MovingIn move_facts(const api::Cluster& cluster) {
  const auto move = api::move_in_status(cluster);
  if (move && api::is_active(*move)) {
    return under_way(cluster, *move);
  }
  if (move && move->completed_at) {
    return completed(cluster, *move);
  }
  if (move && move->failure) {
    return {
        MoveState::TakenBack,
        "MoveTakenBack",
        fmt::format("{} To begin again: {}", move->failure->message, asking_for(cluster, "retry"))};
  }
  if (api::awaits_move(cluster)) {
    return {
        MoveState::Pending, "MovePending", "The move from the servers in spec.moveFrom begins."};
  }
  return {};
}

std::optional<api::Problem> move_trouble(const api::Cluster& cluster) {
  const auto move = api::move_in_status(cluster);
  if (!move || !api::is_active(*move) || !move->failure || move->paused_at || cluster.paused()) {
    return std::nullopt;
  }
  return api::Problem{move->failure->reason, move->failure->message, true};
}

}  // namespace baokeeper::workload
