#include "progress.hpp"

#include "baokeeper/base/sentences.hpp"

#include <utility>

namespace baokeeper::operations::phased {

void start_phase(api::Progress& progress, api::WallTime now) {
  progress.phase_started_at = std::chrono::floor<std::chrono::seconds>(now);
  reset_timeout(progress);
}

void reset_timeout(api::Progress& progress) {
  progress.paused = std::chrono::seconds(0);
  stop_waiting(progress);
}

void wait_for(api::Progress& progress, Reason reason, std::string message, api::WallTime now) {
  if (progress.waiting_for != message || progress.waiting_reason != reason) {
    progress.waiting_for = std::move(message);
    progress.waiting_reason = std::move(reason);
    progress.waiting_since = std::chrono::floor<std::chrono::seconds>(now);
  }
}

void stop_waiting(api::Progress& progress) { copy_wait({}, progress); }

void copy_wait(const api::Progress& from, api::Progress& to) {
  to.waiting_for = from.waiting_for;
  to.waiting_reason = from.waiting_reason;
  to.waiting_since = from.waiting_since;
}

std::string retry_message(std::string_view action, std::string_view error) {
  return std::string(action) + " Tried again after: " + as_sentence(error);
}

}  // namespace baokeeper::operations::phased
