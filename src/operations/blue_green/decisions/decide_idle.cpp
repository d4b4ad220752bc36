// No upgrade is under way: whether one begins, and what is left of the last one.
#include "../../upgrade/preflight.hpp"
#include "../mesh.hpp"
#include "../volumes/decide.hpp"
#include "decide.hpp"
#include "decide_requests.hpp"
#include "preflight.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

bool differs(const Record& record, const Wish& wish) {
  return record.release &&
         (record.release->version != wish.version || record.release->image != wish.image);
}

/// As though what serves were Blue of an upgrade: for questions about it alone.
api::BlueGreenStatus standing(const Observation& seen) {
  api::BlueGreenStatus status;
  status.blue = seen.serving;
  return status;
}

/// Never the last copy: every server of what serves is a voter and caught up.
bool serves_whole(const Observation& seen) {
  const auto status = standing(seen);
  const Mesh mesh(status, seen);
  return mesh.leader() && mesh.votes_exactly(Side::Blue) && !mesh.any_not_caught_up(Side::Blue);
}

/// The volumes of a retired revision whose time has come. Nothing: there are none.
std::optional<Step> decide_retired(const Record& record, const Observation& seen) {
  if (!record.blue_green || seen.wish.paused) {
    return std::nullopt;
  }
  for (const auto& retired : record.blue_green->retired) {
    // What serves may have the name of what was retired, after a move there and back.
    if (retired.revision == seen.serving.revision) {
      Step step = note(Note::ForgetRetired, "These servers serve again.");
      step.revision = retired.revision;
      return step;
    }
    const auto found = seen.retired_volumes.find(retired.revision);
    if (found == seen.retired_volumes.end()) {
      continue;  // not known
    }
    if (!found->second) {
      Step step = note(Note::ForgetRetired, "Its volumes are gone.");
      step.revision = retired.revision;
      return step;
    }
    if (!retired.delete_after || seen.now < *retired.delete_after) {
      continue;
    }
    const auto status = standing(seen);
    if (const auto node = Mesh(status, seen).lacking_commit(Side::Blue)) {
      Step step = act(Act::MakeCommit);
      step.side = node->side;
      step.ordinal = node->ordinal;
      return step;
    }
    if (serves_whole(seen)) {
      Step step = act(
          Act::DeleteVolumes,
          fmt::format("The volumes of the servers of {} were kept until now.", retired.version));
      step.revision = retired.revision;
      step.replicas = retired.replicas;
      return step;
    }
  }
  return std::nullopt;
}

Step begin(const Record& record,
           const Observation& seen,
           const std::optional<api::Blocker>& blocker) {
  const auto claim = claim_of(record, seen);
  const auto decision = lock::acquire(record.lock, claim, seen.lock_holder, seen.now);
  if (decision.kind == lock::Decision::Kind::Held) {
    return wait("OperationLockBlocked", decision.held->message);
  }
  return blocker ? wait(blocker->reason, blocker->message()) : act(Act::AcquireLock, claim.message);
}

/// A rolling upgrade answers retries itself, and knows none of the other requests.
std::optional<Step> decide_request_to_rolling(const Record& record, const Observation& seen) {
  const auto pending = pending_requests(record, seen);
  if (seen.wish.blue_green) {
    return std::nullopt;
  }
  if (wants_rollback(pending)) {
    return note(Note::RefuseRollback,
                record.upgrade
                    ? fmt::format("To roll back a rolling upgrade, set spec.version back to {}.",
                                  record.upgrade->from_version)
                    : "There is no upgrade under way.");
  }
  if (!pending.promote.empty() || !pending.force_rollback.empty()) {
    return note(Note::AcknowledgeRequests, "There is no blue-green upgrade under way.");
  }
  return std::nullopt;
}

}  // namespace

Step decide_idle(const Record& record, const Observation& seen) {
  if (const auto step = decide_request_to_rolling(record, seen)) {
    return *step;
  }
  if (record.upgrade) {
    return idle();  // a rolling upgrade is under way, or stands
  }
  if (upgrade_has_lock(record)) {
    return act(Act::ReleaseLock);
  }
  const auto pending = pending_requests(record, seen);
  const auto& failed = record.blue_green ? record.blue_green->failed_target : std::nullopt;
  const bool wanted = seen.initialized && seen.wish.blue_green && differs(record, seen.wish);
  const bool same_as_failed =
      failed && failed->version == seen.wish.version && failed->image == seen.wish.image;
  if (failed && !same_as_failed) {
    return note(Note::ForgetTarget, "spec asks for another target than the one that failed.");
  }
  if (failed && record.release && !differs(record, seen.wish)) {
    return note(Note::ForgetTarget, "A rolling upgrade has reached the target that failed.");
  }
  if (wanted && failed && !pending.retry.empty() && !seen.wish.paused) {
    return note(Note::Retry, "A retry was asked for.");
  }
  if (seen.wish.blue_green && pending != api::HandledRequests{}) {
    return note(Note::AcknowledgeRequests, "There is no blue-green upgrade under way.");
  }
  if (const auto step = decide_retired(record, seen)) {
    return *step;
  }
  if (seen.wish.paused || !seen.spec_problem.empty() ||
      (record.break_glass && record.break_glass->active)) {
    return idle();
  }
  if (is_request_left_over(record, seen)) {
    return note(Note::IgnoreRequest);
  }
  if (is_replacement_due(record, seen)) {
    Step step = begin(record, seen, seen.replacement_blocker);
    step.replaces = true;
    return step;
  }
  // Green would get the volumes that a replacement has failed to bring.
  if (!wanted || seen.volumes_edited) {
    return idle();
  }
  if (failed) {
    const servers::LedSet blue{seen.blue, seen.raft};
    if (const auto why = upgrade::why_begin_again(
            failed->reason, record.blue_green->checks, blue, seen, seen.wish.replicas)) {
      return note(Note::Retry, *why);
    }
    return wait(failed->reason,
                fmt::format("{} failed before: {}", failed->version, as_sentence(failed->message)));
  }
  return begin(record, seen, seen.blocker);
}

}  // namespace baokeeper::operations::blue_green
