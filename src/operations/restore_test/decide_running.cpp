// How a test that runs goes on: first its outcome, then whatever is left of it. Which of the two it
// is at is seen by the name of the last outcome.
#include "decide_parts.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::drill {
namespace {

using StepKind = Step::Kind;
using End = RestoreView::End;

Step act(Act what) {
  Step made = step(StepKind::Act);
  made.act = what;
  return made;
}

Step test_failed(Reason reason, std::string message) {
  return step(StepKind::Record, std::move(reason), std::move(message));
}

/// Why it is not wanted any more; "" while it is.
std::string withdrawn(const api::ActiveRestoreTest& active, const Observation& seen) {
  if (seen.deleting) {
    return "The cluster was deleted while the test ran.";
  }
  if (!seen.spec) {
    return "spec.backup.restoreTest was removed while the test ran.";
  }
  if (seen.spec->namespace_ != active.namespace_) {
    return "spec.backup.restoreTest.namespace was changed while the test ran.";
  }
  return {};
}

Step passed(const api::ActiveRestoreTest& active, const Observation& seen) {
  const auto took = std::chrono::duration_cast<std::chrono::seconds>(seen.now - active.started_at);
  Step made = step(StepKind::Record,
                   "Restored",
                   fmt::format("Snapshot {} was restored into a new cluster in {}. It unsealed and "
                               "served, as cluster {} of version {}.",
                               active.key,
                               format_duration(took),
                               active.cluster_id,
                               active.version));
  made.passed = true;
  return made;
}

Step decide_restore(const api::ActiveRestoreTest& active, const Observation& seen) {
  const auto& restore = seen.restore;
  if (restore.exists && (!restore.ours || (!active.uid.empty() && active.uid != restore.uid))) {
    return test_failed(
        "RestoreNameTaken",
        fmt::format("OpenBaoRestore {}/{} has the name that the test needs, and the test "
                    "did not create it. "
                    "Delete it.",
                    active.namespace_,
                    active.name));
  }
  if (restore.end == End::Passed) {
    return passed(active, seen);
  }
  if (restore.end == End::Failed) {
    return test_failed(restore.reason.empty() ? "RestoreFailed" : restore.reason, restore.message);
  }
  if (restore.end == End::Unknown) {
    return test_failed(
        "RestoreUnknown",
        fmt::format("Nobody knows whether the snapshot was restored: {}", restore.message));
  }
  if (restore.deleting || (!restore.exists && !active.uid.empty())) {
    return test_failed("RestoreDeleted",
                       fmt::format("Somebody deleted OpenBaoRestore {}/{} while the test ran.",
                                   active.namespace_,
                                   active.name));
  }
  const WallTime end = active.started_at + kPatience;
  if (seen.now >= end) {
    return test_failed("DeadlineExceeded",
                       fmt::format("The restore did not end within {} minutes. It said last: {}",
                                   kPatience.count(),
                                   restore.message.empty() ? "nothing." : restore.message));
  }
  const bool needs_key = seen.spec->static_seal;
  if (!restore.exists) {
    return act(needs_key && !seen.key_placed ? Act::PlaceKey : Act::CreateRestore);
  }
  if (active.uid.empty()) {
    return step(StepKind::Note);
  }
  if (needs_key && !seen.key_owned) {
    return act(Act::OwnKey);
  }
  Step waiting = step(StepKind::Wait);
  waiting.until = end;
  return waiting;
}

/// Until when a good one may be looked at; nothing when it goes now.
std::optional<WallTime> kept_until(const api::ActiveRestoreTest& active,
                                   const api::LastRestoreTest& last,
                                   const Observation& seen) {
  const auto& restore = seen.restore;
  if (!last.passed || !withdrawn(active, seen).empty() || !restore.exists || restore.deleting ||
      !restore.ours || restore.cleaned) {
    return std::nullopt;
  }
  const WallTime end = last.finished_at + seen.spec->cleanup_after + kCleanupPatience;
  return seen.now < end ? std::optional(end) : std::nullopt;
}

Step decide_remains(const api::ActiveRestoreTest& active,
                    const api::LastRestoreTest& last,
                    const Observation& seen) {
  if (const auto until = kept_until(active, last, seen)) {
    Step waiting = step(StepKind::Wait);
    waiting.until = until;
    return waiting;
  }
  if (seen.restore.exists && seen.restore.ours) {
    return seen.restore.deleting ? step(StepKind::Wait) : act(Act::RemoveRestore);
  }
  // Usually it went with its cluster, which would make it again as long as it is there.
  return seen.key_removed ? step(StepKind::Clear) : act(Act::RemoveKey);
}

}  // namespace

Step decide_running(const Record& record, const Observation& seen) {
  const auto& test = record.backup.restore_test;
  const auto& active = *test.active;
  if (test.last && test.last->name == active.name && test.last->namespace_ == active.namespace_) {
    return decide_remains(active, *test.last, seen);
  }
  if (auto why = withdrawn(active, seen); !why.empty()) {
    return test_failed(kWithdrawn, std::move(why));
  }
  return decide_restore(active, seen);
}

}  // namespace baokeeper::operations::drill
