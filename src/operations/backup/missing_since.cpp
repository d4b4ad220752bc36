#include "missing_since.hpp"

#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/schedule/decide_window.hpp"
#include "baokeeper/schedule/schedule.hpp"

#include <algorithm>

namespace baokeeper::operations::backup {
namespace {

using schedule::instant;
using schedule::Instant;

/// More do not change what an alert says.
constexpr int kFailuresThatCount = 24;

/// The time of the first of the backups that failed in a row. Status keeps their number and the
/// time of the last.
Instant first_failed(const schedule::Schedule& plan, Instant last, int failures) {
  for (int count = 1; count < std::min(failures, kFailuresThatCount); ++count) {
    last = plan.previous(last).value_or(last);
  }
  return last;
}

}  // namespace

std::optional<api::WallTime> missing_since(std::string_view schedule,
                                           const api::BackupStatus& backup) {
  const auto plan = schedule::parse_schedule(schedule);
  if (!plan) {
    return std::nullopt;
  }
  if (backup.last_backup) {
    return plan->next(instant(*backup.last_backup));
  }
  if (backup.last_attempt_scheduled && backup.consecutive_failures > 0) {
    const int failed = 1 + ((backup.consecutive_failures - 1) / api::backup_attempts(backup));
    return first_failed(*plan, instant(*backup.last_attempt_scheduled), failed);
  }
  return backup.next_scheduled;
}

}  // namespace baokeeper::operations::backup
