#include "deletion_in_move.hpp"

#include "../ways.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// The old servers serve again by then, and only lose the entries of the new ones in Raft.
constexpr std::chrono::minutes kTimeToLeaveRaft{1};

}  // namespace

bool waits_for_move(Pass& pass) {
  const auto standby = api::standby_status(pass.cluster);
  if (standby && standby->phase == api::StandbyPhase::TakingOver && pass.observe().stateful_set &&
      pass.cluster.annotation(api::kDeleteDuringMoveAnnotation) != "true") {
    pass.facts.progress = fmt::format(
        "the switch-over to end, because the peer has no quorum without the servers here. To "
        "delete it now: kubectl -n {} annotate openbaocluster {} {}=true",
        pass.cluster.key.namespace_,
        pass.cluster.key.name,
        api::kDeleteDuringMoveAnnotation);
    return true;
  }
  const auto move = api::move_in_status(pass.cluster);
  if (!move || !api::is_undone_by_deletion(pass.cluster, *move)) {
    return false;
  }
  if (!pass.observe().stateful_set) {
    // A foreground deletion, or that of the namespace, has taken the servers first.
    return false;
  }
  if (move->phase == api::BlueGreenPhase::RollbackCleanup) {
    pass.facts.progress = "the new servers to leave the Raft cluster of the old ones";
    return !pass.timed_out("LeavingOldRaft", "leaving", kTimeToLeaveRaft);
  }
  const std::string way_out = fmt::format("kubectl -n {} annotate openbaocluster {} {}=true",
                                          pass.cluster.key.namespace_,
                                          pass.cluster.key.name,
                                          api::kDeleteDuringMoveAnnotation);
  if (move->way_back == api::WayBack::Open) {
    pass.facts.progress = fmt::format(
        "the old servers to get their votes back (status.moveIn.waitingFor says what that needs). "
        "To delete it now, which stops the old servers too: {}",
        way_out);
    return true;
  }
  const bool retain = pass.cluster.deletion_policy() == api::DeletionPolicy::Retain;
  Ways ways{way::annotate(api::kDeleteDuringMoveAnnotation,
                          "true",
                          "To go on with the deletion, which also stops the old servers")};
  if (!retain) {
    ways.insert(ways.begin(), way::set("spec.deletionPolicy", "Retain", "First, to keep the data"));
  }
  pass.problem(stalling(
      "DeletionDuringMove",
      fmt::format("The deletion waits, because the old servers cannot serve without the new ones "
                  "any more. {}",
                  retain ? "Volumes and keys would be kept."
                         : "spec.deletionPolicy would delete the only usable copy of the data."),
      std::move(ways)));
  return true;
}

}  // namespace baokeeper::workload
