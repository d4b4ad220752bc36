// A restore that has been here before (history.hpp). One that came back without its status never
// runs: it becomes a record, or asks a person if it still holds its cluster. One that was created
// again with the same name and key waits for a confirmation.
#include "decide_parts.hpp"
#include "history.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {
namespace {

/// It was under way when its status was lost: the lock or the hold is still its own.
bool was_interrupted(const api::Restore& restore, const ClusterView& cluster) {
  const bool locks = cluster.lock && cluster.lock->holder == api::restore_holder(restore);
  const bool held =
      !cluster.hold.empty() && (cluster.hold == restore.uid || cluster.hold == marked_uid(restore));
  return !cluster.deleting && (locks || held);
}

}  // namespace

Step decide_return(const api::Restore& restore, const Observation& seen) {
  if (!seen.cluster || !was_interrupted(restore, *seen.cluster) || restore.disposable()) {
    return change(Change::Fail,
                  kCameBack,
                  "This OpenBaoRestore came back without its status, for example from a backup of "
                  "Kubernetes objects. It may have run before, so it is only a record and does "
                  "not run. To restore the snapshot now, create a new OpenBaoRestore with another "
                  "name.");
  }
  // Resume needs the lock and the hold under the UID that the restore has now.
  const auto& lock = seen.cluster->lock;
  if (!lock::is_mine(lock, claim_of(restore)) &&
      (!lock || lock->holder == api::restore_holder(restore))) {
    return act(Act::TakeLock);
  }
  Step asking =
      doubt("This restore lost its status while it was under way, and does not run again.");
  asking.act = holds(restore, seen) ? Act::None : Act::Hold;
  return asking;
}

bool left_its_copy(const api::Restore& restore, const Observation& seen) {
  const std::string former = marked_uid(restore);
  // Abandon gives the copy to a person, and pauses it.
  const auto said = restore.annotations.find(std::string(api::kRestoreAcknowledgeAnnotation));
  const bool abandoned = said != restore.annotations.end() && said->second == former + "/Abandon";
  return restore.disposable() && seen.cluster && !former.empty() &&
         seen.cluster->made_for == former && !seen.cluster->paused && !abandoned;
}

std::optional<Step> decide_repetition(const api::Restore& restore, const Observation& seen) {
  if (!seen.repeats || repetition_is_confirmed(restore)) {
    return std::nullopt;
  }
  Step waiting = change(
      Change::Block,
      kAlreadyRestored,
      fmt::format("An earlier OpenBaoRestore with this name may have restored this snapshot here. "
                  "Doing it again would discard everything that was written since, so the "
                  "restore waits. If a tool created it again, delete it and remove it from Git. "
                  "To restore the snapshot again: kubectl -n {} annotate openbaorestore {} "
                  "--overwrite {}={}",
                  restore.key.namespace_,
                  restore.key.name,
                  kRepeatAnnotation,
                  restore.uid));
  waiting.wait = true;
  return waiting;
}

}  // namespace baokeeper::operations::restore
