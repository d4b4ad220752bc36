#include "move_facts.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using api::BlueGreenPhase;
using api::MoveInStatus;
using MoveState = status::MovingIn::State;

constexpr std::size_t kLongestOfMove = 300;

status::MovingIn under_way(const MoveInStatus& move) {
  status::MovingIn facts{MoveState::Running, "InProgress", {}};
  const bool back =
      move.phase == BlueGreenPhase::RollingBack || move.phase == BlueGreenPhase::RollbackCleanup;
  if (move.paused_at) {
    facts.reason = "MovePaused";
    facts.message = abridged("The move stands still. " + move.waiting_for, kLongestOfMove);
  } else if (move.waiting_reason == "AwaitingPromotion") {
    facts.reason = "AwaitingPromotion";
    facts.message = move.waiting_for;
  } else if (move.waiting_reason == "AwaitingRelease") {
    facts.reason = "AwaitingRelease";
    facts.serves = true;
    facts.message = move.waiting_for;
  } else if (back) {
    facts.reason = "RollingBack";
    facts.message = "The old servers take over again, and the new ones are removed.";
  } else {
    facts.message = fmt::format(
        "The data comes from the servers in spec.moveFrom. Phase {}; status.moveIn shows what it "
        "waits for.",
        api::to_string(move.phase));
  }
  return facts;
}

/// People's unseal keys have become recovery keys, and the operator had them.
std::string about_keys(const api::MoveFrom& from, const MoveInStatus& move) {
  return move.seal != api::kShamir
             ? std::string()
             : fmt::format(
                   " The operator had the old unseal keys, which are the recovery keys now: rotate "
                   "them, and delete Secret {}.",
                   from.keys_secret);
}

status::MovingIn completed(const api::Cluster& cluster, const MoveInStatus& move) {
  const auto from = api::move_from(cluster);
  return {
      MoveState::Completed,
      "MoveCompleted",
      from ? fmt::format("The old servers have left: stop them. Revoke the token in Secret {}, and "
                         "delete that Secret.{} Then spec.moveFrom can go.",
                         from->token_secret,
                         about_keys(*from, move))
           : std::string("The old servers have left.")};
}

std::vector<api::WayOut> ways_of_move(const MoveInStatus& move, const Reason& reason) {
  using enum api::Remedy;
  const bool has_begun = move.phase != BlueGreenPhase::Preflight;
  if (reason == "MoveVolumeLost" || (reason == "VersionsDiffer" && has_begun)) {
    return {{Rollback}, {Retry, "", "", "After the rollback, to begin again"}};
  }
  const char* const field = reason == "VersionsDiffer"       ? "spec.version"
                            : reason == "SealsDiffer"        ? "spec.unseal"
                            : reason == "PluginsDiffer"      ? "spec.plugins"
                            : reason == "AuditDevicesDiffer" ? "spec.audit"
                            : reason == "MoveFromRemoved"    ? "spec.moveFrom"
                                                             : nullptr;
  std::vector<api::WayOut> ways{field != nullptr ? api::WayOut{EditSpec, field}
                                                 : api::WayOut{Repair}};
  if (move.way_back == api::WayBack::Open && move.phase < BlueGreenPhase::RollingBack) {
    ways.push_back({Rollback, "", "", "To give the move up, and stay with the old servers"});
  }
  return ways;
}

}  // namespace

status::MovingIn move_facts(const api::Cluster& cluster) {
  const auto move = api::move_in_status(cluster);
  if (move && api::is_active(*move)) {
    return under_way(*move);
  }
  if (move && move->completed_at) {
    return completed(cluster, *move);
  }
  if (move && move->failure) {
    return {
        MoveState::TakenBack, "MoveTakenBack", abridged(move->failure->message, kLongestOfMove)};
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
  return api::Problem{.reason = move->failure->reason,
                      .message = abridged(move->failure->message, kLongestOfMove),
                      .needs_person = true,
                      .ways = ways_of_move(*move, move->failure->reason)};
}

}  // namespace baokeeper::workload
