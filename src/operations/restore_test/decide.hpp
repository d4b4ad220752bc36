// The next step of a cluster's restore tests, from the record (what survives) and the observation
// (what is). Pure and total.
//
// Guarantees: one at a time; a window, or a count of backups, is used at most once; the snapshot is
// stored as being read before anything reads it; one that began always ends, with an outcome in
// status, and nothing of it is left: also when it is not wanted any more, when its restore is lost,
// and when it takes too long. The source cluster is never touched and never held.
#pragma once

#include "../record.hpp"
#include "observation.hpp"
#include "step.hpp"

#include "baokeeper/base/reason.hpp"

#include <chrono>

namespace baokeeper::operations::drill {

/// From its beginning to the end of the restore; what a restore itself bears is less.
inline constexpr std::chrono::minutes kPatience{60};
/// After a good one, and after cleanupAfterSeconds: until its cluster is gone by itself.
inline constexpr std::chrono::minutes kCleanupPatience{15};
/// The reason of one that ended because it was not wanted any more: it says nothing of a snapshot.
inline constexpr Reason kWithdrawn = "Withdrawn";

Step decide(const Record& record, const Observation& seen);

/// What the condition Passed says while nothing is in the way: how the last test ended. Without
/// time and generation.
api::Condition standing(const api::RestoreTestStatus& test);

/// The version that the copy runs, or why it cannot be the snapshot's: a snapshot is of use to no
/// other version. A template that is behind the snapshot is taken to be behind an upgrade, and
/// follows; one that is ahead, or that names an image, does not.
struct CopyVersion {
  std::optional<api::Problem> obstacle;
  bool follows = false;
};
CopyVersion copy_version(const api::RestoreTestSpec& spec, const api::LatestSnapshot& snapshot);

}  // namespace baokeeper::operations::drill
