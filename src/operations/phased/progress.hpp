// How an operation with phases records that a phase begins, and what it waits for. Each operation
// keeps its own phases and safety rules; only this bookkeeping is shared. Pure.
#pragma once

#include "baokeeper/api/progress.hpp"

#include <string>
#include <string_view>

namespace baokeeper::operations::phased {

void start_phase(api::Progress& progress, api::WallTime now);

/// Forgets the wait and the finished pauses, because a new timeout starts: that of a phase, or of a
/// pod or an attempt within it. A pause that has not ended continues.
void reset_timeout(api::Progress& progress);

/// Repeating a wait keeps its start time, so that status need not be written again.
void wait_for(api::Progress& progress, Reason reason, std::string message, api::WallTime now);
void stop_waiting(api::Progress& progress);
void copy_wait(const api::Progress& from, api::Progress& to);

/// What status says while a failed action is retried. `action` is a sentence.
std::string retry_message(std::string_view action, std::string_view error);

}  // namespace baokeeper::operations::phased
